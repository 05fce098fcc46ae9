package io.doudou.gossip;

import io.doudou.gossip.Timers.Timer;
import io.doudou.gossip.wire.IndirectPing;
import io.doudou.gossip.wire.Status;

import java.time.Duration;

/**
 * Checks once after joining whether this node is reachable: it asks some members (helpers) to ping
 * its advertised address, and reports when none of them succeeds.
 *
 * <p>All members support such a request, because probes use it. A helper that does not respond
 * proves nothing: only its nack counts.
 */
final class OwnAddressCheck {

    /** A single packet may get lost. */
    private static final int TRIES = 3;

    /** Others need a moment to hear of this node, and a helper some time for its ping. */
    private static final long PAUSE_NANOS_MIN = Duration.ofSeconds(1).toNanos();

    private final SharedParts parts;
    private final Identity self;
    private final long pauseNanos;
    private final Timer timer = new Timer(this::requestPing);
    private boolean began;
    private int tries;
    private int failures;
    private long pingSequence = -1;

    OwnAddressCheck(Setup setup, SharedParts parts) {
        this.parts = parts;
        this.self = setup.self();
        this.pauseNanos = Math.max(PAUSE_NANOS_MIN, setup.profile().probeInterval().toNanos());
    }

    /** Called when another member is known. */
    void memberJoined(long nowNanos) {
        if (!began) {
            began = true;
            parts.timers().set(timer, nowNanos + pauseNanos);
        }
    }

    private void requestPing(long nowNanos) {
        var helpers = parts.table().choose(1, this::mayHelp);
        if (tries == TRIES) {
            pingSequence = -1;
            if (failures == TRIES) {
                parts.outlet().unreached(self.address());
            }
        } else if (helpers.isEmpty()) {
            // The next member that joins will help.
            began = false;
        } else {
            tries++;
            pingSequence = parts.sequence().next();
            parts.timers().set(timer, nowNanos + pauseNanos);
            parts.packetSender()
                    .send(
                            helpers.getFirst().address(),
                            new IndirectPing(
                                    pingSequence,
                                    self.name(),
                                    self.address(),
                                    true,
                                    parts.source()));
        }
    }

    private boolean mayHelp(Entry entry) {
        return entry.status() == Status.ALIVE
                && entry.versions().protocolMax() >= Prober.NACK_VERSION
                && !entry.name().equals(self.name());
    }

    /** Handles a response through a helper; returns whether it belongs to this trial. */
    boolean onAck(long sequence) {
        if (sequence != pingSequence) {
            return false;
        }
        pingSequence = -1;
        parts.timers().cancel(timer);
        return true;
    }

    /** Called when a helper got no response. */
    void onNack(long sequence) {
        if (sequence == pingSequence) {
            failures++;
        }
    }
}
