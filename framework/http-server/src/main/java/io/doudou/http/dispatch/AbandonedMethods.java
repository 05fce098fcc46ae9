package io.doudou.http.dispatch;

import io.doudou.call.CallScope;
import io.doudou.http.Route;
import io.doudou.time.Ticker;
import io.doudou.work.Cancellation;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The methods of one server that go on after their callers have left. No connection watches them
 * any more, so this class enforces the time limit and the grace period. Thread-safe.
 */
public final class AbandonedMethods {

    /** The reasons for which a method is stopped. */
    public static final String TIME_LIMIT = "GDD_HTTP_REQUEST_TIMEOUT has passed";

    public static final String SHUTDOWN = "the server stops, and GDD_GRACE_TIMEOUT has passed";

    private static final Logger LOG = System.getLogger(AbandonedMethods.class.getName());

    private final Ticker ticker;

    // Guarded by this. A cancellation calls in with its own lock, so none is called under this one.
    private final Set<Run> running = new HashSet<>();
    private boolean isClosed;
    private int uninterruptible;

    AbandonedMethods(Ticker ticker) {
        this.ticker = ticker;
    }

    /** Waits until all have ended; returns whether they did in time. */
    public synchronized boolean awaitEnd(Duration grace) throws InterruptedException {
        long end = Ticker.system().nanos() + grace.toNanos();
        while (!running.isEmpty() || uninterruptible > 0) {
            long left = end - Ticker.system().nanos();
            if (left <= 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return true;
    }

    /** Interrupts them, and those that are abandoned later. */
    public void close() {
        List<Run> left;
        synchronized (this) {
            isClosed = true;
            left = List.copyOf(running);
        }
        left.forEach(run -> run.cancellation.stop(SHUTDOWN));
    }

    /** Counts the work in {@code Uninterruptible}, which also outlasts the connection of a read. */
    synchronized void countUninterruptible(int change) {
        uninterruptible += change;
        notifyAll();
    }

    /** False if the server has stopped. */
    private synchronized boolean add(Run run) {
        running.add(run);
        return !isClosed;
    }

    private synchronized void remove(Run run) {
        running.remove(run);
        notifyAll();
    }

    static String describe(Route route) {
        return route.path().isEmpty()
                ? route.name()
                : "%s (%s %s)".formatted(route.name(), route.method(), route.path());
    }

    /** One call of a method. It shares nothing with others until its caller leaves. */
    final class Run implements Cancellation.Protection {
        private final CallScope scope = CallScope.current();
        private final Route route;
        private final AtomicInteger count;
        private final Cancellation cancellation;
        private final OptionalLong startNanos;
        private final long limitNanos;

        // Written under the lock of the cancellation.
        private @Nullable Thread timer;

        // Guarded by this.
        private boolean hasWarned;

        /**
         * @param count of the route's abandoned calls
         * @param startNanos of the time limit; empty if that begins when the caller leaves
         */
        Run(
                Route route,
                AtomicInteger count,
                Cancellation cancellation,
                OptionalLong startNanos,
                long limitNanos) {
            this.route = route;
            this.count = count;
            this.cancellation = cancellation;
            this.startNanos = startNanos;
            this.limitNanos = limitNanos;
        }

        @Override
        public void abandoned() {
            count.incrementAndGet();
            long end = startNanos.orElseGet(ticker::nanos) + limitNanos;
            timer = Thread.ofVirtual().name("doudou-time-limit").start(() -> stopAt(end));
            if (!add(this)) {
                cancellation.stop(SHUTDOWN);
            }
        }

        private void stopAt(long endNanos) {
            try {
                ticker.sleep(Duration.ofNanos(Math.max(0, endNanos - ticker.nanos())));
                cancellation.stop(TIME_LIMIT);
            } catch (InterruptedException ended) {
                // The method has returned in time.
            }
        }

        @Override
        public synchronized void stopped(String reason) {
            if (hasWarned) {
                return;
            }
            hasWarned = true;
            scope.call(() -> {
                LOG.log(
                        Level.WARNING,
                        "{0} is interrupted, because {1}; its work may be half done",
                        describe(route),
                        reason);
                return this;
            });
        }

        /** Called when the method has returned, and is no longer protected. */
        void end() {
            if (timer != null) {
                timer.interrupt();
                count.decrementAndGet();
                remove(this);
            }
        }
    }
}
