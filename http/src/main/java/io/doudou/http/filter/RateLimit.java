package io.doudou.http.filter;

import io.doudou.http.Response;
import io.doudou.http.text.Rate;
import io.doudou.time.Ticker;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the rate of requests of each sender. Thread-safe.
 *
 * <p>Stores one number for each sender: the time at which all of its requests would have arrived if
 * they were evenly spaced (the generic cell rate algorithm of ATM networks). So the allowance
 * returns continuously, and not at the end of a window. Its memory is limited: senders are kept in
 * two generations, and when the new one is full, the senders in the old one start afresh.
 */
public final class RateLimit {

    private static final int HALF = 50_000;
    private static final int TOO_MANY = 429;

    private final String name;
    private final Rate rate;
    private final long pauseNanos;
    private final Ticker ticker;
    private volatile Map<String, AtomicLong> young = new ConcurrentHashMap<>();
    private volatile Map<String, AtomicLong> old = new ConcurrentHashMap<>();

    /**
     * @param name the name of the limit, for clients that reach it
     */
    public RateLimit(String name, Rate rate, Ticker ticker) {
        this.name = name;
        this.rate = rate;
        this.pauseNanos = Math.max(1, rate.time().toNanos() / rate.count());
        this.ticker = ticker;
    }

    /**
     * The remaining allowance of one sender.
     *
     * @param left how many requests may follow at once; negative when this one exceeded the limit
     * @param waitNanos until the next request is allowed, if exceeded; else until the allowance is
     *     full again
     */
    public record Left(RateLimit limit, int left, long waitNanos) {

        public boolean isExceeded() {
            return left < 0;
        }

        /**
         * Adds the rate-limit headers (draft-ietf-httpapi-ratelimit-headers) to a response, and
         * {@code Retry-After} if its status is 429.
         */
        public Response in(Response response) {
            var seconds = Math.max(1, Math.ceilDiv(waitNanos, 1_000_000_000L));
            var limited =
                    response.with("RateLimit-Policy", limit.policy())
                            .with(
                                    "RateLimit",
                                    "\"%s\";r=%d;t=%d"
                                            .formatted(limit.name, Math.max(0, left), seconds));
            return response.status() == TOO_MANY
                    ? limited.with("Retry-After", Long.toString(seconds))
                    : limited;
        }
    }

    private String policy() {
        return "\"%s\";q=%d;w=%d"
                .formatted(name, rate.count(), Math.max(1, rate.time().toSeconds()));
    }

    /** Counts a request. */
    public Left take(String sender) {
        var full = of(sender);
        var now = ticker.nanos();
        while (true) {
            var before = full.get();
            var owed = Math.max(0, before - now);
            var after = owed + pauseNanos;
            if (after > rate.count() * pauseNanos) {
                return new Left(this, -1, after - rate.count() * pauseNanos);
            }
            if (full.compareAndSet(before, now + after)) {
                return new Left(
                        this,
                        Math.toIntExact(rate.count() - Math.ceilDiv(after, pauseNanos)),
                        after);
            }
        }
    }

    private AtomicLong of(String sender) {
        var known = young.get(sender);
        if (known != null) {
            return known;
        }
        if (young.size() >= HALF) {
            turn();
        }
        var moved = old.get(sender);
        return young.computeIfAbsent(
                sender, first -> moved != null ? moved : new AtomicLong(ticker.nanos()));
    }

    private synchronized void turn() {
        if (young.size() >= HALF) {
            old = young;
            young = new ConcurrentHashMap<>();
        }
    }
}
