package io.doudou.http.overload;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.function.IntSupplier;

/**
 * One overload of a route, from the evidence until the limit is lifted: admits, holds and refuses
 * its requests. Not thread-safe, except for {@link #limit}.
 *
 * <p>A limit that works removes the evidence for it, because no caller waits any more. So now and
 * then a request is held in place of being refused, as a <i>canary</i>. If the callers of canaries
 * stop leaving, they can wait for their turn, and the limit is lifted.
 */
final class Episode {

    /** Whether the limit is still needed. */
    enum Verdict {
        GOES_ON,
        /** The load has fallen, or its callers are patient. */
        OVER,
        /** The route is slow whatever its load. */
        USELESS
    }

    private enum Phase {
        /** All requests are held until the backlog is gone. */
        DRAINING,
        /** The limit grows; requests beyond it are held, and admitted newest first. */
        PROBING,
        /** Requests beyond the limit are refused. */
        SHEDDING
    }

    /** The limit is lifted after a period this long in which few requests were beyond it. */
    private static final long PERIOD_NANOS = Duration.ofMillis(900).toNanos();

    /** Few are less than one in this many. */
    private static final int FEW = 20;

    /** Or in which no more than this share of the capacity was asked for, if in bursts. */
    private static final double LIGHT_SHARE = 0.8;

    // These three are multiples of the patience.
    private static final int FIRST_RESPONSE_WAIT = 8;
    private static final int CANARY_WAIT = 2;
    private static final int EVIDENCE_LIFETIME = 5;

    private final long patienceNanos;
    private final boolean isQueueSeen;
    private final IntSupplier backlog;
    private final int backlogAtFirst;
    private final long beganNanos;
    private final AdaptiveLimit limit;
    private final SequencedSet<Ticket> held = new LinkedHashSet<>();
    private Phase phase = Phase.DRAINING;
    private int running;
    private int backlogLeast;

    // When the backlog last fell, or a request was last served.
    private long progressNanos;
    private long evidenceNanos;
    private long canaryNanos;

    private long periodNanos;
    private int arrivals;
    private int excess;
    private int served;

    /** The most that were served in one period, per nanosecond. */
    private double capacity;

    /** How many admitted requests were abandoned before the capacity was found. */
    private int lostInTrial;

    /**
     * @param backlog how many requests from before the episode still run
     */
    Episode(WasteEvidence.Finding finding, IntSupplier backlog, long nowNanos) {
        this.patienceNanos = finding.patienceNanos();
        this.isQueueSeen = finding.isQueueSeen();
        this.backlog = backlog;
        this.backlogAtFirst = backlog.getAsInt();
        this.backlogLeast = backlogAtFirst;
        this.limit = new AdaptiveLimit(patienceNanos, isQueueSeen);
        this.beganNanos = nowNanos;
        this.progressNanos = nowNanos;
        this.periodNanos = nowNanos;
    }

    long patienceNanos() {
        return patienceNanos;
    }

    boolean isShedding() {
        return phase == Phase.SHEDDING;
    }

    int limit() {
        return limit.value();
    }

    void arrive(Ticket ticket, long nowNanos) {
        ticket.episode = this;
        arrivals++;
        if (phase != Phase.DRAINING && running < limit.value()) {
            admit(ticket, nowNanos);
            return;
        }
        excess++;
        if (phase != Phase.SHEDDING) {
            held.add(ticket);
        } else if (nowNanos - canaryNanos >= patienceNanos / 2) {
            canaryNanos = nowNanos;
            held.add(ticket);
        } else {
            ticket.decide(Ticket.Decision.REFUSED);
        }
    }

    private void admit(Ticket ticket, long nowNanos) {
        ticket.sinceNanos = nowNanos;
        ticket.round = limit.begin(++running);
        ticket.decide(Ticket.Decision.ADMITTED);
    }

