package io.doudou.gossip.discovery;

import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Copies the services of members to a registry in memory, which serves look-ups and watches.
 * Guarded by its owner.
 */
final class MemberServices {

    private static final Logger LOG = System.getLogger(MemberServices.class.getName());

    private final Registry view;

    /** The services of each member, by its name. */
    private final Map<String, List<Service>> byMember = new HashMap<>();

    /** The member of each node: the same id from another member is not accepted. */
    private final Map<Key, String> owners = new HashMap<>();

    /** Members that claim another member's node, which may be their own from before a restart. */
    private final Set<String> rivals = new HashSet<>();

    MemberServices(Registry view) {
        this.view = view;
    }

    /** Replaces the services of a member. */
    void replace(String member, List<Service> services) {
        rivals.remove(member);
        var offered = services.stream().map(each -> own(member, each)).flatMap(Optional::stream);
        var now = offered.toList();
        var before = byMember.getOrDefault(member, List.of());
        if (now.equals(before)) {
            return;
        }
        // Adds new nodes before it removes old ones, so that a changed service is never without
        // nodes.
        now.stream().filter(each -> !before.contains(each)).forEach(view::register);
        var kept = keys(now);
        for (var service : before) {
            var gone = service.nodes().stream().filter(node -> !kept.contains(key(service, node)));
            view.deregister(service.withNodes(gone.toList()));
        }
        keys(before).stream().filter(key -> !kept.contains(key)).forEach(owners::remove);
        if (now.isEmpty()) {
            byMember.remove(member);
        } else {
            byMember.put(member, now);
        }
    }

    /** Members whose services should be applied again, because another member is gone. */
    List<String> rivals() {
        return List.copyOf(rivals);
    }

    /** The services of a member. */
    List<Service> of(String member) {
        return byMember.getOrDefault(member, List.of());
    }

    /**
     * Gives shortened services the endpoints that their nodes had before, until the member's new
     * catalog arrives. Otherwise callers would forget its methods each time that it changes its
     * metadata. A new node {@linkplain Service#offers offers} none until then.
     */
    List<Service> withKnownEndpoints(String member, List<Service> shortened) {
        return shortened.stream().map(each -> withEndpointsOf(of(member), each)).toList();
    }

    private static Service withEndpointsOf(List<Service> before, Service now) {
        return before.stream()
                .filter(each -> keys(List.of(each)).equals(keys(List.of(now))))
                .filter(each -> !each.equals(withUnknownEndpoints(each)))
                .findFirst()
                .map(same ->
                        new Service(
                                now.name(),
                                now.version(),
                                now.metadata(),
                                same.endpoints(),
                                now.nodes()))
                .orElseGet(() -> withUnknownEndpoints(now));
    }

    /** A node of an earlier release would refuse a new method, or run another in its place. */
    private static Service withUnknownEndpoints(Service service) {
        return service.withNodes(service.nodes().stream().map(MemberServices::lackingAll).toList());
    }

    private static Node lackingAll(Node node) {
        var metadata = new HashMap<>(node.metadata());
        metadata.put("doudou-lacks", "*");
        return new Node(node.id(), node.address(), metadata);
    }

    /** The address of a member's services; empty when it has none. */
    Optional<String> address(String member) {
        return Offer.address(byMember.getOrDefault(member, List.of()));
    }

    /** The member is dead: callers learn it before its services are removed. */
    void died(String member) {
        for (var service : byMember.getOrDefault(member, List.of())) {
            var dead = service.nodes().stream().map(MemberServices::dead).toList();
            view.register(service.withNodes(dead));
        }
    }

    private static Node dead(Node node) {
        return new Node(node.id(), node.address(), Map.of("status", "dead"));
    }

    /** The service with those nodes that no other member has; empty when there are none. */
    private Optional<Service> own(String member, Service service) {
        var nodes = service.nodes().stream().filter(node -> isOwn(member, service, node)).toList();
        return service.name().isEmpty() || nodes.isEmpty()
                ? Optional.empty()
                : Optional.of(service.withNodes(nodes));
    }

    private boolean isOwn(String member, Service service, Node node) {
        var owner = owners.putIfAbsent(key(service, node), member);
        if (owner != null && !owner.equals(member)) {
            rivals.add(member);
            LOG.log(
                    Level.WARNING,
                    "member {0} claims node {1} of {2}, which belongs to member {3}",
                    member,
                    node.id(),
                    service.name(),
                    owner);
            return false;
        }
        return true;
    }

    private static Set<Key> keys(List<Service> services) {
        var keys = new HashSet<Key>();
        services.forEach(each -> each.nodes().forEach(node -> keys.add(key(each, node))));
        return keys;
    }

    private static Key key(Service service, Node node) {
        return new Key(service.name(), node.id());
    }

    private record Key(String service, String node) {}
}
