package io.doudou.kafka;

import io.doudou.kafka.PartitionBacklog.Item;
import io.doudou.time.pace.Backoff;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * A partition that waits behind a record whose dead letter cannot be stored. The record is
 * delivered again from time to time. Guarded by its {@link Backlog}.
 */
final class Hold {

    private static final Backoff BACKOFF = Backoff.ofMillis(1_000, 30_000);
    private static final Duration PAUSE_MAX = Duration.ofMinutes(10);

    /** A pause is this many times as long as the delivery, which delays the other partitions. */
    private static final int PAUSE_PER_DELIVERY = 10;

    final Item item;
    final Instant since;

    /** The records of the partition whose turn it would be. */
    final List<Item> parked = new ArrayList<>();

    private long pauses;
    private long dueNanos;
    private boolean isPausing;

    Hold(Item item, Instant since) {
        this.item = item;
        this.since = since;
    }

    /** Begins a pause after a delivery that took this long. */
    void pause(long nowNanos, long deliveryNanos) {
        var wanted =
                Math.max(BACKOFF.after(++pauses).toNanos(), PAUSE_PER_DELIVERY * deliveryNanos);
        dueNanos = nowNanos + Math.min(wanted, PAUSE_MAX.toNanos());
        isPausing = true;
    }

    /** Ends the pause if its time is over. */
    boolean tryEndPause(long nowNanos) {
        var isDue = isPausing && nowNanos - dueNanos >= 0;
        isPausing &= !isDue;
        return isDue;
    }
}
