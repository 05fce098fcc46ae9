package io.doudou.cli.table;

import io.doudou.cli.project.Libraries;
import io.doudou.data.DatabaseAddress;
import io.doudou.data.Dialect;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.util.List;

/**
 * The H2 file of a service that names no database. Its copies are files, so it must be closed.
 *
 * @param libraries have the service's own version of H2
 */
record OwnedH2(Path home, DatabaseAddress address, List<Path> libraries) implements OwnedDatabase {

    private Path file() {
        return home.resolve("data/db.mv.db");
    }

    private Path copy(int number) {
        return folder().resolve(number + ".mv.db");
    }

    @Override
    public Path folder() {
        return home.resolve("data/copies");
    }

    @Override
    public boolean rollsBackMigrations() {
        return false;
    }

    @Override
    public Dialect dialect() {
        return Dialect.H2;
    }

    @Override
    public boolean isLocked() throws IOException {
        if (!Files.exists(file())) {
            return false;
        }
        try (var channel = FileChannel.open(file(), StandardOpenOption.WRITE);
                var lock = channel.tryLock()) {
            return lock == null;
        }
    }

    @Override
    public MigrationHistory history() throws IOException, SQLException {
        if (!Files.exists(file()) || Files.size(file()) == 0) {
            return MigrationHistory.EMPTY;
        }
        requireClosed();
        try (var drivers = Libraries.loader(libraries);
                var connection = alone(";ACCESS_MODE_DATA=r").connect(drivers)) {
            return MigrationHistory.of(connection, Dialect.H2);
        }
    }

    @Override
    public void setChecksums(List<MigrationHistory.Entry> migrations)
            throws IOException, SQLException {
        try (var drivers = Libraries.loader(libraries);
                var connection = alone("").connect(drivers)) {
            MigrationHistory.setChecksums(migrations, connection);
        }
    }

    /** The address for this process, which serves the file to no other. */
    private DatabaseAddress alone(String settings) {
        var url = address.url().replace(";AUTO_SERVER=TRUE", settings + ";DB_CLOSE_ON_EXIT=FALSE");
        return new DatabaseAddress(url, address.user(), address.password());
    }

    private void requireClosed() throws IOException {
        try (var channel = FileChannel.open(file(), StandardOpenOption.WRITE);
                var lock = channel.tryLock()) {
            if (lock == null) {
                throw new IOException(
                        "a service or a database tool has " + file() + " open; stop it first");
            }
            // A killed process leaves it.
            Files.deleteIfExists(file().resolveSibling("db.lock.db"));
        }
    }

    /** H2 takes an empty file for a new database. */
    @Override
    public void copyTo(int number) throws IOException {
        if (Files.exists(file())) {
            Files.copy(file(), copy(number), StandardCopyOption.REPLACE_EXISTING);
        } else {
            Files.write(copy(number), new byte[0]);
        }
    }

    @Override
    public void restore(int number) throws IOException {
        var draft =
                Files.copy(
                        copy(number),
                        folder().resolve("draft.mv.db"),
                        StandardCopyOption.REPLACE_EXISTING);
        Files.move(draft, file(), StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void deleteCopy(int number) throws IOException {
        Files.deleteIfExists(copy(number));
    }

    @Override
    public void clear() throws IOException {
        Files.deleteIfExists(file());
    }
}
