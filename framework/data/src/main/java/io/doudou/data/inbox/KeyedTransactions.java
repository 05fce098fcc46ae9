package io.doudou.data.inbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.call.once.OnceScope.Seed;
import io.doudou.call.once.OnceStore;
import io.doudou.call.once.OnceStore.Done;
import io.doudou.call.once.OnceStore.Outcome;
import io.doudou.call.once.OnceStore.StillRunning;
import io.doudou.data.DatabaseException;
import io.doudou.data.OutcomeUnknown;
import io.doudou.data.inbox.HandlerTransactions.Handler;
import io.doudou.fault.Cancelled;
import io.doudou.time.Ticker;
import io.doudou.time.pace.Backoff;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;

/*
 * Only the table's primary key decides which attempt runs: each inserts the key before its work,
 * and the row becomes visible together with the work's writes. So no row is ever "in progress",
 * and a crash needs no cleaning up.
 *
 * An attempt that cannot insert its key ends its transaction before it reads the row, because its
 * snapshot may be older than that row. If there is no row, the first attempt is still running, or
 * was rolled back, or its key has just expired. It then pauses without a connection, and tries
 * again.
 *
 * A tenant has keys of its own. Nodes of 0.4 know only the key without the tenant, so that one is
 * inserted too, as a shadow. If it exists and is no shadow, such a node has run the work. If it is
 * the shadow of another tenant, the attempt goes on without one. A key that was used
 * without a tenant is refused, because one of the two may have lost its metadata.
 */
/** Runs work in the transaction that inserts its key. Thread-safe. */
final class KeyedTransactions {

    private static final Logger LOG = System.getLogger(KeyedTransactions.class.getName());

    /** How long a repeat waits for the end of the first attempt. */
    private static final Duration WAIT = Duration.ofSeconds(2);

    private static final Backoff PAUSES = Backoff.ofMillis(5, 100);

    /** One more than the pool has connections by default. */
    private static final int LOOKUPS_MAX = 11;

    private final HandlerTransactions handlers;
    private final InboxSchema schema;
    private final Ticker ticker;

    /** The keys in this process. SQLite's one lock could not tell their repeats from other work. */
    private final Set<HashedKey> running = ConcurrentHashMap.newKeySet();

    KeyedTransactions(HandlerTransactions handlers, InboxSchema schema, Ticker ticker) {

        this.handlers = handlers;
        this.schema = schema;
        this.ticker = ticker;
    }

    /**
     * @param tenant empty if there is none
     */
    Outcome run(Handler handler, HashedKey key, String tenant, Callable<byte[]> work)
            throws Exception {
        var tries = new Attempt(schema.awaitTable(), handler, key, tenant, work);
        long start = ticker.nanos();
        for (int attempt = 1; ; attempt++) {
            var outcome = tryAlone(tries);
            if (outcome.isPresent()) {
                return outcome.get();
            }
            if (ticker.nanos() - start >= WAIT.toNanos()) {
                return new StillRunning();
            }
            pause(attempt);
        }
    }

    /** No key is locked, so the transaction needs no idle limit. */
    void runWithoutKey(Handler handler, Callable<?> work) throws Exception {
        handlers.run(
                handler,
                new Seed(UUID.randomUUID().toString().getBytes(UTF_8), new byte[0]),
                run -> {
                    run.handle(work);
                    return true;
                });
    }

    private Optional<Outcome> tryAlone(Attempt attempt) throws Exception {
        if (!running.add(attempt.key)) {
            return Optional.empty();
        }
        try {
            return attempt.run();
        } finally {
            running.remove(attempt.key);
        }
    }

    private void pause(int attempt) {
        try {
            ticker.sleep(PAUSES.after(attempt));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new Cancelled("interrupted in the wait for an earlier attempt", interrupted);
        }
    }

    /** Tries to insert a key and run its work. */
    private final class Attempt {
        private final InboxTable table;
        private final HashedKey key;
        private final Callable<byte[]> work;
        private final Handler handler;

        /** The key without the tenant, as long as it needs a shadow. */
        private @Nullable HashedKey plain;

        private boolean isCommitting;

        Attempt(
                InboxTable table,
                Handler handler,
                HashedKey key,
                String tenant,
                Callable<byte[]> work) {
            this.table = table;
            this.handler = handler;
            this.key = tenant.isEmpty() ? key : key.of(tenant);
            this.plain = tenant.isEmpty() ? null : key;
            this.work = work;
        }

        /** Returns nothing while another attempt holds the key. */
        Optional<Outcome> run() throws Exception {
            try {
                return handlers.run(
                                handler,
                                new Seed(key.hash(), key.fingerprint()),
                                this::insertAndWork)
                        .or(this::find);
            } catch (KeyLocked locked) {
                return besidePlainKey();
            } catch (OutcomeUnknown lost) {
                if (!isCommitting) {
                    throw lost;
                }
                return Optional.of(afterLostCommit(lost));
            }
        }

        private Optional<Outcome> besidePlainKey() throws Exception {
            var row = plain == null ? Optional.<InboxTable.Row>empty() : table.find(plain);
            if (row.isPresent() && row.get().isShadow()) {
                plain = null;
                return run();
            }
            return row.map(it -> it.knowsTenants() ? new OnceStore.OtherArguments() : it.outcome());
        }

        private Optional<Outcome> find() {
            return table.find(key).map(InboxTable.Row::outcome);
        }

        private Optional<Outcome> insertAndWork(HandlerTransactions.Run run) throws Exception {
            isCommitting = false;
            var done =
                    table.insert(key, run.idleSeconds())
                            ? Optional.<Outcome>of(work(run))
                            : Optional.<Outcome>empty();
            isCommitting = true;
            return done;
        }

        private Done work(HandlerTransactions.Run run) throws Exception {
            var shadow = plain == null ? null : plain.shadow();
            if (shadow != null && !table.insert(shadow, 0)) {
                throw new KeyLocked();
            }
            byte[] result = run.handle(work);
            if (result.length > OnceStore.RESULT_BYTES_MAX) {
                throw new IllegalStateException(
                        "%s was rolled back, because its result has %s bytes, and the inbox stores up to %s: return less, such as an id"
                                .formatted(
                                        key.target(), result.length, OnceStore.RESULT_BYTES_MAX));
            }
            if (result.length > 0) {
                table.store(key, result);
                if (shadow != null) {
                    table.store(shadow, result);
                }
            }
            return new Done(result);
        }

        /**
         * The key tells whether it was committed. Without it, the commit may still be under way.
         */
        private Outcome afterLostCommit(OutcomeUnknown lost) {
            LOG.log(
                    Level.WARNING,
                    "the commit of {0} was not confirmed, so its key decides, and its afterCommit"
                            + " actions do not run: {1}",
                    key.target(),
                    lost.getMessage());
            try {
                return findAfterLoss().orElseGet(StillRunning::new);
            } catch (DatabaseException stillDown) {
                // This exception would say that nothing was changed.
                return new StillRunning();
            }
        }

        /** The pool's idle connections may have broken too; each attempt discards one. */
        private Optional<Outcome> findAfterLoss() {
            for (int attempt = 1; attempt < LOOKUPS_MAX; attempt++) {
                try {
                    return find();
                } catch (OutcomeUnknown _) {
                    // The next connection may work.
                }
            }
            return find();
        }
    }
}
