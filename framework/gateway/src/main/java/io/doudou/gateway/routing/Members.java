package io.doudou.gateway.routing;

import io.doudou.gateway.port.GatewayFeature;
import io.doudou.gateway.routing.Descriptions.Asking;
import io.doudou.gateway.routing.Descriptions.NodeProcess;
import io.doudou.http.dispatch.PublicDocument;
import io.doudou.http.socket.NodeAddress;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.registry.Sighting;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Joins the nodes of the registry with their descriptions. Used by one thread.
 *
 * <p>The last nodes of a service with public routes stay for a while after the registry has lost
 * them, as they do in a client: they may only be busy, or be replaced at the same address by a live
 * reload.
 */
final class Members {

    static final Duration LOST_RETENTION = Duration.ofSeconds(10);

    private final Registry registry;
    private final Descriptions descriptions;
    private final RoutingSettings settings;
    private final Map<String, Last> last = new HashMap<>();

    /**
     * The nodes of one service.
     *
     * @param members those whose routes are known
     * @param isSettled whether these are present, and no other node has yet to describe itself
     */
    record Group(List<Member> members, boolean isSettled) {}

    /** The nodes that a service had last, and since when they are gone. */
    private record Last(List<Member> members, Optional<Long> lostNanos) {}

    /** A node before its description is known; it has no process if it is not asked for one. */
    private record Listed(Member member, Optional<NodeProcess> process) {}

    Members(Registry registry, Descriptions descriptions, RoutingSettings settings) {
        this.registry = registry;
        this.descriptions = descriptions;
        this.settings = settings;
    }

    /** The groups by the name of their service. Begins to ask new nodes for descriptions. */
    Map<String, Group> update(Map<String, List<Service>> services, long nowNanos) {
        var listed = new TreeMap<String, List<Listed>>();
        last.keySet().forEach(name -> listed.put(name, List.of()));
        services.forEach((name, versions) -> listed.put(name, listed(name, versions)));
        var processes = new HashSet<NodeProcess>();
        listed.values().forEach(all -> all.forEach(it -> it.process().ifPresent(processes::add)));
        descriptions.follow(Set.copyOf(processes));
        var groups = new TreeMap<String, Group>();
        listed.forEach((name, nodes) -> groups.put(name, group(name, nodes, nowNanos)));
        return groups;
    }

    /** Whether each node was asked, and no service still waits for its first description. */
    boolean isComplete(Map<String, List<Service>> services) {
        return descriptions.areAllAsked()
                && services.entrySet().stream()
                        .noneMatch(it -> isAwaited(listed(it.getKey(), it.getValue())));
    }

    private boolean isAwaited(List<Listed> nodes) {
        var processes = nodes.stream().flatMap(it -> it.process().stream()).toList();
        return processes.stream().anyMatch(descriptions::isAwaited)
                && processes.stream().allMatch(it -> descriptions.of(it).isEmpty());
    }

    /** Whether the result will change with time alone. */
    boolean isExpiring() {
        return last.values().stream().anyMatch(each -> each.lostNanos().isPresent());
    }

    private List<Listed> listed(String name, List<Service> versions) {
        var all = new ArrayList<Listed>();
        for (var version : versions) {
            for (var node : version.nodes()) {
                if (!"true".equals(node.metadata().get(GatewayFeature.METADATA))) {
                    httpAddress(node).ifPresent(at -> all.add(listed(name, version, node, at)));
                }
            }
        }
        return all;
    }

    /** Empty for a node that is called only over a broker, or by go-micro's protocol. */
    private static Optional<NodeAddress> httpAddress(Node node) {
        var metadata = node.metadata();
        var isHttp =
                metadata.containsKey(PublicDocument.METADATA)
                        || Set.of("http", "grpc", "websocket")
                                .contains(metadata.getOrDefault("protocol", "http"));
        try {
            var address = metadata.getOrDefault(PublicDocument.METADATA_URL, node.address());
            return isHttp ? Optional.of(NodeAddress.parse(address)) : Optional.empty();
        } catch (IllegalArgumentException notHttp) {
            return Optional.empty();
        }
    }

    private Listed listed(String name, Service version, Node node, NodeAddress at) {
        var address = at.atRoot().toString();
        var metadata = new HashMap<>(node.metadata());
        metadata.put("protocol", "http");
        metadata.remove("transport");
        var member =
                new Member(
                        new Node(node.id(), address, metadata),
                        at.root(),
                        version.version(),
                        Description.EMPTY);
        var stamp = node.metadata().get(PublicDocument.METADATA);
        if (!settings.mayAnnounce(name)) {
            return new Listed(member, Optional.empty());
        }
        // A pod that becomes ready is asked at once, however often it has refused before.
        var unstamped = node.id() + " " + member.isSuspect();
        return new Listed(
                member,
                stamp != null
                        ? Optional.of(new NodeProcess(address, stamp, Asking.ONCE))
                        : settings.asking(name)
                                .map(how -> new NodeProcess(address, unstamped, how)));
    }

    private Group group(String name, List<Listed> nodes, long nowNanos) {
        var members = new ArrayList<Member>();
        for (var each : nodes) {
            var bare = each.member();
            each.process()
                    .map(descriptions::of)
                    .orElse(Optional.of(Description.EMPTY))
                    .map(it -> new Member(bare.node(), bare.basePath(), bare.version(), it))
                    .ifPresent(members::add);
        }
        if (members.isEmpty()) {
            return new Group(lost(name, nowNanos), false);
        }
        last.put(name, new Last(members, Optional.empty()));
        return new Group(members, members.size() == nodes.size());
    }

    private List<Member> lost(String name, long nowNanos) {
        var before = last.remove(name);
        if (before == null) {
            return List.of();
        }
        long lostNanos = before.lostNanos().orElse(nowNanos);
        if (nowNanos - lostNanos >= LOST_RETENTION.toNanos()) {
            return List.of();
        }
        last.put(name, new Last(before.members(), Optional.of(lostNanos)));
        return before.members().stream()
                .filter(member -> mayReturn(name, member))
                .map(Member::suspect)
                .toList();
    }

    /**
     * Another program may have the address by now. It refuses a request for a public route that it
     * lacks, but would serve anything under a prefix.
     */
    private boolean mayReturn(String name, Member member) {
        var status = registry.status(name, member.node().id());
        return !member.description().services().isEmpty()
                && !status.equals(Optional.of(Sighting.Status.DEAD));
    }
}
