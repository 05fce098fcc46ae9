package io.doudou.gossip;

import io.doudou.gossip.Timers.Timer;
import io.doudou.gossip.wire.Ping;

import java.util.HashMap;
import java.util.Map;

/** Pings that the application requested; they do not change any member. */
final class Pings {

    private static final long NO_RESPONSE = -1;

    private final SharedParts parts;
    private final long timeoutNanos;
    private final Map<Long, PendingPing> pending = new HashMap<>();

    private record PendingPing(long sentNanos, Timer timeout) {}

    Pings(Profile profile, SharedParts parts) {
        this.parts = parts;
        this.timeoutNanos = profile.probeTimeout().toNanos();
    }

    /** Pings a member; returns the number that identifies the result. */
    long ping(long nowNanos, Entry entry) {
        long pingSequence = begin(nowNanos, nowNanos + timeoutNanos);
        parts.packetSender()
                .send(entry.address(), new Ping(pingSequence, entry.name(), parts.source()));
        return pingSequence;
    }

    /** A ping of an unknown member, which fails soon. */
    long pingUnknown(long nowNanos) {
        return begin(nowNanos, nowNanos);
    }

    private long begin(long nowNanos, long deadlineNanos) {
        long pingSequence = parts.sequence().next();
        var timeout = new Timer(now -> end(pingSequence, NO_RESPONSE));
        pending.put(pingSequence, new PendingPing(nowNanos, timeout));
        parts.timers().set(timeout, deadlineNanos);
        return pingSequence;
    }

    /** Handles a response; ignores those that do not belong to these pings. */
    void onAck(long nowNanos, long ackSequence) {
        var waiting = pending.get(ackSequence);
        if (waiting != null) {
            parts.timers().cancel(waiting.timeout);
            end(ackSequence, nowNanos - waiting.sentNanos);
        }
    }

    private void end(long pingSequence, long roundTripNanos) {
        pending.remove(pingSequence);
        parts.outlet().pinged(pingSequence, roundTripNanos);
    }
}
