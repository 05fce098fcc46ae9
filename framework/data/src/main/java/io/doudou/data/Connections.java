package io.doudou.data;

import com.zaxxer.hikari.HikariConfig;

import io.doudou.call.DatabaseSpans;
import io.doudou.call.SpanRecorder;
import io.doudou.call.Tenant;
import io.doudou.data.engine.FailureCodes;
import io.doudou.data.engine.Interrupts;
import io.doudou.figure.Metric;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.release.StricterRule;
import io.doudou.task.WorkerStatus;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Opens, lends and watches the connections of one database. Thread-safe. */
final class Connections implements AutoCloseable {

    private final DatabaseAddress address;
    private final Dialect dialect;
    private final DriverSource driver;
    private final MemoryDatabase memory;
    private final ConnectionPool pool;
    private final UserRotation userRotation;
    private final @Nullable TakenSource taken;
    private final SerialTurns serialTurns;
    private final CommitTurns commitTurns;
    private final boolean lowersIsolation;
    private final Ticker ticker = Ticker.system();
    private final Workers workers = new Workers(ticker);
    private final UnendedTransactions unended = new UnendedTransactions(workers, ticker);
    private final Orphans orphans = new Orphans();
    private final SilenceWatch silence;
    private final FailoverWatch failover;
    private final StalledResponses stalled;
    private final CallSiteWarnings callSiteWarnings = new CallSiteWarnings();

    /** The single connection that replaces the pool during a test. */
    private volatile @Nullable HeldConnection held;

    /** Notified of all statements; null if there is none, to avoid any overhead. */
    private volatile @Nullable StatementListener listener;

    private volatile @Nullable DatabaseSpans spans;
    private final TenantTables tenants;
    private final ForeignJooq foreignJooq;

    /** The thread whose statements are neither logged nor traced. */
    private volatile @Nullable Thread unobserved;

    Connections(
            DatabaseAddress address,
            Supplier<DatabaseAddress> current,
            Settings settings,
            @Nullable TakenSource taken) {
        var timeout = settings.get(DatabaseOptions.CONNECTION_TIMEOUT);
        int connectionsMax = settings.get(DatabaseOptions.CONNECTIONS_MAX);
        this.taken = taken;
        this.address = address;
        this.dialect = Dialect.ofUrl(address.url());
        this.tenants = new TenantTables(dialect, settings);
        this.foreignJooq = new ForeignJooq(callSiteWarnings, settings);
        this.serialTurns = new SerialTurns(dialect, timeout);
        this.commitTurns = new CommitTurns(address.url());
        this.driver = new DriverSource(address, current, taken);
        this.memory = MemoryDatabase.keep(address, taken);
        this.silence = new SilenceWatch(driver, orphans, this::renewPool, workers, ticker);
        this.failover = new FailoverWatch(driver, this::renewPool, workers, ticker);
        this.stalled =
                new StalledResponses(settings.get(DatabaseOptions.READER_TIMEOUT), workers, ticker);
        driver.observe(this::watch);
        this.lowersIsolation =
                dialect.isMySql()
                        && taken == null
                        && !UsualIsolation.isIn(address.url())
                        && StricterRule.INNODB_READ_COMMITTED.binds(settings);
        var connector = new RetryingConnector(driver.plain(), this::open, ticker);
        this.pool = pool(connector, dialect, connectionsMax, timeout, taken);
        this.userRotation = new UserRotation(driver, pool, ticker);
    }

    private ConnectionPool pool(
            RetryingConnector connector,
            Dialect dialect,
            int connectionsMax,
            Duration timeout,
            @Nullable TakenSource taken) {
        var config = new HikariConfig();
        config.setMaximumPoolSize(connectionsMax);
        config.setConnectionTimeout(timeout.toMillis());
        config.setInitializationFailTimeout(-1);
        config.setPoolName("doudou-" + dialect.product());
        dialect.engine().initialSql().ifPresent(config::setConnectionInitSql);
        if (taken != null) {
            taken.configure(config);
        }
        return new ConnectionPool(config, connector, orphans, dialect, ticker);
    }

    private Connection open() throws SQLException {
        return lowersIsolation
                ? UsualIsolation.lower(driver.getConnection())
                : driver.getConnection();
    }

    /** Whether transactions are read committed where the server would make them repeatable read. */
    boolean lowersIsolation() {
        return lowersIsolation;
    }

    private void watch(DriverSource.Login login) {
        silence.add(login);
        login.backend().ifPresent(backend -> failover.saw(backend.isReadOnly()));
    }

    private void renewPool() {
        pool.renew();
    }

    /** Borrows a connection from the pool, for {@link #release}. */
    Connection connect() {

        var heldConnection = held;
        if (heldConnection != null) {
            Interrupts.check();
            return withTenants(heldConnection.borrow());
        }
        if (Thread.currentThread().equals(unobserved)) {
            return SampleConnection.of(withTenants(pool.borrow()), dialect, ticker);
        }
        var recorder = spans;
        var connection =
                withTenants(
                        stalled.add(
                                recorder == null ? pool.borrow() : recorder.connect(pool::borrow)));
        var currentListener = listener;
        return currentListener == null
                ? connection
                : ConnectionProxy.of(connection, currentListener);
    }

    private Connection withTenants(Connection borrowed) {
        if (dialect != Dialect.POSTGRES || !hasTenants()) {
            return borrowed;
        }
        try {
            return TenantConnection.of(borrowed, !tenants.isEmpty() && isBehindPooler());
        } catch (SQLException failure) {
            discard(borrowed);
            throw failed(failure);
        }
    }

    ForeignJooq foreignJooq() {
        return foreignJooq;
    }

