package io.doudou.data;

import io.doudou.data.engine.FailureCodes;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.io.PrintWriter;
import java.lang.ScopedValue.CallableOp;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.time.Duration;
import java.util.Optional;

import javax.sql.DataSource;

/**
 * Opens the connections of the pool, and retries at short intervals while the database is down.
 *
 * <p>HikariCP doubles its pause after each failed attempt, up to five seconds, and cannot be woken.
 * Calls would go on failing for that long after the database is back. So an outage is hidden from
 * the pool. Other failures, such as a refused login, are not, so that they are retried slowly.
 */
final class RetryingConnector implements DataSource {

    static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

    private static final Logger LOG = System.getLogger(RetryingConnector.class.getName());

    /** The SQL state of a PostgreSQL server that is starting or stopping. */
    private static final String NOT_READY = "57P03";

    private final DataSource driver;
    private final CallableOp<Connection, SQLException> open;
    private final Ticker ticker;

    private volatile @Nullable SQLException outage;
    private volatile boolean stopped;

    /**
     * Connects with {@code open}; the driver gets the pool's settings, such as the login timeout.
     */
    RetryingConnector(DataSource driver, CallableOp<Connection, SQLException> open, Ticker ticker) {
        this.driver = driver;
        this.open = open;
        this.ticker = ticker;
    }

    @Override
    public Connection getConnection() throws SQLException {
        try {
            while (true) {
                try {
                    var connection = open.call();
                    if (outage != null) {
                        LOG.log(Level.INFO, "the database is back");
                    }
                    return connection;
                } catch (SQLException failure) {
                    pauseOrThrow(failure);
                }
            }
        } finally {
            outage = null;
        }
    }

    private void pauseOrThrow(SQLException failure) throws SQLException {
        if (stopped || !isOutage(failure)) {
            throw failure;
        }
        if (outage == null) {
            LOG.log(Level.WARNING, "the database is down: " + failure.getMessage());
        }
        outage = failure;
        try {
            ticker.sleep(RETRY_INTERVAL);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw failure;
        }
    }

    private static boolean isOutage(SQLException failure) {
        return NOT_READY.equals(failure.getSQLState())
                || failure instanceof DriverSource.NoResponse
                || FailureCodes.causes(failure)
                        .anyMatch(cause ->
                                cause instanceof SocketException
                                        || cause instanceof UnknownHostException);
    }

    /** The latest failure, while the database is down. */
    Optional<SQLException> outage() {
        return Optional.ofNullable(outage);
    }

    /** Ends the retries, which a closing pool would wait for. */
    void stop() {
        stopped = true;
    }

    @Override
    public Connection getConnection(String user, String password) throws SQLException {
        throw new SQLFeatureNotSupportedException("the credentials are those of the settings");
    }

    @Override
    public PrintWriter getLogWriter() throws SQLException {
        return driver.getLogWriter();
    }

    @Override
    public void setLogWriter(PrintWriter writer) throws SQLException {
        driver.setLogWriter(writer);
    }

    @Override
    public int getLoginTimeout() throws SQLException {
        return driver.getLoginTimeout();
    }

    @Override
    public void setLoginTimeout(int seconds) throws SQLException {
        driver.setLoginTimeout(seconds);
    }

    @Override
    public java.util.logging.Logger getParentLogger() throws SQLFeatureNotSupportedException {
        return driver.getParentLogger();
    }

    @Override
    public <T> T unwrap(Class<T> type) throws SQLException {
        return driver.unwrap(type);
    }

    @Override
    public boolean isWrapperFor(Class<?> type) throws SQLException {
        return driver.isWrapperFor(type);
    }
}
