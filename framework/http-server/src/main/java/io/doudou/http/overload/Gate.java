package io.doudou.http.overload;

import io.doudou.http.loop.ProcessorQueue;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Decides which requests of one route may run, and counts the others. Thread-safe. */
public abstract sealed class Gate permits AdaptiveGate, FixedGate {

    private static final Logger LOG = System.getLogger(LoadShedding.class.getName());

    /** The minimum interval between log lines about a route. */
    private static final long LOG_INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();

    private final String route;
    private final Ticker ticker;
    private final AtomicLong refused = new AtomicLong();
    private final AtomicLong abandoned = new AtomicLong();
    private final AtomicLong nextLogNanos;
    private final ProcessorQueue processors = new ProcessorQueue();
    private volatile @Nullable ColdQueue cold;

    /**
     * @param route names it in metrics and in the log
     */
    Gate(String route, Ticker ticker) {
        this.route = route;
        this.ticker = ticker;
        this.nextLogNanos = new AtomicLong(ticker.nanos());
    }

    /** Registers a request. Does not wait, so an event loop may call it. */
    public abstract Ticket arrive();

    /** Where requests wait before they {@link #arrive}; null unless the route is cold. */
    public final @Nullable ColdQueue coldQueue() {
        var queue = cold;
        return queue == null || queue.isOver() ? null : queue;
    }

    final void beginCold(AtomicInteger activeRoutes) {
        cold = new ColdQueue(ticker, 2 * Runtime.getRuntime().availableProcessors(), activeRoutes);
    }

    /** In place of {@link #arrive}, for a request that has waited too long. */
    final Ticket refuse() {
        var ticket = new Ticket(this, nanos());
        ticket.decide(Ticket.Decision.REFUSED);
        return ticket;
    }

    /** The caller has stopped waiting. Called at most once, before {@link #ended}. */
    abstract void abandoned(Ticket ticket);

    /**
     * The request is over, whether or not it was admitted. Called once.
     *
     * @param isServed whether its caller got a successful response
     */
    abstract void ended(Ticket ticket, boolean isServed);

    /** Makes the decisions that are due because time has passed. */
    void check() {}

    /** How many requests may run at a time; empty while there is no limit. */
    abstract OptionalInt limit();

    /** Why requests are refused, as one word. */
    abstract String reason();

    /** Why requests are refused and what to do, for the log. */
    abstract String explanation();

    final String route() {
        return route;
    }

    /** Where admitted requests wait while the route's handlers use up the processors. */
    final ProcessorQueue processors() {
        return processors;
    }

    final long nanos() {
        return ticker.nanos();
    }

    final long refusedCount() {
        return refused.get();
    }

    final long abandonedCount() {
        return abandoned.get();
    }

    final void countAbandoned() {
        abandoned.incrementAndGet();
    }

    /** Counts a refusal that a caller gets, and logs the first one of each minute. */
    final void reportRefusal() {
        refused.incrementAndGet();
        var now = nanos();
        var next = nextLogNanos.get();
        if (now - next >= 0 && nextLogNanos.compareAndSet(next, now + LOG_INTERVAL_NANOS)) {
            LOG.log(Level.WARNING, route + " refuses requests with 503: " + explanation());
        }
    }
}
