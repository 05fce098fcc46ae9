package io.doudou.redis;

import io.doudou.redis.list.Entry;
import io.doudou.redis.list.Listing;
import io.doudou.redis.list.UniqueName;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;

import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Updates a registry from the list: registers new nodes and deregisters those that are gone. Not
 * thread-safe.
 */
final class RegistryUpdates {

    /** The time that nodes get to register again after the server lost its data. */
    private static final long GRACE_NANOS = Duration.ofSeconds(5).toNanos();

    private final Registry view;

    /** The service of each entry; empty when the entry has no address that can be called. */
    private Map<Entry, Optional<Service>> read = new HashMap<>();

    private Map<NodeKey, Service> registered = new LinkedHashMap<>();

    /** Nodes that were listed before the server was unreachable, and not since. */
    private Map<NodeKey, Service> missing = new LinkedHashMap<>();

    private int recoveries;
    private long graceEndNanos;
    private volatile int invalid;

    RegistryUpdates(Registry view) {
        this.view = view;
    }

    /** The number of entries without a callable address. */
    int invalidEntries() {
        return invalid;
    }

    void apply(Listing listing) {
        var nextRead = new HashMap<Entry, Optional<Service>>();
        var next = new LinkedHashMap<NodeKey, Service>();
        for (var entry : listing.entries().values()) {
            var known = read.computeIfAbsent(entry, RegistryUpdates::read);
            nextRead.put(entry, known);
            // When a node has several entries, the latest one has its present
            // address.
            known.ifPresent(each -> next.put(NodeKey.of(each), each));
        }
        keepMissing(listing, next);
        change(registered, next);
        invalid = (int) nextRead.values().stream().filter(Optional::isEmpty).count();
        read = nextRead;
        registered = next;
    }

    /** Keeps missing nodes for a grace period after an outage, which may have lost the list. */
    private void keepMissing(Listing listing, Map<NodeKey, Service> next) {
        if (listing.recoveries() != recoveries) {
            recoveries = listing.recoveries();
            graceEndNanos = listing.readNanos() + GRACE_NANOS;
            missing = new LinkedHashMap<>(registered);
        }
        missing.keySet().removeAll(next.keySet());
        if (listing.readNanos() - graceEndNanos >= 0) {
            missing.clear();
        }
        next.putAll(missing);
    }

    private void change(Map<NodeKey, Service> before, Map<NodeKey, Service> after) {
        before.forEach((key, service) -> {
            if (!after.containsKey(key)) {
                view.deregister(service);
            }
        });
        after.forEach((key, service) -> {
            if (!service.equals(before.get(key))) {
                view.register(service);
            }
        });
    }

    /** The service of an entry. A program of gosd has no details; its unique name is its id. */
    private static Optional<Service> read(Entry entry) {
        var name = UniqueName.service(entry.field());
        var details = Details.parse(entry.details());
        // Doudou programs may have no base URL: then the details say how to call them.
        if (name.isBlank() || (details.isEmpty() && !isBaseUrl(entry.url()))) {
            return Optional.empty();
        }
        var address = entry.url().replaceFirst("/+$", "");
        return Optional.of(
                details.map(known -> known.service(name, entry.url()))
                        .orElseGet(() -> foreign(name, entry.field(), address)));
    }

    private static Service foreign(String name, String id, String address) {
        return Service.of(name, List.of(new Node(id, address, Map.of())));
    }

    /** Programs that only call others register {@code http://localhost:fake}, which has no host. */
    private static boolean isBaseUrl(String url) {
        try {
            var uri = new URI(url);
            return uri.getScheme() != null && uri.getHost() != null;
        } catch (URISyntaxException invalid) {
            return false;
        }
    }

    private record NodeKey(String service, String id) {
        static NodeKey of(Service service) {
            return new NodeKey(service.name(), service.nodes().getFirst().id());
        }
    }
}
