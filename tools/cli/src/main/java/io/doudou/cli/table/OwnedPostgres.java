package io.doudou.cli.table;

import static io.doudou.cli.table.ScratchDatabase.execute;
import static io.doudou.cli.table.ScratchDatabase.texts;

import io.doudou.data.DatabaseAddress;
import io.doudou.data.Dialect;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;

/**
 * A database of the project's own PostgreSQL. Its copies are further databases of that server.
 *
 * @param server the address of the administrator, in another database
 * @param address that of the service
 */
record OwnedPostgres(
        String name,
        Path folder,
        DatabaseAddress server,
        DatabaseAddress address,
        ClassLoader drivers)
        implements OwnedDatabase {

    private static final int ATTEMPTS = 3;
    private static final String IN_USE = "55006";

    @Override
    public boolean rollsBackMigrations() {
        return true;
    }

    @Override
    public MigrationHistory history() throws SQLException {
        try (var connection = address.connect(drivers)) {
            return MigrationHistory.of(connection, Dialect.POSTGRES);
        }
    }

    @Override
    public void copyTo(int number) throws SQLException {
        try (var connection = server.connect(drivers)) {
            create(connection, copy(number), name);
        }
    }

    @Override
    public void restore(int number) throws SQLException {
        replaceWith(copy(number));
    }

    @Override
    public void clear() throws SQLException {
        replaceWith("template1");
    }

    private void replaceWith(String template) throws SQLException {
        try (var connection = server.connect(drivers)) {
            create(connection, copy("new"), template);
            drop(connection, copy("old"));
            // Statements that are sent together are one transaction.
            alone(
                    connection,
                    name,
                    "alter database %1$s rename to %2$s; alter database %3$s rename to %1$s"
                            .formatted(quoted(name), copy("old"), copy("new")));
            drop(connection, copy("old"));
        }
    }

    @Override
    public void deleteCopy(int number) throws SQLException {
        try (var connection = server.connect(drivers)) {
            drop(connection, copy(number));
        }
    }

    private void create(Connection connection, String database, String template)
            throws SQLException {
        drop(connection, database);
        var owner =
                texts(
                                connection,
                                "select datdba::regrole::text from pg_database where datname = '"
                                        + name
                                        + "'")
                        .getFirst();
        alone(
                connection,
                template,
                "create database %s template %s owner %s"
                        .formatted(database, quoted(template), owner));
    }

    /**
     * Runs a statement that needs a database without sessions. A pool may connect again at once.
     */
    private static void alone(Connection connection, String database, String sql)
            throws SQLException {
        for (int attempt = 1; ; attempt++) {
            execute(
                    connection,
                    "select pg_terminate_backend(pid) from pg_stat_activity where datname = '"
                            + database
                            + "'");
            try {
                execute(connection, sql);
                return;
            } catch (SQLException refused) {
                if (attempt == ATTEMPTS || !IN_USE.equals(refused.getSQLState())) {
                    throw refused;
                }
            }
        }
    }

    private static void drop(Connection connection, String database) throws SQLException {
        execute(connection, "drop database if exists " + database + " with (force)");
    }

    /** The name of the database may have the greatest length already. */
    private String copy(Object suffix) {
        return "doudou_copy_"
                + UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8))
                        .toString()
                        .replace("-", "")
                + "_"
                + suffix;
    }

    private static String quoted(String database) {
        return Dialect.POSTGRES.quoted(database);
    }
}
