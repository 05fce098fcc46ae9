package io.doudou.testkit;

import io.doudou.api.Api;
import io.doudou.option.Durations;
import io.doudou.time.Ticker;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A test clock that moves only when advanced, so that tests need not wait. Thread-safe.
 *
 * <pre>{@code
 * var ticker = new ManualTicker();
 * var cache = new Cache(Duration.ofMinutes(5), ticker);
 * cache.put("a", 1);
 * ticker.advance(Duration.ofMinutes(6));
 * assertThat(cache.get("a")).isEmpty();
 * }</pre>
 *
 * <p>Code under test that sleeps blocks until another thread advances the clock far enough; that
 * thread can use {@link #awaitSleepers} to wait for the sleep to begin.
 */
@Api
public final class ManualTicker implements Ticker {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration SLEEPERS_TIMEOUT = Duration.ofMinutes(1);

    // Guarded by this, which sleepers wait on.
    private Duration passed = Duration.ZERO;
    private final List<Duration> sleepEnds = new ArrayList<>();

    /** Begins on the first of January 2026. */
    public ManualTicker() {}

    /** Moves the clock, and wakes the threads that have slept long enough. */
    public synchronized void advance(Duration duration) {
        if (duration.isNegative()) {
            throw new IllegalArgumentException(
                    "time does not go back by " + Durations.format(duration));
        }
        passed = passed.plus(duration);
        notifyAll();
    }

    /**
     * Blocks until {@code count} threads sleep on this clock. A thread whose time has come does not
     * count, even if it has not woken yet.
     *
     * @throws AssertionError when they are still too few after a minute of real time
     * @throws InterruptedException when the thread is interrupted
     */
    public synchronized void awaitSleepers(int count) throws InterruptedException {
        awaitSleepers(count, SLEEPERS_TIMEOUT);
    }

    synchronized void awaitSleepers(int count, Duration limit) throws InterruptedException {
        var end = Ticker.system().nanos() + limit.toNanos();
        while (sleepers() < count) {
            var left = end - Ticker.system().nanos();
            if (left <= 0) {
                throw new AssertionError(
                        "%s threads sleep on the clock after %s, instead of %s"
                                .formatted(sleepers(), Durations.format(limit), count));
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
    }

    private long sleepers() {
        return sleepEnds.stream().filter(end -> passed.compareTo(end) < 0).count();
    }

    @Override
    public synchronized long nanos() {
        return passed.toNanos();
    }

    @Override
    public synchronized Instant now() {
        return START.plus(passed);
    }

    @Override
    public synchronized void sleep(Duration duration) throws InterruptedException {
        var end = passed.plus(duration);
        sleepEnds.add(end);
        notifyAll();
        try {
            while (passed.compareTo(end) < 0) {
                wait();
            }
        } finally {
            sleepEnds.remove(end);
        }
    }
}
