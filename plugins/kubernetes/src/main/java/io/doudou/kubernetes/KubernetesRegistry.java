package io.doudou.kubernetes;

import io.doudou.api.Api;
import io.doudou.fault.Unreachable;
import io.doudou.option.Settings;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.registry.SnapshotWatch;
import io.doudou.registry.Watch;
import io.doudou.task.WorkerStatus;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * A read-only registry that finds the pods of Kubernetes Services in one namespace. Thread-safe.
 *
 * <p>All services are loaded at first use and then watched, so later look-ups send no request.
 * Kubernetes maintains the pods of a Service, so registering a node here changes nothing.
 */
@Api
public final class KubernetesRegistry implements Registry {

    private static final Logger LOG = System.getLogger(KubernetesRegistry.class.getName());

    /** How long a starting program may be unlisted before a warning is logged. */
    private static final Duration MISSING_MAX = Duration.ofMinutes(1);

    private static final int NAME_CHARS_MAX = 50;

    /** A Service and its namespace, as in DNS; not a package with a version, as in gRPC. */
    private static final Pattern QUALIFIED =
            Pattern.compile("[a-z0-9-]+\\.(?!v[0-9])[a-z0-9-]+(\\.svc(\\..*)?)?");

    private final ApiServer server;
    private final Workers workers;
    private final SliceFollower follower;
    private final PortChoice ports;
    private final String path;
    private final Ticker ticker;

    /** Services that have nodes. Changed only under the lock. */
    private final Map<String, List<Service>> known = new ConcurrentHashMap<>();

    // Guarded by this.
    private final Map<String, Map<String, Slice>> slices = new HashMap<>();
    private final Map<String, Set<SnapshotWatch>> watches = new HashMap<>();

    /** When this program began to offer a service that Kubernetes has not listed so far. */
    private final Map<String, Long> awaitedNanos = new HashMap<>();

    private boolean isListed;

    private volatile boolean closed;

    /**
     * Creates a registry that sends no request before its first use.
     *
     * @param settings the options of {@link KubernetesOptions}
     * @throws IllegalArgumentException outside of a pod, when no API server is configured
     */
    public KubernetesRegistry(Settings settings, Ticker ticker) {
        this.server = new ApiServer(settings);
        this.workers = new Workers(ticker);
        this.follower = new SliceFollower(server, new View(), ticker, workers);
        this.ticker = ticker;
        this.ports = new PortChoice(settings);
        this.path = settings.get(KubernetesOptions.PATH);
    }

    /**
     * {@inheritDoc}
     *
     * <p>Kubernetes maintains the pods of a Service; this only starts the watch.
     */
    @Override
    public void register(Service service) {
        requireOpen();
        if (service.nodes().isEmpty()) {
            throw new IllegalArgumentException("service " + service.name() + " has no node");
        }
        expectListed(service.name());
        follower.begin();
    }

    private synchronized void expectListed(String name) {
        awaitedNanos.putIfAbsent(name, ticker.nanos());
    }

    /** Warns when Kubernetes does not list this program's own service. */
    private synchronized void checkOwn() {
        awaitedNanos.keySet().removeIf(name -> !found(name).isEmpty());
        var late = new TreeSet<String>();
        awaitedNanos.forEach((name, since) -> {
            if (ticker.nanos() - since > MISSING_MAX.toNanos()) {
                late.add(name);
            }
        });
        awaitedNanos.keySet().removeAll(late);
        for (var name : late) {
            LOG.log(
                    Level.WARNING,
                    "this program offers {0}, but Kubernetes lists no pods of a Service with that"
                            + " name, so others do not find it",
                    name);
        }
    }

    /** Does nothing: Kubernetes removes the pods. */
    @Override
    public void deregister(Service service) {
        requireOpen();
    }

    /**
     * {@inheritDoc}
     *
     * @throws io.doudou.fault.Unreachable when nothing is cached yet, and the API server does not
     *     respond or refuses; or for an unknown name such as {@code billing.pay}, which seems to
     *     name another namespace
     */
    @Override
    public List<Service> lookup(String name) {
        requireOpen();
        follower.ensureLoaded();
        var found = found(name);
        if (found.isEmpty() && QUALIFIED.matcher(name).matches() && !isExpected(name)) {
            throw new Unreachable(
                    "Kubernetes has no Service %s, and %s is not looked up in another namespace; to call one there, set %s=http://%2$s:PORT, or %s"
                            .formatted(
                                    serviceName(name),
                                    name,
                                    Registry.addressKey(name),
                                    KubernetesOptions.NAMESPACE.key()));
        }
        return found;
    }

