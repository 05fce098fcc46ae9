package io.doudou.rabbitmq;

import io.doudou.broker.SubscriptionOptions;

import java.time.Duration;

/*
 * The server counts every return of a message against its delivery limit: when the process crashes,
 * and when an acknowledgement takes longer than the consumer timeout. Both return all prefetched
 * messages, though only one is at fault. So each channel begins with one message, stays there while
 * messages arrive that have come back repeatedly, and then takes about a second's work ahead.
 */
/** Chooses the prefetch count of one channel. Not thread-safe. */
final class Prefetch {

    /** The most unacknowledged messages, unless the concurrency needs more. */
    private static final int COUNT_MAX = 256;

    /** After this many returns a message is delivered alone. Each deployment causes one. */
    private static final int SUSPECT_RETURNS = 2;

    private static final Duration AHEAD = Duration.ofSeconds(1);

    /** The pace is a moving average in which the last message has one part of this many. */
    private static final int PACE_PARTS = 8;

    private final int concurrency;
    private final int max;
    private int count = 1;
    private boolean isSuspect;

    /** The time per message; 0 until one is done. */
    private long paceNanos;

    Prefetch(int concurrency, int max) {
        this.concurrency = concurrency;
        this.max = max;
    }

    /** The highest count for these options. */
    static int max(SubscriptionOptions options) {
        var concurrency = options.concurrency();
        var buffered = Math.min(options.waitingMax(), Math.max(COUNT_MAX, concurrency));
        return concurrency == 1 ? buffered : concurrency + buffered;
    }

    int count() {
        return count;
    }

    /** Records that a delivery begins, of a message that has come back this often. */
    void begun(long returns) {
        isSuspect = returns >= SUSPECT_RETURNS;
    }

    /** Records how long a delivery took. */
    void done(long nanos) {
        var last = Math.max(1, nanos);
        paceNanos = paceNanos == 0 ? last : paceNanos + (last - paceNanos) / PACE_PARTS;
    }

    /** Whether a higher count is worth a new consumer. */
    boolean shouldGrow() {
        return !isSuspect && count < max && wanted() >= Math.min(2 * count, max);
    }

    void grow() {
        count = wanted();
    }

    private int wanted() {
        var byPace = paceNanos == 0 ? 0 : concurrency * AHEAD.toNanos() / paceNanos;
        var min = concurrency == 1 ? 1 : 2 * concurrency;
        return (int) Math.min(Math.max(byPace, min), max);
    }
}
