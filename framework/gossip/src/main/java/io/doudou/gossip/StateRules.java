package io.doudou.gossip;

import io.doudou.gossip.MemberEvent.MemberDied;
import io.doudou.gossip.MemberEvent.MemberJoined;
import io.doudou.gossip.MemberEvent.MemberLeft;
import io.doudou.gossip.MemberEvent.MemberRecovered;
import io.doudou.gossip.MemberEvent.MemberSuspected;
import io.doudou.gossip.MemberEvent.MemberUpdated;
import io.doudou.gossip.Notice.IncarnationsExhausted;
import io.doudou.gossip.Notice.MemberRefused;
import io.doudou.gossip.Notice.NameConflict;
import io.doudou.gossip.Notice.TableFull;
import io.doudou.gossip.Notice.VersionsDiffer;
import io.doudou.gossip.Timers.Timer;
import io.doudou.gossip.wire.Address;
import io.doudou.gossip.wire.Alive;
import io.doudou.gossip.wire.Dead;
import io.doudou.gossip.wire.NodeState;
import io.doudou.gossip.wire.PacketCodec;
import io.doudou.gossip.wire.PacketMessage;
import io.doudou.gossip.wire.Status;
import io.doudou.gossip.wire.Suspect;

import java.time.Duration;
import java.util.function.IntSupplier;

/*
 * How all members agree
 * =====================
 *
 * There is no leader and no vote. Three messages about a member spread through the cluster, in any
 * order, some twice, some never: it is alive, it is suspect, it is dead. All nodes apply the same
 * rules to them, and the rules give the same result in any order.
 *
 * Incarnations
 * ------------
 * Each member has a number, its incarnation, which only the member itself increases. Of two messages
 * the one with the higher incarnation counts. Of two with the same incarnation the worse one counts:
 * alive < suspect < dead. So a suspicion overrides all earlier messages, and only the suspected member
 * can override it, by announcing that it is alive with the next incarnation. That is a refutation; it
 * costs one message, and no other member can send it by accident. Because the pairs (incarnation,
 * badness) are totally ordered and a node only ever moves up in that order, two nodes that received
 * the same messages agree, whatever their order: the rules are a join of a lattice. (SWIM, Das, Gupta
 * and Motivala 2002, section 4.2.)
 *
 * Suspicion
 * ---------
 * A lost packet looks like a dead member. So a silent member is suspect for a while, in which it can
 * object. The length of a suspicion is a trade-off: if it is short, living members are declared dead
 * while the network or the accuser is slow; if it is long, dead members are used. Lifeguard (Dadgar,
 * Phillips and Currey 2018) found that slow accusers cause most mistakes, and shortens the suspicion
 * with each independent accuser: if only one node cannot reach a member, the fault is likely its own.
 * See Suspicion and Awareness.
 *
 * Exceptions to the order
 * -----------------------
 * - When an entry is deleted, its incarnation is forgotten, so that the table does not grow for ever.
 *   If another member still says that the member is alive, it joins again. So an entry is deleted only
 *   long after all know of the death, and a "dead" in the list of another member counts only as a
 *   suspicion: it may be very old.
 * - A node that comes back at another address starts again at incarnation 1. It gets its name if the
 *   former owner left, is dead for a while, or is dead and its process is proven gone (see
 *   NameClaims); else the first owner keeps the name, and a warning is logged.
 */

/** Applies alive, suspect and dead messages to the member table. */
final class StateRules {

    /** Incarnations are unsigned 32 bits; nothing can refute a claim about the last one. */
    static final long INCARNATION_MAX = 0xFFFF_FFFFL;

    /** A conflict recurs with every message about the name, and is reported this often. */
    private static final long CONFLICT_SILENCE_NANOS = Duration.ofSeconds(10).toNanos();

    private final Setup setup;
    private final Admission admission;
    private final PacketCodec codec;
    private final Parts parts;
    private final long probeIntervalNanos;
    private final long reclaimNanos;

    private final String ownName;
    private boolean leaving;
    private boolean gossipSuppressed;
    private long refutations;
    private long suspicions;
    private long incompatible;
    private long conflictOnSelfNanos = Long.MIN_VALUE;
    private long conflictReportedNanos = Long.MIN_VALUE;
    private String conflictReportedName = "";
    private boolean hasOutbid;

    /**
     * The collaborators of this class.
     *
     * @param changeQueue the queue of changes to gossip
     * @param changes receives the changes for the application, in order
     */
    record Parts(
            MemberTable table,
            BroadcastQueue changeQueue,
            Awareness awareness,
            Timers timers,
            Changes changes) {}

