package io.doudou.etcd;

import io.doudou.codec.JsonWriter;
import io.doudou.registry.LeasedRegistry;
import io.doudou.registry.MicroForm;
import io.doudou.registry.MicroJson;
import io.doudou.registry.Service;
import io.doudou.warning.WarnOnce;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    private static final Logger LOG = System.getLogger(WatchedKeys.class.getName());

    private final EtcdGateway gateway;
    private final WarnOnce warning = new WarnOnce();

    WatchedKeys(EtcdGateway gateway) {
        this.gateway = gateway;
    }

    /** The nodes of one service by their keys, from all prefixes that this user may read. */
    private static final class Found {
        private final String name;
        private final Map<String, Service> byKey = new TreeMap<>();

        /** The revision at which each prefix was read. */
        private final Map<String, Long> revisions = new LinkedHashMap<>();

        Found(String name) {
            this.name = name;
        }

        void add(String prefix, GatewayReply range) {
            revisions.put(prefix, range.revision());
            range.entries().forEach(this::put);
        }

        /** Skips values that are not services. */
        private void put(GatewayReply.Entry entry) {
            var service =
                    entry.key().startsWith(Keys.PREFIX)
                            ? ofGoMicro(entry)
                            : GoDoudouKeys.read(name, entry);
            byKey.compute(entry.key(), (_, _) -> service.orElse(null));
        }

        /** Applies the events of a line, and reports a change. Each prefix has its own thread. */
        synchronized void apply(GatewayReply line, Consumer<List<Service>> changed) {
            for (var event : line.events()) {
                if (event.isDelete()) {
                    byKey.remove(event.entry().key());
                } else {
                    put(event.entry());
                }
            }
            if (!line.events().isEmpty()) {
                changed.accept(nodes());
            }
        }

        /** Filters by name, because names that differ only in a slash map to the same keys. */
        List<Service> nodes() {
            return MicroForm.restored(
                    byKey.values().stream().filter(each -> each.name().equals(name)).toList());
        }
    }

    private static Optional<Service> ofGoMicro(GatewayReply.Entry entry) {
        return MicroJson.read(entry.value()).filter(service -> !service.nodes().isEmpty());
    }

    @Override
    public List<Service> read(String name) {
        return find(name).nodes();
    }

    private Found find(String name) {
        var found = new Found(name);
        found.add(Keys.ofService(name), range(Keys.ofService(name)));
        var prefix = GoDoudouKeys.ofService(name);
        try {
            found.add(prefix, range(prefix));
        } catch (IllegalArgumentException refused) {
            if (found.byKey.isEmpty()) {
                report(name, refused);
            }
        }
        return found;
    }

    /** Only users who call go-doudou need the right to read its keys. */
    private void report(String name, IllegalArgumentException refused) {
        if (GoDoudouKeys.hasSuffix(name)) {
            throw refused;
        }
        if (warning.isDue()) {
            LOG.log(
                    Level.INFO,
                    "{0} has no node; if it is a service of go-doudou: {1}",
                    name,
                    refused.getMessage());
        }
    }

    @Override
    public List<String> names() {
        return range(Keys.PREFIX).entries().stream()
                .flatMap(entry -> ofGoMicro(entry).stream())
                .map(Service::name)
                .distinct()
                .sorted()
                .toList();
    }

    /** Any member may respond, also while there is no leader. */
    private GatewayReply range(String prefix) {
        return gateway.callNeeding(
                        "read " + prefix,
                        "kv/range",
                        out -> {
                            Keys.writePrefix(out, prefix);
                            out.name("serializable");
                            out.value(true);
                        })
                .orElseThrow();
    }

    @Override
    public void follow(String service, Consumer<List<Service>> nodes) {
        var found = find(service);
        nodes.accept(found.nodes());
        var watches = new ArrayList<Consumer<JsonWriter>>();
        found.revisions.forEach(
                (prefix, revision) -> watches.add(out -> writeWatch(out, prefix, revision + 1)));
        gateway.watch(watches, WATCH_DURATION, line -> found.apply(line, nodes));
    }

    private static void writeWatch(JsonWriter out, String prefix, long revision) {
        out.name("create_request");
        out.beginObject();
        Keys.writePrefix(out, prefix);
        out.name("start_revision");
        out.quoted(revision);
        out.endObject();
    }
}
