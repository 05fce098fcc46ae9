package io.doudou.data;

import io.doudou.api.Api;
import io.doudou.api.Experimental;
import io.doudou.call.SpanRecorder;
import io.doudou.figure.Figure;
import io.doudou.health.Check;
import io.doudou.health.Resource;
import io.doudou.option.Settings;
import io.doudou.task.WorkerStatus;
import io.doudou.wiring.local.TemporaryDatabase;

import org.jooq.DSLContext;
import org.jooq.Select;
import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.Supplier;

import javax.sql.DataSource;

/**
 * A database with its connection pool. Thread-safe.
 *
 * <pre>{@code
 * var database = app.use(Database.of(app.settings()));
 * var books = BookDao.of(database);
 * database.transaction(() -> {
 *     books.update(book);
 *     orders.insert(order);
 * });
 * }</pre>
 *
 * <p>Connections are opened in the background, so a program can start while its database is down
 * (unless it runs migrations), and works as soon as the database is back.
 */
@Api
public final class Database implements Resource {

    /** The name of the main database. */
    private static final String MAIN = "";

    private final String name;
    private final Settings settings;
    private final Connections connections;
    private final Transactions transactions;
    private final Statements statements;
    private final DataSource shared;
    private final TablesOfDaos tables;

    private volatile @Nullable DSLContext jooq;

    private Database(
            String name,
            DatabaseAddress address,
            Supplier<DatabaseAddress> current,
            Settings settings,
            @Nullable TakenSource taken) {
        this.name = name;
        this.settings = settings;
        this.connections = new Connections(address, current, settings, taken);
        this.transactions =
                new Transactions(
                        connections, new Libraries(connections, settings, taken), settings);
        this.statements = new Statements(transactions, settings);
        this.tables = new TablesOfDaos(settings);
        this.shared = new SharedDataSource(transactions, false);
        transactions.libraries().share(shared);
    }

    /**
     * Opens the database configured in the settings, and runs its migrations if they are enabled. A
     * test gets a temporary database in place of the default file or that of {@code .env}.
     *
     * @throws IllegalArgumentException if the database is not supported, or migrations are enabled
     *     and there is no Flyway or no migration
     * @throws StatementRefused if a migration fails
     */
    public static Database of(Settings settings) {
        if (DatabaseOfTest.isNeeded(settings)) {
            var temporary =
                    new DatabaseAddress(TemporaryDatabase.create(settings).url(), "", "").forPool();
            return migrated(temporary, () -> temporary, OwnMigrations.wantedIn(settings));
        }
        var ofOwnKind = DatabaseOfTest.ofOwnKind(settings);
        if (ofOwnKind.isPresent()) {
            return migrated(ofOwnKind.get(), ofOwnKind::get, settings);
        }
        MissingAddress.warn(settings, Database.class.getClassLoader());
        Supplier<DatabaseAddress> current =
                () -> DatabaseAddress.of(settings.withCurrentSecrets()).forPool();
        var address = current.get();
        UncheckedCertificate.warn(address, DatabaseOptions.URL, settings);
        return migrated(address, current, settings);
    }

    private static Database migrated(
            DatabaseAddress address, Supplier<DatabaseAddress> current, Settings settings) {
        var own = OwnMigrations.ofCaller(settings);
        if (own.isEmpty() && !settings.get(DatabaseOptions.MIGRATE)) {
            return open(MAIN, address, current, settings);
        }
        OwnMigrations.refuseOtherTarget(settings, address.url(), System.getenv("FLYWAY_URL"));
        try (var _ = MemoryDatabase.keep(address);
                var file = SharedH2File.keep(address)) {
            var libraries = Database.class.getClassLoader();
            var migrations = new Migrations(address, Dialect.ofUrl(address.url()), libraries);
            try {
                own.ifPresentOrElse(module -> module.apply(migrations), migrations::apply);
            } catch (StatementRefused failure) {
                DraftMigration.tolerate(failure, settings);
            }
            var database = open(MAIN, address, current, settings);
            file.handTo(database.connections);
            return database;
        }
    }

