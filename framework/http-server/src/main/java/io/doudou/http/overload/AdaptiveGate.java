package io.doudou.http.overload;

import io.doudou.http.HttpOptions;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;

/** Admits every request until work is wasted, and then as many as the route can serve in time. */
final class AdaptiveGate extends Gate {

    /*
     * How overload is recognized
     *
     * Slow responses prove nothing: a patient caller may want them. Callers that leave prove nothing
     * either: clients abandon long polls all day. So a request is refused only after three steps.
     *
     * 1. Evidence (WasteEvidence). Many callers leave, prompt responses have dried up, and the
     *    ResponseTimes show a queue that has grown; or a route that used to work serves next to
     *    nothing. Until then, a request costs a few counters.
     * 2. A trial (Episode). New requests are held until the backlog is gone. Then two run at a time,
     *    then four, and so on, newest first. If they are slow even so, the load is not the cause:
     *    all held requests run, and the next trial has to wait longer.
     * 3. A limit (AdaptiveLimit). When more concurrency only adds latency, the capacity is found.
     *    Requests beyond it are refused, for as long as there are many and their callers would leave.
     *
     * Measuring the base latency on a drained queue is from Cardwell et al., "BBR: Congestion-Based
     * Congestion Control"; the newest-first queue is from Maurer, "Fail at Scale".
     */

    /** The pause after a failed trial doubles up to this many times. */
    private static final int BACKOFF_DOUBLINGS_MAX = 3;

    private final ResponseTimes times = new ResponseTimes();
    private final Throughput throughput;

    /** The requests that run without a limit. */
    private final AtomicInteger running = new AtomicInteger();

    private final SerialTasks changes = new SerialTasks();

    // Written by changes. Null while there is no overload.
    private volatile @Nullable Episode episode;
    private volatile WasteEvidence.@Nullable Finding lastFinding;

    // Confined to changes.
    private final WasteEvidence evidence;
    private int failedTrials;
    private long nextTrialNanos;

    AdaptiveGate(String route, Ticker ticker) {
        super(route, ticker);
        this.throughput = new Throughput(ticker.nanos());
        this.evidence = new WasteEvidence(times, throughput);
        this.nextTrialNanos = ticker.nanos();
    }

    @Override
    public Ticket arrive() {
        var ticket = new Ticket(this, nanos());
        if (episode == null) {
            admitFreely(ticket);
        } else {
            submit(() -> arriveInEpisode(ticket));
        }
        return ticket;
    }

    private void arriveInEpisode(Ticket ticket) {
        var current = episode;
        if (current == null) {
            admitFreely(ticket);
        } else {
            current.arrive(ticket, nanos());
        }
    }

    private void admitFreely(Ticket ticket) {
        ticket.ahead = running.getAndIncrement();
        ticket.servedBefore = times.sampled();
        ticket.decide(Ticket.Decision.ADMITTED);
    }

    @Override
    void abandoned(Ticket ticket) {
        submit(() -> {
            if (ticket.episode != null) {
                ticket.episode.abandoned(ticket, nanos());
            } else if (episode == null && ticket.decision() == Ticket.Decision.ADMITTED) {
                weigh(ticket, nanos());
            }
        });
    }

    private void weigh(Ticket wasted, long nowNanos) {
        var finding = evidence.add(nowNanos - wasted.sinceNanos, running.get(), nowNanos);
        if (finding != null && nowNanos - nextTrialNanos >= 0) {
            lastFinding = finding;
            episode = new Episode(finding, running::get, nowNanos);
        }
    }

    @Override
    void ended(Ticket ticket, boolean isServed) {
        if (ticket.decision() == Ticket.Decision.ADMITTED && ticket.episode == null) {
            endedFreely(ticket, isServed);
        } else if (ticket.decision() != Ticket.Decision.REFUSED) {
            submit(() -> endedInEpisode(ticket, isServed));
        }
    }

    /** A held request may have been released since its decision was read. */
    private void endedInEpisode(Ticket ticket, boolean isServed) {
        if (ticket.episode != null) {
            ticket.episode.ended(ticket, isServed, nanos());
            if (isServed) {
                throughput.add(nanos());
            }
        } else {
            endedFreely(ticket, isServed);
        }
    }

    private void endedFreely(Ticket ticket, boolean isServed) {
        var concurrency = running.getAndDecrement();
        if (isServed) {
            var now = nanos();
            times.add(ticket, concurrency, now);
            throughput.add(now);
        }
    }

    @Override
    void check() {
        if (episode != null) {
            submit(() -> {});
        }
    }

    /** Makes a change, and then the decisions that are due. */
    private void submit(Runnable change) {
        changes.execute(() -> {
            change.run();
            advance(nanos());
        });
    }

    private void advance(long nowNanos) {
        var current = episode;
        var verdict = current == null ? Episode.Verdict.GOES_ON : current.advance(nowNanos);
        if (current == null || verdict == Episode.Verdict.GOES_ON) {
            return;
        }
        episode = null;
        if (current.isShedding()) {
            evidence.confirm();
        }
        failedTrials = verdict == Episode.Verdict.USELESS ? failedTrials + 1 : 0;
        var doublings = Math.min(failedTrials, BACKOFF_DOUBLINGS_MAX);
        nextTrialNanos = nowNanos + (failedTrials == 0 ? 0 : current.patienceNanos() << doublings);
        for (var held : current.close()) {
            held.episode = null;
            held.sinceNanos = nowNanos;
            admitFreely(held);
        }
    }

    /** Whether there is evidence of overload; requests may not be refused yet. */
    boolean isOverloaded() {
        return episode != null;
    }

    @Override
    OptionalInt limit() {
        check();
        var current = episode;
        return current == null ? OptionalInt.empty() : OptionalInt.of(current.limit());
    }

    @Override
    String reason() {
        return "overload";
    }

    @Override
    String explanation() {
        var finding = lastFinding;
        var current = episode;
        if (finding == null || current == null) {
            return coldQueue() == null
                    ? "it was overloaded"
                    : "the node is new, and gets more requests than it can serve until its code is"
                            + " compiled";
        }
        return ("it is overloaded. Callers gave up after %s ms with %s requests in progress, so %s"
                        + " at a time are admitted until the load falls. Add capacity; %s=false"
                        + " turns this off")
                .formatted(
                        finding.patienceNanos() / 1_000_000,
                        finding.concurrency(),
                        current.limit(),
                        HttpOptions.LOAD_SHEDDING.key());
    }
}
