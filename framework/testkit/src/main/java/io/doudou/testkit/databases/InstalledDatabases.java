package io.doudou.testkit.databases;

import io.doudou.testkit.DatabaseServer;
import io.doudou.wiring.local.TestDatabases;

import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The databases of tests in a project on MariaDB or MySQL, on one server for the whole JVM. */
public abstract class InstalledDatabases implements TestDatabases {

    private static final Map<String, DatabaseServer> SERVERS = new ConcurrentHashMap<>();

    private final String kind;
    private final Supplier<DatabaseServer> start;

    private InstalledDatabases(String kind, Supplier<DatabaseServer> start) {
        this.kind = kind;
        this.start = start;
    }

    /** For the service loader. */
    public static final class MariaDb extends InstalledDatabases {
        public MariaDb() {
            super("mariadb", DatabaseServer::mariaDb);
        }
    }

    /** For the service loader. */
    public static final class MySql extends InstalledDatabases {
        public MySql() {
            super("mysql", DatabaseServer::mySql);
        }
    }

    @Override
    public String kind() {
        return kind;
    }

    @Override
    public boolean needsInstallation() {
        return true;
    }

    @Override
    public String create() {
        return SERVERS.computeIfAbsent(kind, _ -> started()).newDatabase();
    }

    private DatabaseServer started() {
        var server = start.get();
        Runtime.getRuntime().addShutdownHook(new Thread(server::close));
        return server;
    }

    @Override
    public void drop(String url) {
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement()) {
            statement.execute("drop database " + connection.getCatalog());
        } catch (SQLException failure) {
            throw new IllegalStateException("cannot drop the database of a test", failure);
        }
    }
}