    /** Whether the Service exists without ready pods, or is this program's own. */
    private synchronized boolean isExpected(String name) {
        return slices.containsKey(serviceName(name)) || awaitedNanos.containsKey(name);
    }

    /** The nodes of the Service with this name, else of the one that is named after it. */
    private List<Service> found(String name) {
        var exact = known.get(name);
        return exact != null
                ? exact
                : known.getOrDefault(serviceName(name), List.of()).stream()
                        .map(service -> Service.of(name, service.nodes()))
                        .toList();
    }

    /** The name that {@code doudou svc push} gives the Service: order-svc for order_svc. */
    private static String serviceName(String name) {
        var label = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        return label.substring(0, Math.min(label.length(), NAME_CHARS_MAX))
                .replaceAll("^[^a-z]+|-+$", "");
    }

    /** {@inheritDoc} Fails as {@link #lookup} does. */
    @Override
    public List<String> list() {
        requireOpen();
        follower.ensureLoaded();
        return List.copyOf(new TreeSet<>(known.keySet()));
    }

    @Override
    public synchronized Watch watch(String name) {
        requireOpen();
        var watch = new SnapshotWatch(ended -> forget(name, ended));
        watches.computeIfAbsent(name, first -> new HashSet<>()).add(watch);
        if (isListed) {
            watch.offer(found(name));
        }
        follower.begin();
        return watch;
    }

    private synchronized void forget(String name, SnapshotWatch ended) {
        var others = watches.get(name);
        if (others != null && others.remove(ended) && others.isEmpty()) {
            watches.remove(name);
        }
    }

    /** Groups the slices by service. */
    private final class View implements SliceFollower.View {

        @Override
        public void replaced(List<Slice> all) {
            synchronized (KubernetesRegistry.this) {
                var changed = new TreeSet<>(slices.keySet());
                changed.addAll(watches.keySet());
                slices.clear();
                isListed = true;
                for (var slice : all) {
                    slicesOf(slice).put(slice.name(), slice);
                    changed.add(slice.service());
                }
                // All nodes first, so that no watch sees a service without those of its other name.
                changed.forEach(KubernetesRegistry.this::store);
                changed.forEach(KubernetesRegistry.this::offer);
            }
        }

        @Override
        public void changed(Slice slice) {
            synchronized (KubernetesRegistry.this) {
                slicesOf(slice).put(slice.name(), slice);
                update(slice.service());
            }
        }

        @Override
        public void removed(Slice slice) {
            synchronized (KubernetesRegistry.this) {
                slicesOf(slice).remove(slice.name());
                update(slice.service());
            }
        }

        @Override
        public void beforeWatch() {
            checkOwn();
        }

        private Map<String, Slice> slicesOf(Slice slice) {
            return slices.computeIfAbsent(slice.service(), first -> new TreeMap<>());
        }
    }

    private void update(String name) {
        store(name);
        offer(name);
    }

    private void store(String name) {
        var nodes = nodes(name);
        if (nodes.isEmpty() || name.isEmpty()) {
            known.remove(name);
        } else {
            known.put(name, List.of(Service.of(name, nodes)));
        }
    }

    private void offer(String name) {
        watches.forEach((watched, all) -> {
            if (watched.equals(name) || serviceName(watched).equals(name)) {
                var now = found(watched);
                all.forEach(watch -> watch.offer(now));
            }
        });
    }

    /** Deduplicates pods: one may be in two slices while it moves, or for IPv4 and IPv6. */
    private List<Node> nodes(String name) {
        var all = slices.getOrDefault(name, Map.of());
        if (all.isEmpty()) {
            slices.remove(name);
        }
        var root = path.replace("{service}", name);
        var byId = new TreeMap<String, Node>();
        all.values().stream()
                .sorted(Comparator.comparing(Slice::addressType))
                .flatMap(slice ->
                        ports.of(slice, all.values()).stream()
                                .flatMap(port -> slice.nodes(port, root).stream()))
                .forEach(node -> byId.putIfAbsent(node.id(), node));
        return List.copyOf(byId.values());
    }

    @Override
    public List<WorkerStatus> workers() {
        return workers.statuses();
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            watches.values().forEach(each -> each.forEach(SnapshotWatch::end));
            watches.clear();
        }
        follower.close();
        workers.close();
        server.close();
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("the registry is closed");
        }
    }
}
