package io.doudou.etcd;

import io.doudou.codec.JsonWriter;
import io.doudou.registry.LeasedRegistry;
import io.doudou.registry.MicroForm;
import io.doudou.registry.MicroJson;
import io.doudou.registry.Service;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Reads the nodes of services, and <a
 * href="https://etcd.io/docs/v3.4/learning/api/#watch-api">watches</a> for changes after the
 * revision that was read. Thread-safe.
 */
final class WatchedKeys implements LeasedRegistry.Reader {

    /**
     * How long one watch lasts. Then everything is read again, because a watch may not report that
     * its member's machine has vanished, or that the revision was compacted.
     */
    private static final Duration WATCH_DURATION = Duration.ofSeconds(30);

    private final EtcdGateway gateway;

    WatchedKeys(EtcdGateway gateway) {
        this.gateway = gateway;
    }

    /** All services below a prefix by their keys, and the revision at which they were read. */
    private record Found(TreeMap<String, Service> byKey, long revision) {}

    @Override
    public List<Service> read(String name) {
        return nodes(name, find(Keys.ofService(name)));
    }

    /** Filters by name, because names that differ only in a slash map to the same keys. */
    private static List<Service> nodes(String name, Found found) {
        return MicroForm.restored(
                found.byKey().values().stream()
                        .filter(service -> service.name().equals(name))
                        .toList());
    }

    @Override
    public List<String> names() {
        return find(Keys.PREFIX).byKey().values().stream()
                .map(Service::name)
                .distinct()
                .sorted()
                .toList();
    }

    /** Any member may respond, also while there is no leader. */
    private Found find(String prefix) {
        var reply =
                gateway.call(
                                "kv/range",
                                out -> {
                                    Keys.writePrefix(out, prefix);
                                    out.name("serializable");
                                    out.value(true);
                                })
                        .orElseThrow();
        var found = new TreeMap<String, Service>();
        reply.entries().forEach(entry -> put(found, entry));
        return new Found(found, reply.revision());
    }

    /** Skips values that are not services. */
    private static void put(Map<String, Service> found, GatewayReply.Entry entry) {
        MicroJson.read(entry.value())
                .filter(service -> !service.nodes().isEmpty())
                .ifPresentOrElse(
                        service -> found.put(entry.key(), service),
                        () -> found.remove(entry.key()));
    }

    @Override
    public void follow(String service, Consumer<List<Service>> nodes) {
        var prefix = Keys.ofService(service);
        var found = find(prefix);
        nodes.accept(nodes(service, found));
        gateway.watch(
                out -> writeWatch(out, prefix, found.revision() + 1),
                WATCH_DURATION,
                line -> {
                    if (applyEvents(found.byKey(), line)) {
                        nodes.accept(nodes(service, found));
                    }
                });
    }

    private static void writeWatch(JsonWriter out, String prefix, long revision) {
        out.name("create_request");
        out.beginObject();
        Keys.writePrefix(out, prefix);
        out.name("start_revision");
        out.quoted(revision);
        out.endObject();
    }

    /** Applies the events of a line; returns whether there was a change. */
    private static boolean applyEvents(Map<String, Service> found, GatewayReply line) {
        for (var event : line.events()) {
            if (event.isDelete()) {
                found.remove(event.entry().key());
            } else {
                put(found, event.entry());
            }
        }
        return !line.events().isEmpty();
    }
}
