package io.doudou.gossip;

import io.doudou.api.Internal;
import io.doudou.gossip.MemberEvent.MemberDied;
import io.doudou.gossip.MemberEvent.MemberForgotten;
import io.doudou.gossip.MemberEvent.MemberJoined;
import io.doudou.gossip.MemberEvent.MemberLeft;
import io.doudou.gossip.MemberEvent.MemberRecovered;
import io.doudou.gossip.MemberEvent.MemberSuspected;
import io.doudou.gossip.MemberEvent.MemberUpdated;
import io.doudou.gossip.Notice.LeaveSpread;
import io.doudou.gossip.Notice.StoodStill;
import io.doudou.gossip.wire.Address;
import io.doudou.gossip.wire.Alive;
import io.doudou.gossip.wire.Bytes;
import io.doudou.gossip.wire.Dialect;
import io.doudou.gossip.wire.PacketCodec;
import io.doudou.gossip.wire.Source;
import io.doudou.gossip.wire.Status;
import io.doudou.gossip.wire.StreamMessage;
import io.doudou.gossip.wire.UserMessage;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The state machine of the membership protocol. Its inputs are packets and the time; its outputs
 * are packets, events and the next time to wake up.
 *
 * <p>It has no thread, lock, socket or clock. The owner calls it from one thread at a time, passes
 * the current nanoseconds (which never decrease), calls {@link #wake} when {@link #nextWakeNanos}
 * is reached, and carries out the calls of the {@link Outlet}. The same class runs behind sockets
 * and in simulations.
 */
@Internal
public final class Membership {

    /** A node that wakes up at least this late was suspended; a busy machine causes less delay. */
    private static final long SUSPENSION_NANOS = Duration.ofSeconds(1).toNanos();

    /** How many gossip rounds a leaving node sends at once. */
    private static final int LEAVING_ROUNDS = 2;

    private final Setup setup;
    private final Outlet outlet;
    private final PacketCodec codec;

    private final Timers timers = new Timers();
    private final Inbox inbox;
    private final MemberTable table;
    private final Awareness awareness;
    private final StateRules rules;
    private final ResponseLimit responseLimit;
    private final PacketSender packetSender;
    private final Gossip gossip;
    private final Streams streams;
    private final Exchanges exchanges;
    private final Reconnector reconnector;
    private final Pings pings;
    private final Prober prober;
    private final NameClaims nameClaims;
    private final OwnAddressCheck addressCheck;

    /**
     * @param codec used by this membership only
     * @param random chooses members for probes and gossip; seeded in simulations
     * @throws IllegalArgumentException if name and metadata of this node do not fit into a datagram
     */
    public Membership(Setup setup, PacketCodec codec, Outlet outlet, RandomGenerator random) {
        this.setup = setup;
        this.codec = codec;
        this.outlet = outlet;
        var profile = setup.profile();
        var self = setup.self();
        // Only go-doudou needs the source: others know this node by the sender of the datagram.
        var source =
                setup.dialect() == Dialect.GO_DOUDOU
                        ? new Source(self.address(), self.name())
                        : Source.NONE;
        var sequence = new Sequence(random);
        var changeQueue = new BroadcastQueue(PacketCodec.PARTS_MAX);
        table = new MemberTable(self.name(), random, profile.gossipToTheDead().toNanos());
        awareness = new Awareness(profile.awarenessMax());
        responseLimit = new ResponseLimit(setup.limits().strangerRepliesPerSecond());
        var changes = new MemberChanges();
        var ruleParts = new StateRules.Parts(table, changeQueue, awareness, timers, changes);
        rules = new StateRules(setup, Admission.strict(setup), codec, ruleParts);
        packetSender = new PacketSender(setup, codec, outlet, table, changeQueue);
        streams = new Streams(outlet);
        var parts =
                new SharedParts(
                        table, rules, packetSender, streams, timers, sequence, source, outlet);
        gossip = new Gossip(setup, parts, random);
        exchanges = new Exchanges(setup, parts, random);
        reconnector = new Reconnector(setup, parts, exchanges, random);
        var relays = new Relays(setup, parts);
        pings = new Pings(profile, parts);
        prober = new Prober(setup, parts, awareness, changes, random);
        nameClaims = new NameClaims(profile, parts, prober);
        addressCheck = new OwnAddressCheck(setup, parts);
        inbox =
                new Inbox(
                        setup,
                        codec,
                        outlet,
                        new Inbox.Parts(
                                table,
                                rules,
                                responseLimit,
                                packetSender,
                                exchanges,
                                prober,
                                relays,
                                pings,
                                addressCheck));
        requireFits(own(1, self.meta()));
    }

    /** Starts as a cluster of one. Call this once, before all other methods. */
    public void start(long nowNanos) {
        rules.announce(nowNanos, own(1, setup.self().meta()));
        prober.start(nowNanos);
        exchanges.start(nowNanos);
        reconnector.start(nowNanos);
    }

    /** A datagram arrived; the array is not kept. */
    public void datagram(long nowNanos, Address from, byte[] array, int offset, int length) {
        detectSuspension(nowNanos);
        inbox.open(nowNanos, from, array, offset, length);
        gossip.scheduleIfNeeded(nowNanos);
    }

    /** Carries out everything that is due. */
    public void wake(long nowNanos) {
        detectSuspension(nowNanos);
        timers.run(nowNanos);
        gossip.scheduleIfNeeded(nowNanos);
    }

    /**
     * When to call {@link #wake} next; {@link Long#MAX_VALUE} for never. Any call may change it.
     */
    public long nextWakeNanos() {
        return timers.nextNanos();
    }

    /**
     * Handles a message on a connection that another member opened.
     *
     * @param from the other end of the connection; its port is not the member's gossip port
     * @return the response to send before closing
     */
    public Optional<StreamMessage> streamReceived(
            long nowNanos, Address from, StreamMessage message) {
        detectSuspension(nowNanos);
        var response = inbox.respond(nowNanos, message);
        gossip.scheduleIfNeeded(nowNanos);
        return response;
    }

    /** The response on a connection that {@link Outlet#open} requested. */
    public void streamAnswered(long nowNanos, long stream, StreamMessage response) {
        detectSuspension(nowNanos);
        streams.onResponse(nowNanos, stream, response);
        gossip.scheduleIfNeeded(nowNanos);
    }

    /** Reports that a connection requested by {@link Outlet#open} failed. */
    public void streamFailed(long nowNanos, long stream, StreamFailure why) {
        detectSuspension(nowNanos);
        streams.failed(nowNanos, stream, why);
    }

    /** Joins the cluster of the member at this address; ends with a {@link Notice}. */
    public void join(long nowNanos, Address address) {
        exchanges.join(nowNanos, address);
    }

    /**
     * Replaces the seed addresses, which are retried while no living member has them. Call this
     * again when the names of the seeds resolve differently.
     */
    public void seeds(List<Address> addresses) {
        reconnector.seeds(addresses);
    }

    /**
     * Leaves the cluster. This node goes on responding and gossiping as long as the owner keeps
     * calling; do that for some time after {@link Notice.LeaveSpread}. A second call does nothing.
     */
    public void leave(long nowNanos) {
        if (rules.isLeaving()) {
            return;
        }
        boolean alone = table.present() <= 1;
        rules.leave(nowNanos, () -> outlet.noticed(new LeaveSpread()));
        if (alone) {
            outlet.noticed(new LeaveSpread());
        }
        gossip.sendNow(nowNanos, LEAVING_ROUNDS);
    }

    /** Rejoins after {@link #leave}; otherwise it does nothing. */
    public void rejoin(long nowNanos) {
        if (rules.isLeaving()) {
            var own = rules.own();
            rules.announce(nowNanos, own(own.incarnation() + 1, own.meta()));
            gossip.scheduleIfNeeded(nowNanos);
        }
    }

    /**
     * Changes the metadata of this node, and sends them to all members. After {@link #leave} they
     * are not sent until {@link #rejoin}.
     *
     * @throws IllegalArgumentException over {@link Identity#META_BYTES_MAX}
     */
    public void updateMeta(long nowNanos, Bytes meta) {
        Identity.requireMetaSize(meta);
        var own = rules.own();
        var next = own(own.incarnation() + 1, meta);
        requireFits(next);
        if (rules.isLeaving()) {
            table.update(own, own(own.incarnation(), meta));
        } else {
            rules.announce(nowNanos, next);
            gossip.scheduleIfNeeded(nowNanos);
        }
    }

    /**
     * Sends a message to the applications of all members by gossip: most get it once, some never or
     * twice.
     *
     * @throws IllegalArgumentException if it does not fit into a datagram
     */
    public void broadcast(long nowNanos, Bytes payload) {
        packetSender.broadcast(payload);
        gossip.scheduleIfNeeded(nowNanos);
    }

    /**
     * Sends a message to the application of one member in a datagram, or over a connection if it is
     * too long for one. Nothing is sent to an unknown member.
     */
    public void tell(long nowNanos, String member, Bytes payload) {
        var entry = table.find(member);
        if (entry != null && !packetSender.sendUserMessage(entry, payload)) {
            tellReliably(nowNanos, member, payload);
        }
    }

    /** Sends a message to the application of one member over TCP. */
    public void tellReliably(long nowNanos, String member, Bytes payload) {
        var entry = table.find(member);
        if (entry != null) {
            long deadline = nowNanos + setup.profile().streamTimeout().toNanos();
            streams.send(entry.address(), new UserMessage(payload), deadline);
        }
    }

    /**
     * Pings one member; ends with {@link Outlet#pinged}.
     *
     * @return the number of this ping
     */
    public long ping(long nowNanos, String member) {
        var entry = table.find(member);
        return entry == null ? pings.pingUnknown(nowNanos) : pings.ping(nowNanos, entry);
    }

    /** This node, as others see it. */
    public Member self() {
        return rules.own().member();
    }

    /** A snapshot of all known members, including this node, in no order. */
    public List<Member> members() {
        return table.members();
    }

    /** The member with this name. */
    public Optional<Member> member(String name) {
        return Optional.ofNullable(table.find(name)).map(Entry::member);
    }

    /** A snapshot of the counters. */
    public MembershipStats stats() {
        return new MembershipStats(
                table.count(Status.ALIVE),
                table.count(Status.SUSPECT),
                table.count(Status.DEAD),
                table.count(Status.LEFT),
                reconnector.remembered(),
                awareness.score(),
                packetSender.queued(),
                prober.probes(),
                prober.failures(),
                prober.roundTripNanos(),
                prober.roundTrips(),
                rules.suspicions(),
                rules.refutations(),
                packetSender.packets(),
                packetSender.bytes(),
                inbox.packets(),
                inbox.bytes(),
                inbox.refusals(),
                exchanges.done(),
                exchanges.failed(),
                responseLimit.unanswered(),
                rules.incompatible());
    }

    /** The rules, for tests. */
    StateRules rules() {
        return rules;
    }

    private Alive own(long incarnation, Bytes meta) {
        var self = setup.self();
        return new Alive(incarnation, self.name(), self.address(), meta, self.versions());
    }

    private void requireFits(Alive own) {
        int needed = codec.encode(own).length + PacketCodec.PART_OVERHEAD;
        if (needed > codec.partsBytesMax()) {
            throw new IllegalArgumentException(
                    "name and metadata need "
                            + needed
                            + " bytes, and a datagram has "
                            + codec.partsBytesMax());
        }
    }

    /**
     * Detects that this process was suspended, or the machine slept. All timers are overdue then
     * and run at once, but missed responses do not count against members, and missed changes are
     * fetched.
     */
    private void detectSuspension(long nowNanos) {
        long late = nowNanos - timers.nextNanos();
        if (timers.nextNanos() == Long.MAX_VALUE || late < SUSPENSION_NANOS) {
            return;
        }
        prober.abandon();
        rules.extendSuspicions(late);
        awareness.worsen(1);
        outlet.noticed(new StoodStill(late));
        timers.run(nowNanos);
        exchanges.exchangeWithRandomMember(nowNanos);
    }

    /** Passes changes of members on to the application and to the other parts. */
    private final class MemberChanges implements StateRules.Changes {

        @Override
        public void changed(long nowNanos, MemberEvent event) {
            reconnector.changed(nowNanos, event);
            switch (event) {
                case MemberJoined(var member) -> {
                    exchanges.joined(nowNanos);
                    if (!member.name().equals(setup.self().name())) {
                        addressCheck.memberJoined(nowNanos);
                    }
                }
                case MemberDied(var member) -> nameClaims.gone(nowNanos, member.name());
                case MemberLeft(var member) -> nameClaims.gone(nowNanos, member.name());
                case MemberForgotten(var member) -> nameClaims.gone(nowNanos, member.name());
                case MemberUpdated _, MemberSuspected _, MemberRecovered _ -> {}
            }
            outlet.changed(event);
        }

        @Override
        public void noticed(Notice notice) {
            outlet.noticed(notice);
        }

        @Override
        public void contested(long nowNanos, Entry entry, Alive claim) {
            nameClaims.claimed(nowNanos, entry, claim);
        }
    }
}
