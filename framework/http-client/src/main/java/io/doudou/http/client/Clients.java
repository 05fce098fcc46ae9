package io.doudou.http.client;

import io.doudou.codec.Codec;
import io.doudou.codec.Codecs;
import io.doudou.http.ClientOptions;
import io.doudou.http.loop.Engine;
import io.doudou.http.retry.Breaker;
import io.doudou.http.retry.RetryRules;
import io.doudou.http.socket.ClientLimits;
import io.doudou.http.socket.ClientTls;
import io.doudou.http.socket.Dialer;
import io.doudou.http.socket.Lifetime;
import io.doudou.http.socket.MessageTransport;
import io.doudou.http.socket.NodeAddress;
import io.doudou.http.socket.NodeConnections;
import io.doudou.http.socket.NodeTransport;
import io.doudou.http.socket.Relay;
import io.doudou.option.Settings;
import io.doudou.protocol.Protocol;
import io.doudou.protocol.Remote;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.registry.Sighting;
import io.doudou.release.StricterRule;
import io.doudou.selector.Selection;
import io.doudou.selector.Selector;
import io.doudou.task.WorkerStatus;
import io.doudou.task.Workers;
import io.doudou.time.Breakpoints;
import io.doudou.time.Ticker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * The clients of one application: a {@link Client} for each service that is called, all on the same
 * event loops. Thread-safe.
 */
public final class Clients implements AutoCloseable {

    private static final Logger LOG = System.getLogger(Clients.class.getName());

    /** As many connections to one node as there are ports for them. */
    private static final int RELAY_CONNECTIONS_MAX = 60_000;

    /** The metadata key for the codec that a node prefers. */
    private static final String CODEC = "codec";

    private final Settings settings;
    private final Registry registry;
    private final Function<String, Optional<String>> addresses;
    private final CallProtocols protocols;
    private final Codecs codecs;
    private final String defaultCodec;
    private final Dialer dialer;
    private final ForwardProxies proxies;
    private final ClientLimits limits;
    private final RetryRules retries;
    private final Breaker.Rules breaker;
    private final RandomGenerator random;
    private final Ticker ticker;
    private final Workers workers;
    private final Future<?> cleanupTask;
    private final CallFilters filters;
    private final Map<String, BalancedClient> clients = new ConcurrentHashMap<>();
    private final Queue<BalancedClient> selectionClients = new ConcurrentLinkedQueue<>();
    private final Map<String, NodeConnections> direct = new ConcurrentHashMap<>();

    /**
     * @param codecs the encodings of remote procedure calls besides JSON, which include that of
     *     {@code GDD_RPC_CODEC}
     */
    public Clients(
            Settings settings,
            Engine engine,
            Registry registry,
            CallProtocols protocols,
            Codecs codecs,
            RandomGenerator random,
            Ticker ticker) {
        this(
                settings,
                engine,
                registry,
                service -> fixedAddresses(service, settings),
                protocols,
                codecs,
                random,
                ticker);
    }

    /**
     * @param addresses those of a service that is not looked up in the registry
     */
    public Clients(
            Settings settings,
            Engine engine,
            Registry registry,
            Function<String, Optional<String>> addresses,
            CallProtocols protocols,
            Codecs codecs,
            RandomGenerator random,
            Ticker ticker) {
        this.settings = settings;
        this.addresses = addresses;
        this.registry = registry;
        this.protocols = protocols;
        this.codecs = codecs;
        this.defaultCodec = settings.get(ClientOptions.RPC_CODEC);
        this.random = random;
        this.filters =
                new CallFilters(new TraceStart(settings, random), new CertificateLogin(settings));
        this.ticker = ticker;
        this.workers = new Workers(ticker);
        this.proxies = new ForwardProxies(settings);
        this.limits = limits(settings);
        this.dialer = new Dialer(engine, limits, new ClientTls(settings), ticker);
        this.retries =
                new RetryRules(
                        settings.get(ClientOptions.RETRIES),
                        settings.get(ClientOptions.BACKOFF),
                        settings.get(ClientOptions.BACKOFF_MAX),
                        random);
        this.breaker =
                new Breaker.Rules(
                        settings.get(ClientOptions.BREAKER_FAILURES),
                        settings.get(ClientOptions.BREAKER_PAUSE));
        var intervalMillis = Math.max(100, limits.idleTimeout().toMillis() / 2);
        this.cleanupTask =
                engine.loops()
                        .scheduleAtFixedRate(
                                this::clean, intervalMillis, intervalMillis, TimeUnit.MILLISECONDS);
    }

