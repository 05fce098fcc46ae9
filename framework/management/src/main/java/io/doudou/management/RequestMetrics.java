package io.doudou.management;

import io.doudou.http.Body;
import io.doudou.http.Filter;
import io.doudou.http.Handler;
import io.doudou.http.Request;
import io.doudou.http.RequestEnd;
import io.doudou.http.Response;
import io.doudou.management.recording.CallTotals;
import io.doudou.time.Ticker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/**
 * Counts requests and their response times, by route and status. Thread-safe; a request costs a few
 * additions and no look-up, because each route has its own filter.
 *
 * <p>The label {@code path} is the pattern of the route. With the path of the request, every user
 * id would create a time series, until the memory of Prometheus is full.
 */
final class RequestMetrics {

    /** Upper bounds in seconds, as in Go's client library. */
    static final double[] BUCKET_SECONDS =
            CallTotals.BUCKET_SECONDS.stream().mapToDouble(Double::doubleValue).toArray();

    private static final double NANOS_PER_SECOND = 1e9;
    private static final int STATUS_MAX = 599;

    /** How many statuses of one route are told apart. */
    private static final int STATUSES_MAX = 16;

    private static final long MAX_AGE_NANOS = Duration.ofMinutes(2).toNanos();
    private static final long[] BUCKET_NANOS = bucketNanos();

    private final Ticker ticker;
    private final Map<String, RouteMetrics> routes = new ConcurrentHashMap<>();
    private final LongAdder[] statuses = adders(STATUS_MAX + 1);

    RequestMetrics(Ticker ticker) {
        this.ticker = ticker;
    }

    /** The filter that measures one route of the program. */
    Filter of(String method, String path) {
        return of(method, path, Kind.SERVICE);
    }

    Filter of(String method, String path, Kind kind) {
        // The same route on two ports is counted together.
        return routes.computeIfAbsent(
                method + " " + path, _ -> new RouteMetrics(method, path, kind));
    }

    /** What a route is. go-doudou's metrics leave out the last, and Micrometer's the pages. */
    enum Kind {
        SERVICE,
        PAGE,
        NO_ROUTE
    }

    /** The routes with at least one request, sorted by path and method. */
    List<Timing> timings() {
        return sorted(Kind.NO_ROUTE)
                .map(RouteMetrics::timing)
                .filter(timing -> timing.count() > 0)
                .toList();
    }

    /**
     * The same for each status. A route that is in use has 500 from the start, so that its first
     * error is an increase.
     */
    List<StatusTiming> timingsByStatus() {
        return sorted(Kind.PAGE).flatMap(RouteMetrics::byStatus).toList();
    }

    private Stream<RouteMetrics> sorted(Kind leftOut) {
        return routes.values().stream()
                .filter(it -> it.kind != leftOut)
                .sorted(
                        Comparator.comparing((RouteMetrics it) -> it.path)
                                .thenComparing(it -> it.method));
    }

    /**
     * The requests of a route that had one status.
     *
     * @param secondsMax of about the last two minutes
     */
    record StatusTiming(int status, Timing timing, double secondsMax) {}

    /** The number of responses by status, sorted by status. */
    Map<Integer, Long> statuses() {
        var counts = new TreeMap<Integer, Long>();
        for (int status = 0; status <= STATUS_MAX; status++) {
            var count = statuses[status].sum();
            if (count > 0) {
                counts.put(status, count);
            }
        }
        return counts;
    }

    /**
     * The requests of one route.
     *
     * @param buckets how many took at most each of {@link #BUCKET_SECONDS}, and last the number of
     *     all requests
     */
    record Timing(String method, String path, List<Long> buckets, double seconds) {
        long count() {
            return buckets.getLast();
        }
    }

    private static long[] bucketNanos() {
        return Arrays.stream(BUCKET_SECONDS)
                .mapToLong(seconds -> Math.round(seconds * NANOS_PER_SECOND))
                .toArray();
    }

