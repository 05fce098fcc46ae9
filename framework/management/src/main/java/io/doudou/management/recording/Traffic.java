package io.doudou.management.recording;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The operations of about the last minute. The traffic of several nodes adds up with {@link #plus}.
 *
 * @param rate operations per second
 * @param buckets a histogram of the durations: the counts by bucket number, without empty buckets.
 *     There are four buckets for each doubling
 */
public record Traffic(long count, long errors, double rate, SortedMap<Integer, Long> buckets) {

    /** No operations. */
    public static final Traffic NONE = new Traffic(0, 0, 0, new TreeMap<>());

    /** The number of buckets; the last one takes everything from two minutes up. */
    public static final int BUCKETS = 88;

    /** The resolution of the first buckets is 16 microseconds. */
    private static final int UNIT_SHIFT = 4;

    public Traffic {
        buckets = Collections.unmodifiableSortedMap(new TreeMap<>(buckets));
    }

    /** The traffic of both. */
    public Traffic plus(Traffic other) {
        var sum = new TreeMap<>(buckets);
        other.buckets.forEach((bucket, more) -> sum.merge(bucket, more, Long::sum));
        return new Traffic(count + other.count, errors + other.errors, rate + other.rate, sum);
    }

    /**
     * The duration that this share of the operations did not exceed; 0 without operations.
     *
     * @param share 0.99 for p99
     */
    public long percentileMicros(double share) {
        long counted = buckets.values().stream().mapToLong(Long::longValue).sum();
        // The operations of a bucket are taken to be evenly spread, so a single one is its middle.
        double rank = Math.max(1, Math.ceil(share * counted)) - 0.5;
        for (Map.Entry<Integer, Long> bucket : buckets.entrySet()) {
            if (rank <= bucket.getValue()) {
                long from = lowestMicros(bucket.getKey());
                long width = lowestMicros(bucket.getKey() + 1) - from;
                return from + Math.round(width * rank / bucket.getValue());
            }
            rank -= bucket.getValue();
        }
        return 0;
    }

    static int bucketOf(long micros) {
        long units = Math.max(0, micros) >> UNIT_SHIFT;
        if (units < 4) {
            return (int) units;
        }
        int shift = 61 - Long.numberOfLeadingZeros(units);
        return Math.min(BUCKETS - 1, 4 * shift + (int) (units >> shift));
    }

    static long lowestMicros(int bucket) {
        long units = bucket < 4 ? bucket : (4L + bucket % 4) << (bucket / 4 - 1);
        return units << UNIT_SHIFT;
    }
}