    /** The limits of an application's clients. */
    public static ClientLimits limits(Settings settings) {
        return new ClientLimits(
                settings.get(ClientOptions.CONNECTIONS),
                Breakpoints.outlast(settings.get(ClientOptions.CONNECT_TIMEOUT)),
                Breakpoints.outlast(settings.get(ClientOptions.ACQUIRE_TIMEOUT)),
                settings.get(ClientOptions.IDLE_TIMEOUT),
                Math.toIntExact(settings.get(ClientOptions.RESPONSE_BYTES_MAX)),
                Lifetime.of(settings.get(ClientOptions.CONNECTION_AGE)));
    }

    /** The client of a service, which is created once. */
    public Client client(String service) {
        var cached = clients.get(service);
        return cached != null
                ? cached
                : clients.computeIfAbsent(service, name -> open(name, Selection.ANY));
    }

    /** The client of a service whose one node is in this process, which is created once. */
    public Client inProcess(String service, Map<String, String> metadata, Client target) {
        return clients.computeIfAbsent(
                service + " in this process",
                label -> {
                    var nodes = Registry.inMemory();
                    nodes.register(
                            new Service(
                                    service,
                                    "",
                                    Map.of(),
                                    List.of(),
                                    List.of(new Node(service, label, metadata))));
                    return balanced(
                            new Peers(
                                    service,
                                    nodes,
                                    Selection.ANY,
                                    node -> Optional.of(peer(node, target, new NoTransport(label))),
                                    workers,
                                    ticker),
                            Selection.ANY);
                });
    }

    /** The status of the threads that watch the nodes of called services. */
    public List<WorkerStatus> workers() {
        return workers.statuses();
    }

    /** The filters around each attempt. */
    public CallFilters filters() {
        return filters;
    }

    /** A new client of a service, with its own selection of nodes. */
    public Client client(String service, Selection selection) {
        var client = open(service, selection);
        selectionClients.add(client);
        return client;
    }

    /**
     * The client of one address, for callers that need a particular node. All clients of an address
     * share their connections.
     *
     * @param service the name of the node in messages
     */
    public Client direct(String service, String address) {
        var connections =
                direct.computeIfAbsent(
                        address, key -> connections(service, NodeAddress.parse(key), limits));
        return connections::send;
    }

    /**
     * The clients of a gateway. Its server limits their connections: with a limit for each node,
     * open streams and slow uploads would keep other requests waiting.
     *
     * @param nodes whose lookups do not block
     */
    public RelayClients relays(Registry nodes) {
        var unlimited =
                new ClientLimits(
                        RELAY_CONNECTIONS_MAX,
                        limits.connectTimeout(),
                        limits.acquireTimeout(),
                        limits.idleTimeout(),
                        Math.max(limits.responseBytesMax(), Relay.WHOLE_BYTES_MAX),
                        limits.lifetime());
        return new RelayClients((service, isHttp2) -> {
            Function<Node, Optional<Peer>> connect =
                    node -> Optional.of(relayPeer(service, node, isHttp2, unlimited));
            var peers = new Peers(service, nodes, Selection.ANY, connect, workers, ticker);
            var client = balanced(peers, Selection.ANY);
            selectionClients.add(client);
            return client;
        });
    }

    private Peer relayPeer(String service, Node node, boolean isHttp2, ClientLimits unlimited) {
        var plain = NodeAddress.parse(node.address());
        var address = isHttp2 ? plain.inHttp2() : plain;
        var connections =
                new NodeConnections(dialer, service, address, !isHttp2, unlimited, ticker);
        return peer(node, connections::send, connections);
    }

    /** Closes the clients of addresses that are no longer needed. */
    public void retainDirect(Predicate<String> needed) {
        for (var address : List.copyOf(direct.keySet())) {
            if (!needed.test(address)) {
                endDirect(address, Sighting.Status.LEFT);
            }
        }
    }

    /** Ends the calls in progress to an address whose process is dead. */
    public void abortDirect(String address) {
        endDirect(address, Sighting.Status.DEAD);
    }

    private void endDirect(String address, Sighting.Status status) {
        var connections = direct.remove(address);
        if (connections != null) {
            connections.registered(status);
            connections.close();
        }
    }

    private BalancedClient open(String service, Selection selection) {
        var peers =
                addresses
                        .apply(service)
                        .map(fixed -> Registry.fixed(Map.of(service, fixed)))
                        .orElse(registry);
        return balanced(
                new Peers(service, peers, selection, node -> peer(service, node), workers, ticker),
                selection);
    }

