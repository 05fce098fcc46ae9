package io.doudou.data;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.SQLExceptionOverride;
import com.zaxxer.hikari.pool.HikariPool;
import com.zaxxer.hikari.pool.ProxyConnection;

import io.doudou.data.engine.Interrupts;
import io.doudou.data.sql.Proxies;
import io.doudou.figure.Metric;
import io.doudou.task.WorkerStatus;
import io.doudou.time.Ticker;
import io.doudou.time.pace.Backoff;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import javax.sql.DataSource;

/**
 * HikariCP's pool, protected from interrupts. Thread-safe.
 *
 * <p>An interrupted virtual thread closes each socket that it uses. HikariCP tests idle connections
 * on the borrowing thread until one works, so such a thread would close them all.
 */
final class ConnectionPool implements AutoCloseable {

    private static final Logger LOG = System.getLogger(ConnectionPool.class.getName());

    /** The SQL state by which the recorder of traces knows that the message has no values. */
    private static final String EXHAUSTED = "PX001";

    /** Bound while the pool resets a connection, after which it would lend even a broken one. */
    private static final ScopedValue<Boolean> RESETTING = ScopedValue.newInstance();

    private static final Backoff ORPHAN_PAUSES = Backoff.ofMillis(5, 250);

    private final Orphans orphans;
    private final ScopedValue<Boolean> mayUseReserve = ScopedValue.newInstance();
    private final ReservePool reserve;
    private final HikariDataSource source;
    private final HikariPool pool;
    private final RetryingConnector connector;
    private final Dialect dialect;
    private final Ticker ticker;
    private final ConnectionHolders holders = new ConnectionHolders();
    private final OpenStreams streams = new OpenStreams();
    private final PoolMetrics metrics = new PoolMetrics();
    private volatile @Nullable WorkerStatus exhaustion;

    ConnectionPool(
            HikariConfig config,
            RetryingConnector connector,
            Orphans orphans,
            Dialect dialect,
            Ticker ticker) {
        this.orphans = orphans;
        config.setDataSource(besideOrphans(connector));
        this.ticker = ticker;
        config.setExceptionOverride(new Evictions());
        config.setMetricsTrackerFactory((_, _) -> metrics);
        this.source = new HikariDataSource(config);
        this.pool = (HikariPool) source.getHikariPoolMXBean();
        this.reserve = new ReservePool(config, pool, connector, orphans);
        this.connector = connector;
        this.dialect = dialect;
    }

    /** A source that holds a new connection back while an orphan has its place. */
    private DataSource besideOrphans(DataSource direct) {
        return Proxies.proxy(
                DataSource.class,
                (_, method, arguments) -> {
                    var result = Proxies.call(direct, method, arguments);
                    if (result instanceof Connection opened) {
                        try {
                            awaitPlace(opened);
                        } catch (SQLException failure) {
                            opened.close();
                            throw failure;
                        }
                    }
                    return result;
                });
    }

    private void awaitPlace(Connection opened) throws SQLException {
        orphans.review(opened);
        for (int attempt = 1; hasNoPlace(); attempt++) {
            try {
                ticker.sleep(ORPHAN_PAUSES.after(attempt));
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
                throw new SQLException("interrupted in the wait for a place in the pool", stopped);
            }
            orphans.review(opened);
        }
    }

    private boolean hasNoPlace() {
        return orphans.count() > 0
                && !isClosed()
                && pool.getTotalConnections() + orphans.count() >= connectionsMax();
    }

    /**
     * Borrows a connection, for {@link #release}.
     *
     * @throws io.doudou.fault.Cancelled if the thread is interrupted
     */
    Connection borrow() {
        try {
            return mayUseReserve.isBound() && !isClosed() ? reserve.take() : take();
        } catch (SQLException timeout) {
            Interrupts.check();
            metrics.countTimeout();
            if (isFull() && connector.outage().isEmpty()) {
                var exhausted = exhausted();
                reclaimFromStreams();
                throw exhausted;
            }
            // The pool's own message says only that it waited.
            var reason = timeout.getCause() instanceof SQLException cause ? cause : timeout;
            var failure = connector.outage().orElse(reason);
            throw new DatabaseUnavailable(
                    "no connection to the %s database within %s ms: %s"
                            .formatted(
                                    dialect.product(),
                                    source.getConnectionTimeout(),
                                    failure.getMessage()),
                    failure);
        }
    }

    private boolean isFull() {
        return !isClosed()
                && pool.getActiveConnections() + orphans.count() >= source.getMaximumPoolSize();
    }

    private DatabaseUnavailable exhausted() {
        var reason =
                "the pool is exhausted. Its connections are held: "
                        + describeHolders()
                        + ". Close streams and sessions, shorten transactions, or raise "
                        + DatabaseOptions.CONNECTIONS_MAX.key();
        var since = exhaustion().flatMap(WorkerStatus::failingSince).orElseGet(ticker::now);
        exhaustion =
                new WorkerStatus("database-pool", true, 0, Optional.of(since), Optional.of(reason));
        return new DatabaseUnavailable(
                "no connection to the %s database within %s ms: %s"
                        .formatted(dialect.product(), source.getConnectionTimeout(), reason),
                new SQLTransientConnectionException(reason, EXHAUSTED));
    }

