package io.doudou.gossip;

import io.doudou.gossip.wire.Address;
import io.doudou.gossip.wire.Alive;
import io.doudou.gossip.wire.Bytes;
import io.doudou.gossip.wire.NodeState;
import io.doudou.gossip.wire.Status;
import io.doudou.gossip.wire.Versions;

import org.jspecify.annotations.Nullable;

/** The mutable state of one cluster member. Only {@link MemberTable} may change its status. */
final class Entry {

    private final String name;
    private Address address;
    private Bytes meta;
    private Versions versions;
    private long incarnation;
    private Status status = Status.DEAD;
    private long sinceNanos;
    private @Nullable Suspicion suspicion;

    /** Probes since its last sign of life in which the member's machine refused a connection. */
    int refusals;

    /** The member is dead, and its machine refuses connections to its port. */
    boolean isProvenGone;

    /** The member refused connections but responded to datagrams, so its refusals prove nothing. */
    boolean refusesThoughAlive;

    /** A new entry is dead with incarnation 0 until the message that created it is applied. */
    Entry(Alive alive, long nowNanos) {
        this.name = alive.node();
        this.address = alive.address();
        this.meta = alive.meta();
        this.versions = alive.versions();
        this.sinceNanos = nowNanos;
    }

    String name() {
        return name;
    }

    Address address() {
        return address;
    }

    Bytes meta() {
        return meta;
    }

    Versions versions() {
        return versions;
    }

    long incarnation() {
        return incarnation;
    }

    Status status() {
        return status;
    }

    long sinceNanos() {
        return sinceNanos;
    }

    @Nullable Suspicion suspicion() {
        return suspicion;
    }

    boolean isPresent() {
        return status == Status.ALIVE || status == Status.SUSPECT;
    }

    Member member() {
        return new Member(name, address, meta, versions, status, incarnation, sinceNanos);
    }

    /** This member's state as it is sent to other members in a push/pull exchange. */
    NodeState nodeState() {
        return new NodeState(name, address, meta, incarnation, status, versions);
    }

    /** The gossip message that announces this member as alive. */
    Alive alive() {
        return new Alive(incarnation, name, address, meta, versions);
    }

    /** Copies address, metadata, versions and incarnation from the message. */
    void update(Alive alive) {
        address = alive.address();
        meta = alive.meta();
        versions = alive.versions();
        incarnation = alive.incarnation();
    }

    void incarnation(long next) {
        incarnation = next;
    }

    void status(Status next, long nowNanos) {
        status = next;
        sinceNanos = nowNanos;
    }

    void suspicion(@Nullable Suspicion next) {
        suspicion = next;
    }
}
