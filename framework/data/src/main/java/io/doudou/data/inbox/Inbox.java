package io.doudou.data.inbox;

import io.doudou.api.Api;
import io.doudou.call.once.OnceKey;
import io.doudou.call.once.OnceScope;
import io.doudou.call.once.OnceStore;
import io.doudou.data.Database;
import io.doudou.data.Housekeeping;
import io.doudou.data.Transaction;
import io.doudou.figure.Metric;
import io.doudou.health.Check;
import io.doudou.health.Resource;
import io.doudou.release.StricterRule;
import io.doudou.task.WorkerStatus;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Makes calls and events take effect once in a database. Methods with {@code @Once}, and
 * subscriptions with {@code once()}, need it. Thread-safe.
 *
 * <pre>{@code
 * var database = app.use(Database.of(app.settings()));
 * app.use(Inbox.of(database));
 * }</pre>
 *
 * <p>One transaction inserts the key, runs the handler and stores its result. DAOs, jOOQ and the
 * outbox of the same {@code Database} join it, so a crash leaves all of that or nothing. Its calls
 * of methods with {@code @Once} get the same keys in each attempt. Other effects are not covered.
 */
@Api
@SuppressWarnings("exports") // Only the framework calls the store.
public final class Inbox implements Resource, OnceStore {

    /** How long startup waits for the table if the database is slow or down. */
    private static final Duration TABLE_WAIT = Duration.ofSeconds(3);

    private final Database database;
    private final InboxMetrics metrics = new InboxMetrics();
    private final Workers workers;
    private final InboxSchema schema;
    private final KeyedTransactions transactions;

    private final Transaction terms;
    private final Map<String, Transaction> ownTerms = new ConcurrentHashMap<>();
    private final Set<String> handlers = ConcurrentHashMap.newKeySet();
    private final Tenants tenants;
    private volatile boolean isStarted;

    private Inbox(Database database, Transaction terms, Boundary boundary, Ticker ticker) {
        this.database = database;
        this.terms = terms;
        var settings = Housekeeping.settings(database);
        this.tenants =
                new Tenants(
                        StricterRule.ONCE_CHAINS.binds(settings),
                        settings.text("GDD_EVENTS_TENANT").orElse("").strip());
        this.workers = new Workers(ticker);
        this.schema = new InboxSchema(database);
        this.transactions =
                new KeyedTransactions(
                        new HandlerTransactions(database, boundary, metrics, tenants), ticker);
        new Expiry(database, schema, metrics, workers, ticker).start();
    }

    /**
     * Creates an inbox in this database, shared by all processes that use it. Creates the table
     * {@code doudou_inbox} if it is missing, and starts deleting the expired keys.
     */
    public static Inbox of(Database database) {
        return of(database, Transaction.PLAIN);
    }

    /**
     * As {@link #of(Database)}, with the isolation level, timeout and attempts of all its
     * transactions. {@link #with} chooses them for one handler.
     *
     * @throws IllegalArgumentException if the settings are read-only
     */
    public static Inbox of(Database database, Transaction terms) {
        return of(database, terms, Ticker.system());
    }

    static Inbox of(Database database, Transaction terms, Ticker ticker) {
        var boundary =
                new Boundary() {
                    @Override
                    public <T> T transaction(Transaction chosen, Callable<T> work)
                            throws Exception {
                        return database.transaction(chosen, work::call);
                    }
                };
        return of(database, terms, boundary, ticker);
    }

    static Inbox of(Database database, Transaction terms, Boundary boundary, Ticker ticker) {
        var inbox = new Inbox(database, writable(terms), boundary, ticker);
        inbox.schema.awaitFirstAttempt(TABLE_WAIT);
        return inbox;
    }

    private static Transaction writable(Transaction terms) {
        if (terms.isReadOnly()) {
            throw new IllegalArgumentException(
                    "an inbox stores keys, so its transactions cannot be read-only");
        }
        return terms;
    }