    private String describeHolders() {
        int abandoned = orphans.count();
        if (abandoned == 0) {
            return holders.describe(connectionsMax());
        }
        var running =
                abandoned
                        + " by statements that the server still runs after an interrupt or a"
                        + " timeout";
        return abandoned >= connectionsMax()
                ? running
                : running + "; " + holders.describe(connectionsMax() - abandoned);
    }

    /** Streams that stood still while a call waited in vain may keep half of the pool. */
    private void reclaimFromStreams() {
        var waitedNanos = TimeUnit.MILLISECONDS.toNanos(source.getConnectionTimeout());
        streams.endUnread(
                ticker.nanos() - waitedNanos, Math.ceilDiv(source.getMaximumPoolSize(), 2));
    }

    OpenStreams streams() {
        return streams;
    }

    /** Present after a call has waited in vain, as long as no connection is free. */
    Optional<WorkerStatus> exhaustion() {
        if (!isFull()) {
            exhaustion = null;
        }
        return Optional.ofNullable(exhaustion);
    }

    ConnectionHolders holders() {
        return holders;
    }

    /** Runs work that may borrow from the reserve, which cannot help a single writer. */
    <T> T withReserve(Supplier<T> work) {
        return dialect.engine().hasOneWriter()
                ? work.get()
                : ScopedValue.where(mayUseReserve, true).call(work::get);
    }

    /** Without a timeout, the pool tests one connection at most. */
    private Connection take() throws SQLException {
        Interrupts.check();
        if (Thread.currentThread().isVirtual()) {
            for (int left = source.getMaximumPoolSize(); left > 0 && mayHaveIdle(); left--) {
                try {
                    return pool.getConnection(0);
                } catch (SQLException brokenOrNone) {
                    Interrupts.check();
                    if (pool.getIdleConnections() == 0) {
                        break;
                    }
                }
            }
        }
        return source.getConnection();
    }

    private boolean mayHaveIdle() {
        return !source.isClosed() && pool.getThreadsAwaitingConnection() == 0;
    }

    /** Returns a connection to the pool, which replaces it if it is broken. */
    void release(Connection connection) {
        try {
            if (isLost(connection)) {
                discard(connection);
            } else if (Thread.currentThread().isVirtual()) {
                ScopedValue.where(RESETTING, true).call(() -> giveBack(connection));
            } else {
                giveBack(connection);
            }
        } catch (SQLException failure) {
            LOG.log(Level.DEBUG, "a connection could not be returned to the pool", failure);
        }
    }

    private boolean giveBack(Connection connection) throws SQLException {
        reserve.endLoan(connection);
        Interrupts.deferring(connection::close);
        return true;
    }

    /** Closes a borrowed connection whose state is unknown, in place of {@link #release}. */
    void discard(Connection connection) {
        var owner = Objects.requireNonNullElse(reserve.endLoan(connection), source);
        try {
            if (ConnectionProxy.pooled(connection) instanceof ProxyConnection pooled
                    && !pooled.isClosed()) {
                owner.evictConnection(pooled);
            } else {
                connection.close();
            }
        } catch (SQLException failure) {
            LOG.log(Level.DEBUG, "a connection could not be closed", failure);
        }
    }

    /** Whether the pool or the driver has closed a borrowed connection after a failure. */
    static boolean isLost(Connection connection) {
        try {
            return connection.isClosed() || driverConnection(connection).isClosed();
        } catch (SQLException failure) {
            LOG.log(Level.DEBUG, "could not find out whether a connection is closed", failure);
            return true;
        }
    }

    /** The driver's own connection behind all proxies. */
    static Connection driverConnection(Connection connection) throws SQLException {
        return connection.unwrap(Connection.class);
    }

    /** Replaces all connections, each as soon as it is idle. */
    void renew() {
        pool.softEvictConnections();
        reserve.renew();
    }

    List<Metric> metrics(String database) {
        return metrics.of(database, pool, connectionsMax());
    }

    int connectionsMax() {
        return source.getMaximumPoolSize();
    }

    boolean hasOutage() {
        return connector.outage().isPresent();
    }

    boolean isEmpty() {
        return pool.getTotalConnections() == 0;
    }

    boolean isClosed() {
        return source.isClosed();
    }

    @Override
    public void close() {
        connector.stop();
        reserve.close();
        source.close();
    }

    /**
     * Leaves a connection that an interrupt broke to {@link #release}, which logs no warning. Keeps
     * one whose statement was only not supported, with its transaction.
     */
    private static final class Evictions implements SQLExceptionOverride {

        private static final String UNSUPPORTED = "0A000";

        @java.lang.Override
        public SQLExceptionOverride.Override adjudicate(SQLException failure) {
            return UNSUPPORTED.equals(failure.getSQLState())
                            || (Interrupts.caused(failure) && !RESETTING.isBound())
                    ? SQLExceptionOverride.Override.DO_NOT_EVICT
                    : SQLExceptionOverride.Override.CONTINUE_EVICT;
        }
    }
}
