package io.doudou.http.dispatch;

import io.doudou.call.CallScope;
import io.doudou.fault.Cancelled;
import io.doudou.http.Body;
import io.doudou.http.FieldList;
import io.doudou.http.Handler;
import io.doudou.http.Request;
import io.doudou.http.RequestEnd;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.wire.ScopeHeaders;
import io.doudou.time.Ticker;
import io.doudou.work.Cancellation;
import io.doudou.work.Work;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/**
 * Lets a method that may write run to its end when its caller leaves, whatever the protocol. Other
 * methods are cancelled, with a warning if they have written. Thread-safe.
 */
public final class MethodCompletion {

    /** With this many methods that run for no caller, a route sheds further requests. */
    static final int ABANDONED_MAX = 1_000;

    private static final int CAUSES_MAX = 8;
    private static final Logger LOG = System.getLogger(MethodCompletion.class.getName());

    private final boolean isEnabled;
    private final long limitNanos;
    private final Ticker ticker;
    private final AbandonedMethods abandoned;
    private final IntConsumer uninterruptible;

    /**
     * @param isEnabled false for a project with earlier defaults
     * @param limitNanos the server's own time limit
     */
    public MethodCompletion(boolean isEnabled, long limitNanos, Ticker ticker) {
        this.isEnabled = isEnabled;
        this.limitNanos = limitNanos;
        this.ticker = ticker;
        this.abandoned = new AbandonedMethods(ticker);
        this.uninterruptible = abandoned::countUninterruptible;
    }

    public AbandonedMethods abandoned() {
        return abandoned;
    }

    public long limitNanos() {
        return limitNanos;
    }

    public boolean runsToEnd(Route route) {
        return isEnabled && mayWrite(route);
    }

    private static boolean mayWrite(Route route) {
        return !route.method().equals("GET")
                && !route.method().equals("HEAD")
                && !route.isStreaming();
    }

    /** Wraps all filters of a route. */
    Handler aroundChain(Route route, Handler chain) {
        return runsToEnd(route) ? new MethodThread(chain) : chain;
    }

    /**
     * Wraps the program's filters and its method. A request has begun when it gets there.
     *
     * @param refusal responds to a request that is shed
     */
    Handler aroundMethod(Route route, Handler filtered, Handler refusal) {
        var method = isEnabled ? new TaskFailures(filtered) : filtered;
        if (!runsToEnd(route)) {
            return request -> cancellable(route, method, request);
        }
        var count = new AtomicInteger();
        return request ->
                count.get() >= ABANDONED_MAX
                        ? refusal.handle(request)
                        : toEnd(route, count, method, request);
    }

    private Response toEnd(Route route, AtomicInteger count, Handler method, Request request)
            throws Exception {
        long now = ticker.nanos();
        long deadline = CallScope.current().deadlineNanos().orElse(now + limitNanos);
        if (now - deadline > 0) {
            throw notBegun();
        }
        // The caller's deadline would keep the method's later calls from going out.
        boolean isOfCaller = ScopeHeaders.timeoutNanos(FieldList.of(request.headers())).isPresent();
        long end = isOfCaller ? now + limitNanos : deadline;
        var cancellation = Cancellation.ofThisThread();
        if (cancellation == null || cancellation.isProtected()) {
            return until(end, method, request);
        }
        // The time of an upload does not count.
        var start =
                request.body() instanceof Body.Stream ? OptionalLong.empty() : OptionalLong.of(now);
        var run = abandoned.new Run(route, count, cancellation, start, limitNanos);
        if (!cancellation.protect(run)) {
            throw notBegun();
        }
        try {
            return until(end, method, request);
        } catch (Exception failure) {
            // One of its calls may notice the time limit before the server does.
            if (failure instanceof Cancelled && ticker.nanos() - end >= 0) {
                run.stopped(AbandonedMethods.TIME_LIMIT);
            } else if (start.isEmpty()
                    && cancellation.writes() > 0
                    && RequestEnd.of(request).isCausedByClient(failure)) {
                run.stopped("its caller left before the whole body had arrived");
            }
            throw failure;
        } finally {
            cancellation.unprotect();
            run.end();
        }
    }

    private static Cancelled notBegun() {
        return new Cancelled("the caller left before the handler began");
    }

    private static Response until(long endNanos, Handler method, Request request) throws Exception {
        var scope = CallScope.current();
        if (scope.deadlineNanos().orElse(endNanos) == endNanos) {
            return method.handle(request);
        }
        return new CallScope(
                        scope.requestId(),
                        OptionalLong.of(endNanos),
                        scope.traceParent(),
                        scope.traceState(),
                        scope.metadata())
                .call(() -> method.handle(request));
    }

    private Response cancellable(Route route, Handler method, Request request) throws Exception {
        var cancellation = Cancellation.of(Work.current());
        if (cancellation == null) {
            return new Cancellation().call(() -> cancellable(route, method, request));
        }
        cancellation.countApartIn(uninterruptible);
        int writesBefore = cancellation.writes();
        try {
            return method.handle(request);
        } catch (Exception failure) {
            if (cancellation.writes() != writesBefore && isCancellation(failure)) {
                warnOfCut(route);
            }
            throw failure;
        }
    }

    private static boolean isCancellation(Exception failure) {
        return Thread.currentThread().isInterrupted()
                || Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                        .limit(CAUSES_MAX)
                        .anyMatch(it ->
                                it instanceof Cancelled || it instanceof InterruptedException);
    }

    private static void warnOfCut(Route route) {
        LOG.log(
                Level.WARNING,
                "{0} was cancelled after it had written, so its work may be half done: {1}",
                AbandonedMethods.describe(route),
                mayWrite(route)
                        ? "it runs to its end from doudou.defaults 0.6.0 on"
                        : "put its writes into one transaction, or into Uninterruptible");
    }
}
