package io.doudou.registry;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The in-memory registry. One lock guards everything; no thread blocks while holding it.
 *
 * <p>A node that is registered with the {@code status} {@code dead} is no longer listed, and {@link
 * #status} returns that: so a registry that copies another system into this one can pass on why a
 * node is gone.
 */
final class MemoryRegistry implements Registry {

    /** The most former nodes whose status is remembered; the oldest are forgotten first. */
    private static final int GONE_MAX = 1000;

    private static final String STATUS = "status";

    /** Registered nodes: by the service's name, then by the node's id, in order of arrival. */
    private final Map<String, Map<String, NodeRegistration>> registrations = new TreeMap<>();

    /** The status of former nodes, in order of removal. */
    private final LinkedHashMap<ServiceNodeKey, Sighting.Status> gone = new LinkedHashMap<>();

    private final Map<String, Set<SnapshotWatch>> watches = new TreeMap<>();
    private boolean closed;

    @Override
    public synchronized void register(Service service) {
        requireOpen();
        if (service.nodes().isEmpty()) {
            throw new IllegalArgumentException("service " + service.name() + " has no node");
        }
        var nodes = registrations.computeIfAbsent(service.name(), name -> new LinkedHashMap<>());
        for (var node : service.nodes()) {
            nodes.put(node.id(), new NodeRegistration(service, node));
            gone.remove(new ServiceNodeKey(service.name(), node.id()));
        }
        notifyWatches(service.name());
    }

    @Override
    public synchronized void deregister(Service service) {
        requireOpen();
        var nodes = registrations.get(service.name());
        if (nodes != null) {
            service.nodes().forEach(node -> forget(service.name(), nodes.remove(node.id())));
            if (nodes.isEmpty()) {
                registrations.remove(service.name());
            }
            notifyWatches(service.name());
        }
    }

    private void forget(String service, @Nullable NodeRegistration ended) {
        if (ended != null) {
            var isDead = ended.status() == Sighting.Status.DEAD;
            gone.putLast(
                    new ServiceNodeKey(service, ended.node.id()),
                    isDead ? Sighting.Status.DEAD : Sighting.Status.LEFT);
            if (gone.size() > GONE_MAX) {
                gone.pollFirstEntry();
            }
        }
    }

    @Override
    public synchronized Optional<Sighting.Status> status(String service, String node) {
        var known = registrations.getOrDefault(service, Map.of()).get(node);
        return known != null
                ? Optional.of(known.status())
                : Optional.ofNullable(gone.get(new ServiceNodeKey(service, node)));
    }

    @Override
    public synchronized List<Service> lookup(String name) {
        requireOpen();
        return snapshot(name);
    }

    @Override
    public synchronized List<String> list() {
        requireOpen();
        return registrations.entrySet().stream()
                .filter(nodes ->
                        nodes.getValue().values().stream().anyMatch(NodeRegistration::isListed))
                .map(Map.Entry::getKey)
                .toList();
    }

    @Override
    public synchronized Watch watch(String name) {
        requireOpen();
        var watch = new SnapshotWatch(ended -> forget(name, ended));
        watches.computeIfAbsent(name, key -> new HashSet<>()).add(watch);
        watch.offer(snapshot(name));
        return watch;
    }

    @Override
    public synchronized void close() {
        closed = true;
        watches.values().forEach(all -> all.forEach(SnapshotWatch::end));
        watches.clear();
        registrations.clear();
    }

    private synchronized void forget(String name, SnapshotWatch watch) {
        var all = watches.get(name);
        if (all != null && all.remove(watch) && all.isEmpty()) {
            watches.remove(name);
        }
    }

    private void notifyWatches(String name) {
        var watching = watches.get(name);
        if (watching != null) {
            var snapshot = snapshot(name);
            watching.forEach(watch -> watch.offer(snapshot));
        }
    }

    /** The nodes by version; the node that joined last determines the service's metadata. */
    private List<Service> snapshot(String name) {
        var versions = new LinkedHashMap<String, List<Service>>();
        for (var each : registrations.getOrDefault(name, Map.of()).values()) {
            if (each.isListed()) {
                versions.computeIfAbsent(each.service.version(), _ -> new ArrayList<>())
                        .add(each.service.withNodes(List.of(each.node)));
            }
        }
        return versions.values().stream().map(all -> all.getLast().withNodesOf(all)).toList();
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("the registry is closed");
        }
    }

    private record NodeRegistration(Service service, Node node) {
        boolean isListed() {
            return status() != Sighting.Status.DEAD;
        }

        Sighting.Status status() {
            return switch (node.metadata().getOrDefault(STATUS, "")) {
                case "dead" -> Sighting.Status.DEAD;
                case "suspect" -> Sighting.Status.SUSPECT;
                default -> Sighting.Status.ALIVE;
            };
        }
    }

    private record ServiceNodeKey(String service, String node) {}
}
