package io.doudou.data.engine;

import io.doudou.data.sql.Jdbc;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;

/*
 * SQLite waits for a lock inside its native code, and so does a busy handler in Java, which runs
 * under a native frame. A virtual thread keeps its carrier there. A few waiters take all carriers,
 * and the transaction that holds the lock never ends.
 *
 * Failing at once and retrying in a loop would free the carriers, but is wrong for many calls: a
 * batch or a script has been applied in part, a checkpoint reports no failure, and a deadlock looks
 * like any other wait. So SQLite still decides when to wait, and the call runs on a platform thread
 * while its virtual thread parks.
 *
 * Changing threads costs more than a small statement. A call that has no effect when it fails is
 * therefore tried on the virtual thread first, where the busy handler refuses to wait.
 */
/** Runs the calls of one SQLite connection that may wait for a lock. Thread-safe. */
final class SqliteWaits {

    private static final Logger LOG = System.getLogger(SqliteWaits.class.getName());

    private static final int SQLITE_ERROR = 1;
    private static final int SQLITE_BUSY = 5;

    /** Tells the busy handler which call it serves. */
    private static final ScopedValue<Attempt> ATTEMPT = ScopedValue.newInstance();

    private final Connection driver;
    private final SqliteQueue queue;
    private final PlatformThreads threads;
    private final Ticker ticker;

    private volatile long timeoutMillis;
    private volatile boolean hasHandler;

    // Of the current wait. The driver runs one call of a connection at a time.
    private long waitBegin;
    private long ticket;

    private SqliteWaits(
            Connection driver, SqliteQueue queue, PlatformThreads threads, Ticker ticker) {
        this.driver = driver;
        this.queue = queue;
        this.threads = threads;
        this.ticker = ticker;
    }

    /** Takes over the waits of a new connection, with the timeout that it has. */
    static SqliteWaits of(
            Connection driver, SqliteQueue queue, PlatformThreads threads, Ticker ticker) {
        var waits = new SqliteWaits(driver, queue, threads, ticker);
        waits.installHandler();
        return waits;
    }

    /** Runs a call that has no effect when it fails. An interrupt ends its wait. */
    @Nullable Object repeatable(Call call) throws Throwable {
        return withoutWaiting(call, () -> interruptible(call));
    }

    /** Runs a commit, which leaves its transaction open when it fails. */
    @Nullable Object commit(Call call) throws Throwable {
        return withoutWaiting(call, () -> uninterruptible(call));
    }

    private @Nullable Object withoutWaiting(Call call, Call otherwise) throws Throwable {
        if (hasHandler && Thread.currentThread().isVirtual()) {
            var attempt = new Attempt(WaitMode.NONE);
            try {
                return attempt.run(call);
            } catch (SQLException failure) {
                if (!attempt.wasRefused || !mayLackLock(failure)) {
                    throw failure;
                }
            }
        }
        return otherwise.run();
    }

    /** Runs a call once. An interrupt ends its wait. */
    @Nullable Object interruptible(Call call) throws Throwable {
        var attempt = new Attempt(WaitMode.UNTIL_INTERRUPT);
        try {
            return threads.<@Nullable Object, Throwable>call(() -> attempt.run(call));
        } catch (SQLException failure) {
            if (attempt.interrupt == null || !mayLackLock(failure)) {
                throw failure;
            }
            throw new SQLException(
                    failure.getMessage(), null, failure.getErrorCode(), attempt.interrupt);
        }
    }

    /** SQLite says "no such table" if it lacks the lock to see that its schema is out of date. */
    private static boolean mayLackLock(SQLException failure) {
        return failure.getErrorCode() == SQLITE_BUSY || failure.getErrorCode() == SQLITE_ERROR;
    }

    /** Runs a call once. Only the timeout ends its wait. */
    @Nullable Object uninterruptible(Call call) throws Throwable {
        return threads.<@Nullable Object, Throwable>call(
                () -> new Attempt(WaitMode.UNTIL_TIMEOUT).run(call));
    }

    /** Runs a call that reads or sets the timeout, which SQLite has only with its own handler. */
    @Nullable Object withOwnTimeout(Call call) throws Throwable {
        return uninterruptible(() -> {
            removeHandler();
            try {
                return call.run();
            } finally {
                installHandler();
            }
        });
    }

    /** To be called when the connection may have released a lock. */
    void released() {
        queue.handOver();
    }

    private void removeHandler() throws SQLException {
        if (hasHandler) {
            Jdbc.execute(driver, "pragma busy_timeout = " + timeoutMillis);
            hasHandler = false;
        }
    }

    private void installHandler() {
        try (var statement = driver.createStatement();
                var timeout = statement.executeQuery("pragma busy_timeout")) {
            timeoutMillis = timeout.next() ? timeout.getLong(1) : 0;
            SqliteBusyHandler.install(driver, this::retries);
            hasHandler = true;
        } catch (SQLException | LinkageError otherDriver) {
            LOG.log(Level.DEBUG, "no busy handler, so all calls change threads", otherDriver);
        }
    }

    /** The busy handler. Calls on the unwrapped connection of the driver have no attempt. */
    private boolean retries(int earlierCalls) {
        var attempt = ATTEMPT.isBound() ? ATTEMPT.get() : new Attempt(WaitMode.UNTIL_TIMEOUT);
        if (attempt.mode == WaitMode.NONE) {
            attempt.wasRefused = true;
            return false;
        }
        if (earlierCalls == 0) {
            waitBegin = ticker.nanos();
            ticket = queue.ticket();
        }
        return TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - waitBegin) < timeoutMillis
                && pause(attempt);
    }

    private boolean pause(Attempt attempt) {
        try {
            if (attempt.mode == WaitMode.UNTIL_TIMEOUT) {
                Interrupts.deferring(() -> queue.pause(ticket));
            } else {
                queue.pause(ticket);
            }
            return true;
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            attempt.interrupt = interrupt;
            return attempt.mode == WaitMode.UNTIL_TIMEOUT;
        }
    }

    /** A call of the driver. */
    @FunctionalInterface
    interface Call {
        @Nullable Object run() throws Throwable;
    }

    private enum WaitMode {
        NONE,
        UNTIL_INTERRUPT,
        UNTIL_TIMEOUT
    }

    /** One run of a call, and what the busy handler did in it. */
    private static final class Attempt {
        private final WaitMode mode;
        private boolean wasRefused;
        private @Nullable InterruptedException interrupt;

        Attempt(WaitMode mode) {
            this.mode = mode;
        }

        @Nullable Object run(Call call) throws Throwable {
            return ScopedValue.where(ATTEMPT, this).<@Nullable Object, Throwable>call(call::run);
        }
    }
}