    private static LongAdder[] adders(int count) {
        return Stream.generate(LongAdder::new).limit(count).toArray(LongAdder[]::new);
    }

    private final class RouteMetrics implements Filter {

        private final String method;
        private final String path;
        private final Kind kind;

        /** Replaced by a longer one for each new status. */
        private volatile Series[] series = {};

        RouteMetrics(String method, String path, Kind kind) {
            this.method = method;
            this.path = path;
            this.kind = kind;
        }

        @Override
        public Response filter(Request request, Handler next) throws Exception {
            var begin = ticker.nanos();
            var response = next.handle(request);
            long now = ticker.nanos();
            long took = now - begin;
            var end = RequestEnd.of(request);
            if (response.status() == 200 && end.hasProtocolStatus()) {
                return atEnd(response, () -> count(status(end), took, now));
            }
            count(response.status(), took, now);
            if (response.body() instanceof Body.Stream) {
                // Counted a second time, because a long download must not be missing until its end.
                end.whenBodyBreaks(() -> count(500, took, ticker.nanos()));
            }
            return response;
        }

        private static int status(RequestEnd end) {
            var fault = end.protocolFault();
            return fault == null ? 200 : fault.status();
        }

        /** Runs the action once, when the body has been sent. */
        private static Response atEnd(Response response, Runnable action) {
            if (!(response.body() instanceof Body.Stream stream)) {
                action.run();
                return response;
            }
            return response.with(stream.beforeClose(action));
        }

        private void count(int status, long took, long now) {
            if (kind != Kind.NO_ROUTE) {
                statuses[status].increment();
            }
            for (var each : series) {
                if (each.status == status) {
                    each.add(took, now);
                    return;
                }
            }
            added(status).add(took, now);
        }

        /** A gateway passes on any status, so further ones count as the first of their hundred. */
        private synchronized Series added(int exact) {
            int status = series.length < STATUSES_MAX ? exact : exact / 100 * 100;
            for (var each : series) {
                if (each.status == exact || each.status == status) {
                    return each;
                }
            }
            var more = Arrays.copyOf(series, series.length + 1);
            more[series.length] = new Series(status);
            series = more;
            return more[more.length - 1];
        }

        Timing timing() {
            return timing(List.of(series));
        }

        Stream<StatusTiming> byStatus() {
            if (series.length > 0 && kind == Kind.SERVICE) {
                var _ = added(500);
            }
            long now = ticker.nanos();
            return Stream.of(series)
                    .sorted(Comparator.comparingInt(it -> it.status))
                    .map(it ->
                            new StatusTiming(
                                    it.status,
                                    timing(List.of(it)),
                                    it.recentMax(now) / NANOS_PER_SECOND));
        }

        private Timing timing(List<Series> parts) {
            var sums = new ArrayList<Long>();
            long sum = 0;
            for (int bucket = 0; bucket <= BUCKET_NANOS.length; bucket++) {
                for (var part : parts) {
                    sum += part.buckets[bucket].sum();
                }
                sums.add(sum);
            }
            return new Timing(
                    method,
                    path,
                    sums,
                    parts.stream().mapToLong(it -> it.nanos.sum()).sum() / NANOS_PER_SECOND);
        }
    }

    /** The response times of one route and status. */
    private static final class Series {
        private final int status;
        private final LongAdder[] buckets = adders(BUCKET_NANOS.length + 1);
        private final LongAdder nanos = new LongAdder();

        // Two requests that end at the same moment may leave the shorter time here.
        private volatile long longest;
        private volatile long longestAt;

        Series(int status) {
            this.status = status;
        }

        void add(long took, long now) {
            nanos.add(took);
            int bucket = 0;
            while (bucket < BUCKET_NANOS.length && took > BUCKET_NANOS[bucket]) {
                bucket++;
            }
            buckets[bucket].increment();
            if (took > recentMax(now)) {
                longestAt = now;
                longest = took;
            }
        }

        long recentMax(long now) {
            return now - longestAt > MAX_AGE_NANOS ? 0 : longest;
        }
    }
}
