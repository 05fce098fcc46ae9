package io.doudou.http.overload;

import io.doudou.time.Ticker;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Starts the requests of one route of a new node only as fast as the processors finish them. The
 * others wait without a thread. Thread-safe.
 */
public final class ColdQueue {

    /*
     * Why a new node needs it
     *
     * Until the JIT compiler has done its work, a request costs ten to thirty times as much. If
     * all requests start, their threads take the processors from the compiler, every caller gives
     * up, and each interrupted handler breaks a connection that has to be opened again. The node
     * then never gets warm. The AdaptiveGate cannot help, because it needs to have seen the route
     * at ease.
     *
     * So only a few handlers may want a processor at a time. Handlers that wait do not count: while
     * requests are queued, frequent reviews set the limit to the number of those, plus a few. No
     * request is refused until many callers have left. From then on, those are that have waited
     * too long (ColdPatience).
     */

    /** The time between two calls of {@link #review}. */
    public static final Duration REVIEW_INTERVAL = Duration.ofMillis(10);

    /** A route is warm after so many requests, or so long after its first. */
    static final int COLD_REQUESTS = 20_000;

    static final Duration COLD_TIME = Duration.ofMinutes(2);

    /** A handler that has run for longer may block in native code, and counts as waiting. */
    static final Duration TURN_MAX = Duration.ofMillis(500);

    private final Ticker ticker;
    private final int busyMax;
    private final AtomicInteger activeRoutes;
    private volatile boolean isOver;

    // Guarded by this. The values say since when.
    private final SequencedMap<Entry, Long> waiting = new LinkedHashMap<>();
    private final Map<Entry, Long> running = new HashMap<>();
    private final ColdPatience timeout = new ColdPatience();
    private int notComputing;

    /** The limit while no handler computes; otherwise 0. */
    private int doubledLimit;

    private boolean isActive;
    private int admitted;
    private long firstNanos;
    private boolean isReviewed;
    private boolean wasIdle;

    /** A request. Its methods are called under the queue's lock, and must not block. */
    public interface Entry {

        /** Ends its wait. Either way it has a place until {@link #leave}. */
        void release(boolean isRefused);

        /** Whether its handler computes, or is about to. */
        boolean wantsProcessor();

        /** Calls {@link #review} at its interval, until that returns false. */
        void beginReviews();
    }

    /**
     * @param busyMax how many handlers may want a processor at a time
     * @param activeRoutes counts the queues of the node that run a request, and so share that
     *     number
     */
    ColdQueue(Ticker ticker, int busyMax, AtomicInteger activeRoutes) {
        this.ticker = ticker;
        this.busyMax = busyMax;
        this.activeRoutes = activeRoutes;
    }

    boolean isOver() {
        return isOver;
    }

    /** How many requests wait. */
    public synchronized int length() {
        return waiting.size();
    }

    /** Whether the request may start at once; otherwise it will be released. */
    public synchronized boolean enter(Entry entry) {
        var now = ticker.nanos();
        if (admitted == 0) {
            firstNanos = now;
        }
        isOver = admitted >= COLD_REQUESTS || now - firstNanos > COLD_TIME.toNanos();
        if (waiting.isEmpty() && running.size() < limit()) {
            running.put(entry, now);
            noteActivity();
            admitted++;
            // Counts as a caller that has not left.
            var _ = timeout.refuses(0, now);
            return true;
        }
        waiting.put(entry, now);
        if (!isReviewed) {
            isReviewed = true;
            entry.beginReviews();
        }
        return false;
    }

    /** Gives up a request's place, or its wait. Idempotent. */
    public synchronized void leave(Entry entry) {
        waiting.remove(entry);
        running.remove(entry);
        release();
    }

    /** Notes that the caller of a request that had to wait has left, so long after its arrival. */
    public synchronized void callerLeft(long waitedNanos) {
        timeout.callerLeft(waitedNanos, ticker.nanos());
    }

    /** Adjusts the limit, and returns whether requests still wait. */
    public synchronized boolean review() {
        if (!waiting.isEmpty()) {
            var busy = busy();
            notComputing = running.size() - busy;
            doubledLimit = busy == 0 && wasIdle ? 2 * running.size() : 0;
            wasIdle = busy == 0;
            release();
        }
        isReviewed = !waiting.isEmpty();
        return isReviewed;
    }

    /** Each route gets one handler at least, so that none starves. */
    private int limit() {
        return doubledLimit > 0
                ? doubledLimit
                : notComputing + Math.max(1, busyMax / Math.max(1, activeRoutes.get()));
    }

    private void noteActivity() {
        if (isActive == running.isEmpty()) {
            isActive = !isActive;
            activeRoutes.addAndGet(isActive ? 1 : -1);
        }
    }

    private int busy() {
        var longAgo = ticker.nanos() - TURN_MAX.toNanos();
        var busy = 0;
        for (var each : running.entrySet()) {
            busy += each.getValue() - longAgo > 0 && each.getKey().wantsProcessor() ? 1 : 0;
        }
        return busy;
    }

    private void release() {
        while (!waiting.isEmpty() && (isOver || running.size() < limit())) {
            var now = ticker.nanos();
            var next = waiting.pollFirstEntry();
            var isRefused = timeout.refuses(now - next.getValue(), now);
            admitted += isRefused ? 0 : 1;
            running.put(next.getKey(), now);
            next.getKey().release(isRefused);
        }
        noteActivity();
    }
}