    /**
     * Opens an additional database, whose URL is in the setting {@link DatabaseOptions#url} for
     * this name. Migrations run only on the main database; the pool and log settings apply to all.
     * User and password must be in the URL.
     *
     * @throws IllegalArgumentException if the setting is empty or the database is not supported
     */
    public static Database of(Settings settings, String name) {
        Supplier<DatabaseAddress> current = () -> address(name, settings.withCurrentSecrets());
        var address = current.get();
        if (DatabaseOfTest.isNeeded(settings, DatabaseOptions.url(name))) {
            var temporary =
                    new DatabaseAddress(TemporaryDatabase.like(address.url()).url(), "", "")
                            .forPool();
            return open(name, temporary, () -> temporary, settings);
        }
        UncheckedCertificate.warn(address, DatabaseOptions.url(name), settings);
        return open(name, address, current, settings);
    }

    private static DatabaseAddress address(String name, Settings settings) {
        var url = DatabaseOptions.url(name);
        var address = settings.get(url).strip();
        if (address.isEmpty()) {
            throw new IllegalArgumentException(
                    "%s is empty: set it to the JDBC address of the database \"%s\""
                            .formatted(url.key(), name));
        }
        return new DatabaseAddress(address, "", "").forPool();
    }

    private static Database open(
            String name,
            DatabaseAddress address,
            Supplier<DatabaseAddress> current,
            Settings settings) {
        var database = new Database(name, address, current, settings, null);
        database.connections.start(
                settings, name.equals(MAIN) ? DatabaseOptions.URL : DatabaseOptions.url(name));
        return database;
    }

    /** Opens the database at a JDBC URL, with default settings. */
    public static Database at(String url) {
        var address = new DatabaseAddress(url, "", "").forPool();
        return new Database(MAIN, address, () -> address, Settings.none(), null);
    }

    /**
     * Opens the database of a {@code HikariDataSource} or of a driver's own DataSource. All other
     * code must then use {@link #dataSource()}. A pool is replaced by one with its settings, and is
     * <b>closed</b>, so that no code bypasses the transactions by mistake.
     *
     * @throws IllegalArgumentException for another kind of pool, a proxy, or a pool that is in use
     * @throws DatabaseUnavailable if a driver's DataSource gives no connection
     */
    @Experimental
    public static Database takeOver(DataSource source) {
        var taken = TakenSource.of(source);
        var address = taken.address();
        // Refuses an unsupported database while its pool is still open.
        var _ = Dialect.ofUrl(address.url());
        TrainingDatabase.check(address);
        try (var _ = MemoryDatabase.keep(address, taken)) {
            taken.closePool();
            return new Database(
                    MAIN,
                    address,
                    taken.driver() == null ? taken::address : () -> address,
                    Settings.none(),
                    taken);
        }
    }

    /** The SQL dialect of this database. */
    public Dialect dialect() {
        return connections.dialect();
    }

    /**
     * The jOOQ context, for queries that a DAO does not cover. Its statements join the current
     * transaction and throw the exceptions of this package. Its {@code transaction} is the same as
     * {@link #transaction(Work)}.
     */
    public DSLContext jooq() {
        var context = jooq;
        if (context == null) {
            var rules = new UpdateRules(statements);
            context =
                    JooqSession.open(
                            transactions,
                            others -> new RecordMappers(this, others),
                            List.of(
                                    new InexactColumns(dialect(), statements::reportQuery),
                                    rules.keptStatements()),
                            statements::reportRule,
                            new RecodedColumns(statements::reportRule),
                            new KeysOfAllTenants(statements),
                            rules,
                            new DialectTraps(statements),
                            new AssignmentOrder(statements),
                            new ComputedValues(statements));
            jooq = context;
        }
        return context;
    }

