package io.doudou.http.client;

import io.doudou.fault.Unreachable;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.registry.Sighting;
import io.doudou.registry.Watch;
import io.doudou.selector.Selection;
import io.doudou.task.Worker;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The nodes of one service, kept up to date by a watch on the registry, which begins with the first
 * call. Thread-safe.
 *
 * <p>Registries cannot tell a crashed node from one that was too busy to send its heartbeat. So
 * when a registry has lost all nodes of the service, the last ones stay for a while, as suspects: a
 * crashed node refuses connections at once, and a busy one responds late.
 */
final class Peers implements AutoCloseable {

    private static final Logger LOG = System.getLogger(Peers.class.getName());

    /** The metadata by which a registry marks a node as suspect. */
    private static final String STATUS = "status";

    private static final String SUSPECT = "suspect";

    /** How long nodes are kept after the registry has lost them. */
    static final Duration LOST_RETENTION = Duration.ofSeconds(10);

    private final String service;
    private final Registry registry;
    private final Selection selection;
    private final Function<Node, Optional<Peer>> connect;
    private final Workers workers;
    private final Ticker ticker;
    private final OtherNames otherNames;

    private volatile @Nullable View view;

    // Guarded by this.
    private @Nullable Watch watch;
    private @Nullable CallFilters observer;
    private @Nullable Worker watchWorker;
    private @Nullable Worker expiryWorker;
    private volatile boolean closed;

    /**
     * Creates the node list without contacting the registry.
     *
     * @param selection whose filter decides which nodes are used
     * @param connect creates the peer of a node; empty when this application cannot call it
     * @param workers run the threads that watch the registry and forget lost nodes
     */
    Peers(
            String service,
            Registry registry,
            Selection selection,
            Function<Node, Optional<Peer>> connect,
            Workers workers,
            Ticker ticker) {
        this.service = service;
        this.registry = registry;
        this.selection = selection;
        this.connect = connect;
        this.workers = workers;
        this.ticker = ticker;
        this.otherNames = new OtherNames(service, registry, ticker);
    }

    /** Tells the recorder of these filters when nodes come and go. */
    synchronized void reportTo(CallFilters filters) {
        observer = filters;
    }

    OtherNames otherNames() {
        return otherNames;
    }

    String service() {
        return service;
    }

    /** The present nodes. The first call asks the registry, and may block. */
    View current() {
        var known = view;
        return known != null ? known : begin();
    }

    /** The present nodes, without waiting for the watch to report them. */
    synchronized View lookUp() {
        var known = current();
        return closed ? known : update(registry.lookup(service));
    }

    private synchronized View begin() {
        var known = view;
        if (known != null) {
            return known;
        }
        if (closed) {
            throw closedFailure();
        }
        // A registry that collects responses may return after the first. With a custom selection,
        // wait for a node that its filter admits; the watch delivers the rest.
        var all =
                selection.equals(Selection.ANY)
                        ? null
                        : registry.lookup(service, versions -> countAdmitted(versions) > 0);
        // Opened before any nodes are kept, so that none are kept without a watch.
        var opened = registry.watch(service);
        try {
            var first = update(all != null ? all : registry.lookup(service));
            watch = opened;
            watchWorker = workers.create("watch-" + service, () -> follow(opened));
            watchWorker.atEnd(opened::close).start();
            return first;
        } catch (RuntimeException unknown) {
            opened.close();
            throw unknown;
        }
    }

    private void follow(Watch opened) throws InterruptedException {
        for (var next = opened.next(); next.isPresent(); next = opened.next()) {
            follow(next.get());
        }
        stopWatching();
    }

    private synchronized void follow(List<Service> versions) {
        update(versions);
        if (watchWorker != null) {
            watchWorker.recovered();
        }
    }

    /** The watch was closed, by this client or with its registry. */
    private synchronized void stopWatching() {
        if (watchWorker != null) {
            watchWorker.close();
        }
    }

    private synchronized View update(List<Service> versions) {
        var before = view == null ? View.EMPTY : view;
        if (view != null && observer != null) {
            observer.recordNodes(before.versions(), versions, registry);
        }
        var peers = new LinkedHashMap<String, Peer>();
        for (var version : versions) {
            version.nodes().stream()
                    .filter(node -> selection.filter().admits(version, node))
                    .forEach(node -> put(peers, node, before));
        }
        if (peers.isEmpty()) {
            keepLost(peers, before, versions);
        } else {
            expiryWorker = closeWorker(expiryWorker);
        }
        return replace(before, peers, versions);
    }

    private View replace(View before, Map<String, Peer> peers, List<Service> versions) {
        var nodes = peers.values().stream().map(Peer::node).toList();
        var now = new View(nodes, Map.copyOf(peers), versions);
        view = now;
        peers.values().forEach(peer -> peer.transport().registered(status(peer.node())));
        var kept = peers.values().stream().map(Peer::transport).collect(Collectors.toSet());
        before.peers().values().stream()
                .filter(peer -> !kept.contains(peer.transport()))
                .forEach(this::end);
        return now;
    }

