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
    private final Ticker ticker;

    /** The keys in this process. SQLite's one lock could not tell their repeats from other work. */
    private final Set<HashedKey> running = ConcurrentHashMap.newKeySet();

    KeyedTransactions(HandlerTransactions handlers, Ticker ticker) {
        this.handlers = handlers;
        this.ticker = ticker;
    }

    Outcome run(Handler handler, KeyRows rows, Callable<byte[]> work) throws Exception {
        var tries = new Attempt(handler, rows, work);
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
        private final KeyRows rows;
        private final HashedKey key;
        private final Callable<byte[]> work;
        private final Handler handler;

        private boolean isCommitting;

        Attempt(Handler handler, KeyRows rows, Callable<byte[]> work) {
            this.handler = handler;
            this.rows = rows;
            this.key = rows.own();
            this.work = work;
        }

        /** Returns nothing while another attempt holds the key. */
        Optional<Outcome> run() throws Exception {
            try {
                return handlers.run(
                                handler,
                                new Seed(key.hash(), key.fingerprint()),
                                this::insertAndWork)
                        .or(rows::find);
            } catch (KeyLocked locked) {
                int before = rows.count();
                var stored = rows.find();
                return stored.isEmpty() && rows.count() < before ? run() : stored;
            } catch (OutcomeUnknown lost) {
                if (!isCommitting) {
                    throw lost;
                }
                return Optional.of(afterLostCommit(lost));
            }
        }

        private Optional<Outcome> insertAndWork(HandlerTransactions.Run run) throws Exception {
            isCommitting = false;
            var done =
                    rows.insert(run.idleSeconds())
                            ? Optional.<Outcome>of(work(run))
                            : Optional.<Outcome>empty();
            isCommitting = true;
            return done;
        }

        private Done work(HandlerTransactions.Run run) throws Exception {
            byte[] result = run.handle(work);
            if (result.length > OnceStore.RESULT_BYTES_MAX) {
                throw new IllegalStateException(
                        "%s was rolled back, because its result has %s bytes, and the inbox stores up to %s: return less, such as an id"
                                .formatted(
                                        key.target(), result.length, OnceStore.RESULT_BYTES_MAX));
            }
            if (result.length > 0) {
                rows.store(result);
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
                    return rows.find();
                } catch (OutcomeUnknown _) {
                    // The next connection may work.
                }
            }
            return rows.find();
        }
    }
}