    private BalancedClient balanced(Peers peers, Selection selection) {
        var balancing =
                selection
                        .selector()
                        .map(own -> Balancing.custom(own, breaker))
                        .orElseGet(() -> Balancing.standard(this::selector, breaker));
        return new BalancedClient(
                peers,
                balancing,
                filters,
                retries,
                settings.get(ClientOptions.ATTEMPT_TIMEOUT),
                ticker);
    }

    /** The addresses of a service in the settings; empty when the registry is to be used. */
    public static Optional<String> fixedAddresses(String service, Settings settings) {
        return settings.text(Registry.addressKey(service)).filter(text -> !text.isBlank());
    }

    /** Empty when this application does not have the node's protocol. */
    private Optional<Peer> peer(String service, Node node) {
        var transport = protocols.transport(node);
        var isHttp = transport.equals(CallProtocols.HTTP);
        if (isHttp && CallProtocols.protocol(node).equals(CallProtocols.HTTP)) {
            var address = withProxy(service, NodeAddress.parse(node.address()));
            var connections = connections(service, address, limits);
            return Optional.of(peer(node, connections::send, connections));
        }
        var remote =
                new Remote(service, node, isHttp, codec(node), codecs, limits.responseBytesMax());
        return protocols
                .client(remote)
                .map(protocol -> {
                    var nodeTransport =
                            isHttp
                                    ? connections(service, node, protocol)
                                    : new MessageTransport(
                                            service,
                                            protocols.transport(transport),
                                            node.address(),
                                            ticker);
                    return peer(
                            node,
                            new ProtocolClient(protocol, nodeTransport, ticker),
                            nodeTransport);
                });
    }

    private Peer peer(Node node, Client client, NodeTransport transport) {
        return new Peer(node, client, transport, new Breaker(breaker, ticker));
    }

    private NodeConnections connections(String service, Node node, Protocol.Client protocol) {
        var requirements = protocol.connections();
        var proxied = withProxy(service, NodeAddress.parse(node.address()));
        var address = requirements.isHttp2() ? proxied.inHttp2() : proxied;
        var lifetime = new Lifetime(limits.lifetime().ageMax(), requirements.callsMax());
        var root = protocol.isForStreams() ? address : address.atRoot();
        return connections(service, root, limits.withLifetime(lifetime));
    }

    private NodeConnections connections(
            String service, NodeAddress address, ClientLimits clientLimits) {
        return new NodeConnections(dialer, service, address, clientLimits, ticker);
    }

    /** The codec of calls to a node: the one that it prefers, if this application has it. */
    private Optional<Codec> codec(Node node) {
        var wanted = node.metadata().getOrDefault(CODEC, defaultCodec);
        return wanted.equals(Codecs.JSON)
                ? Optional.empty()
                : codecs.named(wanted).or(() -> codecs.named(defaultCodec));
    }

    /**
     * Applies the forward proxy, but only to addresses from the settings: the nodes of a registry
     * are in the same network.
     */
    private NodeAddress withProxy(String service, NodeAddress address) {
        return addresses.apply(service).isPresent() ? proxies.withProxy(address) : address;
    }

    private Selector selector() {
        if (!settings.has(ClientOptions.SELECTOR)
                && StricterRule.WEIGHTS_BY_DEFAULT.binds(settings)) {
            return TurnsOrWeights.create();
        }
        return switch (settings.get(ClientOptions.SELECTOR)) {
            case ROUND_ROBIN, DEFAULT, CACHE -> Selector.roundRobin();
            case RANDOM -> Selector.random(random);
            case SMOOTH_WEIGHTED -> Selector.smoothWeighted();
            case LEAST_LOADED -> Selector.leastLoaded();
        };
    }

    /** Catches failures, because a scheduled task that throws is not run again. */
    private void clean() {
        try {
            closeIdle();
        } catch (RuntimeException defect) {
            LOG.log(Level.ERROR, "closing unused connections failed unexpectedly", defect);
        }
    }

    private void closeIdle() {
        clients.values().forEach(BalancedClient::closeIdle);
        selectionClients.forEach(BalancedClient::closeIdle);
        direct.values().forEach(NodeConnections::closeIdle);
    }

    /** Closes all connections. A second call does nothing. */
    @Override
    public void close() {
        cleanupTask.cancel(false);
        clients.values().forEach(BalancedClient::close);
        selectionClients.forEach(BalancedClient::close);
        direct.values().forEach(NodeConnections::close);
        workers.close();
        dialer.close();
    }
}
