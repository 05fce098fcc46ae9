package io.doudou.gossip.discovery;

import io.doudou.api.Api;
import io.doudou.gossip.Cluster;
import io.doudou.gossip.GossipOptions;
import io.doudou.gossip.Member;
import io.doudou.gossip.MemberEvent;
import io.doudou.gossip.wire.Bytes;
import io.doudou.gossip.wire.Status;
import io.doudou.option.Settings;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Roster;
import io.doudou.registry.Service;
import io.doudou.registry.Sighting;
import io.doudou.registry.Watch;
import io.doudou.task.WorkerStatus;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/*
 * How services are announced
 * ==========================
 *
 * Each member of the cluster has at most 512 bytes of metadata. Ours are the JSON object of go-doudou,
 * whose eight keys give one service and its base URL to go-doudou's nodes. Our own nodes read more from
 * its free part: all services of the member, with versions and node metadata. Endpoints rarely fit; then
 * the metadata have a revision, and the complete offer is sent as user state in exchanges. It is
 * accepted only with that revision. A node that lacks it asks the member at once, because exchanges are
 * rare.
 *
 * The offers of all members are copied to a registry in memory, which serves look-ups and watches, so
 * these wait for the network only at the first use, which joins the cluster.
 *
 * Callers, the listener of the cluster and the reader of user state share one lock, this object.
 * The event loop of the cluster never takes the lock, because a caller that holds it may wait for the
 * loop.
 */
/**
 * A registry without a server: services are announced by gossip. Thread-safe.
 *
 * <p>This node joins the cluster with the first use. When the last service is deregistered it
 * leaves, so that callers choose other nodes, and {@link #deregister} then waits as {@link
 * Cluster#leave} does; this node still sees the others until it is closed.
 */
@Api
public final class GossipRegistry implements Registry {

    /** The most requests for offers in a second; the rest arrives with the next exchange. */
    private static final int REQUESTS_PER_SECOND = 10;

    /** The most responses to such requests in a second. */
    private static final int RESPONSES_PER_SECOND = 50;

    /** For one catalog; after these, it comes with a periodic exchange. */
    private static final int REQUESTS_MAX = 30;

    private static final DateTimeFormatter SECONDS =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ssXXX").withZone(ZoneOffset.UTC);

    private final Settings settings;
    private final InstantSource clock;
    private final Registry view = Registry.inMemory();
    private final Workers workers = new Workers(Ticker.system());
    private final OfferExchange exchange = new OfferExchange(this::received, workers);

    /** Keeps a registration from overtaking the leave of a deregistration. Taken before this. */
    private final Object registering = new Object();

    // All fields below are guarded by this.
    private final MemberServices services = new MemberServices(view);
    private final Catalogs catalogs = new Catalogs();
    private final Map<String, KnownPeer> members = new HashMap<>();
    private final PermitsPerSecond requestLimit;
    private final PermitsPerSecond responseLimit;
    // Written under the lock. Worker status is read without it, because startup holds it for long.
    private volatile @Nullable Joined joined;
    private boolean isReachChecked;
    private long revision;
    private boolean closed;

    /**
     * Creates a registry that joins its cluster at the first use.
     *
     * @param settings the options of {@link GossipOptions}
     */
    public GossipRegistry(Settings settings, InstantSource clock) {
        this.settings = settings;
        this.clock = clock;
        this.revision = clock.millis();
        this.requestLimit = new PermitsPerSecond(REQUESTS_PER_SECOND, clock);
        this.responseLimit = new PermitsPerSecond(RESPONSES_PER_SECOND, clock);
    }

    @Override
    public void register(Service service) {
        synchronized (registering) {
            add(service);
        }
    }

    private synchronized void add(Service service) {
        requireOpen();
        if (service.nodes().isEmpty()) {
            throw new IllegalArgumentException("service " + service.name() + " has no node");
        }
        var current = joined();
        current.offer().add(service, ++revision);
        current.cluster().rejoin();
        announce(current);
        scheduleReachCheck(current);
    }

    @Override
    public void deregister(Service service) {
        // Leaves without the main lock, because that takes time and look-ups must continue.
        synchronized (registering) {
            remove(service).ifPresent(Cluster::leave);
        }
    }

    /** The cluster to leave, if this was the last service. */
    private synchronized Optional<Cluster> remove(Service service) {
        requireOpen();
        var current = joined;
        if (current == null || current.offer().services().isEmpty()) {
            return Optional.empty();
        }
        current.offer().remove(service, ++revision);
        announce(current);
        return current.offer().services().isEmpty()
                ? Optional.of(current.cluster())
                : Optional.empty();
    }

    @Override
    public List<Service> lookup(String name) {
        join();
        return view.lookup(name);
    }

    @Override
    public List<String> list() {
        join();
        return view.list();
    }

