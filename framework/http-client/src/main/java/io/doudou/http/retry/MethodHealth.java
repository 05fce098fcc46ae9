package io.doudou.http.retry;

import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Outlier detection for one method on one node: ejects the node for this method when it does worse
 * than other nodes. Unlike a {@link Breaker}, it refuses no call. Thread-safe; a healthy method
 * takes no lock.
 *
 * <p>An ejection ends with one trial call, and is twice as long if that ends like the calls before.
 * A pause in time alone would make most calls of a rarely used method trials. So the trial also
 * waits for {@link #CALLS_PER_TRIAL} calls of the method, but not beyond the longest pause.
 */
public final class MethodHealth {

    /** Why a node is ejected. */
    public enum Flaw {
        NONE,
        SLOW,
        FAILING,
        MISSING
    }

    private static final int CALLS_PER_TRIAL = 25;

    /** The newest response has one part in this many of the average time. */
    private static final int AVERAGED = 4;

    private static final long UNMEASURED = -1;

    private final Breaker.Rules rules;
    private final AtomicLong attempts;
    private final Ticker ticker;

    // Concurrent responses may overwrite each other's sample.
    private volatile long averageNanos = UNMEASURED;

    // Written under the lock of this.
    private volatile Flaw flaw = Flaw.NONE;
    private volatile @Nullable Ejection ejection;
    private int inARow;

    /**
     * @param attempts counts those of the method on all nodes
     */
    public MethodHealth(Breaker.Rules rules, AtomicLong attempts, Ticker ticker) {
        this.rules = rules;
        this.attempts = attempts;
        this.ticker = ticker;
    }

    /** Why other nodes are preferred now. */
    public Flaw ejection() {
        var last = ejection;
        if (last == null) {
            return Flaw.NONE;
        }
        var passed = Duration.ofNanos(ticker.nanos() - last.sinceNanos);
        var isDue = attempts.get() - last.sinceAttempt >= CALLS_PER_TRIAL;
        return passed.compareTo(isDue ? last.pause : rules.backoff().max()) < 0 ? flaw : Flaw.NONE;
    }

    /** Whether the last call neither failed nor missed the method. */
    public boolean works() {
        return flaw == Flaw.NONE || flaw == Flaw.SLOW;
    }

    /** Whether the method has succeeded, and was not missing since. */
    public boolean isProven() {
        return averageNanos != UNMEASURED;
    }

    /** The moving average of the times of successful calls. */
    public OptionalLong averageNanos() {
        long nanos = averageNanos;
        return nanos == UNMEASURED ? OptionalLong.empty() : OptionalLong.of(nanos);
    }

    /** Records the start of an attempt, and returns its time. */
    public long begin() {
        attempts.incrementAndGet();
        if (ejection != null) {
            beginTrial();
        }
        return ticker.nanos();
    }

    /** Other calls stay away while the trial runs. */
    private synchronized void beginTrial() {
        var last = ejection;
        if (last != null && ejection() == Flaw.NONE) {
            ejection = new Ejection(last.pause, ticker.nanos(), attempts.get());
        }
    }

    public void succeeded(long nanos) {
        sample(nanos);
        if (flaw != Flaw.NONE) {
            clear();
        }
    }

    /** Records a response with 4xx, which says nothing about speed. */
    public void refused() {
        if (!works()) {
            clear();
        }
    }

    /** Records a success that took much longer than elsewhere; returns whether ejections begin. */
    public synchronized boolean slow(long beganNanos, long nanos) {
        sample(nanos);
        var wasEjected = ejection != null;
        if (isRepeated(Flaw.SLOW)) {
            eject(beganNanos);
        }
        return !wasEjected && ejection != null;
    }

    /** Records a failure. A method that fails everywhere ejects no node. */
    public synchronized void failed(long beganNanos, boolean worksElsewhere) {
        if (isRepeated(Flaw.FAILING) && worksElsewhere) {
            eject(beganNanos);
        }
    }

    /**
     * Records that the node does not have the method; another version may follow at its address.
     */
    public synchronized void missing(long beganNanos) {
        flaw = Flaw.MISSING;
        averageNanos = UNMEASURED;
        eject(beganNanos);
    }

    private void sample(long nanos) {
        long before = averageNanos;
        averageNanos = before == UNMEASURED ? nanos : before + (nanos - before) / AVERAGED;
    }

    private synchronized void clear() {
        flaw = Flaw.NONE;
        ejection = null;
    }

    private boolean isRepeated(Flaw now) {
        inARow = flaw == now ? Math.min(inARow + 1, rules.failuresMax()) : 1;
        flaw = now;
        return rules.failuresMax() > 0 && inARow >= rules.failuresMax();
    }

    /** Calls that began before the present ejection do not lengthen it. */
    private void eject(long beganNanos) {
        var last = ejection;
        if (last == null || beganNanos - last.sinceNanos >= 0) {
            var pause = last == null ? rules.pause() : rules.backoff().next(last.pause);
            ejection = new Ejection(pause, ticker.nanos(), attempts.get());
        }
    }

    private record Ejection(Duration pause, long sinceNanos, long sinceAttempt) {}
}
