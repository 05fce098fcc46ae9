package io.doudou.data;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.doudou.option.Settings;
import io.doudou.testkit.JavaLauncher;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Callable;

/** One program at a time migrates an H2 or SQLite database. */
@Tag("thorough")
class MigrationLockTest {

    /** Stops after its first change, for as long as the test locks the gate. */
    private static final String SLOW =
            "create table crate (id int); set lock_timeout 90000; update gate set runs = runs + 1;";

    private static final String BLOCKED =
            "select count(*) from information_schema.sessions where blocker_id is not null";

    @TempDir private Path folder;

    @Test
    void aProgramWaitsForTheFirstMigrationOfAnother() throws Exception {
        var url = Databases.create(Dialect.H2);
        startDuringFirstMigration(url, () -> Program.start(url, folder));
    }

    @Test
    void aProcessWaitsForTheFirstMigrationOfAnotherThatSharesItsFile() throws Exception {
        var url = DatabaseAddress.of(Settings.none(), folder).forPool().url();
        var command =
                JavaLauncher.plainCommand(Program.class.getName(), "-Dh2.bindAddress=127.0.0.1");
        command.add(url);
        command.add(folder.toString());
        startDuringFirstMigration(url, () -> Bounded.output(command));
    }

    private void startDuringFirstMigration(String url, Callable<String> other) throws Exception {
        try (var database = Database.at(url);
                var gate = DriverManager.getConnection(url);
                var lock = gate.createStatement()) {
            Program.start(url, folder);
            // Others can see Flyway's new history table before its first row, which is its lock.
            lock.execute("drop table shelf; delete from flyway_schema_history");
            lock.execute("create table gate as select 0 as runs");
            var migrations = Files.createDirectories(folder.resolve("db/migration"));
            Files.writeString(migrations.resolve("V0.1__slow.sql"), SLOW);
            gate.setAutoCommit(false);
            lock.execute("update gate set runs = 0");

            var first = Bounded.started(() -> Program.start(url, folder));
            eventually(() -> first.isDone() || database.jooq().fetchValue(BLOCKED).equals(1L));
            var second = Bounded.started(other);
            eventually(() -> second.isDone() || database.jooq().fetchValue(BLOCKED).equals(2L));
            gate.rollback();

            assertThat(Bounded.result(first)).contains("shelves: 1");
            assertThat(Bounded.result(second)).contains("shelves: 1");
            assertThat(database.jooq().fetchValue("select runs from gate")).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"H2", "SQLITE"})
    void theWaitEndsAtItsLimitOrWithTheHolder(Dialect dialect) throws Exception {
        var url = Databases.create(dialect);
        try (var first = DriverManager.getConnection(url);
                var second = DriverManager.getConnection(url)) {
            try (var _ = take(first, dialect)) {
                assertThatExceptionOfType(SQLException.class)
                        .isThrownBy(() -> take(second, dialect))
                        .withMessageContaining("another program has been migrating");
            }
            take(second, dialect).close();
        }
    }

    private static MigrationLock take(Connection connection, Dialect dialect) throws Exception {
        return MigrationLock.take(connection, dialect, Duration.ZERO, Ticker.system());
    }

    @Test
    void aUserWhoMayNotCreateTablesGoesOnWithoutTheLock() throws Exception {
        var url = Databases.create(Dialect.H2);
        try (var owner = DriverManager.getConnection(url);
                var statement = owner.createStatement()) {
            statement.execute("create user reader password 'a'");
            var plain = url.replace(";DB_CLOSE_DELAY=-1", "");
            try (var reader = DriverManager.getConnection(plain, "reader", "a")) {
                take(reader, Dialect.H2).close();
                assertThat(reader.isClosed()).as("held the lock").isFalse();
            }
        }
    }

    /** Starts with the further migrations of a folder. */
    static final class Program {

        public static void main(String[] arguments) throws Exception {
            System.out.println(start(arguments[0], Path.of(arguments[1])));
        }

        static String start(String url, Path resources) throws Exception {
            var settings =
                    Settings.none()
                            .with(DatabaseOptions.URL, url)
                            .with(DatabaseOptions.MIGRATE, true);
            var thread = Thread.currentThread();
            var usual = thread.getContextClassLoader();
            // Not closed: that would close the jars from which the other thread's Flyway reads.
            var loader = new URLClassLoader(new URL[] {resources.toUri().toURL()}, usual);
            try {
                thread.setContextClassLoader(loader);
                try (var database = Database.of(settings)) {
                    return "shelves: " + database.jooq().fetchValue("select count(*) from shelf");
                }
            } finally {
                thread.setContextClassLoader(usual);
            }
        }
    }
}
