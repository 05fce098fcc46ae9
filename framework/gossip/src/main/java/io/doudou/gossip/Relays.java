package io.doudou.gossip;

import io.doudou.gossip.Timers.Timer;
import io.doudou.gossip.wire.Ack;
import io.doudou.gossip.wire.Address;
import io.doudou.gossip.wire.Bytes;
import io.doudou.gossip.wire.IndirectPing;
import io.doudou.gossip.wire.Nack;
import io.doudou.gossip.wire.Ping;

import java.util.HashMap;
import java.util.Map;

/** Pings members on behalf of others that could not reach them. */
final class Relays {

    private final SharedParts parts;
    private final int relaysMax;
    private final long timeoutNanos;
    private final Map<Long, Relay> pending = new HashMap<>();

    /**
     * A pending ping.
     *
     * @param sequence the sequence number of the requesting member
     */
    private record Relay(Address requester, long sequence, Timer timeout) {}

    /**
     * @param source where responses to these pings go
     */
    Relays(Setup setup, SharedParts parts) {
        this.parts = parts;
        this.relaysMax = setup.limits().relaysMax();
        this.timeoutNanos = setup.profile().probeTimeout().toNanos();
    }

    /**
     * Pings the target; the requesting member gets the response, or a message that there was none.
     */
    void relay(long nowNanos, Address requester, Address target, IndirectPing request) {
        if (pending.size() >= relaysMax) {
            return;
        }
        long pingSequence = parts.sequence().next();
        var timeout = new Timer(now -> onTimeout(pingSequence, request.nackWanted()));
        pending.put(pingSequence, new Relay(requester, request.sequence(), timeout));
        parts.timers().set(timeout, nowNanos + timeoutNanos);
        parts.packetSender().send(target, new Ping(pingSequence, request.node(), parts.source()));
    }

    /** Handles a response; returns whether it belongs to such a ping. */
    boolean onAck(long ackSequence) {
        var relay = pending.remove(ackSequence);
        if (relay == null) {
            return false;
        }
        parts.timers().cancel(relay.timeout);
        parts.packetSender().send(relay.requester, new Ack(relay.sequence, Bytes.NIL));
        return true;
    }

    private void onTimeout(long pingSequence, boolean nackWanted) {
        var relay = pending.remove(pingSequence);
        if (relay != null && nackWanted) {
            parts.packetSender().send(relay.requester, new Nack(relay.sequence));
        }
    }
}
