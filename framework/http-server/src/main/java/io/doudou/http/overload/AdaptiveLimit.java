package io.doudou.http.overload;

/**
 * A concurrency limit that follows latency: the highest at which requests wait for no more than a
 * tenth of their callers' patience, or a third of their own duration. Not thread-safe, except for
 * {@link #value}.
 *
 * <p>It changes in rounds, each of which measures the requests that were admitted in it. The first
 * round ends with the first response, which may still have waited for the backlog of another
 * service. The second measures the base latency. Then the limit doubles until latency rises, and
 * from there on it is scaled by the ratio of wanted to measured latency: in a full queue the two
 * are proportional.
 *
 * <p>The mean also rises when a round happens to have more expensive requests. A queue differs from
 * that in delaying the cheap ones, too. So unless a queue was seen before, the capacity is found
 * only when few are still quick.
 */
final class AdaptiveLimit {

    private static final int MIN = 2;
    private static final int MAX = 1 << 20;
    private static final int SAMPLES_MIN = 6;

    /** In a smaller round, nearly all requests may be expensive by chance. */
    private static final int SAMPLES_RELIABLE = 24;

    /** With a queue, less than one request in this many is still quick. */
    private static final int FEW_QUICK = 4;

    /** Short requests end first, so a round waits for this many times as many as run at a time. */
    private static final int TURNS = 3;

    private static final double GROWTH_MAX = 1.25;
    private static final double SHRINKAGE_MAX = 0.5;

    private final long patienceNanos;
    private final boolean isQueueSeen;
    private volatile int value = MIN;
    private long baseNanos;
    private long baseSlowestNanos;
    private boolean isCapacityFound;
    private boolean isUseless;

    private int round;
    private int samples;
    private long sumNanos;
    private long slowestNanos;
    private int withinBase;
    private int withinBaseSlowest;
    private boolean wasReached;

    AdaptiveLimit(long patienceNanos, boolean isQueueSeen) {
        this.patienceNanos = patienceNanos;
        this.isQueueSeen = isQueueSeen;
    }

    int value() {
        return value;
    }

    /** The latency of the route without a queue; 0 until it is known. */
    long baseNanos() {
        return baseNanos;
    }

    /** Whether any request was served under this limit. */
    boolean hasServed() {
        return round > 0;
    }

    /** Whether more concurrency was seen to add latency. */
    boolean isCapacityFound() {
        return isCapacityFound;
    }

    /** Whether the route is too slow for its callers even at the lowest limit. */
    boolean isUseless() {
        return isUseless;
    }

    /**
     * Records that a request begins, and returns its round.
     *
     * @param running including that request
     */
    int begin(int running) {
        wasReached |= running >= value;
        return round;
    }

    /** Records how long a request has run until it was served or abandoned. */
    void add(int itsRound, long latencyNanos, boolean isServed) {
        if (round == 0 && isServed) {
            round++;
        }
        if (itsRound != round || round == 0) {
            return;
        }
        measure(latencyNanos);

        if (++samples >= Math.max(SAMPLES_MIN, isCapacityFound ? TURNS * value : value)) {
            adjust(Math.max(1, sumNanos / samples));
            round++;
            samples = 0;
            sumNanos = 0;
            slowestNanos = 0;
            withinBase = 0;
            withinBaseSlowest = 0;
            wasReached = false;
        }
    }

    private void measure(long latencyNanos) {
        var jitter = patienceNanos / 100;
        sumNanos += latencyNanos;
        slowestNanos = Math.max(slowestNanos, latencyNanos);
        withinBase += latencyNanos <= baseNanos + jitter ? 1 : 0;
        withinBaseSlowest += latencyNanos <= baseSlowestNanos + jitter ? 1 : 0;
    }

    private void adjust(long meanNanos) {
        if (value == MIN) {
            // Measured again whenever the limit has fallen this far: the route may be slower now.
            baseNanos = meanNanos;
            baseSlowestNanos = slowestNanos;
            isUseless = meanNanos > patienceNanos / 2;
        }
        var noise = Math.clamp(baseNanos * 3 / 4, patienceNanos / 20, patienceNanos / 4);
        var isQueued = isQueueSeen || withinBase * FEW_QUICK < samples;
        var isCertain =
                isQueueSeen
                        || samples >= SAMPLES_RELIABLE
                        || withinBaseSlowest * FEW_QUICK < samples;
        isCapacityFound |= isQueued && isCertain && meanNanos > baseNanos + noise;
        var growth = isQueued && meanNanos > baseNanos + noise / 2 ? GROWTH_MAX : 2;
        var wanted = baseNanos + Math.max(patienceNanos / 10, baseNanos / 3);
        var ratio = (double) wanted / meanNanos;
        var factor = isCapacityFound ? Math.clamp(ratio, SHRINKAGE_MAX, GROWTH_MAX) : growth;
        if (factor < 1) {
            value = Math.max(MIN, (int) (value * factor));
        } else if (wasReached) {
            value = Math.min(MAX, (int) Math.ceil(value * factor));
        }
    }
}
