package io.doudou.http.filter;

import io.doudou.http.Response;
import io.doudou.http.text.Rate;
import io.doudou.time.Ticker;
import io.doudou.time.pace.TokenBucket;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Limits the rate of requests of each sender. Thread-safe.
 *
 * <p>Each sender has a token bucket. Memory is limited: senders are kept in two generations, and
 * when the new one is full, the senders in the old one start afresh.
 */
public final class RateLimit {

    private static final int GENERATION_SIZE_MAX = 50_000;
    private static final int TOO_MANY = 429;

    private final String name;
    private final Rate rate;
    private final long intervalNanos;
    private final Ticker ticker;
    private volatile Map<String, TokenBucket> young = new ConcurrentHashMap<>();
    private volatile Map<String, TokenBucket> old = new ConcurrentHashMap<>();

    /**
     * @param name the name of the limit, for clients that reach it
     */
    public RateLimit(String name, Rate rate, Ticker ticker) {
        this.name = name;
        this.rate = rate;
        this.intervalNanos = Math.max(1, rate.time().toNanos() / rate.count());
        this.ticker = ticker;
    }

    /**
     * The remaining allowance of one sender.
     *
     * @param remaining how many requests may follow at once; negative when this one exceeded the
     *     limit
     * @param waitNanos until the next request is allowed, if exceeded; else until the allowance is
     *     full again
     */
    public record RemainingQuota(RateLimit limit, int remaining, long waitNanos) {

        public boolean isExceeded() {
            return remaining < 0;
        }

        /**
         * Adds the rate-limit headers (draft-ietf-httpapi-ratelimit-headers) to a response, and
         * {@code Retry-After} if its status is 429.
         */
        public Response addHeaders(Response response) {
            var seconds = Math.max(1, Math.ceilDiv(waitNanos, 1_000_000_000L));
            var limited =
                    response.with("RateLimit-Policy", limit.policy())
                            .with(
                                    "RateLimit",
                                    "\"%s\";r=%s;t=%s"
                                            .formatted(
                                                    limit.name, Math.max(0, remaining), seconds));
            return response.status() == TOO_MANY
                    ? limited.with("Retry-After", Long.toString(seconds))
                    : limited;
        }
    }

    /** The earlier limit with its counts if it has the same rate, and else this one. */
    public RateLimit orEqual(@Nullable RateLimit earlier) {
        return earlier != null && earlier.rate.equals(rate) ? earlier : this;
    }

    private String policy() {
        return "\"%s\";q=%s;w=%s"
                .formatted(name, rate.count(), Math.max(1, rate.time().toSeconds()));
    }

    /** Counts a request. */
    public RemainingQuota take(String sender) {
        var bucket = of(sender);
        long now = ticker.nanos();
        long untilFull = bucket.take(now);
        if (untilFull == 0) {
            return new RemainingQuota(this, -1, bucket.untilToken(now));
        }
        long remaining = rate.count() - Math.ceilDiv(untilFull, intervalNanos);
        return new RemainingQuota(this, Math.toIntExact(remaining), untilFull);
    }

    private TokenBucket of(String sender) {
        var known = young.get(sender);
        if (known != null) {
            return known;
        }
        if (young.size() >= GENERATION_SIZE_MAX) {
            rotate();
        }
        var moved = old.get(sender);
        var bucket =
                moved != null
                        ? moved
                        : new TokenBucket(rate.count(), intervalNanos, ticker.nanos());
        return young.computeIfAbsent(sender, _ -> bucket);
    }

    private synchronized void rotate() {
        if (young.size() >= GENERATION_SIZE_MAX) {
            old = young;
            young = new ConcurrentHashMap<>();
        }
    }
}
