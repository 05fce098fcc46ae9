package io.doudou.data;

import io.doudou.data.schema.Tables;
import io.doudou.option.Settings;
import io.doudou.release.ProjectDefaults;
import io.doudou.testkit.DatabaseServer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.EnumMap;
import java.util.Map;
import java.util.UUID;

/** New, empty databases of every kind. One server of each kind serves all tests of a JVM. */
public final class Databases {

    private static final Map<Dialect, DatabaseServer> SERVERS = new EnumMap<>(Dialect.class);

    private Databases() {}

    /** Opens a new database with the tables of these records. */
    static Database open(Dialect dialect, Class<?>... records) {
        var database = Database.at(create(dialect));
        Tables.update(database, records);
        return database;
    }

    /** Opens the database of a project with the defaults of a release. */
    public static Database withDefaults(String release, String url) {
        return Database.of(
                Settings.none()
                        .with(DatabaseOptions.URL, url)
                        .with(ProjectDefaults.SETTING, release));
    }

    /** The JDBC URL of a new database for one test. */
    public static String create(Dialect dialect) {
        return switch (dialect) {
            case H2 ->
                    "jdbc:h2:mem:"
                            + UUID.randomUUID()
                            + ";DB_CLOSE_DELAY=-1;DATABASE_TO_LOWER=TRUE;CASE_INSENSITIVE_IDENTIFIERS=TRUE";
            // Not durable, like the servers: a writer that waits for the disk starves the others.
            case SQLITE ->
                    "jdbc:sqlite:"
                            + temporaryFile()
                            + "?foreign_keys=true&synchronous=off&busy_timeout=30000";
            case MARIADB, MYSQL, POSTGRES -> server(dialect).newDatabase();
        };
    }

    /** As {@link #create}, on PostgreSQL for an owner whom row security binds. */
    public static String forTenants(Dialect dialect) {
        return dialect == Dialect.POSTGRES
                ? server(dialect).newDatabaseForTenants()
                : create(dialect);
    }

    /** A new database on MariaDB or MySQL, for a user whom {@code read_only} binds. */
    public static String ofPlainUser(DatabaseServer server) {
        server.execute("create user shop@'127.0.0.1'");
        server.execute("grant all on `test%`.* to shop@'127.0.0.1'");
        return server.newDatabase().replace("user=root", "user=shop");
    }

    private static synchronized DatabaseServer server(Dialect dialect) {
        return SERVERS.computeIfAbsent(
                dialect,
                _ ->
                        switch (dialect) {
                            case MARIADB -> DatabaseServer.mariaDb();
                            case MYSQL -> DatabaseServer.mySql();
                            case POSTGRES -> DatabaseServer.postgres();
                            case H2, SQLITE -> throw new IllegalArgumentException("no server");
                        });
    }

    private static String temporaryFile() {
        try {
            var file = Files.createTempFile("doudou-", ".sqlite");
            file.toFile().deleteOnExit();
            return file.toString();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
