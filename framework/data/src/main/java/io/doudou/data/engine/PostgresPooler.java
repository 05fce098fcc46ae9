package io.doudou.data.engine;

import io.doudou.data.sql.Jdbc;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * Avoids session state behind a connection pooler such as PgBouncer, which may give each
 * transaction another connection to the server. The program brings the driver, so it is reached by
 * reflection.
 */
public final class PostgresPooler {

    private PostgresPooler() {}

    /**
     * Turns off named prepared statements if a new connection leads to a pooler, unless the URL has
     * a setting for them.
     *
     * @return whether it leads to a pooler
     */
    static boolean adapt(Connection connection, String url) throws SQLException {

        if (!isAt(connection)) {
            return false;
        }
        try {
            if (!url.contains("prepareThreshold=")) {
                connection
                        .getClass()
                        .getMethod("setPrepareThreshold", int.class)
                        .invoke(connection, 0);
            }
            return true;
        } catch (ReflectiveOperationException otherDriver) {
            return false;
        }
    }

    /** Whether this connection of the driver leads to a pooler. */
    public static boolean isAt(Connection connection) throws SQLException {
        try {
            // A pooler greets its clients with a process id that it has made up.
            var greeted = connection.getClass().getMethod("getBackendPID").invoke(connection);
            return !Integer.valueOf(serverProcess(connection)).equals(greeted);
        } catch (ReflectiveOperationException otherDriver) {
            return false;
        }
    }

    private static int serverProcess(Connection connection) throws SQLException {
        return (int) Jdbc.number(connection, "select pg_backend_pid()");
    }
}