    void abandoned(Ticket ticket, long nowNanos) {
        var waited = nowNanos - ticket.sinceNanos;
        var isHeld = held.remove(ticket);
        if (isHeld) {
            // Wakes its thread.
            ticket.decide(Ticket.Decision.REFUSED);
        }
        if (waited < patienceNanos / 2) {
            return;
        }
        if (isHeld) {
            evidenceNanos = nowNanos;
        } else if (ticket.decision() == Ticket.Decision.ADMITTED) {
            lostInTrial += phase == Phase.PROBING ? 1 : 0;
            limit.add(ticket.round, waited, false);
        }
    }

    void ended(Ticket ticket, boolean isServed, long nowNanos) {
        held.remove(ticket);
        if (ticket.decision() == Ticket.Decision.ADMITTED) {
            running--;
            if (isServed) {
                served++;
                progressNanos = nowNanos;
                limit.add(ticket.round, nowNanos - ticket.sinceNanos, true);
            }
        }
    }

    /** Makes the decisions that are due. */
    Verdict advance(long nowNanos) {
        if (phase == Phase.DRAINING) {
            drain(nowNanos);
        }
        if (phase == Phase.PROBING && !isQueueSeen && lostInTrial > 1) {
            return Verdict.USELESS;
        }
        if (phase == Phase.PROBING) {
            probe(nowNanos);
        }
        if (phase == Phase.SHEDDING) {
            admitPatientCanary(nowNanos);
        }
        if (isOver(nowNanos)) {
            return Verdict.OVER;
        }
        return isUseless(nowNanos) ? Verdict.USELESS : Verdict.GOES_ON;
    }

    /** A few requests may run for much longer than the others, and are not waited for. */
    private void drain(long nowNanos) {
        var left = backlog.getAsInt();
        if (left < backlogLeast) {
            backlogLeast = left;
            progressNanos = nowNanos;
        }
        var hasStalled = nowNanos - progressNanos > patienceNanos / 8;
        if (left <= 1 || (left <= backlogAtFirst / 8 && hasStalled)) {
            phase = Phase.PROBING;
        }
    }

    private void probe(long nowNanos) {
        while (running < limit.value() && !held.isEmpty()) {
            admit(held.removeLast(), nowNanos);
        }
        if (limit.isCapacityFound()) {
            phase = Phase.SHEDDING;
            evidenceNanos = nowNanos;
            canaryNanos = nowNanos;
            close().forEach(ticket -> ticket.decide(Ticket.Decision.REFUSED));
        }
    }

    private void admitPatientCanary(long nowNanos) {
        if (!held.isEmpty()
                && nowNanos - held.getFirst().sinceNanos > CANARY_WAIT * patienceNanos) {
            admit(held.removeFirst(), nowNanos);
        }
    }

    private boolean isOver(long nowNanos) {
        if (phase == Phase.SHEDDING
                && nowNanos - evidenceNanos > EVIDENCE_LIFETIME * patienceNanos) {
            return true;
        }
        var period = Math.max(PERIOD_NANOS, 2 * limit.baseNanos());
        var elapsed = nowNanos - periodNanos;
        if (elapsed < period) {
            return false;
        }
        capacity = Math.max(capacity, (double) served / elapsed);
        var isLight = arrivals <= LIGHT_SHARE * capacity * elapsed;
        // After a silence, the counters are those of a period long ago.
        var isQuiet = excess * FEW <= arrivals || isLight || elapsed > 2 * period;
        periodNanos = nowNanos;
        arrivals = 0;
        excess = 0;
        served = 0;
        return isQuiet;
    }

    private boolean isUseless(long nowNanos) {
        var hasStalled = nowNanos - progressNanos > patienceNanos;
        if (limit.hasServed()) {
            return limit.isUseless() || hasStalled;
        }
        // A service that the handler calls may work on for callers that have left.
        return (phase == Phase.DRAINING && hasStalled)
                || nowNanos - beganNanos > FIRST_RESPONSE_WAIT * patienceNanos;
    }

    /** Removes and returns the requests that are held, oldest first. */
    List<Ticket> close() {
        var all = new ArrayList<>(held);
        held.clear();
        return all;
    }
}
