package io.doudou.gossip;

import io.doudou.gossip.wire.Source;

/**
 * The parts of one {@link Membership} that its probes, gossip and exchanges share.
 *
 * @param source the sender that this node's pings name
 */
record SharedParts(
        MemberTable table,
        StateRules rules,
        PacketSender packetSender,
        Streams streams,
        Timers timers,
        Sequence sequence,
        Source source,
        Outlet outlet) {}
