package io.doudou.http.overload;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Arrays;

/**
 * Weighs the abandoned requests of one route, and says when they look like overload. Not
 * thread-safe.
 *
 * <p>All times are relative to the <i>patience</i>: the median time after which callers have left.
 * A response within half of it is <i>prompt</i>.
 */
final class WasteEvidence {

    /** A caller that leaves sooner has changed its mind, and not waited in vain. */
    private static final long PATIENCE_MIN_NANOS = Duration.ofMillis(50).toNanos();

    /** How many abandoned requests a window needs, and of how many the patience is taken. */
    private static final int WASTED_MIN = 8;

    /** A window lasts until the route could have served this many, so that none is no accident. */
    private static final int RESPONSES_EXPECTED = 8;

    /** After this many times the patience, an event is no longer related to the next one. */
    private static final int RELATED_PATIENCES = 4;

    /** So many late responses in a row are no accident on a route that is always prompt. */
    private static final int LATE_RUN_MIN = 10;

    /** A route with a smaller share of prompt responses is too slow for these callers anyway. */
    private static final double PROMPT_SHARE_MIN = 0.2;

    /** A route is starved while this many requests are abandoned for each that is served. */
    private static final int STARVED_RATIO = 10;

    /** For so many times the patience. */
    private static final int STARVED_PATIENCES = 2;

    /** Callers that wait longer may be long polls, which a trial would delay for as long. */
    private static final long STARVED_PATIENCE_MAX_NANOS = Duration.ofSeconds(10).toNanos();

    /**
     * It must also have missed this many more of its usual responses than it has served, which is
     * no accident.
     */
    private static final int STARVED_MARGIN = 16;

    private final ResponseTimes times;
    private final Throughput throughput;
    private final long[] waits = new long[WASTED_MIN];
    private long[] countsBefore = {};
    private long servedBefore;
    private long windowNanos;
    private int wasted;

    // Since when callers have left in great numbers, without a break.
    private long streakNanos;
    private boolean isInStreak;
    private boolean hasSlowedInStreak;

    // Since when next to nothing has been served.
    private long starvedNanos;
    private long promptWhenStarved;
    private long servedWhenStarved;
    private boolean isStarved;

    private boolean wasOverloaded;

    /**
     * The signs of an overload.
     *
     * @param concurrency how many requests were running
     * @param isQueueSeen false when nothing is served, so that the cause may as well be an outage
     */
    record Finding(long patienceNanos, int concurrency, boolean isQueueSeen) {}

    WasteEvidence(ResponseTimes times, Throughput throughput) {
        this.times = times;
        this.throughput = throughput;
    }

    /** Records that a trial has shown that a limit helps this route. */
    void confirm() {
        wasOverloaded = true;
    }

    /**
     * Records a request whose caller has left.
     *
     * @param concurrency how many requests are running
     * @return null unless this one completes the evidence
     */
    @Nullable Finding add(long waitedNanos, int concurrency, long nowNanos) {
        if (waitedNanos < PATIENCE_MIN_NANOS) {
            return null;
        }
        var isUnrelated = nowNanos - windowNanos > RELATED_PATIENCES * waitedNanos;
        isInStreak &= !isUnrelated;
        isStarved &= !isUnrelated;
        if (wasted == 0 || isUnrelated) {
            beginWindow(nowNanos);
        }
        waits[wasted++ % WASTED_MIN] = waitedNanos;
        return wasted < WASTED_MIN ? null : judge(concurrency, nowNanos);
    }

    private void beginWindow(long nowNanos) {
        wasted = 0;
        windowNanos = nowNanos;
        countsBefore = times.counts();
        servedBefore = times.served();
        if (!isInStreak) {
            streakNanos = nowNanos;
            hasSlowedInStreak = false;
        }
    }

