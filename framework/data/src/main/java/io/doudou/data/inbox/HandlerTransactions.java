package io.doudou.data.inbox;

import io.doudou.call.CallScope;
import io.doudou.call.once.OnceKey.Kind;
import io.doudou.call.once.OnceScope;
import io.doudou.data.Database;
import io.doudou.data.DatabaseOptions;
import io.doudou.data.Housekeeping;
import io.doudou.data.Transaction;
import io.doudou.release.ProjectDefaults;
import io.doudou.release.StricterRule;
import io.doudou.time.Breakpoints;
import io.doudou.time.Ticker;
import io.doudou.warning.WarnOnce;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Comparator;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * Runs handlers in transactions with their terms, their share of the pool, and their derived keys.
 * Thread-safe.
 */
final class HandlerTransactions {

    private static final Logger LOG = System.getLogger(Inbox.class.getName());

    private static final int WARNINGS_MAX = 200;

    /** Lets the deadline of a call end its transaction, which gives the clearer error. */
    private static final Duration IDLE_MARGIN = Duration.ofSeconds(1);

    private final Database database;
    private final Boundary boundary;
    private final InboxMetrics metrics;
    private final PoolShares shares;
    private final Tenants tenants;
    private final Duration idleTimeout;
    private final boolean isStrict;
    private final boolean derivesKeys;
    private final WarnOnce warnings = new WarnOnce(WARNINGS_MAX);
    private final AtomicInteger running = new AtomicInteger();

    /**
     * A method or a receiver.
     *
     * @param name its verb and path, or its topic
     */
    record Handler(String name, Kind kind, Transaction terms) {}

    /** The statements of one transaction, among them the handler's. */
    interface Steps<T> {
        T run(Run run) throws Exception;
    }

    HandlerTransactions(
            Database database, Boundary boundary, InboxMetrics metrics, Tenants tenants) {
        this.tenants = tenants;
        var settings = ProjectDefaults.addTo(Housekeeping.settings(database));
        this.database = database;
        this.boundary = boundary;
        this.metrics = metrics;
        this.shares =
                new PoolShares(
                        Housekeeping.connectionsMax(database),
                        settings.get(DatabaseOptions.CONNECTION_TIMEOUT));
        this.idleTimeout = settings.get(DatabaseOptions.INBOX_IDLE_TIMEOUT);
        this.isStrict = StricterRule.ONCE_TERMS.binds(settings);
        this.derivesKeys = StricterRule.ONCE_CHAINS.binds(settings);
    }

    /**
     * Runs the steps in a transaction, and again if the terms ask for that.
     *
     * @param seed of the derived keys
     */
    <T> T run(Handler handler, OnceScope.Seed seed, Steps<T> steps) throws Exception {
        var run = new Run(handler, seed);
        Callable<T> transaction =
                () ->
                        Housekeeping.besideOtherSoleTransactions(
                                database,
                                () ->
                                        run.kept.around(() ->
                                                boundary.transaction(
                                                        handler.terms(), () -> steps.run(run))));
        try {
            if (Housekeeping.isInTransaction(database)) {
                return transaction.call();
            }
            return isStrict
                    ? shares.call(handler.kind(), handler.name(), transaction)
                    : counted(transaction);
        } catch (Exception failure) {
            run.noteFailure();
            throw failure;
        }
    }

    private <T> T counted(Callable<T> transaction) throws Exception {
        try {
            if (running.incrementAndGet() > Housekeeping.connectionsMax(database)) {
                warn(
                        "methods with @Once and receivers with once() hold the whole pool, so other"
                                + " work waits: let them wait less (they get only a part of it from"
                                + " doudou.defaults 0.5.0 on)");
            }
            return transaction.call();
        } finally {
            running.decrementAndGet();
        }
    }

    private void warn(String message) {
        if (warnings.isDue(message)) {
            LOG.log(Level.WARNING, message);
        }
    }

    /** One handler in its transaction. Confined to one thread. */
    final class Run {

        private final Handler handler;
        private final OnceScope.Seed seed;
        private final KeptWrites kept = new KeptWrites(database);
        private @Nullable OnceScope lastAttempt;

        private Run(Handler handler, OnceScope.Seed seed) {
            this.handler = handler;
            this.seed = seed;
        }

        /** How long the transaction may go without a statement; 0 for no limit. */
        int idleSeconds() {
            var allowed =
                    Stream.concat(
                                    CallScope.current().remaining(Ticker.system()).stream(),
                                    handler.terms().limit().stream())
                            .map(IDLE_MARGIN::plus);
            var longest =
                    Stream.concat(Stream.of(Breakpoints.outlast(idleTimeout)), allowed)
                            .max(Comparator.naturalOrder())
                            .orElseThrow();
            return isStrict
                    ? (int)
                            Math.min(
                                    longest.plusMillis(999).toSeconds(),
                                    Duration.ofDays(20).toSeconds())
                    : 0;
        }

        /** Runs the program's work. */
        <T> T handle(Callable<T> work) throws Exception {
            noteFailure();
            var scope =
                    new OnceScope(
                            handler.name(),
                            seed,
                            tenants::current,
                            derivesKeys,
                            HandlerTransactions.this::warn);
            lastAttempt = scope;
            T result =
                    kept.during(() ->
                            Housekeeping.inSoleTransaction(
                                    database,
                                    handler.name(),
                                    handler.terms(),
                                    isStrict,
                                    () -> scope.call(() -> timed(work))));
            scope.divergedRoutes().forEach(this::reportDivergence);
            return result;
        }

        private void noteFailure() {
            if (lastAttempt != null) {
                lastAttempt.noteFailure();
            }
        }

        /** The server's own message does not say who has set its limit. */
        private <T> T timed(Callable<T> work) throws Exception {
            long start = Ticker.system().nanos();
            int limit = idleSeconds();
            try {
                return work.call();
            } finally {
                if (limit > 0
                        && Ticker.system().nanos() - start > TimeUnit.SECONDS.toNanos(limit)) {
                    warn(
                            "%s has run for longer than %s. If it fails with a lost connection, raise that"
                                    .formatted(
                                            handler.name(),
                                            DatabaseOptions.INBOX_IDLE_TIMEOUT.key()));
                }
            }
        }

        private void reportDivergence(String route) {
            metrics.countDiverged();
            LOG.log(
                    Level.ERROR,
                    "{0} has called {1} with other arguments than an earlier attempt, and both"
                        + " calls have taken effect: undo the earlier one, and make the arguments"
                        + " the same in each attempt, with Inbox.currentId() in place of a"
                        + " generated id",
                    handler.name(),
                    route);
        }
    }
}
