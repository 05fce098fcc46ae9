package io.doudou.gateway.routing;

import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.registry.Sighting;
import io.doudou.registry.SnapshotWatch;
import io.doudou.registry.Watch;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A read-only registry of the nodes that the gateway calls. Never blocks; thread-safe. */
final class RoutedNodes implements Registry {

    private final Registry source;
    private volatile Map<String, List<Service>> services = Map.of();

    // Guarded by this.
    private final Map<SnapshotWatch, String> watches = new HashMap<>();

    /**
     * @param source tells the status of nodes
     */
    RoutedNodes(Registry source) {
        this.source = source;
    }

    synchronized void update(Map<String, Members.Group> groups) {
        var now = new TreeMap<String, List<Service>>();
        groups.forEach((name, group) -> {
            var nodes = group.members().stream().map(Member::node).toList();
            if (!nodes.isEmpty()) {
                now.put(name, List.of(Service.of(name, nodes)));
            }
        });
        services = now;
        watches.forEach((watch, name) -> watch.offer(lookup(name)));
    }

    @Override
    public List<Service> lookup(String name) {
        return services.getOrDefault(name, List.of());
    }

    @Override
    public List<String> list() {
        return List.copyOf(services.keySet());
    }

    @Override
    public synchronized Watch watch(String name) {
        var watch = new SnapshotWatch(this::forget);
        watches.put(watch, name);
        watch.offer(lookup(name));
        return watch;
    }

    private synchronized void forget(SnapshotWatch watch) {
        watches.remove(watch);
    }

    @Override
    public Optional<Sighting.Status> status(String service, String node) {
        return source.status(service, node);
    }

    @Override
    public void register(Service service) {
        throw new UnsupportedOperationException("the nodes of a gateway are read-only");
    }

    @Override
    public void deregister(Service service) {
        throw new UnsupportedOperationException("the nodes of a gateway are read-only");
    }

    @Override
    public synchronized void close() {
        watches.keySet().forEach(SnapshotWatch::end);
        watches.clear();
    }
}
