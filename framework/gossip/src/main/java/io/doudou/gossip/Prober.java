package io.doudou.gossip;

import io.doudou.gossip.MemberEvent.MemberForgotten;
import io.doudou.gossip.Notice.DatagramsBlocked;
import io.doudou.gossip.Timers.Timer;
import io.doudou.gossip.wire.Ack;
import io.doudou.gossip.wire.Dead;
import io.doudou.gossip.wire.IndirectPing;
import io.doudou.gossip.wire.Ping;
import io.doudou.gossip.wire.Status;
import io.doudou.gossip.wire.StreamMessage;
import io.doudou.gossip.wire.Suspect;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.random.RandomGenerator;

/*
 * Failure detection
 * =================
 *
 * In each interval one member is probed, the next one of a shuffled list. So each member is probed once
 * in a round, and a crashed one within a bounded time (SWIM, section 4.3):
 *
 *   ping -> no response within the timeout -> some others ping it for us, and a connection is tried
 *        -> no response until the interval is over -> it is suspect.
 *
 * This node's health score extends the interval, not the timeout. A helper that reports that it got no
 * response either (a nack) shows that this node is not to blame (Lifeguard).
 *
 * Quick evidence
 * --------------
 * memberlist waits out the suspicion in any case. But a machine that refuses a connection says more
 * than silence: it runs, and no process listens at that port, so the member is gone. A firewall may
 * refuse connections to a healthy member, too, so:
 *
 * - the refusal counts only in a probe without any response, also through helpers. Once the helpers'
 *   nacks must have arrived, such a probe is over: the rest of the interval is there for slow
 *   responses, which cannot come any more;
 * - the member is suspect then, as always, and is probed again at once. That probe tells it of the
 *   suspicion, so a living member objects;
 * - only after a second refusal, without a sign of life since the first, is the member declared dead:
 *   about five timeouts after the first ping instead of a whole suspicion. A probe without any response
 *   between the two does not matter, since packets of the connection get lost, too;
 * - a member that has refused connections and responded to datagrams is never judged by this.
 */

/** Probes one member after the other, and suspects those that do not respond. */
final class Prober {

    /** The first protocol version with TCP pings. */
    private static final int STREAM_PING_VERSION = 3;

    /** The first protocol version with nacks. */
    static final int NACK_VERSION = 4;

    private static final int REFUSALS_NEEDED = 2;

    /**
     * How long a connection is tried for quick evidence: longer than a probe, because its packets
     * get lost, too.
     */
    private static final long EVIDENCE_NANOS = Duration.ofMillis(1_500).toNanos();

    /**
     * A helper is asked after one timeout and reports after another; half of one is for transit.
     */
    private static final double TIMEOUTS_UNTIL_NACKS = 2.5;

    private final Setup setup;
    private final SharedParts parts;
    private final Awareness awareness;
    private final StateRules.Changes changes;
    private final RandomGenerator random;
    private final String ownName;
    private final long intervalNanos;
    private final long timeoutNanos;
    private final long untilNacksNanos;

    private final Timer tick = new Timer(this::tick);
    private final Timer timeout = new Timer(this::onTimeout);
    private final Timer end = new Timer(this::end);

    // The current probe, if there is one.
    private @Nullable Entry target;
    private long incarnation;
    private long probeSequence;
    private long sentNanos;
    private boolean acked;
    private boolean ackedByStream;
    private boolean refused;
    private int nacksExpected;
    private int nacks;
    // The interval ended during the probe, so the next one follows at once.
    private boolean missedTick;

    // The member to probe next, before the others.
    private @Nullable Entry urgent;

    private long probes;
    private long failures;
    private long roundTrips;
    private long roundTripNanos;

    Prober(
            Setup setup,
            SharedParts parts,
            Awareness awareness,
            StateRules.Changes changes,
            RandomGenerator random) {
        this.setup = setup;
        this.parts = parts;
        this.awareness = awareness;
        this.changes = changes;
        this.random = random;
        this.ownName = setup.self().name();
        this.intervalNanos = setup.profile().probeInterval().toNanos();
        this.timeoutNanos = setup.profile().probeTimeout().toNanos();
        this.untilNacksNanos = (long) (TIMEOUTS_UNTIL_NACKS * timeoutNanos);
    }

