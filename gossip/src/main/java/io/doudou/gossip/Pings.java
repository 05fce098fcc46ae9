package io.doudou.gossip;

import io.doudou.gossip.Timers.Timer;
import io.doudou.gossip.wire.Ping;
import io.doudou.gossip.wire.Source;

import java.util.HashMap;
import java.util.Map;

/** Pings that the application requested; they do not change any member. */
final class Pings {

    private static final long SILENT = -1;

    private final PacketSender packetSender;
    private final Timers timers;
    private final Sequence sequence;
    private final Source source;
    private final Outlet outlet;
    private final long timeoutNanos;
    private final Map<Long, Waiting> pending = new HashMap<>();

    private record Waiting(long sentNanos, Timer timeout) {}

    Pings(
            Profile profile,
            PacketSender packetSender,
            Timers timers,
            Sequence sequence,
            Source source,
            Outlet outlet) {
        this.packetSender = packetSender;
        this.timers = timers;
        this.sequence = sequence;
        this.source = source;
        this.outlet = outlet;
        this.timeoutNanos = profile.probeTimeout().toNanos();
    }

    /** Pings a member; returns the number that identifies the result. */
    long ping(long nowNanos, Entry entry) {
        long own = begin(nowNanos, nowNanos + timeoutNanos);
        packetSender.send(entry.address(), new Ping(own, entry.name(), source));
        return own;
    }

    /** A ping of an unknown member, which fails soon. */
    long pingUnknown(long nowNanos) {
        return begin(nowNanos, nowNanos);
    }

    private long begin(long nowNanos, long deadlineNanos) {
        long own = sequence.next();
        var timeout = new Timer(now -> end(own, SILENT));
        pending.put(own, new Waiting(nowNanos, timeout));
        timers.set(timeout, deadlineNanos);
        return own;
    }

    /** Handles a response; ignores those that do not belong to these pings. */
    void answered(long nowNanos, long answer) {
        var waiting = pending.get(answer);
        if (waiting != null) {
            timers.cancel(waiting.timeout);
            end(answer, nowNanos - waiting.sentNanos);
        }
    }

    private void end(long own, long roundTripNanos) {
        pending.remove(own);
        outlet.pinged(own, roundTripNanos);
    }
}