    /** Keeps nodes that vanished from the registry as suspects, unless it says that they left. */
    private void keepLost(Map<String, Peer> peers, View before, List<Service> versions) {
        var listed =
                versions.stream()
                        .flatMap(version -> version.nodes().stream().map(Node::id))
                        .collect(Collectors.toSet());
        for (var node : before.nodes()) {
            var peer = before.peers().get(node.id());
            if (peer != null
                    && !listed.contains(node.id())
                    && !hasStatus(node, Sighting.Status.LEFT)) {
                peers.put(node.id(), peer.withNode(suspect(node)));
            }
        }
        if (!peers.isEmpty() && expiryWorker == null) {
            expiryWorker = workers.create("lost-" + service, this::forgetLost);
            expiryWorker.start();
        }
    }

    private boolean hasStatus(Node node, Sighting.Status status) {
        return registry.status(service, node.id()).filter(status::equals).isPresent();
    }

    private static Node suspect(Node node) {
        var metadata = new HashMap<>(node.metadata());
        metadata.put(STATUS, SUSPECT);
        return new Node(node.id(), node.address(), metadata);
    }

    private void forgetLost() throws InterruptedException {
        ticker.sleep(LOST_RETENTION);
        synchronized (this) {
            var lost = view;
            if (expiryWorker != null && expiryWorker.isCurrent() && lost != null) {
                expiryWorker = closeWorker(expiryWorker);
                replace(lost, Map.of(), lost.versions());
            }
        }
    }

    private static @Nullable Worker closeWorker(@Nullable Worker worker) {
        if (worker != null) {
            worker.close();
        }
        return null;
    }

    private long countAdmitted(List<Service> versions) {
        return versions.stream()
                .flatMap(version ->
                        version.nodes().stream()
                                .filter(node -> selection.filter().admits(version, node)))
                .count();
    }

    private static Sighting.Status status(Node node) {
        return SUSPECT.equals(node.metadata().get(STATUS))
                ? Sighting.Status.SUSPECT
                : Sighting.Status.ALIVE;
    }

    /** A node that left finishes its calls; one that is dead never will. */
    private void end(Peer gone) {
        var isDead = hasStatus(gone.node(), Sighting.Status.DEAD);
        gone.transport().registered(isDead ? Sighting.Status.DEAD : Sighting.Status.LEFT);
        gone.transport().close();
    }

    private void put(Map<String, Peer> peers, Node node, View before) {
        var known = before.peers().get(node.id());
        if (known != null && known.node().equals(node)) {
            peers.put(node.id(), known);
        } else if (known != null && hasSameEndpoint(known.node(), node)) {
            // Keeps its connections: a registry may change a node's status many times.
            peers.put(node.id(), known.withNode(node));
        } else {
            try {
                connect.apply(node).ifPresent(peer -> peers.put(node.id(), peer));
            } catch (IllegalArgumentException badAddress) {
                LOG.log(
                        Level.WARNING,
                        "node {0} of {1} is left out: {2}",
                        node.id(),
                        service,
                        badAddress.getMessage());
            }
        }
    }

    private static boolean hasSameEndpoint(Node one, Node other) {
        return one.address().equals(other.address())
                && CallProtocols.protocol(one).equals(CallProtocols.protocol(other));
    }

    /** The failure of a call after this client was closed. */
    Unreachable closedFailure() {
        var failure =
                new Unreachable(
                        "the client of "
                                + service
                                + " was closed because its application is stopping");
        failure.initOrigin(service, "");
        return failure;
    }

    /** Whether this client was closed, as it is when its application stops. */
    boolean isClosed() {
        return closed;
    }

    /** Closes connections that were not used for a while. */
    void closeIdle() {
        var known = view;
        if (known != null) {
            known.peers().values().forEach(peer -> peer.transport().closeIdle());
        }
    }

    /** Ends the watch, and closes unused connections. A second call does nothing. */
    @Override
    public synchronized void close() {
        closed = true;
        expiryWorker = closeWorker(expiryWorker);
        if (watch != null) {
            watch.close();
        }
        var known = view;
        if (known != null) {
            new ArrayList<>(known.peers().values()).forEach(peer -> peer.transport().close());
        }
    }

    /**
     * The nodes at one moment.
     *
     * @param nodes in the order of the registry
     * @param peers the same by node id
     * @param versions as the registry has them, including nodes that may not be chosen
     */
    record View(List<Node> nodes, Map<String, Peer> peers, List<Service> versions) {
        static final View EMPTY = new View(List.of(), Map.of(), List.of());

        /** How many nodes the registry has. */
        int known() {
            return versions.stream().mapToInt(version -> version.nodes().size()).sum();
        }
    }
}
