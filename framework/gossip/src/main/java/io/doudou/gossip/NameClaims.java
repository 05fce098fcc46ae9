package io.doudou.gossip;

import io.doudou.gossip.Timers.Timer;
import io.doudou.gossip.wire.Alive;
import io.doudou.gossip.wire.Ping;
import io.doudou.gossip.wire.Source;
import io.doudou.gossip.wire.Status;
import io.doudou.gossip.wire.StreamMessage;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Gives a restarted node its name back at another address, as soon as its former process is known
 * to be gone.
 *
 * <p>memberlist refuses such a node while the former one is alive, suspect, or dead for a short
 * time only, and receives its claim again only with the next exchange, which may be a minute later.
 * Here the claim is stored. Once the former process is declared dead, its machine is asked: if it
 * refuses a connection, the process is gone and the claim is granted at once; without a response it
 * is granted after {@link Profile#deadNodeReclaim}.
 */
final class NameClaims {

    /**
     * Older claims are ignored: their node may be gone, too, and a living one repeats its claim.
     */
    private static final long FRESH_NANOS = Duration.ofSeconds(30).toNanos();

    /** How long the machine may take to refuse a connection. */
    private static final long TIMEOUT_NANOS = Duration.ofSeconds(1).toNanos();

    /** The other members should learn of the death first, or they would refuse the claim. */
    private static final int GOSSIPS_BEFORE = 3;

    private final SharedParts parts;
    private final Prober prober;
    private final long reclaimNanos;
    private final long spreadNanos;
    private final Map<String, Claim> claims = new HashMap<>();

    /** The last claim of a node to the name of another one. */
    private static final class Claim {
        private final Timer timer;
        private Alive alive;
        private long receivedNanos;
        private boolean isProbing;

        Claim(Timer timer, Alive alive) {
            this.timer = timer;
            this.alive = alive;
        }
    }

    NameClaims(Profile profile, SharedParts parts, Prober prober) {
        this.parts = parts;
        this.prober = prober;
        this.reclaimNanos = profile.deadNodeReclaim().toNanos();
        this.spreadNanos = GOSSIPS_BEFORE * profile.gossipInterval().toNanos();
    }

    /** Called when a node at another address claims the name of this member and is refused. */
    void claimed(long nowNanos, Entry entry, Alive alive) {
        if (entry.isPresent()) {
            // Its process may be gone, and then the other node should not wait for long.
            prober.probeNext(entry);
        }
        if (reclaimNanos == 0) {
            return;
        }
        var name = entry.name();
        var claim =
                claims.computeIfAbsent(
                        name, key -> new Claim(new Timer(now -> decide(now, key)), alive));
        claim.alive = alive;
        claim.receivedNanos = nowNanos;
        if (!entry.isPresent() && !claim.timer.isSet()) {
            decide(nowNanos, name);
        }
    }

    /** Called when a member has died, left or been forgotten. */
    void gone(long nowNanos, String name) {
        var claim = claims.get(name);
        if (claim != null) {
            parts.timers().set(claim.timer, nowNanos + spreadNanos);
        }
    }

    private void decide(long nowNanos, String name) {
        var claim = claims.get(name);
        if (claim == null || claim.isProbing) {
            return;
        }
        var entry = parts.table().find(name);
        if (nowNanos - claim.receivedNanos > FRESH_NANOS) {
            claims.remove(name);
        } else if (entry == null || parts.rules().mayMove(nowNanos, entry)) {
            claims.remove(name);
            parts.rules().alive(nowNanos, claim.alive);
        } else if (!entry.isPresent()) {
            probe(nowNanos, entry, claim);
        }
    }

    /** Tries a connection to a dead member, to learn whether its process is gone. */
    private void probe(long nowNanos, Entry entry, Claim claim) {
        claim.isProbing = true;
        parts.streams()
                .open(
                        entry.address(),
                        new Ping(parts.sequence().next(), entry.name(), Source.NONE),
                        nowNanos + TIMEOUT_NANOS,
                        new Streams.StreamCallback() {
                            @Override
                            public void onAck(long nowNanos, StreamMessage response) {
                                onProbed(nowNanos, entry, claim, false);
                            }

                            @Override
                            public void failed(long nowNanos, StreamFailure why) {
                                var isGone =
                                        why == StreamFailure.REFUSED && !entry.refusesThoughAlive;
                                onProbed(nowNanos, entry, claim, isGone);
                            }
                        });
    }

    private void onProbed(long nowNanos, Entry entry, Claim claim, boolean isGone) {
        claim.isProbing = false;
        if (isGone && entry.status() == Status.DEAD) {
            entry.isProvenGone = true;
            decide(nowNanos, entry.name());
        } else {
            long reclaimable = entry.sinceNanos() + reclaimNanos + 1;
            parts.timers().set(claim.timer, Math.max(nowNanos, reclaimable));
        }
    }
}