    void start(long nowNanos) {
        parts.timers().set(tick, nowNanos + random.nextLong(intervalNanos));
    }

    /** Makes this member the next one to be probed. */
    void probeNext(Entry entry) {
        urgent = entry;
    }

    /** Cancels the current probe without a result, because this process was suspended. */
    void abandon() {
        parts.timers().cancel(timeout);
        parts.timers().cancel(end);
        target = null;
    }

    /** Handles a response; returns whether it belongs to a probe. */
    boolean onAck(long nowNanos, Ack ack) {
        var probed = target;
        if (probed == null || ack.sequence() != probeSequence || acked) {
            return false;
        }
        acked = true;
        if (timeout.isSet()) {
            roundTrips++;
            roundTripNanos += nowNanos - sentNanos;
            parts.outlet().answered(probed.member(), nowNanos - sentNanos);
        }
        succeed(probed);
        if (missedTick) {
            next(nowNanos);
        }
        return true;
    }

    /** Called when a helper got no response. */
    void onNack(long sequence) {
        if (target != null && sequence == probeSequence && nacks < nacksExpected) {
            nacks++;
        }
    }

    long probes() {
        return probes;
    }

    long failures() {
        return failures;
    }

    long roundTrips() {
        return roundTrips;
    }

    long roundTripNanos() {
        return roundTripNanos;
    }

    private void tick(long nowNanos) {
        long late = (nowNanos - tick.atNanos()) % intervalNanos;
        parts.timers().set(tick, nowNanos + intervalNanos - late);
        missedTick = target != null;
        if (!missedTick) {
            next(nowNanos);
        }
    }

    private void next(long nowNanos) {
        missedTick = false;
        var next = choose(nowNanos);
        if (next != null) {
            probe(nowNanos, next);
        }
    }

    private @Nullable Entry choose(long nowNanos) {
        var prioritized = urgent;
        urgent = null;
        if (prioritized != null
                && mayProbe(prioritized)
                && parts.table().find(prioritized.name()) == prioritized) {
            return prioritized;
        }
        return parts.table()
                .nextToProbe(
                        nowNanos,
                        this::mayProbe,
                        entry -> changes.changed(nowNanos, new MemberForgotten(entry.member())));
    }

    private boolean mayProbe(Entry entry) {
        return entry.isPresent() && !entry.name().equals(ownName);
    }

    private void probe(long nowNanos, Entry entry) {
        target = entry;
        incarnation = entry.incarnation();
        probeSequence = parts.sequence().next();
        sentNanos = nowNanos;
        acked = false;
        ackedByStream = false;
        refused = false;
        nacksExpected = 0;
        nacks = 0;
        parts.timers().set(timeout, nowNanos + timeoutNanos);
        parts.timers().set(end, nowNanos + awareness.scale(intervalNanos));
        var ping = new Ping(probeSequence, entry.name(), parts.source());
        if (entry.status() == Status.ALIVE) {
            parts.packetSender().send(entry.address(), ping);
        } else {
            parts.packetSender()
                    .sendAlone(entry, ping, new Suspect(incarnation, entry.name(), ownName));
        }
    }

    private void onTimeout(long nowNanos) {
        var probed = target;
        if (probed == null) {
            return;
        }
        askHelpers(probed);
        if (probed.versions().protocolMax() >= STREAM_PING_VERSION) {
            tryStream(nowNanos, probed);
        }
    }

    private void askHelpers(Entry probed) {
        int checks = setup.profile().indirectChecks();
        for (var helper : parts.table().choose(checks, entry -> mayHelp(entry, probed))) {
            boolean nacks = helper.versions().protocolMax() >= NACK_VERSION;
            if (nacks) {
                nacksExpected++;
            }
            parts.packetSender()
                    .send(
                            helper.address(),
                            new IndirectPing(
                                    probeSequence,
                                    probed.name(),
                                    probed.address(),
                                    nacks,
                                    parts.source()));
        }
    }

