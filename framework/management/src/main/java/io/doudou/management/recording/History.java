package io.doudou.management.recording;

import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The operations of the last hour, in steps that follow the time of day, so that those of all nodes
 * add up. Thread-safe.
 */
public final class History {

    /** The length of a step. */
    public static final int STEP_SECONDS = 30;

    /** The number of steps. */
    public static final int STEPS = 120;

    private static final int COUNT = 0;
    private static final int ERRORS = 1;
    private static final int FIRST_BUCKET = 2;

    private final int width;

    // Guarded by this. A ring of steps, each with its count, errors and buckets.
    private final int[] counts;
    private long newest;

    /**
     * @param hasDurations with them it takes 43 kB, and else 1 kB
     */
    History(boolean hasDurations) {
        this.width = FIRST_BUCKET + (hasDurations ? Traffic.BUCKETS : 0);
        this.counts = new int[STEPS * width];
    }

    /** Adds operations that ended in this second since 1970. */
    synchronized void add(long second, Traffic traffic) {
        long step = Math.floorDiv(second, STEP_SECONDS);
        advance(step);
        if (step > newest - STEPS) {
            int at = offset(step);
            counts[at + COUNT] += (int) traffic.count();
            counts[at + ERRORS] += (int) traffic.errors();
            if (width > FIRST_BUCKET) {
                traffic.buckets()
                        .forEach((bucket, count) ->
                                counts[at + FIRST_BUCKET + bucket] += count.intValue());
            }
        }
    }

    /** The steps that have operations, by their first second. */
    synchronized SortedMap<Long, Traffic> steps(long nowSecond) {
        advance(Math.floorDiv(nowSecond, STEP_SECONDS));
        var steps = new TreeMap<Long, Traffic>();
        for (long step = newest - STEPS + 1; step <= newest; step++) {
            if (counts[offset(step) + COUNT] > 0) {
                steps.put(step * STEP_SECONDS, traffic(offset(step)));
            }
        }
        return steps;
    }

    private Traffic traffic(int at) {
        var buckets = new TreeMap<Integer, Long>();
        for (int i = FIRST_BUCKET; i < width; i++) {
            if (counts[at + i] > 0) {
                buckets.put(i - FIRST_BUCKET, (long) counts[at + i]);
            }
        }
        return new Traffic(counts[at + COUNT], counts[at + ERRORS], 0, buckets);
    }

    synchronized History copy() {
        var copy = new History(width > FIRST_BUCKET);
        System.arraycopy(counts, 0, copy.counts, 0, counts.length);
        copy.newest = newest;
        return copy;
    }

    private void advance(long step) {
        for (long next = Math.max(newest, step - STEPS) + 1; next <= step; next++) {
            Arrays.fill(counts, offset(next), offset(next) + width, 0);
        }
        newest = Math.max(newest, step);
    }

    private int offset(long step) {
        return Math.floorMod(step, STEPS) * width;
    }
}