    /** Receives every change, at once and in order. */
    interface Changes {
        void changed(long nowNanos, MemberEvent event);

        void noticed(Notice notice);

        /** Called when a node at another address claims the name of this member and is refused. */
        default void contested(long nowNanos, Entry entry, Alive claim) {}
    }

    StateRules(Setup setup, Admission admission, PacketCodec codec, Parts parts) {
        this.setup = setup;
        this.admission = admission;
        this.codec = codec;
        this.parts = parts;
        this.ownName = setup.self().name();
        this.probeIntervalNanos = setup.profile().probeInterval().toNanos();
        this.reclaimNanos = setup.profile().deadNodeReclaim().toNanos();
    }

    /** Applies a message of this node about itself, which is always accepted. */
    void announce(long nowNanos, Alive own) {
        leaving = false;
        var known = parts.table.find(ownName);
        accept(nowNanos, known == null ? parts.table.add(own, nowNanos) : known, own);
    }

    /** Applies the message that a member is alive; returns whether it changed anything. */
    boolean alive(long nowNanos, Alive received) {
        var alive = withPort(received);
        var entry = parts.table.find(alive.node());
        boolean own = alive.node().equals(ownName);
        boolean known = !own && entry != null && isStale(entry, alive);
        if (known || (own && leaving) || refused(alive)) {
            return false;
        }
        if (entry == null) {
            return joins(nowNanos, alive);
        }
        boolean moved = !entry.address().equals(alive.address());
        if (moved && !mayMove(nowNanos, entry)) {
            conflict(nowNanos, entry, alive);
            return false;
        }
        return own ? ownAlive(nowNanos, entry, alive) : otherAlive(nowNanos, entry, alive, moved);
    }

    /** Applies the message that a member is suspect. */
    boolean suspect(long nowNanos, Suspect suspect) {
        var entry = parts.table.find(suspect.node());
        if (entry == null || suspect.incarnation() < entry.incarnation()) {
            return false;
        }
        var running = entry.suspicion();
        if (running != null) {
            return confirm(running, suspect);
        }
        if (entry.status() != Status.ALIVE) {
            return false;
        }
        if (entry.name().equals(ownName)) {
            refute(nowNanos, entry, suspect.incarnation(), suspect.from());
            return true;
        }
        suspicions++;
        gossip(suspect.node(), suspect, BroadcastQueue.Finished.IGNORED);
        entry.incarnation(suspect.incarnation());
        parts.table.status(entry, Status.SUSPECT, nowNanos);
        startSuspicion(nowNanos, entry, suspect.from());
        parts.changes.changed(nowNanos, new MemberSuspected(entry.member()));
        return true;
    }

    /** Applies the message that a member is dead. */
    boolean dead(long nowNanos, Dead dead) {
        return dead(nowNanos, dead, BroadcastQueue.Finished.IGNORED);
    }

    /**
     * Announces that this node leaves; {@code spread} is called when that was sent often enough.
     */
    void leave(long nowNanos, BroadcastQueue.Finished spread) {
        var own = own();
        leaving = true;
        dead(nowNanos, new Dead(own.incarnation(), ownName, ownName), spread);
    }

    /** Applies one entry of another member's list. Its dead members are only suspects here. */
    boolean merge(long nowNanos, NodeState nodeState) {
        if (nodeState.name().equals(ownName) && isElsewhere(nodeState.address())) {
            conflictOnSelfNanos = nowNanos;
        }
        return switch (nodeState.status()) {
            case ALIVE ->
                    alive(
                            nowNanos,
                            new Alive(
                                    nodeState.incarnation(),
                                    nodeState.name(),
                                    nodeState.address(),
                                    nodeState.meta(),
                                    nodeState.versions()));
            case SUSPECT, DEAD ->
                    suspect(
                            nowNanos,
                            new Suspect(nodeState.incarnation(), nodeState.name(), ownName));
            case LEFT ->
                    dead(
                            nowNanos,
                            new Dead(nodeState.incarnation(), nodeState.name(), nodeState.name()));
        };
    }

    private boolean isElsewhere(Address address) {
        var self = setup.self();
        boolean hasPort = address.port() != 0 && self.versions().protocol() != 1;
        return !address.host().equals(self.address().host())
                || (hasPort && address.port() != self.address().port());
    }

    /** Applies changes that others know already, and gossips only those about this node. */
    int withoutGossip(IntSupplier step) {
        gossipSuppressed = true;
        try {
            return step.getAsInt();
        } finally {
            gossipSuppressed = false;
        }
    }

