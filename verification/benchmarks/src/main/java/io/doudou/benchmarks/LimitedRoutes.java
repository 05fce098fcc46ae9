package io.doudou.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.http.Call;
import io.doudou.http.Handler;
import io.doudou.http.MediaType;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;

/** The user service with extra routes of limited capacity, for {@link OverloadBench}. */
final class LimitedRoutes {

    /** Needs 14 ms of a core. */
    static final String COMPUTED = "/computed";

    /** Waits 25 ms behind a pool of 8. */
    static final String POOLED = "/pooled";

    /** The same as a POST, which goes on when its caller has left. */
    static final String POSTED = "/posted";

    /** Waits 100 ms behind a pool of 8. */
    static final String SLOW = "/slow";

    /** Calls {@link #SLOW} of the next node. */
    static final String FORWARDED = "/forwarded";

    /** Calls {@link #SECOND} of the next node. */
    static final String FIRST = "/first";

    /** Calls {@link #POOLED} of the next node. */
    static final String SECOND = "/second";

    /** With one of those paths as its query: how often that handler has run. */
    static final String RUNS = "/runs";

    private static final int POOL_SIZE = 8;
    private static final Duration COMPUTING = Duration.ofMillis(14);
    private static final int TRIAL_STEPS = 5_000_000;
    private static final int TRIALS = 10;

    private LimitedRoutes() {}

    /**
     * All routes.
     *
     * @param next reaches another node that has these routes
     */
    static Routes of(ServiceClient next) {
        var steps = stepsFor(COMPUTING);
        var runs = Map.of(FIRST, new LongAdder(), POOLED, new LongAdder());
        return UserServiceRoutes.of(new Users())
                .route(
                        Route.of(
                                        RUNS,
                                        "GET",
                                        RUNS,
                                        request ->
                                                Response.of(
                                                        200,
                                                        "text/plain",
                                                        ("\n" + runs.get(request.query()))
                                                                .getBytes(UTF_8)))
                                .producing(MediaType.ANY))
                .route(get(COMPUTED, _ -> Response.of(compute(steps) == 0 ? 500 : 204)))
                .route(get(POOLED, counted(runs, POOLED, pooled(Duration.ofMillis(25)))))
                .route(
                        Route.of(POSTED, "POST", POSTED, pooled(Duration.ofMillis(25)))
                                .producingNothing())
                .route(get(SLOW, pooled(Duration.ofMillis(100))))
                .route(get(FORWARDED, forwarding(next, SLOW)))
                .route(get(FIRST, counted(runs, FIRST, forwarding(next, SECOND))))
                .route(get(SECOND, forwarding(next, POOLED)));
    }

    static BenchRequest request(String path) {
        return new BenchRequest(path.equals(POSTED) ? "POST" : "GET", path, "");
    }

    private static Route get(String path, Handler handler) {
        return Route.of(path, "GET", path, handler).producingNothing();
    }

    private static Handler counted(Map<String, LongAdder> runs, String path, Handler handler) {
        var count = Objects.requireNonNull(runs.get(path));
        return request -> {
            count.increment();
            return handler.handle(request);
        };
    }

    private static Handler pooled(Duration time) {
        var pool = new Semaphore(POOL_SIZE);
        return _ -> {
            pool.acquire();
            try {
                Thread.sleep(time);
            } finally {
                pool.release();
            }
            return Response.noContent();
        };
    }

    private static Handler forwarding(ServiceClient next, String path) {
        return _ -> {
            next.none(Call.of(path, "GET", path));
            return Response.noContent();
        };
    }

    /** A fixed amount of work: a loop on the clock would do less of it on a core that is shared. */
    private static long stepsFor(Duration time) {
        var threads = ManagementFactory.getThreadMXBean();
        var fastest = Long.MAX_VALUE;
        for (int i = 0; i < TRIALS; i++) {
            var begin = threads.getCurrentThreadCpuTime();
            if (compute(TRIAL_STEPS) != 0) {
                fastest = Math.min(fastest, threads.getCurrentThreadCpuTime() - begin);
            }
        }
        return TRIAL_STEPS * time.toNanos() / Math.max(1, fastest);
    }

    /** Steps of a xorshift generator, whose result is never 0. */
    private static long compute(long steps) {
        var state = 1L;
        for (long i = 0; i < steps; i++) {
            state ^= state << 13;
            state ^= state >>> 7;
            state ^= state << 17;
        }
        return state;
    }
}
