package io.doudou.simulation;

import io.doudou.gossip.Identity;
import io.doudou.gossip.Limits;
import io.doudou.gossip.MemberEvent;
import io.doudou.gossip.Membership;
import io.doudou.gossip.Notice;
import io.doudou.gossip.Outlet;
import io.doudou.gossip.Profile;
import io.doudou.gossip.Setup;
import io.doudou.gossip.wire.Address;
import io.doudou.gossip.wire.Bytes;
import io.doudou.gossip.wire.Dialect;
import io.doudou.gossip.wire.Envelope;
import io.doudou.gossip.wire.PacketCodec;
import io.doudou.gossip.wire.PushPull;
import io.doudou.gossip.wire.StreamMessage;
import io.doudou.gossip.wire.Versions;
import io.doudou.gossip.wire.WireLimits;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;

/**
 * One process of a node: a membership with a clock of its own, which may be suspended, end, or
 * vanish together with its machine.
 */
final class NodeProcess {

    /** The packets that a socket holds while its process is suspended; further ones are lost. */
    private static final int SOCKET_PACKETS_MAX = 400;

    /** How much the clocks of two processes may differ in speed. */
    private static final double CLOCK_SKEW = 0.002;

    private final World world;
    private final String name;
    private final Address address;
    private final Membership membership;
    private final EventHeap.Event wakeUp = this::wakeUp;
    private final Queue<EventHeap.Event> waiting = new ArrayDeque<>();
    private final long clockOffsetNanos;
    private final double clockRate;

    private State state = State.RUNNING;
    private boolean leaving;
    // While a cluster is formed at once: the response to the next exchange of states.
    private @Nullable PushPull givenState;
    private long wakeAtNanos = Long.MAX_VALUE;
    // The time of a call of the membership, at which its packets are sent.
    private long nowNanos;

    /** During a partition, processes of different groups do not reach each other. */
    int group;

    /** When it was last disturbed: its start, a suspension, a network fault, a forged death. */
    long disturbedNanos;

    /** The state of a process. */
    enum State {
        RUNNING,
        /** It is suspended; its machine still accepts connections. */
        STANDING_STILL,
        /** It ended; its machine refuses connections. */
        ENDED,
        /** Its machine is gone: there are no responses. */
        VANISHED
    }

    NodeProcess(World world, String name, Address address, Profile profile, Bytes meta, long seed) {
        this.world = world;
        this.name = name;
        this.address = address;
        var random = new SplittableRandom(seed);
        clockOffsetNanos = random.nextLong(1L << 40);
        clockRate = 1 + CLOCK_SKEW * (random.nextDouble() - 0.5);
        var identity = new Identity(name, address, meta, Versions.STANDARD);
        var limits = Limits.STANDARD.withMembersMax(World.MEMBERS_MAX);
        membership =
                new Membership(
                        new Setup(identity, Dialect.MEMBERLIST, profile, limits),
                        new PacketCodec(
                                Envelope.plain(),
                                WireLimits.STANDARD,
                                random.split(),
                                world.repeats()),
                        new SimulatedOutlet(),
                        random);
    }

    String name() {
        return name;
    }

    Address address() {
        return address;
    }

    Membership membership() {
        return membership;
    }

    State state() {
        return state;
    }

    boolean isRunning() {
        return state == State.RUNNING;
    }

    void start(long now) {
        call(now, membership::start);
    }

    void join(long now, Address with) {
        call(now, local -> membership.join(local, with));
    }

    /** Learns all members as from a seed, and exchanges no state until {@link #resumeExchanges}. */
    void adopt(long now, PushPull everyone) {
        givenState = everyone;
        join(now, everyone.nodes().getFirst().address());
    }

    void resumeExchanges() {
        givenState = null;
    }

    void leave(long now) {
        leaving = true;
        call(now, membership::leave);
    }

    /** Whether others should list it: it is running, and not leaving. */
    boolean isMember() {
        return isRunning() && !leaving;
    }

    void updateMeta(long now, Bytes meta) {
        call(now, local -> membership.updateMeta(local, meta));
    }

    /** A datagram arrives at the machine. */
    void packet(long now, Address from, byte[] bytes) {
        if (isRunning() || waiting.size() < SOCKET_PACKETS_MAX) {
            call(now, local -> membership.datagram(local, from, bytes, 0, bytes.length));
        }
    }

    /** A request over a connection arrives. */
    Optional<StreamMessage> request(long now, Address from, StreamMessage message) {
        nowNanos = now;
        var response = membership.streamReceived(local(now), from, message);
        schedule(now);
        return response;
    }

    /** Runs an event in this process: now, after a suspension, or never if it has ended. */
    void call(long now, EventHeap.Event inLocalTime) {
        switch (state) {
            case RUNNING -> run(now, inLocalTime);
            case STANDING_STILL -> waiting.add(later -> run(later, inLocalTime));
            case ENDED, VANISHED -> {}
        }
    }

    void suspend() {
        state = State.STANDING_STILL;
    }

    void resume(long now) {
        state = State.RUNNING;
        disturbedNanos = now;
        while (!waiting.isEmpty() && isRunning()) {
            waiting.remove().run(now);
        }
        schedule(now);
    }

    void end(State how) {
        state = how;
        waiting.clear();
    }

    long virtual(long localNanos) {
        return localNanos == Long.MAX_VALUE
                ? localNanos
                : (long) Math.ceil((localNanos - clockOffsetNanos) / clockRate);
    }

    @Override
    public String toString() {
        return name;
    }

    private void run(long now, EventHeap.Event inLocalTime) {
        nowNanos = now;
        inLocalTime.run(local(now));
        schedule(now);
    }

    private long local(long now) {
        return (long) (now * clockRate) + clockOffsetNanos;
    }

    private void schedule(long now) {
        long next = Math.max(now, virtual(membership.nextWakeNanos()));
        if (next < wakeAtNanos) {
            wakeAtNanos = next;
            world.at(next, wakeUp);
        }
    }

    private void wakeUp(long now) {
        if (now != wakeAtNanos) {
            return;
        }
        wakeAtNanos = Long.MAX_VALUE;
        if (!isRunning()) {
            return;
        }
        if (membership.nextWakeNanos() <= local(now)) {
            run(now, membership::wake);
            world.checker().woke(this, local(now));
        } else {
            schedule(now + 1);
        }
    }

    /** Connects the membership with the simulation. */
    private final class SimulatedOutlet implements Outlet {

        @Override
        public void send(Address to, byte[] packet) {
            world.send(NodeProcess.this, nowNanos, to, packet);
        }

        @Override
        public void open(long stream, Address to, StreamMessage message, long deadlineNanos) {
            var given = givenState;
            if (given != null && message instanceof PushPull) {
                givenState = new PushPull(false, List.of(), Bytes.NIL);
                world.at(
                        nowNanos,
                        now -> call(now, local -> membership.streamAnswered(local, stream, given)));
                return;
            }
            var deadline = virtual(deadlineNanos);
            var connection = new Connection(world, NodeProcess.this, stream, to, message, deadline);
            // A moment later, because a membership must not be called from within a call.
            world.at(nowNanos, connection::open);
        }

        @Override
        public void changed(MemberEvent event) {
            world.checker().changed(nowNanos, NodeProcess.this, event);
        }

        @Override
        public void noticed(Notice notice) {
            world.checker().noticed(nowNanos, NodeProcess.this, notice);
        }

        @Override
        public void received(Bytes payload) {
            world.checker().received(nowNanos, NodeProcess.this, payload);
        }
    }
}
