package io.doudou.data;

import io.doudou.data.sql.Jdbc;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

/**
 * Shortens the lock timeout of a connection to H2 or SQLite, which cannot cancel a statement while
 * it waits for a lock. Does nothing on the other databases. Not thread-safe.
 */
final class LockWait {

    private static final Logger LOG = System.getLogger(LockWait.class.getName());

    private static final long UNKNOWN = -1;

    private final Connection connection;
    private final Dialect dialect;
    private long originalMillis = UNKNOWN;
    private boolean isShortened;

    LockWait(Connection connection, Dialect dialect) {
        this.connection = connection;
        this.dialect = dialect;
    }

    /** Makes the next wait end just after this time, unless it would end earlier. */
    void shortenTo(Duration left) throws SQLException {
        if (!dialect.isEmbedded()) {
            return;
        }
        if (originalMillis == UNKNOWN) {
            originalMillis = read();
        }
        long millis = left.toMillis() + 1;
        if (millis < originalMillis) {
            isShortened = true;
            write(millis);
        }
    }

    /** Restores the timeout for the next user of the connection. */
    void restore() {
        try {
            if (isShortened) {
                write(originalMillis);
            }
        } catch (SQLException failure) {
            LOG.log(Level.WARNING, "could not restore the lock timeout of a connection", failure);
        }
    }

    private long read() throws SQLException {
        var query = dialect == Dialect.H2 ? "select lock_timeout()" : "pragma busy_timeout";
        return Jdbc.number(ConnectionProxy.target(connection), query);
    }

    private void write(long millis) throws SQLException {
        var command = dialect == Dialect.H2 ? "set lock_timeout " : "pragma busy_timeout = ";
        Jdbc.execute(ConnectionProxy.target(connection), command + millis);
    }
}
