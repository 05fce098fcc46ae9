package io.doudou.data;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.pool.HikariPool;

import io.doudou.data.engine.Interrupts;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Connections for the renewal of leases, which must not wait for the work that holds them. They are
 * opened only while the main pool is used up. Thread-safe.
 */
final class ReservePool implements AutoCloseable {

    /** One may wait for a lock. */
    private static final int SIZE = 2;

    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);

    /** How long each pool is tried at a time. The server may refuse further connections. */
    private static final long TURN_MILLIS = 250;

    private final HikariConfig config = new HikariConfig();
    private final HikariPool main;
    private final Orphans orphans;
    private final Set<Connection> lent = ConcurrentHashMap.newKeySet();

    private volatile @Nullable HikariDataSource source;

    /** Guarded by this. */
    private boolean closed;

    ReservePool(
            HikariConfig mainConfig,
            HikariPool main,
            RetryingConnector connector,
            Orphans orphans) {
        this.orphans = orphans;
        this.main = main;
        mainConfig.copyStateTo(config);
        config.setDataSource(connector);
        config.setPoolName(mainConfig.getPoolName() + "-reserve");
        config.setMinimumIdle(0);
        config.setMaximumPoolSize(SIZE);
        config.setIdleTimeout(IDLE_TIMEOUT.toMillis());
    }

    /** Takes a connection of the main pool, or else of the reserve. */
    Connection take() throws SQLException {
        for (long left = config.getConnectionTimeout(); ; left -= 2 * TURN_MILLIS) {
            Interrupts.check();
            try {
                return takeOnce();
            } catch (SQLException none) {
                if (left <= 0 || isClosed()) {
                    throw none;
                }
            }
        }
    }

    private Connection takeOnce() throws SQLException {
        var open = source;
        boolean hasIdle = open != null && open.getHikariPoolMXBean().getIdleConnections() > 0;
        try {
            return main.getConnection(hasIdle ? 0 : TURN_MILLIS);
        } catch (SQLException none) {
            Interrupts.check();
            if (main.getActiveConnections() + orphans.count() == 0) {
                // The database is down or slow, and more connections would not help.
                return main.getConnection(TURN_MILLIS);
            }
            var connection = pool().getConnection(TURN_MILLIS);
            lent.add(connection);
            return connection;
        }
    }

    private synchronized HikariPool pool() throws SQLException {
        if (closed) {
            throw new SQLException("the pool is closed");
        }
        var open = source;
        if (open == null) {
            open = new HikariDataSource(config);
            source = open;
        }
        return (HikariPool) open.getHikariPoolMXBean();
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    /** Ends the loan of a connection; returns its pool if that is the reserve. */
    @Nullable HikariDataSource endLoan(Connection connection) {
        return !lent.isEmpty() && lent.remove(ConnectionProxy.pooled(connection)) ? source : null;
    }

    void renew() {
        var open = source;
        if (open != null) {
            open.getHikariPoolMXBean().softEvictConnections();
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (source != null) {
            source.close();
        }
    }
}
