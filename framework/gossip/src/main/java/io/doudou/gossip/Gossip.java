package io.doudou.gossip;

import io.doudou.gossip.Timers.Timer;
import io.doudou.gossip.wire.Status;

import java.util.random.RandomGenerator;

/**
 * Sends gossip: while there are changes to spread, some members get a packet of them in each
 * interval.
 *
 * <p>memberlist picks the members at random, and misses one of nine in every sixth round. Here they
 * take turns, in an order that differs from node to node.
 *
 * <p>Without changes nothing runs. The first change after a quiet time waits for only a part of the
 * interval, so that changes at the same moment share a packet.
 */
final class Gossip {

    /** The first packet waits for at most the interval divided by this. */
    private static final int FIRST_WAIT_DIVISOR = 4;

    private final MemberTable table;
    private final PacketSender packetSender;
    private final Timers timers;
    private final RandomGenerator random;
    private final String ownName;
    private final int nodes;
    private final long intervalNanos;
    private final long idleNanos;
    private final long toTheDeadNanos;
    private final Timer timer = new Timer(this::round);
    private long roundNanos;

    Gossip(Setup setup, SharedParts parts, RandomGenerator random) {
        var profile = setup.profile();
        this.table = parts.table();
        this.packetSender = parts.packetSender();
        this.timers = parts.timers();
        this.random = random;
        this.ownName = setup.self().name();
        this.nodes = profile.gossipNodes();
        this.intervalNanos = profile.gossipInterval().toNanos();
        this.idleNanos = Math.max(intervalNanos, profile.probeInterval().toNanos());
        this.toTheDeadNanos = profile.gossipToTheDead().toNanos();
    }

    /** Called when there may be changes to send. */
    void scheduleIfNeeded(long nowNanos) {
        if (!timer.isSet() && table.size() > 1 && packetSender.hasGossip()) {
            timers.set(timer, nowNanos + random.nextLong(intervalNanos / FIRST_WAIT_DIVISOR + 1));
        }
    }

    /** Sends changes to additional members at once, because this node is about to stop. */
    void sendNow(long nowNanos, int rounds) {
        for (int i = 0; i < rounds; i++) {
            round(nowNanos);
        }
    }

    private void round(long nowNanos) {
        roundNanos = nowNanos;
        var chosen = table.chooseInTurn(nodes, this::isRecipient);
        for (var entry : chosen) {
            if (!packetSender.sendGossip(entry)) {
                break;
            }
        }
        if (packetSender.hasGossip() && table.size() > 1) {
            timers.set(timer, nowNanos + (chosen.isEmpty() ? idleNanos : intervalNanos));
        }
    }

    /** Dead members get gossip for a while, so that they can refute their death. */
    private boolean isRecipient(Entry entry) {
        if (entry.name().equals(ownName)) {
            return false;
        }
        boolean mayRefute =
                entry.status() == Status.DEAD && roundNanos - entry.sinceNanos() <= toTheDeadNanos;
        return entry.isPresent() || mayRefute;
    }
}