    private boolean mayHelp(Entry entry, Entry probed) {
        return entry.status() == Status.ALIVE && entry != probed && !entry.name().equals(ownName);
    }

    private void tryStream(long nowNanos, Entry probed) {
        long pingSequence = probeSequence;
        long suspectIncarnation = incarnation;
        long minWaitNanos = setup.profile().quickEvidence() ? EVIDENCE_NANOS : 1;
        parts.streams()
                .open(
                        probed.address(),
                        new Ping(pingSequence, probed.name(), parts.source()),
                        Math.max(end.atNanos(), nowNanos + minWaitNanos),
                        new Streams.StreamCallback() {
                            @Override
                            public void onAck(long nowNanos, StreamMessage response) {
                                if (pingSequence == probeSequence
                                        && response instanceof Ack ack
                                        && ack.sequence() == pingSequence) {
                                    ackedByStream = true;
                                }
                            }

                            @Override
                            public void failed(long nowNanos, StreamFailure why) {
                                if (why != StreamFailure.REFUSED) {
                                    return;
                                }
                                if (target == probed && pingSequence == probeSequence) {
                                    refused(nowNanos);
                                } else {
                                    refusedLate(nowNanos, probed, suspectIncarnation);
                                }
                            }
                        });
    }

    /**
     * The member's machine refused a connection. Helpers may still reach it. The health score does
     * not matter here: however slow this node is, it did receive the refusal.
     */
    private void refused(long nowNanos) {
        refused = true;
        if (end.isSet() && setup.profile().quickEvidence()) {
            long early = sentNanos + untilNacksNanos;
            parts.timers().set(end, Math.min(end.atNanos(), Math.max(nowNanos, early)));
        }
    }

    /** The connection was refused after the probe had failed, which counts the same. */
    private void refusedLate(long nowNanos, Entry probed, long suspectIncarnation) {
        if (setup.profile().quickEvidence() && isStillSuspect(probed, suspectIncarnation)) {
            probed.refusals++;
            evaluateRefusals(nowNanos, probed, suspectIncarnation);
            if (target == null && urgent != null) {
                next(nowNanos);
            }
        }
    }

    private void end(long nowNanos) {
        var probed = target;
        if (probed == null) {
            return;
        }
        if (ackedByStream) {
            parts.outlet().noticed(new DatagramsBlocked(probed.member()));
            succeed(probed);
        } else {
            fail(nowNanos, probed);
        }
        if (missedTick || urgent != null) {
            next(nowNanos);
        }
    }

    private void succeed(Entry probed) {
        probes++;
        if (refused) {
            probed.refusesThoughAlive = true;
        }
        probed.refusals = 0;
        awareness.improve();
        abandon();
    }

    private void fail(long nowNanos, Entry probed) {
        probes++;
        failures++;
        awareness.worsen(nacksExpected > 0 ? nacksExpected - nacks : 1);
        abandon();
        parts.rules().suspect(nowNanos, new Suspect(incarnation, probed.name(), ownName));
        if (refused) {
            probed.refusals++;
        }
        if (setup.profile().quickEvidence() && probed.refusals > 0) {
            evaluateRefusals(nowNanos, probed, incarnation);
        }
    }

    private void evaluateRefusals(long nowNanos, Entry probed, long suspectIncarnation) {
        if (!isStillSuspect(probed, suspectIncarnation) || probed.refusesThoughAlive) {
            return;
        }
        if (probed.refusals >= REFUSALS_NEEDED) {
            parts.rules().dead(nowNanos, new Dead(suspectIncarnation, probed.name(), ownName));
        } else {
            urgent = probed;
        }
    }

    /** Whether the suspicion of the failed probe is still not refuted. */
    private static boolean isStillSuspect(Entry probed, long suspectIncarnation) {
        return probed.status() == Status.SUSPECT && probed.incarnation() == suspectIncarnation;
    }
}