    @Override
    public Watch watch(String name) {
        join();
        return view.watch(name);
    }

    @Override
    public Optional<Sighting.Status> status(String service, String node) {
        return view.status(service, node);
    }

    @Override
    public Optional<String> host() {
        return Optional.of(join().host());
    }

    @Override
    public Optional<String> rejection() {
        var current = joined;
        return current == null ? Optional.empty() : current.cluster().rejection();
    }

    @Override
    public List<WorkerStatus> workers() {
        var current = joined;
        var all = new ArrayList<>(workers.statuses());
        if (current != null) {
            all.addAll(current.cluster().workers());
        }
        return all;
    }

    @Override
    public Roster roster() {
        return new ClusterRoster(join(), this::servicesOf);
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            view.close();
            exchange.close();
            if (joined != null) {
                joined.cluster().close();
            }
        }
    }

    private synchronized List<Service> servicesOf(String member) {
        return services.of(member);
    }

    synchronized Cluster join() {
        return joined().cluster();
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("the registry is closed");
        }
    }

    private Joined joined() {
        requireOpen();
        if (joined == null) {
            var meta = emptyMeta();
            var cluster =
                    Cluster.with(settings)
                            .meta(Bytes.of(meta.json("")))
                            .application(exchange)
                            .start();
            joined = new Joined(cluster, new LocalOffer(host(cluster.self()), meta));
            // The next look-up finds the present members with all their services, even if the
            // first event is late.
            exchange.start(state -> apply(Catalogs.read(state)));
            cluster.members().forEach(member -> changed(new MemberEvent.MemberJoined(member)));
            cluster.watch(this::changed);
        }
        return joined;
    }

    private NodeMeta emptyMeta() {
        var now = SECONDS.format(clock.instant().truncatedTo(ChronoUnit.SECONDS));
        int weight = settings.get(GossipOptions.WEIGHT);
        // Nodes without a weight have the weight 1.
        return new NodeMeta("", "", 0, now, Build.current(), weight == 1 ? 0 : weight, Offer.NONE);
    }

    /** Announces the services of this member, and makes them visible in this process at once. */
    private void announce(Joined current) {
        var self = current.cluster().self().name();
        var meta = current.offer().meta();
        if (meta.offer().isComplete()) {
            catalogs.forget(self);
        } else {
            catalogs.put(self, meta.offer().revision(), current.offer().services());
        }
        exchange.setLocalState(catalogs.state(self));
        services.replace(self, decorated(current.offer().services(), meta, false));
        current.cluster().updateMeta(Bytes.of(current.offer().json()));
    }

    private synchronized void changed(MemberEvent event) {
        var current = joined;
        var member = event.member();
        if (closed || current == null || member.name().equals(current.cluster().self().name())) {
            return;
        }
        if (member.isPresent()) {
            var meta = NodeMeta.read(member.meta().toArray(), host(member));
            meta.ifPresentOrElse(
                    known -> updatePeer(current, new KnownPeer(member, known)),
                    () -> forget(current, member.name()));
        } else {
            forget(current, member.name());
            if (member.status() == Status.DEAD) {
                services.died(member.name());
            }
        }
        updateView(member.name());
        if (!member.isPresent()) {
            services.rivals().forEach(this::updateView);
        }
    }

    private void forget(Joined current, String member) {
        members.remove(member);
        if (catalogs.forget(member)) {
            exchange.setLocalState(catalogs.state(current.cluster().self().name()));
        }
    }

    /** Lets another member check once whether it can reach the services of this one. */
    private void scheduleReachCheck(Joined current) {
        var isOffered = !current.offer().services().isEmpty();
        if (!isReachChecked && isOffered && members.values().stream().anyMatch(KnownPeer::isJava)) {
            isReachChecked = true;
            ReachCheck.delayedExecutor(settings).execute(this::requestReachCheck);
        }
    }

    private synchronized void requestReachCheck() {
        var current = joined;
        if (!closed && current != null) {
            members.values().stream()
                    .filter(KnownPeer::isJava)
                    .findAny()
                    .ifPresent(peer -> ReachCheck.request(current.cluster(), peer.member().name()));
        }
    }

    /** Handles a message of another member. */
    private void received(byte[] message) {
        OfferRequest.read(message).ifPresent(this::respond);
        ReachMessage.read(message).ifPresent(this::onReachMessage);
        var received = Catalogs.read(message);
        if (!received.isEmpty()) {
            apply(received);
        }
    }

    private synchronized void onReachMessage(ReachMessage message) {
        var current = joined;
        if (closed || current == null) {
            return;
        }
        if (!message.helper().isEmpty()) {
            services.address(current.cluster().self().name())
                    .ifPresent(address -> ReachCheck.onResponse(message, address));
        } else if (responseLimit.tryAcquire()) {
            var requester = message.requester();
            var address = services.address(requester);
            if (address.isPresent()) {
                Thread.startVirtualThread(
                        () -> ReachCheck.respond(current.cluster(), requester, address.get()));
            }
        }
    }

    private void updatePeer(Joined current, KnownPeer peer) {
        var cluster = current.cluster();
        var name = peer.member().name();
        var offer = peer.meta().offer();
        members.put(name, peer);
        if (catalogs.admit(name, offer.revision())) {
            exchange.setLocalState(catalogs.state(cluster.self().name()));
        }
        requestCatalog(peer, REQUESTS_MAX);
        scheduleReachCheck(current);
    }

    /**
     * Asks each second, because a datagram may be lost, or reach a member that does not know this
     * one yet.
     */
    private synchronized void requestCatalog(KnownPeer peer, int attempts) {
        var current = joined;
        var name = peer.member().name();
        var offer = peer.meta().offer();
        var isKnown = offer.isComplete() || catalogs.of(name, offer.revision()).isPresent();
        if (closed || current == null || isKnown || members.get(name) != peer) {
            return;
        }
        if (requestLimit.tryAcquire()) {
            var request = new OfferRequest(current.cluster().self().name());
            current.cluster().tell(name, Bytes.of(request.json()));
        }
        if (attempts > 1 && catalogs.hasRoomFor(name)) {
            CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Thread::startVirtualThread)
                    .execute(() -> requestCatalog(peer, attempts - 1));
        }
    }

    private synchronized void respond(OfferRequest request) {
        if (closed || joined == null || !responseLimit.tryAcquire()) {
            return;
        }
        var cluster = joined.cluster();
        catalogs.stateOf(cluster.self().name())
                .ifPresent(own -> cluster.tellReliably(request.requester(), Bytes.of(own)));
    }

    /** Applies offers from another member, its own and those of others. */
    private synchronized void apply(List<Catalogs.Catalog> received) {
        if (closed || joined == null) {
            return;
        }
        var self = joined.cluster().self().name();
        for (var catalog : received) {
            var peer = members.get(catalog.member());
            if (peer != null) {
                catalogs.receive(catalog, peer.meta().offer().revision());
                updateView(catalog.member());
            } else if (!catalog.member().equals(self)) {
                catalogs.receiveEarly(catalog);
            }
        }
        exchange.setLocalState(catalogs.state(self));
    }

    private void updateView(String member) {
        var peer = members.get(member);
        services.replace(member, peer == null ? List.of() : services(peer));
    }

    private List<Service> services(KnownPeer peer) {
        var meta = peer.meta();
        var offer = meta.offer();
        var name = peer.member().name();
        var catalog =
                offer.isComplete()
                        ? Optional.of(offer.services())
                        : catalogs.of(name, offer.revision());
        var known = catalog.orElse(offer.services());
        var listed = known.isEmpty() ? List.of(plain(peer)) : known;
        var isAwaited = catalog.isEmpty() && catalogs.hasRoomFor(name);
        var isSuspect = peer.member().status() == Status.SUSPECT;
        return decorated(
                isAwaited ? services.withKnownEndpoints(name, listed) : listed, meta, isSuspect);
    }

    /** The single service of a member whose metadata have only go-doudou's eight keys. */
    private static Service plain(KnownPeer peer) {
        var meta = peer.meta();
        var address = meta.baseUrl(host(peer.member()));
        return Service.of(
                meta.service(), List.of(new Node(peer.member().name(), address, Map.of())));
    }

    private static List<Service> decorated(
            List<Service> services, NodeMeta meta, boolean isSuspect) {
        return services.stream()
                .map(each -> each.withNodes(decoratedNodes(each, meta, isSuspect)))
                .toList();
    }

    private static List<Node> decoratedNodes(Service service, NodeMeta meta, boolean isSuspect) {
        if (meta.weight() == 0 && !isSuspect) {
            return service.nodes();
        }
        return service.nodes().stream().map(node -> decorated(node, meta, isSuspect)).toList();
    }

    private static Node decorated(Node node, NodeMeta meta, boolean isSuspect) {
        var metadata = new LinkedHashMap<>(node.metadata());
        if (meta.weight() > 0) {
            metadata.putIfAbsent("weight", Integer.toString(meta.weight()));
        }
        if (isSuspect) {
            metadata.put("status", "suspect");
        }
        return new Node(node.id(), node.address(), metadata);
    }

    private static String host(Member member) {
        return member.address().host().toString();
    }

    /** The cluster that this node has joined, and its offer there. */
    private record Joined(Cluster cluster, LocalOffer offer) {}

    /** Another member, and its metadata. */
    private record KnownPeer(Member member, NodeMeta meta) {

        /** Whether it is a Java program, which understands our own messages. */
        boolean isJava() {
            return member.isPresent() && meta.build().runtime().startsWith(Build.JAVA);
        }
    }
}