    TenantTables tenants() {
        return tenants;
    }

    /** Whether the current work may use a table with tenants. */
    boolean hasTenants() {
        return !tenants.isEmpty() || Tenant.find().isPresent();
    }

    /** As {@link #connect()}, with a check before each statement. */
    Connection connect(StatementListener check) {
        var others = listener;
        return ConnectionProxy.of(
                ConnectionProxy.target(connect()),
                others == null ? check : new StatementListeners(check, others));
    }

    /** Returns a connection to the pool, which replaces it if it is broken. */
    void release(Connection connection) {
        stalled.remove(connection);
        pool.release(connection);
    }

    /** Closes a borrowed connection whose state is unknown, in place of {@link #release}. */
    void discard(Connection connection) {
        stalled.remove(connection);
        pool.discard(connection);
    }

    /** Runs work whose statements show in no log and no trace. For one thread at a time. */
    void runUnobserved(Runnable work) {
        unobserved = Thread.currentThread();
        try {
            work.run();
        } finally {
            unobserved = null;
        }
    }

    int connectionsMax() {
        return pool.connectionsMax();
    }

    boolean hasConnection() {
        return !pool.isEmpty();
    }

    /** Whether the pool has tried to connect, and failed. */
    boolean isUnavailable() {
        return pool.isClosed() || pool.hasOutage() || driver.login().refusal().isPresent();
    }

    <T> T withReserve(Supplier<T> work) {
        return pool.withReserve(work);
    }

    /** Routes all statements through one connection, until {@link #rollBackHeld}. */
    void hold() {
        try {
            held = new HeldConnection(connect());
        } catch (SQLException failure) {
            throw failed(failure);
        }
    }

    /** Rolls back all changes made since {@link #hold}, and uses the pool again. */
    void rollBackHeld() {
        var last = held;
        held = null;
        try {
            if (last != null) {
                last.close();
            }
        } catch (SQLException failure) {
            throw failed(failure);
        }
    }

    /** Whether all statements share the connection of {@link #hold}. */
    boolean isHeld() {
        return held != null;
    }

    /** Translates the failure of a statement outside a transaction. */
    RuntimeException failed(SQLException failure) {
        renewIfLost(failure);
        return failover.explains(failure)
                ? Failures.ofReadOnlyServer(failure)
                : Failures.outsideTransaction(failure);
    }

    /** If one connection is lost, the idle ones in the pool are usually broken as well. */
    void renewIfLost(SQLException failure) {
        if (FailureCodes.isConnectionLost(failure) && !Interrupts.caused(failure)) {
            pool.renew();
        }
    }

    /** Starts the log of statements and the rotation of users, if the settings ask for them. */
    void start(Settings settings, Option<String> url) {
        if (settings.get(DatabaseOptions.SQL_LOG)) {
            boolean showsValues = settings.get(DatabaseOptions.SQL_LOG_VALUES);
            addListener(new StatementLog(dialect, showsValues, ticker));
        }
        userRotation.start(settings, url);
    }

    void recordSpans(SpanRecorder recorder) {
        var own =
                recorder instanceof DatabaseSpans named
                        ? named.of(address.toString().replaceFirst("^jdbc:", ""))
                        : recorder;
        if (own instanceof DatabaseSpans waits) {
            spans = waits;
        }
        addListener(new StatementSpans(dialect, own));
    }

    private synchronized void addListener(StatementListener added) {
        var before = listener;
        listener = before == null ? added : new StatementListeners(before, added);
    }

    void ping() throws SQLException {
        var refusal = driver.login().refusal();
        if (refusal.isPresent() && pool.isEmpty()) {
            // The check would time out before the pool does, and hide the cause.
            throw refusal.get();
        }
        failover.requireWritable();
        var connection = pool.borrow();
        try (var statement = connection.createStatement();
                var row = statement.executeQuery(failover.question())) {
            if (row.next() && row.getBoolean(1)) {
                failover.saw(true);
            }
        } finally {
            pool.release(connection);
        }
    }

    /** With a negative threshold, PostgreSQL's driver fails on several statements in one text. */
    boolean takesScripts() {
        return !address.url().contains("prepareThreshold=-");
    }

    Dialect dialect() {
        return dialect;
    }

    DatabaseAddress address() {
        return address;
    }

    Ticker ticker() {
        return ticker;
    }

    boolean isBehindPooler() {
        return driver.isBehindPooler();
    }

    DriverLimits limits() {
        return driver.limits();
    }

    SilenceWatch silence() {
        return silence;
    }

    FailoverWatch failover() {
        return failover;
    }

    CallSiteWarnings callSiteWarnings() {
        return callSiteWarnings;
    }

    CommitTurns commitTurns() {
        return commitTurns;
    }

    SerialTurns serialTurns() {
        return serialTurns;
    }

    boolean mayPrepareSessions() {
        return taken != null && taken.mayPrepareSessions();
    }

    List<Metric> metrics(String database) {
        return pool.metrics(database);
    }

    List<WorkerStatus> workers() {
        return Stream.concat(workers.statuses().stream(), pool.exhaustion().stream()).toList();
    }

    ConnectionHolders holders() {
        return pool.holders();
    }

    OpenStreams streams() {
        return pool.streams();
    }

    UnendedTransactions unended() {
        return unended;
    }

    boolean isClosed() {
        return pool.isClosed();
    }

    @Override
    public void close() {
        workers.close();
        userRotation.close();
        pool.close();
        memory.close();
    }

    /** Describes this database without secrets. */
    @Override
    public String toString() {
        return dialect.product() + " database of user \"" + address.user() + "\"";
    }
}
