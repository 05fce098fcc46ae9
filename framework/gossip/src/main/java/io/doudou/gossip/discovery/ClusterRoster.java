package io.doudou.gossip.discovery;

import io.doudou.figure.Figure;
import io.doudou.gossip.Cluster;
import io.doudou.gossip.Member;
import io.doudou.registry.Roster;
import io.doudou.registry.Service;
import io.doudou.registry.Sighting;

import java.util.List;
import java.util.function.Function;

/** The registry view of the cluster: its members and metrics, as operators see them. */
final class ClusterRoster implements Roster {

    private final Cluster cluster;
    private final Function<String, List<Service>> services;

    /**
     * @param services the services of a member, by its name
     */
    ClusterRoster(Cluster cluster, Function<String, List<Service>> services) {
        this.cluster = cluster;
        this.services = services;
    }

    @Override
    public List<Sighting> sightings() {
        return cluster.members().stream().map(this::sighting).toList();
    }

    private Sighting sighting(Member member) {
        var host = member.address().host().toString();
        var name = member.name();
        return MemberSighting.of(name, host, member.status(), member.meta(), services.apply(name));
    }

    @Override
    public List<Figure> figures() {
        return Figure.listOf(ClusterMetrics.of(cluster.stats()));
    }
}
