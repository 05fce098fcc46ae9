package io.doudou.cli.cluster;

import io.doudou.gossip.discovery.MemberSighting;
import io.doudou.gossip.wire.Dialect;
import io.doudou.gossip.wire.NodeState;
import io.doudou.gossip.wire.PushPull;
import io.doudou.registry.Sighting;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The member list of one member at one moment.
 *
 * @param seenBy the member that was queried
 * @param dialect in which the members write their hosts
 * @param members sorted by service and name
 */
public record ClusterView(Seed seenBy, Instant at, Dialect dialect, List<ClusterMember> members) {

    private static final Comparator<ClusterMember> ORDER =
            Comparator.comparing((ClusterMember member) -> member.state().service())
                    .thenComparing(ClusterMember::name);

    public ClusterView {
        members = members.stream().sorted(ORDER).toList();
    }

    /** Reads a list in the dialect of most of its entries. */
    static ClusterView of(Seed seenBy, Instant at, PushPull table) {
        var dialect = dialect(table.nodes());
        var describe = MemberSighting.in(table, dialect);
        var members =
                table.nodes().stream()
                        .map(state -> member(state, describe.apply(state), dialect))
                        .toList();
        return new ClusterView(seenBy, at, dialect, members);
    }

    public Optional<ClusterMember> member(String name) {
        return members.stream().filter(member -> member.name().equals(name)).findFirst();
    }

    /** The number of members with this status. */
    long count(Sighting.Status status) {
        return members.stream().filter(it -> it.state().status() == status).count();
    }

    /** The dialect of most hosts. Those that are valid in both do not count. */
    private static Dialect dialect(List<NodeState> nodes) {
        var texts =
                nodes.stream()
                        .flatMap(state -> Dialect.of(state.address().host()).stream())
                        .mapToInt(it -> it == Dialect.GO_DOUDOU ? 1 : -1)
                        .sum();
        return texts > 0 ? Dialect.GO_DOUDOU : Dialect.MEMBERLIST;
    }

    private static ClusterMember member(NodeState state, Sighting described, Dialect dialect) {
        var host = dialect.text(state.address().host());
        return new ClusterMember(
                described, new Seed(host, state.address().port()), state.incarnation());
    }
}