    /**
     * Returns one page of a query as records, with the total number of rows. The limits are those
     * of {@link Dao#page}, and rows that the query's order leaves equal get a stable one.
     *
     * @param query without a limit, an offset or a seek; it is not changed
     * @param type filled by the names of the columns
     * @throws IllegalArgumentException if the page exceeds {@link DatabaseOptions#PAGE_SIZE_MAX};
     *     services respond with 400
     */
    public <T> PageOf<T> page(Select<?> query, Page page, Class<T> type) {
        return new QueryPages(jooq(), statements.pageLimit(), connections.tenants())
                .page(query, page, type);
    }

    /**
     * The DataSource for libraries such as Hibernate, MyBatis, Jdbi and Spring, which shares this
     * database's pool, transactions and traces.
     *
     * <p>A connection that is taken inside a transaction joins it: its commit and close do not end
     * that one, and its rollback makes that one throw. Outside, a transaction that a library begins
     * is that of its thread, and DAOs and the outbox join it.
     */
    public DataSource dataSource() {
        if (dialect().engine().shiftsTimes(connections.limits()::mentions)
                && !ZoneId.systemDefault().normalized().equals(ZoneOffset.UTC)) {
            connections
                    .callSiteWarnings()
                    .warn(
                            "the connections of a Database use UTC, but the driver sends a"
                                    + " library's times in the JVM's zone, which shifts them in"
                                    + " timestamp columns: run the JVM with -Duser.timezone=UTC");
        }
        return shared;
    }

    /**
     * A DataSource on the same pool whose connections join no transaction, and whose transactions
     * no other code joins. For tools such as Flyway, which keep several open at once.
     */
    public DataSource independentDataSource() {
        return new SharedDataSource(transactions, true);
    }

    /** As {@link #transaction(Transaction, Work)}, with the database's default settings. */
    public <T extends @Nullable Object, X extends Throwable> T transaction(Work<T, X> work)
            throws X {
        return transaction(Transaction.PLAIN, work);
    }

    /** As {@link #transaction(Transaction, Work)}, for work without a result. */
    public <X extends Throwable> void transaction(Action<X> action) throws X {
        transaction(Transaction.PLAIN, action);
    }

    /** As {@link #transaction(Transaction, Work)}, for work without a result. */
    public <X extends Throwable> void transaction(Transaction terms, Action<X> action) throws X {
        this.<@Nullable Void, X>transaction(
                terms,
                () -> {
                    action.run();
                    return null;
                });
    }

    /**
     * Runs the work in a transaction, which all DAO and jOOQ statements on this database and thread
     * join. Any exception rolls it back. Inside another transaction it uses a savepoint, so that a
     * failure rolls back only the inner part; the settings of the outermost one apply, with a
     * warning where they break {@code terms}. {@link Dao#stream} never joins.
     *
     * <p>A failed statement has no effect, so the work may catch its exception and go on. A
     * deadlock, a serialization failure, a timeout, a lost connection or an interrupt ends the
     * whole transaction, which then throws even if the work has caught the exception.
     *
     * @throws DatabaseException when the transaction cannot begin or commit
     * @throws IllegalStateException when the work returns a {@code Stream}, with the defaults 0.7.0
     *     or later
     * @throws io.doudou.fault.Cancelled when the thread is interrupted before the last statement
     *     has ended
     */
    public <T extends @Nullable Object, X extends Throwable> T transaction(
            Transaction terms, Work<T, X> work) throws X {
        return transactions.call(terms, work::call);
    }

    /**
     * Runs an action on the same thread after the current transaction commits, and never after a
     * rollback. Outside a transaction the action runs immediately.
     */
    public void afterCommit(Runnable action) {
        transactions.afterCommit(action);
    }

