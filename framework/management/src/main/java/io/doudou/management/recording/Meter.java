package io.doudou.management.recording;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Counts the operations of about the last minute, with their durations. Its slots follow the time
 * of day, so that a caller and the node that it calls count the same operations. Takes a lock only
 * when it reuses a slot, whose counts go to the history.
 */
final class Meter {

    private static final int SLOT_SECONDS = 15;
    private static final long SLOT_NANOS = Duration.ofSeconds(SLOT_SECONDS).toNanos();

    /** Four whole slots, and the one that is being filled. */
    private static final int SLOTS = 5;

    private static final int ERRORS = Traffic.BUCKETS;
    private static final double NANOS_PER_SECOND = 1e9;

    private final AtomicReferenceArray<@Nullable Slot> slots = new AtomicReferenceArray<>(SLOTS);

    /** How much of its first slot had passed when the recording began. */
    private final long phaseNanos;

    private final long firstSecond;
    private final @Nullable History history;

    private record Slot(long number, AtomicIntegerArray counts) {}

    Meter(Instant recordingStart) {
        this(recordingStart, null);
    }

    Meter(Instant recordingStart, @Nullable History history) {
        this.history = history;
        this.firstSecond =
                Math.floorDiv(recordingStart.getEpochSecond(), SLOT_SECONDS) * SLOT_SECONDS;
        this.phaseNanos = Math.floorMod(Recorder.micros(recordingStart), SLOT_NANOS / 1000) * 1000;
    }

    /**
     * Counts one operation.
     *
     * @param nowNanos since the recording began
     */
    void count(long nowNanos, long tookNanos, boolean isError) {
        var counts = slot((nowNanos + phaseNanos) / SLOT_NANOS).counts();
        counts.incrementAndGet(Traffic.bucketOf(tookNanos / 1000));
        if (isError) {
            counts.incrementAndGet(ERRORS);
        }
    }

    private Slot slot(long number) {
        int index = Math.floorMod(number, SLOTS);
        var present = slots.get(index);
        if (present != null && present.number() >= number) {
            return present;
        }
        var fresh = new Slot(number, new AtomicIntegerArray(ERRORS + 1));
        var winner = slots.compareAndExchange(index, present, fresh);
        if (winner == present && present != null && history != null) {
            add(present, history);
        }
        return winner == null || winner == present ? fresh : winner;
    }

    /** Adds the operations that its own history has not got yet. */
    void addLatestTo(History copy) {
        for (int i = 0; i < SLOTS; i++) {
            var slot = slots.get(i);
            if (slot != null) {
                add(slot, copy);
            }
        }
    }

    private void add(Slot slot, History target) {
        var buckets = new TreeMap<Integer, Long>();
        addBuckets(slot, buckets);
        long count = buckets.values().stream().mapToLong(Long::longValue).sum();
        target.add(
                firstSecond + slot.number() * SLOT_SECONDS,
                new Traffic(count, slot.counts().get(ERRORS), 0, buckets));
    }

    Traffic traffic(long nowNanos) {
        long oldest = (nowNanos + phaseNanos) / SLOT_NANOS - SLOTS + 1;
        var buckets = new TreeMap<Integer, Long>();
        long errors = 0;
        for (int i = 0; i < SLOTS; i++) {
            var slot = slots.get(i);
            if (slot != null && slot.number() >= oldest) {
                errors += slot.counts().get(ERRORS);
                addBuckets(slot, buckets);
            }
        }
        long count = buckets.values().stream().mapToLong(Long::longValue).sum();
        long sinceNanos = Math.max(0, oldest * SLOT_NANOS - phaseNanos);
        double seconds = Math.max(1, (nowNanos - sinceNanos) / NANOS_PER_SECOND);
        return new Traffic(count, errors, count / seconds, buckets);
    }

    private static void addBuckets(Slot slot, Map<Integer, Long> buckets) {
        for (int bucket = 0; bucket < Traffic.BUCKETS; bucket++) {
            long count = slot.counts().get(bucket);
            if (count > 0) {
                buckets.merge(bucket, count, Long::sum);
            }
        }
    }
}