    /**
     * Extends all suspicions after this process was suspended and could not receive refutations.
     */
    void extendSuspicions(long nanos) {
        parts.table.forEach(entry -> {
            var suspicion = entry.suspicion();
            if (suspicion != null) {
                suspicion.shift(nanos);
                parts.timers.set(suspicion.timer(), suspicion.endNanos());
            }
        });
    }

    boolean isLeaving() {
        return leaving;
    }

    long refutations() {
        return refutations;
    }

    long suspicions() {
        return suspicions;
    }

    long incompatible() {
        return incompatible;
    }

    /** When another node was last seen with the name of this one; far in the past if never. */
    long conflictOnSelfNanos() {
        return conflictOnSelfNanos;
    }

    Entry own() {
        var own = parts.table.find(ownName);
        if (own == null) {
            throw new IllegalStateException("the membership was not started");
        }
        return own;
    }

    // ---- alive

    /** Most messages of a busy cluster change nothing, and are not processed any further. */
    private static boolean isStale(Entry entry, Alive alive) {
        return alive.incarnation() <= entry.incarnation()
                && alive.address().equals(entry.address());
    }

    /** A member with port 0, or any member under protocol version 1, has this node's port. */
    private Alive withPort(Alive alive) {
        var self = setup.self();
        boolean takesOwn = alive.address().port() == 0 || self.versions().protocol() == 1;
        if (!takesOwn || alive.address().port() == self.address().port()) {
            return alive;
        }
        var address = new Address(alive.address().host(), self.address().port());
        return new Alive(
                alive.incarnation(), alive.node(), address, alive.meta(), alive.versions());
    }

    private boolean refused(Alive alive) {
        var refusal = admission.refusal(alive);
        if (refusal.isPresent()) {
            incompatible++;
            parts.changes.noticed(new MemberRefused(alive.node(), alive.address(), refusal.get()));
            return true;
        }
        var ours = setup.self().versions();
        if (!admission.understands(alive.versions(), ours)) {
            incompatible++;
            parts.changes.noticed(new VersionsDiffer(alive.node(), alive.versions(), ours));
            return true;
        }
        return false;
    }

    private boolean joins(long nowNanos, Alive alive) {
        if (parts.table.size() >= setup.limits().membersMax()) {
            incompatible++;
            parts.changes.noticed(new TableFull(alive.node(), alive.address()));
            return false;
        }
        accept(nowNanos, parts.table.add(alive, nowNanos), alive);
        return true;
    }

    /** Whether the name of a member may go to a node at another address. */
    boolean mayMove(long nowNanos, Entry entry) {
        return switch (entry.status()) {
            case LEFT -> true;
            case DEAD ->
                    reclaimNanos > 0
                            && (entry.isProvenGone || nowNanos - entry.sinceNanos() > reclaimNanos);
            case ALIVE, SUSPECT -> false;
        };
    }

    private void conflict(long nowNanos, Entry entry, Alive claim) {
        if (entry.name().equals(ownName)) {
            conflictOnSelfNanos = nowNanos;
            outbid(entry, claim.incarnation());
        } else {
            parts.changes.contested(nowNanos, entry, claim);
        }
        boolean reported =
                conflictReportedName.equals(entry.name())
                        && nowNanos - conflictReportedNanos < CONFLICT_SILENCE_NANOS;
        if (!reported) {
            conflictReportedName = entry.name();
            conflictReportedNanos = nowNanos;
            parts.changes.noticed(new NameConflict(entry.member(), claim.address()));
        }
    }

    /**
     * Raises the own incarnation above that of this node at its former address, so that late
     * messages about that one do not count. Once is enough, and two nodes with one name do not
     * outbid each other for ever.
     */
    private void outbid(Entry own, long incarnation) {
        boolean mayReturn = reclaimNanos > 0 && !leaving && incarnation < INCARNATION_MAX;
        if (mayReturn && !hasOutbid && own.incarnation() <= incarnation) {
            hasOutbid = true;
            own.incarnation(incarnation + 1);
            gossip(ownName, own.alive(), BroadcastQueue.Finished.IGNORED);
        }
    }

    private boolean ownAlive(long nowNanos, Entry own, Alive alive) {
        boolean old = alive.incarnation() < own.incarnation();
        boolean same =
                alive.incarnation() == own.incarnation()
                        && alive.meta().equals(own.meta())
                        && alive.versions().equals(own.versions());
        if (old || same) {
            return false;
        }
        refute(nowNanos, own, alive.incarnation(), ownName);
        return true;
    }