    /**
     * Runs work with a plain JDBC connection, for cases that DAOs and jOOQ do not cover. Joins the
     * current transaction if there is one. The connection must not be kept.
     *
     * <p>{@code setAutoCommit(false)} begins a transaction as {@link #transaction(Work)} does,
     * which is nested if another is running. If the work leaves it open, it is committed when the
     * work returns, and rolled back when the work throws.
     *
     * @throws DatabaseException when the work throws an {@link SQLException}, or leaves a
     *     transaction open that it began with SQL, which is rolled back
     */
    public <T extends @Nullable Object> T jdbc(Statement<T> work) {
        var lent = LentConnection.of(transactions, transactions.current());
        Runnable endHolding =
                lent.session() == null
                        ? connections.holders().addThread("database.jdbc")
                        : () -> {};
        try {
            T result = work.on(lent.proxy());
            lent.close(true);
            return result;
        } catch (SQLException failure) {
            throw lent.failed(failure);
        } finally {
            endHolding.run();
            lent.close(false);
        }
    }

    /**
     * Runs work whose SQL limits itself to the tenant. Elsewhere, plain SQL and other libraries are
     * refused on a table with a {@link TenantId} that no row security guards. DAOs, generated
     * tables and row security still see only the current tenant.
     *
     * <p>The work may also write to the children of a record with a {@code @Version} through jOOQ,
     * and must then raise that version itself. It may write through a jOOQ context of its own,
     * store computed values whose constraints the database cannot check, and publish to a broker
     * during a transaction.
     */
    public <T extends @Nullable Object, X extends Throwable> T unchecked(Work<T, X> work) throws X {
        return connections.tenants().<T, X>unchecked(work::call);
    }

    /** As {@link #unchecked(Work)}, for work without a result. */
    public <X extends Throwable> void unchecked(Action<X> action) throws X {
        this.<Boolean, X>unchecked(() -> {
            action.run();
            return true;
        });
    }

    /** Records a tracing span for each statement from now on. */
    @Override
    public void recordSpans(SpanRecorder recorder) {
        connections.recordSpans(recorder);
    }

    /** Fills the columns with {@link CreatedAt} and {@link ChangedAt} from this clock. */
    @Override
    public void useClock(InstantSource clock) {
        statements().useClock(clock);
    }

    /**
     * The health check, which tests whether the database responds, and has not stopped taking
     * writes.
     */
    @Override
    public List<Check> checks() {
        var inspection = new DatabaseInspection(statements, tables, this::jooq);
        return List.of(Check.of(name.isEmpty() ? "database" : "database " + name, inspection));
    }

    /** The pool metrics: the number of connections, and of calls that wait for one. */
    @Override
    @SuppressWarnings("deprecation") // Earlier programs call it; metrics() returns the same.
    public List<Figure> figures() {
        return Figure.listOf(connections.metrics(name));
    }

    /** The workers that watch connections and transactions, and the pool while it is exhausted. */
    @Override
    public List<WorkerStatus> workers() {
        return connections.workers();
    }

    Connections connections() {
        return connections;
    }

    Transactions transactions() {
        return transactions;
    }

    Statements statements() {
        return statements;
    }

    TablesOfDaos tables() {
        return tables;
    }

    Settings settings() {
        return settings;
    }

    void ping() throws SQLException {
        connections.ping();
    }

    /** Whether {@link #close} was called. */
    public boolean isClosed() {
        return connections.isClosed();
    }

    /** Closes all connections; running statements fail. */
    @Override
    public void close() {
        connections.close();
    }

    /** Describes this database without secrets. */
    @Override
    public String toString() {
        return connections.toString();
    }

    /** Work with a result. */
    @FunctionalInterface
    public interface Work<T extends @Nullable Object, X extends Throwable> {
        T call() throws X;
    }

    /** Work without a result. */
    @FunctionalInterface
    public interface Action<X extends Throwable> {
        void run() throws X;
    }

    /** A callback that uses a JDBC connection. */
    @FunctionalInterface
    public interface Statement<T extends @Nullable Object> {
        T on(Connection connection) throws SQLException;
    }
}
