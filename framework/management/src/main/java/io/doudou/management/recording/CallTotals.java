package io.doudou.management.recording;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;

/**
 * The attempts of calls to one method since the program started, for Prometheus.
 *
 * @param statuses their number by {@code 2xx}, {@code 4xx} and so on, or {@code none} without a
 *     response
 * @param buckets how many took at most each of {@link #BUCKET_SECONDS}, and last the number of all
 */
public record CallTotals(
        String service,
        String target,
        String method,
        Map<String, Long> statuses,
        List<Long> buckets,
        double seconds) {

    /** Upper bounds, as those of served requests. */
    public static final List<Double> BUCKET_SECONDS =
            List.of(.005, .01, .025, .05, .1, .25, .5, 1., 2.5, 5., 10.);

    /** The counters behind the totals. Lock-free. */
    static final class Counters {

        private static final double NANOS_PER_SECOND = 1e9;
        private static final long[] BUCKET_NANOS =
                BUCKET_SECONDS.stream()
                        .mapToLong(each -> Math.round(each * NANOS_PER_SECOND))
                        .toArray();
        private static final List<String> STATUSES =
                List.of("none", "1xx", "2xx", "3xx", "4xx", "5xx");

        private final AtomicLongArray statuses = new AtomicLongArray(STATUSES.size());
        private final AtomicLongArray buckets = new AtomicLongArray(BUCKET_NANOS.length + 1);
        private final LongAdder nanos = new LongAdder();

        void count(int status, long tookNanos) {
            int bucket = 0;
            while (bucket < BUCKET_NANOS.length && tookNanos > BUCKET_NANOS[bucket]) {
                bucket++;
            }
            buckets.incrementAndGet(bucket);
            statuses.incrementAndGet(Math.clamp(status / 100, 0, STATUSES.size() - 1));
            nanos.add(tookNanos);
        }

        CallTotals totals(Site.Key key) {
            var byStatus = new TreeMap<String, Long>();
            for (int i = 0; i < statuses.length(); i++) {
                if (statuses.get(i) > 0) {
                    byStatus.put(STATUSES.get(i), statuses.get(i));
                }
            }
            var sums = new ArrayList<Long>();
            long sum = 0;
            for (int i = 0; i < buckets.length(); i++) {
                sum += buckets.get(i);
                sums.add(sum);
            }
            double seconds = nanos.sum() / NANOS_PER_SECOND;
            return new CallTotals(key.service(), key.target(), key.name(), byStatus, sums, seconds);
        }
    }
}