    private boolean otherAlive(long nowNanos, Entry entry, Alive alive, boolean replaced) {
        if (!replaced && alive.incarnation() <= entry.incarnation()) {
            return false;
        }
        accept(nowNanos, entry, alive);
        return true;
    }

    private void accept(long nowNanos, Entry entry, Alive alive) {
        forgetSuspicion(entry);
        var before = entry.member();
        gossip(alive.node(), alive, BroadcastQueue.Finished.IGNORED);
        parts.table.update(entry, alive);
        entry.refusals = 0;
        entry.isProvenGone = false;
        if (entry.status() != Status.ALIVE) {
            parts.table.status(entry, Status.ALIVE, nowNanos);
        }
        if (!before.isPresent()) {
            parts.changes.changed(nowNanos, new MemberJoined(entry.member()));
            return;
        }
        if (before.status() == Status.SUSPECT) {
            parts.changes.changed(nowNanos, new MemberRecovered(entry.member()));
        }
        if (!before.meta().equals(alive.meta())) {
            parts.changes.changed(nowNanos, new MemberUpdated(entry.member(), before));
        }
    }

    // ---- suspect

    private boolean confirm(Suspicion running, Suspect suspect) {
        if (!running.confirm(suspect.from())) {
            return false;
        }
        parts.timers.set(running.timer(), running.endNanos());
        gossip(suspect.node(), suspect, BroadcastQueue.Finished.IGNORED);
        return true;
    }

    private void startSuspicion(long nowNanos, Entry entry, String from) {
        var profile = setup.profile();
        int members = parts.table.size();
        int multiplier = profile.suspicionMultiplier();
        long minNanos = Formulas.suspicionMinNanos(multiplier, members, probeIntervalNanos);
        var timer = new Timer(now -> declareDead(now, entry));
        var suspicion =
                new Suspicion(
                        timer,
                        from,
                        nowNanos,
                        Formulas.confirmationsWanted(multiplier, members),
                        minNanos,
                        profile.suspicionMaxMultiplier() * minNanos);
        entry.suspicion(suspicion);
        parts.timers.set(timer, suspicion.endNanos());
    }

    // A finished suspicion cancels its timer, so this is always the current one.
    private void declareDead(long nowNanos, Entry entry) {
        dead(nowNanos, new Dead(entry.incarnation(), entry.name(), ownName));
    }

    private void forgetSuspicion(Entry entry) {
        var suspicion = entry.suspicion();
        if (suspicion != null) {
            parts.timers.cancel(suspicion.timer());
            entry.suspicion(null);
        }
    }

    // ---- dead

    private boolean dead(long nowNanos, Dead dead, BroadcastQueue.Finished spread) {
        var entry = parts.table.find(dead.node());
        if (entry == null || dead.incarnation() < entry.incarnation()) {
            return false;
        }
        forgetSuspicion(entry);
        if (!entry.isPresent()) {
            return false;
        }
        if (entry.name().equals(ownName) && !leaving) {
            refute(nowNanos, entry, dead.incarnation(), dead.from());
            return true;
        }
        gossip(dead.node(), dead, spread);
        entry.incarnation(dead.incarnation());
        boolean left = dead.isLeave();
        parts.table.status(entry, left ? Status.LEFT : Status.DEAD, nowNanos);
        var member = entry.member();
        parts.changes.changed(nowNanos, left ? new MemberLeft(member) : new MemberDied(member));
        return true;
    }

    // ---- refutation

    private void refute(long nowNanos, Entry own, long accused, String accuser) {
        parts.awareness.worsen(1);
        if (accused >= INCARNATION_MAX) {
            parts.changes.noticed(new IncarnationsExhausted(accuser));
            return;
        }
        refutations++;
        own.incarnation(Math.max(own.incarnation(), accused) + 1);
        gossip(ownName, own.alive(), BroadcastQueue.Finished.IGNORED);
        if (own.status() != Status.ALIVE) {
            parts.table.status(own, Status.ALIVE, nowNanos);
        }
    }

    private void gossip(String about, PacketMessage message, BroadcastQueue.Finished finished) {
        if (gossipSuppressed && !about.equals(ownName)) {
            finished.run();
            return;
        }
        var encoded = codec.encode(message);
        if (encoded.length + PacketCodec.PART_OVERHEAD > codec.partsBytesMax()) {
            // The message is too long for our datagrams, and would stay queued for ever. Members
            // with larger datagrams spread it.
            finished.run();
            return;
        }
        parts.changeQueue.queue(about, encoded, finished);
    }
}
