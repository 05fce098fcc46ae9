package io.doudou.call.limit;

import io.doudou.time.pace.TokenBucket;

import java.time.Duration;
import java.util.LinkedHashMap;

/** Token buckets by key, of which the most recently used are kept. Not thread-safe. */
final class Buckets {

    /** About 2 MB when all are in use. */
    static final int KEYS_MAX = 16_384;

    private final int burst;
    private final long intervalNanos;

    private final LinkedHashMap<Long, TokenBucket> byKey = new LinkedHashMap<>(16, 0.75f, true);

    /**
     * @param interval the time in which a bucket gains one token
     */
    Buckets(int burst, Duration interval) {
        this.burst = burst;
        this.intervalNanos = interval.toNanos();
    }

    /** The nanoseconds until the bucket has a token. */
    long untilToken(long key, long now) {
        var bucket = byKey.get(key);
        return bucket == null ? 0 : bucket.untilToken(now);
    }

    /** The nanoseconds until the bucket has all its tokens. */
    long untilFull(long key, long now) {
        var bucket = byKey.get(key);
        return bucket == null ? 0 : bucket.untilFull(now);
    }

    /** Takes this many tokens, or as many as there are. */
    void take(long key, int tokens, long now) {
        byKey.computeIfAbsent(key, _ -> new TokenBucket(burst, intervalNanos, now))
                .drain(tokens, now);
        if (byKey.size() > KEYS_MAX) {
            byKey.pollFirstEntry();
        }
    }

    int size() {
        return byKey.size();
    }
}
