package io.doudou.data.outbox;

import io.doudou.time.Ticker;

import java.time.Duration;

/**
 * Tells the processes that share an outbox that a queue has members, which with a broker in memory
 * only their own process sees. Thread-safe.
 */
final class Heartbeat {

    /** How long a heartbeat counts; allows for a missed one, and for clocks that differ. */
    static final Duration TTL = Duration.ofSeconds(30);

    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final QueueTable table;
    private final QueueName queue;
    private final MemberChoice members;
    private final Ticker ticker;

    /** The time that this process wrote last. */
    private volatile long ownMillis;

    Heartbeat(QueueTable table, QueueName queue, MemberChoice members, Ticker ticker) {
        this.table = table;
        this.queue = queue;
        this.members = members;
        this.ticker = ticker;
    }

    /** Writes one if it is due, and this process reaches a member. */
    void renew() {
        long now = ticker.now().toEpochMilli();
        if (Math.abs(now - ownMillis) >= INTERVAL.toMillis() && members.capacity() > 0) {
            table.sql().urgently(() -> table.markServed(queue, now));
            ownMillis = now;
        }
    }

    /** Whether the last one is recent, and from another process. */
    boolean isServedElsewhere() {
        long last = table.servedAt(queue);
        return last != ownMillis && ticker.now().toEpochMilli() - last < TTL.toMillis();
    }
}
