package io.doudou.data.inbox;

import io.doudou.call.once.OnceKey.Kind;
import io.doudou.data.DatabaseOptions;
import io.doudou.data.DatabaseUnavailable;
import io.doudou.fault.Cancelled;
import io.doudou.time.Ticker;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Keeps work that holds a connection while it waits from taking the whole pool. All of it leaves a
 * fifth to other statements. Of the rest, calls leave some to events, events to calls, and each
 * handler to the others. Thread-safe.
 */
final class PoolShares {

    private final int perHandler;
    private final Semaphore all;
    private final Map<Kind, Semaphore> kinds = new EnumMap<>(Kind.class);
    private final Map<String, Semaphore> handlers = new ConcurrentHashMap<>();
    private final Duration timeout;

    PoolShares(int connections, Duration timeout) {
        int total = without(connections, 5);
        this.all = new Semaphore(total, true);
        this.perHandler = without(total, 4);
        this.timeout = timeout;
        for (var kind : Kind.values()) {
            kinds.put(kind, new Semaphore(without(total, 8), true));
        }
    }

    private static int without(int number, int fraction) {
        return Math.max(1, number - Math.max(1, number / fraction));
    }

    /**
     * Runs work when its turn has come.
     *
     * @throws DatabaseUnavailable if that takes as long as a call may wait for a connection
     */
    <T> T call(Kind kind, String handler, Callable<T> work) throws Exception {
        var needed =
                List.of(
                        handlers.computeIfAbsent(handler, _ -> new Semaphore(perHandler, true)),
                        Objects.requireNonNull(kinds.get(kind)),
                        all);
        long end = Ticker.system().nanos() + timeout.toNanos();
        int held = 0;
        try {
            for (; held < needed.size(); held++) {
                acquire(needed.get(held), end, handler);
            }
            return work.call();
        } finally {
            needed.subList(0, held).forEach(Semaphore::release);
        }
    }

    private void acquire(Semaphore share, long end, String handler) {
        try {
            if (!share.tryAcquire(end - Ticker.system().nanos(), TimeUnit.NANOSECONDS)) {
                throw new DatabaseUnavailable(
                        "no connection for %s within %s ms: work that takes effect once holds its share of the pool, up to %s for each method or receiver. Let it wait less, or raise %s"
                                .formatted(
                                        handler,
                                        timeout.toMillis(),
                                        perHandler,
                                        DatabaseOptions.CONNECTIONS_MAX.key()),
                        null);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new Cancelled("interrupted in the wait for a connection", interrupted);
        }
    }
}