    /**
     * States the isolation level, timeout and attempts of one handler, before the application
     * starts. They apply to the whole handler, so each attempt runs all of it.
     *
     * @param handler the verb and path of a method, such as {@code POST /tickets}, or a topic; the
     *     start fails if it has no {@code @Once} or {@code once()}
     * @return this inbox
     * @throws IllegalArgumentException if the terms are read-only
     */
    public Inbox with(String handler, Transaction terms) {
        requireNotStarted();
        ownTerms.put(handler, writable(terms));
        return this;
    }

    /**
     * Names metadata that tells tenants apart, before the application starts. Names that contain
     * {@code tenant}, and {@code org} or {@code organization} with or without {@code x-} and {@code
     * -id}, do so with the defaults of 0.5.0; with earlier ones only {@code tenant} in these forms
     * does.
     *
     * @return this inbox
     */
    public Inbox tenantIn(String metadata) {
        requireNotStarted();
        tenants.add(metadata);
        return this;
    }

    private void requireNotStarted() {
        if (isStarted) {
            throw new IllegalStateException("set up the inbox before the application starts");
        }
    }

    /**
     * An id that is the same in each attempt of the current call or event. Use it in place of a
     * generated id in what you send to other services.
     *
     * @return a random id, with a warning, on a thread that runs no such call or event
     */
    public static UUID currentId() {
        return OnceScope.current()
                .map(OnceScope::id)
                .orElseGet(() -> {
                    System.getLogger(Inbox.class.getName())
                            .log(
                                    Level.WARNING,
                                    "Inbox.currentId() is random outside of a method with"
                                            + " @Once and a receiver with once()");
                    return UUID.randomUUID();
                });
    }

    /**
     * Runs a write that stays although the handler then throws, such as the record of a declined
     * payment. After a rollback it runs again, in a transaction of its own, so it must only write
     * to the inbox's database. Outside of a handler it just runs, with a warning if a transaction
     * is open.
     */
    public static void keep(Runnable write) {
        KeptWrites.keep(write);
    }

    /** For the framework. */
    @Override
    public OnceStore forHandler(String name) {
        handlers.add(name);
        return new OnceStore() {
            @Override
            public Outcome run(OnceKey key, Callable<byte[]> work) throws Exception {
                return Inbox.this.run(name, key, work);
            }

            @Override
            public void runWithoutKey(String target, Callable<?> work) throws Exception {
                Inbox.this.runWithoutKey(name, work);
            }
        };
    }

    /** For the framework. */
    @Override
    public void requireKnownHandlers() {
        isStarted = true;
        for (var name : ownTerms.keySet()) {
            if (!handlers.contains(name)) {
                throw new IllegalArgumentException(
                        "the inbox has terms for \"%s\", but only these take effect once: %s"
                                .formatted(name, new TreeSet<>(handlers)));
            }
        }
    }

    /** For the framework, which runs the handlers through it. */
    @Override
    public Outcome run(OnceKey key, Callable<byte[]> work) throws Exception {
        return run(key.target(), key, work);
    }

    private Outcome run(String name, OnceKey key, Callable<byte[]> work) throws Exception {
        var outcome =
                transactions.run(
                        handler(name, key.kind()),
                        tenants.rowsOf(HashedKey.of(key), schema.awaitTable()),
                        work);
        metrics.count(key.kind(), outcome);
        return outcome;
    }

    /** For the framework. A call without a key needs no row. */
    @Override
    public void runWithoutKey(String target, Callable<?> work) throws Exception {
        transactions.runWithoutKey(handler(target, OnceKey.Kind.CALL), work);
    }

    private HandlerTransactions.Handler handler(String name, OnceKey.Kind kind) {
        return new HandlerTransactions.Handler(name, kind, ownTerms.getOrDefault(name, terms));
    }

    /** A health check that fails until the table exists. */
    @Override
    public List<Check> checks() {
        return List.of(Check.ping("inbox", schema::table));
    }

    /** The numbers of first runs, repeats and expired keys in this process. */
    @Override
    public List<Metric> metrics() {
        return metrics.list();
    }

    /** The status of the background task that deletes expired keys. */
    @Override
    public List<WorkerStatus> workers() {
        return workers.statuses();
    }

    /** Stops deleting keys. The database is closed by its owner. */
    @Override
    public void close() {
        workers.close();
    }

    @Override
    public String toString() {
        return "the inbox in the " + database;
    }
}