    private @Nullable Finding judge(int concurrency, long nowNanos) {
        var timeout = medianWait();
        var queued = times.latestQueued(timeout / 2);
        var interval = queued == null ? timeout : queued.intervalNanos();
        var elapsed = nowNanos - windowNanos;
        if (elapsed < Math.clamp(RESPONSES_EXPECTED * interval, timeout / 10, timeout)) {
            return null;
        }
        isInStreak = 2L * wasted >= times.served() - servedBefore;
        followStarvation(timeout, nowNanos);
        wasted = 0;
        // Remembered, because later only requests that jump the queue may be served at all.
        hasSlowedInStreak |= hasSlowed(timeout);
        var hasQueue =
                queued != null && streakNanos - queued.atNanos() < RELATED_PATIENCES * timeout;
        var isOverloaded =
                isInStreak
                        && hasSlowedInStreak
                        && hasQueue
                        && hasGrown(concurrency, timeout)
                        && arePromptResponsesRare(timeout, elapsed, interval);
        return isOverloaded || hasStarved(concurrency, timeout, nowNanos)
                ? new Finding(timeout, concurrency, isOverloaded)
                : null;
    }

    private void followStarvation(long timeout, long nowNanos) {
        var prompt = times.sampledFasterThan(timeout / 2);
        if (!isStarved || prompt > promptWhenStarved) {
            starvedNanos = nowNanos;
            promptWhenStarved = prompt;
            servedWhenStarved = times.served();
        }
        // A short window may have one response by chance.
        isStarved = wasted >= STARVED_RATIO * (times.served() - servedBefore - 1);
    }

    /**
     * Whether a route that has worked before now serves next to nothing. A queue that formed during
     * an outage looks like this, and stays when the outage is over.
     */
    private boolean hasStarved(int concurrency, long timeout, long nowNanos) {
        var hasWorked =
                timeout <= STARVED_PATIENCE_MAX_NANOS
                        && times.orderly(timeout / 2, concurrency / 2) >= RESPONSES_EXPECTED;
        return isStarved
                && nowNanos - starvedNanos >= STARVED_PATIENCES * timeout
                && (wasOverloaded || hasWorked)
                && hasThroughputHalved(nowNanos);
    }

    /** If the route serves as many as ever, the callers that leave take nothing from the others. */
    private boolean hasThroughputHalved(long nowNanos) {
        var served = times.served() - servedWhenStarved;
        var missing = throughput.expectedIn(nowNanos - starvedNanos, nowNanos) - served;
        return missing >= served + STARVED_MARGIN;
    }

    private long medianWait() {
        var sorted = waits.clone();
        Arrays.sort(sorted);
        return sorted[WASTED_MIN / 2];
    }

    /**
     * Whether the latest responses are prompt less than a tenth as often as those before. The rarer
     * prompt ones usually are, the more responses it takes to rule out chance.
     */
    private boolean hasSlowed(long timeout) {
        var served = times.served();
        var prompt = times.fasterThan(timeout / 2);
        var latestPrompt = 0;
        for (int count = 1; count <= ResponseTimes.LATEST_MAX && count < served; count++) {
            latestPrompt += times.wasFasterThan(timeout / 2, count - 1) ? 1 : 0;
            var usual = (double) (prompt - latestPrompt) / (served - count);
            var isEnough =
                    count == ResponseTimes.LATEST_MAX || count * usual * usual >= LATE_RUN_MIN;
            if (isEnough && usual >= PROMPT_SHARE_MIN && 10 * latestPrompt < usual * count) {
                return true;
            }
        }
        return false;
    }

    /** Whether responses were still prompt, if only just, at half of the present concurrency. */
    private boolean hasGrown(int concurrency, long timeout) {
        return times.lowestConcurrency(timeout / 8, timeout / 2, streakNanos) <= concurrency / 2;
    }

    /** Whether they are less than a fifth of what the route can serve. */
    private boolean arePromptResponsesRare(long timeout, long elapsedNanos, long intervalNanos) {
        return 5 * times.fasterThan(timeout / 2, countsBefore) * intervalNanos < elapsedNanos;
    }
}
