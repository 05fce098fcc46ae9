package io.doudou.gossip.discovery;

import io.doudou.api.Internal;
import io.doudou.gossip.wire.Bytes;
import io.doudou.gossip.wire.Dialect;
import io.doudou.gossip.wire.NodeState;
import io.doudou.gossip.wire.PushPull;
import io.doudou.gossip.wire.Status;
import io.doudou.registry.Service;
import io.doudou.registry.Sighting;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Converts a member to the node status that operators see. A member with other metadata (a Serf
 * agent, an Alertmanager) is shown with name and status.
 */
@Internal
public final class MemberSighting {

    private MemberSighting() {}

    /**
     * Converts a member.
     *
     * @param name of the member
     * @param host its advertised host as text
     * @param status its status in the cluster
     * @param meta its metadata
     */
    public static Sighting of(String name, String host, Status status, Bytes meta) {
        return of(name, host, status, meta, List.of());
    }

    /**
     * Converts the members of one member's list, whose user state has the services that do not fit
     * into their metadata.
     */
    public static Function<NodeState, Sighting> in(PushPull table, Dialect dialect) {
        var catalogs = new HashMap<String, List<Service>>();
        Catalogs.read(table.userState().toArray())
                .forEach(each -> catalogs.put(each.member(), each.services()));
        return state ->
                of(
                        state.name(),
                        dialect.text(state.address().host()),
                        state.status(),
                        state.meta(),
                        catalogs.getOrDefault(state.name(), List.of()));
    }

    /**
     * @param whole all its services; empty: those in its metadata
     */
    static Sighting of(String name, String host, Status status, Bytes meta, List<Service> whole) {
        var json = meta.toArray();
        return NodeMeta.read(json, host)
                .map(node -> sighting(name, host, toStatus(status), node, json, whole))
                .orElseGet(() -> new Sighting("", name, "", toStatus(status), Map.of()));
    }

    private static Sighting sighting(
            String name,
            String host,
            Sighting.Status status,
            NodeMeta node,
            byte[] json,
            List<Service> whole) {
        var details = new LinkedHashMap<String, String>();
        put(details, Sighting.REGISTERED, node.registeredAt());
        put(details, Sighting.RUNTIME, node.build().runtime());
        put(details, Sighting.FRAMEWORK, node.build().framework());
        put(details, Sighting.BUILD_USER, node.build().user());
        put(details, Sighting.BUILD_TIME, node.build().time());
        var services = whole.isEmpty() ? node.offer().services() : whole;
        var names = services.stream().map(Service::name).distinct().toList();
        if (names.size() > 1 || (node.service().isEmpty() && !names.isEmpty())) {
            details.put(Sighting.SERVICES, String.join("\n", names));
        }
        services.stream()
                .filter(each -> each.name().equals(node.service()))
                .findFirst()
                .ifPresent(first -> put(details, Sighting.VERSION, first.version()));
        services.stream()
                .flatMap(service -> service.nodes().stream())
                .map(offered -> offered.metadata().getOrDefault(Sighting.PAGES_PORT, ""))
                .forEach(port -> put(details, Sighting.PAGES_PORT, port));
        if (node.offer().equals(Offer.NONE)) {
            // The data of Doudou nodes is long and meant for programs, so it is not shown.
            put(details, Sighting.NOTE, NodeMeta.note(json));
        }
        var address =
                Offer.address(services).orElseGet(() -> node.port() == 0 ? "" : node.baseUrl(host));
        return new Sighting(node.service(), name, address, status, details);
    }

    private static void put(Map<String, String> details, String name, String value) {
        if (!value.isEmpty()) {
            details.put(name, value);
        }
    }

    private static Sighting.Status toStatus(Status status) {
        return switch (status) {
            case ALIVE -> Sighting.Status.ALIVE;
            case SUSPECT -> Sighting.Status.SUSPECT;
            case DEAD -> Sighting.Status.DEAD;
            case LEFT -> Sighting.Status.LEFT;
        };
    }
}
