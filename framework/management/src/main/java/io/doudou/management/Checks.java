package io.doudou.management;

import io.doudou.http.Surface;
import io.doudou.time.Ticker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs the health checks of an application in parallel. Each check runs at most once at a time, and
 * concurrent requests share its result. Thread-safe.
 */
final class Checks implements Surface.CriticalChecks {

    /**
     * How long a readiness probe waits. Kubernetes by default waits for a second, and without a
     * response treats the node as not ready.
     */
    private static final Duration PROBE_WAIT = Duration.ofMillis(800);

    private final List<CachedCheck> all;
    private final Ticker ticker;

    Checks(Surface.Mounted application, Ticker ticker) {
        this.ticker = ticker;
        this.all =
                application.checks().stream()
                        .map(check -> new CachedCheck(check, () -> application.look(check), ticker))
                        .toList();
    }

    /** Runs all checks; blocks until the slowest has ended or its time limit is over. */
    List<CheckResult> run() throws InterruptedException {
        var runs = all.stream().map(CachedCheck::currentOrStart).toList();
        var results = new ArrayList<CheckResult>();
        for (var run : runs) {
            results.add(run.await());
        }
        return results;
    }

    @Override
    public List<String> failing() throws InterruptedException {
        return critical().stream()
                .filter(CheckResult::isFatal)
                .map(result -> result.check().name())
                .toList();
    }

    /**
     * Runs the critical checks, and returns within a second. A check that has not ended by then has
     * its previous result until its time limit is over; the first time, it is down.
     */
    List<CheckResult> critical() throws InterruptedException {
        var endNanos = ticker.nanos() + PROBE_WAIT.toNanos();
        var runs =
                all.stream()
                        .filter(CachedCheck::isCritical)
                        .map(CachedCheck::currentOrStart)
                        .toList();
        var results = new ArrayList<CheckResult>();
        for (var run : runs) {
            results.add(run.await(endNanos));
        }
        return results;
    }
}
