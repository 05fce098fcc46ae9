package io.doudou.gossip;

import io.doudou.gossip.Notice.JoinFailed;
import io.doudou.gossip.Notice.JoinSucceeded;
import io.doudou.gossip.Timers.Timer;
import io.doudou.gossip.wire.Address;
import io.doudou.gossip.wire.PushPull;
import io.doudou.gossip.wire.Status;
import io.doudou.gossip.wire.StreamMessage;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Exchanges whole member lists with one other member (push/pull): to join, at intervals, and more
 * often during bursts of changes.
 *
 * <p>memberlist waits for the next interval, so a burst of joins takes seconds: a gossip packet
 * holds a handful of changes, an exchange holds all. Here an exchange with many changes is repeated
 * with the same member, and many joins at once trigger one with a random member. Both are limited.
 */
final class Exchanges {

    /** The number of changes that counts as a burst: more than fit into one packet. */
    private static final int BURST_CHANGES = 6;

    /**
     * In a large cluster a few joins are routine, and must not make all members exchange their
     * tables at once.
     */
    private static final int MEMBERS_PER_BURST_JOIN = 100;

    /** How often in a row an exchange with one member is repeated at most. */
    private static final int ROUNDS_MAX = 3;

    /** The delay of a repeated exchange in gossip intervals, so that changes can spread first. */
    private static final int REPEAT_DELAY_INTERVALS = 4;

    /** The minimum time between the last exchange and an additional one. */
    private static final long GAP_MIN_NANOS = Duration.ofMillis(500).toNanos();

    /** That minimum is also at least the exchange interval divided by this, for large clusters. */
    private static final int GAP_DIVISOR = 60;

    private final SharedParts parts;
    private final RandomGenerator random;
    private final String ownName;
    private final long intervalNanos;
    private final long gossipNanos;
    private final long deadlineNanos;

    private final Timer period = new Timer(this::period);
    private final Timer burstTimer = new Timer(this::exchangeWithRandomMember);
    private final Timer repeatTimer = new Timer(this::repeat);
    private Address partner = Address.NONE;
    private int rounds;
    private int joined;
    private int inFlight;
    private long lastNanos;

    private long done;
    private long failed;

    Exchanges(Setup setup, SharedParts parts, RandomGenerator random) {
        var profile = setup.profile();
        this.parts = parts;
        this.random = random;
        this.ownName = setup.self().name();
        this.intervalNanos = profile.pushPullInterval().toNanos();
        this.gossipNanos = profile.gossipInterval().toNanos();
        this.deadlineNanos = profile.streamTimeout().toNanos();
    }

    /** Starts after a random delay, so that nodes which start together do not exchange together. */
    void start(long nowNanos) {
        lastNanos = nowNanos;
        parts.timers().set(period, nowNanos + random.nextLong(intervalNanos) + intervalNanos);
    }

    /** Joins through the member at this address. */
    void join(long nowNanos, Address with) {
        open(nowNanos, with, true);
    }

    /** Exchanges lists with one random member now. */
    void exchangeWithRandomMember(long nowNanos) {
        for (var entry : parts.table().choose(1, this::isCandidate)) {
            open(nowNanos, entry.address(), false);
        }
    }

    /** Called when a member joined. */
    void joined(long nowNanos) {
        joined++;
        if (joined >= Math.max(BURST_CHANGES, parts.table().size() / MEMBERS_PER_BURST_JOIN)
                && !burstTimer.isSet()) {
            long at = Math.max(nowNanos, lastNanos + gapNanos());
            parts.timers().set(burstTimer, at + random.nextLong(GAP_MIN_NANOS));
        }
    }

    /** The response to another member's exchange; call this before merging its list. */
    PushPull respond(PushPull request) {
        return state(request.joins());
    }

    /** Merges the peer's list; returns the number of changes. */
    int merge(long nowNanos, PushPull theirs) {
        int changes = 0;
        for (var nodeState : theirs.nodes()) {
            if (parts.rules().merge(nowNanos, nodeState)) {
                changes++;
            }
        }
        if (!theirs.userState().isEmpty()) {
            parts.outlet().merged(theirs.userState(), theirs.joins());
        }
        done++;
        return changes;
    }

    long done() {
        return done;
    }

    long failed() {
        return failed;
    }

    private void period(long nowNanos) {
        long next = Formulas.pushPullNanos(intervalNanos, parts.table().size());
        parts.timers().set(period, nowNanos + next);
        exchangeWithRandomMember(nowNanos);
    }

    private void repeat(long nowNanos) {
        open(nowNanos, partner, false);
    }

    private boolean isCandidate(Entry entry) {
        return entry.status() == Status.ALIVE && !entry.name().equals(ownName);
    }

    private PushPull state(boolean joins) {
        return new PushPull(joins, parts.table().nodeStates(), parts.outlet().localState(joins));
    }

    private void open(long nowNanos, Address with, boolean joins) {
        lastNanos = nowNanos;
        joined = 0;
        inFlight++;
        parts.streams()
                .open(
                        with,
                        state(joins),
                        nowNanos + deadlineNanos,
                        new Streams.StreamCallback() {
                            @Override
                            public void onAck(long nowNanos, StreamMessage response) {
                                if (response instanceof PushPull theirs) {
                                    inFlight--;
                                    ended(nowNanos, with, joins, theirs);
                                } else {
                                    failed(nowNanos, StreamFailure.MALFORMED);
                                }
                            }

                            @Override
                            public void failed(long nowNanos, StreamFailure why) {
                                inFlight--;
                                failed++;
                                if (joins) {
                                    parts.outlet().noticed(new JoinFailed(with, why));
                                }
                            }
                        });
    }

    private void ended(long nowNanos, Address with, boolean joins, PushPull theirs) {
        long refutations = parts.rules().refutations();
        int changes = mergeResponse(nowNanos, theirs);
        if (joins) {
            rounds = 0;
            parts.outlet().noticed(new JoinSucceeded(with));
        }
        boolean isBurst = changes >= BURST_CHANGES || parts.rules().refutations() > refutations;
        if (!isBurst || !with.equals(partner)) {
            rounds = 0;
        }
        if (isBurst && rounds < ROUNDS_MAX) {
            rounds++;
            partner = with;
            parts.timers().set(repeatTimer, nowNanos + REPEAT_DELAY_INTERVALS * gossipNanos);
        }
    }

    /**
     * A node that knew no other member gossips nothing of the list, because the others already know
     * it. memberlist gossips all of it, so each node of a growing cluster resends the whole list.
     */
    private int mergeResponse(long nowNanos, PushPull theirs) {
        boolean isAlone = parts.table().present() <= 1 && inFlight == 0;
        return isAlone
                ? parts.rules().withoutGossip(() -> merge(nowNanos, theirs))
                : merge(nowNanos, theirs);
    }

    private long gapNanos() {
        long scaled = Formulas.pushPullNanos(intervalNanos, parts.table().size());
        return Math.max(GAP_MIN_NANOS, scaled / GAP_DIVISOR);
    }
}
