package io.doudou.management.recording;

import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.registry.Sighting;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The latest changes of the nodes that this one calls. Its clients watch them anyway, so no
 * registry is asked. Thread-safe.
 */
final class NodeChanges {

    private static final int CHANGES_MAX = 512;

    // Guarded by this.
    private final ArrayDeque<NodeChange> changes = new ArrayDeque<>();

    private record Listed(String service, String version, String id, String address) {}

    void note(List<Service> before, List<Service> now, Registry registry, long timeMicros) {
        var earlier = listed(before);
        var present = listed(now);
        // Gossip may tell the version of a node later, which is no departure.
        var staying =
                present.stream()
                        .map(node -> List.of(node.id(), node.address()))
                        .collect(Collectors.toSet());
        earlier.stream()
                .filter(node -> !staying.contains(List.of(node.id(), node.address())))
                .forEach(node -> add(node, end(node, registry), timeMicros));
        present.stream()
                .filter(node -> !earlier.contains(node))
                .forEach(node -> add(node, NodeChange.Kind.JOINED, timeMicros));
    }

    private static Set<Listed> listed(List<Service> versions) {
        var all = new HashSet<Listed>();
        for (var version : versions) {
            for (var node : version.nodes()) {
                all.add(new Listed(version.name(), version.version(), node.id(), node.address()));
            }
        }
        return all;
    }

    private static NodeChange.Kind end(Listed node, Registry registry) {
        return switch (registry.status(node.service(), node.id()).orElse(Sighting.Status.SUSPECT)) {
            case DEAD -> NodeChange.Kind.DIED;
            case LEFT -> NodeChange.Kind.STOPPED;
            case ALIVE, SUSPECT -> NodeChange.Kind.LEFT;
        };
    }

    private synchronized void add(Listed node, NodeChange.Kind kind, long timeMicros) {
        if (changes.size() == CHANGES_MAX) {
            changes.remove();
        }
        changes.add(
                new NodeChange(
                        timeMicros,
                        kind,
                        Texts.name(node.service()),
                        Texts.origin(node.address()),
                        Texts.name(node.version())));
    }

    synchronized List<NodeChange> of(String service) {
        return changes.stream().filter(each -> each.service().equals(service)).toList();
    }
}
