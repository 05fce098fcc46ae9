package io.doudou.time.pace;

import java.util.concurrent.atomic.AtomicLong;

/**
 * A token bucket: allows a burst, and then one action per interval. Thread-safe without locks.
 *
 * <p>Its state is one number, the time at which it is full again (the generic cell rate algorithm
 * of ATM networks). So tokens return continuously, and not at the end of a window. All times are
 * nanoseconds of one {@link io.doudou.time.Ticker}.
 */
public final class TokenBucket {

    private final long interval;
    private final long capacity;
    private final AtomicLong fullAt;

    /** Creates a full bucket of {@code burst} tokens, which gains one in each interval. */
    public TokenBucket(long burst, long interval, long now) {
        this.interval = interval;
        this.capacity = burst * interval;
        this.fullAt = new AtomicLong(now);
    }

    /** Takes a token if there is one. */
    public boolean tryTake(long now) {
        return take(now) > 0;
    }

    /** Takes a token and returns the time until the bucket is full; 0 if there was no token. */
    public long take(long now) {
        while (true) {
            long before = fullAt.get();
            long untilFull = Math.max(0, before - now) + interval;
            if (untilFull > capacity) {
                return 0;
            }
            if (fullAt.compareAndSet(before, now + untilFull)) {
                return untilFull;
            }
        }
    }

    /** Takes this many tokens, or all that is left. */
    public void drain(int tokens, long now) {
        fullAt.updateAndGet(
                at -> now + Math.min(Math.max(0, at - now) + tokens * interval, capacity));
    }

    public long untilToken(long now) {
        return Math.max(0, untilFull(now) + interval - capacity);
    }

    public long untilFull(long now) {
        return Math.max(0, fullAt.get() - now);
    }
}
