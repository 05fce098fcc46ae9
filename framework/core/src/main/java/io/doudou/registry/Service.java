package io.doudou.registry;

import io.doudou.api.Api;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One version of a service and the nodes that offer it; keyed by name and version.
 *
 * @param name {@code usersvc}
 * @param version any text, often empty
 * @param metadata of the service, shared by its nodes
 * @param endpoints the operations of any of its nodes; may be empty when the registry does not
 *     store them
 * @param nodes the instances
 */
@Api
public record Service(
        String name,
        String version,
        Map<String, String> metadata,
        List<Endpoint> endpoints,
        List<Node> nodes) {
    private static final String LACKS = "doudou-lacks";

    public Service {
        metadata = Map.copyOf(metadata);
        endpoints = List.copyOf(endpoints);
        nodes = List.copyOf(nodes);
    }

    /** Creates a service with only a name and nodes. */
    public static Service of(String name, List<Node> nodes) {
        return new Service(name, "", Map.of(), List.of(), nodes);
    }

    /** Returns a copy with other nodes. */
    public Service withNodes(List<Node> others) {
        return new Service(name, version, metadata, endpoints, others);
    }

    /** Returns a copy that also has the nodes of {@code other}, after its own. */
    Service withNodesOf(Service other) {
        return withNodesOf(List.of(this, other));
    }

    /**
     * Returns a copy with the nodes and endpoints of all these registrations, for a registry that
     * groups nodes by version. A node that was registered with only some of the endpoints gets the
     * names of the others as the metadata {@code doudou-lacks}.
     */
    public Service withNodesOf(List<Service> registrations) {
        var all = new ArrayList<>(endpoints);
        var names = new TreeSet<>(endpointNames());
        for (var each : registrations) {
            each.endpoints.stream()
                    .filter(endpoint -> names.add(endpoint.name()))
                    .forEach(all::add);
        }
        var marked = registrations.stream().flatMap(each -> each.nodesComparedWith(names));
        return new Service(name, version, metadata, all, marked.toList());
    }

    /** A registration without endpoints says nothing about them. */
    private Stream<Node> nodesComparedWith(Set<String> names) {
        var own = endpointNames();
        if (own.isEmpty() || own.size() == names.size()) {
            return nodes.stream();
        }
        var lacking =
                names.stream().filter(each -> !own.contains(each)).collect(Collectors.joining(","));
        return nodes.stream()
                .map(node -> {
                    var marked = new HashMap<>(node.metadata());
                    marked.merge(LACKS, lacking, (before, more) -> before + "," + more);
                    return new Node(node.id(), node.address(), marked);
                });
    }

    private Set<String> endpointNames() {
        return endpoints.stream().map(Endpoint::name).collect(Collectors.toSet());
    }

    /**
     * Whether one of its nodes offers an endpoint, such as {@code Greeter.Hello}. One with {@code
     * doudou-lacks=*} offers none: its endpoints are on their way.
     */
    public boolean offers(Node node, String endpoint) {
        var lacking = List.of(node.metadata().getOrDefault(LACKS, "").split(",", -1));
        return endpoints.stream().anyMatch(each -> each.name().equals(endpoint))
                && !lacking.contains(endpoint)
                && !lacking.contains("*");
    }
}
