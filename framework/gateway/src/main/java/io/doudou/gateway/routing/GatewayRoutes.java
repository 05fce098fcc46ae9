package io.doudou.gateway.routing;

import io.doudou.call.HeaderList;
import io.doudou.fault.Fault;
import io.doudou.gateway.forward.Kind;
import io.doudou.http.Route;
import io.doudou.http.loop.Engine;
import io.doudou.option.LiveSettings;
import io.doudou.option.Settings;
import io.doudou.protocol.Head;
import io.doudou.registry.Registry;
import io.doudou.task.WorkerStatus;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.BiPredicate;
import java.util.function.IntSupplier;
import java.util.random.RandomGenerator;

/**
 * The routes of a gateway, which follow the registry. One background thread builds a new table
 * after each change, so requests read it without a lock. Thread-safe.
 */
public final class GatewayRoutes implements AutoCloseable {

    private static final Logger LOG = System.getLogger(GatewayRoutes.class.getName());

    private volatile RoutingSettings settings;
    private final DescriptionSource source;
    private final IntSupplier dice;
    private final Ticker ticker;
    private final Workers workers;
    private final Semaphore changes = new Semaphore(1);
    private final RegistryFollower follower;
    private final Members members;
    private final Claims claims;
    private final PublicServices services = new PublicServices();
    private final RoutedNodes nodes;
    private final RouteLog log;
    private final UnmatchedNames unmatched = new UnmatchedNames();
    private volatile State state;

    private record State(
            RouteTable table,
            List<PublicService> services,
            List<String> conflicts,
            boolean isReady,
            boolean isExpiring) {}

    private GatewayRoutes(
            RoutingSettings settings,
            Registry registry,
            DescriptionSource source,
            BiPredicate<String, String> isOwn,
            RouteLog log,
            IntSupplier dice,
            Ticker ticker) {
        this.log = log;
        this.settings = settings;
        this.source = source;
        this.dice = dice;
        this.ticker = ticker;
        this.workers = new Workers(ticker);
        this.follower = new RegistryFollower(registry, workers, ticker, changes::release);
        var descriptions = new Descriptions(source, workers, ticker, changes::release);
        this.members = new Members(registry, descriptions, settings);
        this.claims = new Claims(settings.prefixes(), settings.system(), isOwn);
        this.nodes = new RoutedNodes(registry);
        var empty = new RouteTable(List.of(), List.of(), dice);
        this.state = new State(empty, List.of(), List.of(), false, false);
    }

    /**
     * Begins to follow the registry, and returns at once.
     *
     * @param own the routes of the program
     * @param isOwn whether the gateway itself serves a verb at a path
     * @param hasErrorForm whether the gateway writes its errors in a form of the program
     * @param random chooses the version for a request; must be thread-safe
     * @throws IllegalArgumentException if a setting is invalid
     */
    public static GatewayRoutes start(
            Settings settings,
            Registry registry,
            Engine engine,
            List<Route> own,
            BiPredicate<String, String> isOwn,
            boolean hasErrorForm,
            RandomGenerator random,
            Ticker ticker) {
        var routes =
                new GatewayRoutes(
                                RoutingSettings.of(settings, own),
                                registry,
                                new DescriptionClient(settings, engine, ticker),
                                isOwn,
                                new RouteLog(hasErrorForm),
                                () -> random.nextInt(VersionRule.ALL),
                                ticker)
                        .follow(registry);
        LiveSettings.of(settings).follow(routes::prepareVersions);
        return routes;
    }

    private Runnable prepareVersions(Settings next) {
        var changed = settings.withVersionsOf(next);
        return () -> {
            settings = changed;
            changes.release();
        };
    }

    static GatewayRoutes start(
            RoutingSettings settings,
            Registry registry,
            DescriptionSource source,
            BiPredicate<String, String> isOwn,
            IntSupplier dice,
            Ticker ticker) {
        return new GatewayRoutes(
                        settings, registry, source, isOwn, new RouteLog(false), dice, ticker)
                .follow(registry);
    }

    private GatewayRoutes follow(Registry registry) {
        follower.start(settings.named(registry), settings.services().isEmpty());
        workers.create("gateway-routes", this::rebuildAfterChange).start();
        workers.create("gateway-expiry", this::expire).start();
        return this;
    }

    /** Whether the registry was read, and each of its nodes was asked for its routes. */
    public boolean isReady() {
        return state.isReady();
    }

    /** Decides about a request. Never blocks. */
    public Routing route(Head head) {
        return route(head.method(), head.target(), head.headers(), Kind.of(head));
    }

    /** Decides about a request that is neither a gRPC call nor a WebSocket. Never blocks. */
    public Routing route(String method, String target, HeaderList headers) {
        return route(method, target, headers, Kind.HTTP);
    }

    /** A part of the routes could send a request to the wrong service, so none is used. */
    Routing route(String method, String target, HeaderList headers, Kind kind) {
        var now = state;
        if (!now.isReady()) {
            var detail = "The gateway has not read the registry yet.";
            return new Routing.Refused(new Fault(503, "upstream.unreachable", detail), "");
        }
        return now.table().route(method, target, headers, kind);
    }

    public RouteLimits limits() {
        return settings.limits();
    }

    /** The nodes that requests go to, with addresses that have no path. */
    public Registry nodes() {
        return nodes;
    }

    /** The services with public routes, by name; the same list until one of them changes. */
    public List<PublicService> services() {
        return state.services();
    }

    /** One sentence for each public route that is not routed. */
    public List<String> conflicts() {
        return state.conflicts();
    }

    public List<WorkerStatus> workers() {
        return workers.statuses();
    }

    @Override
    public void close() {
        workers.close();
        nodes.close();
        source.close();
    }

    private void expire() throws InterruptedException {
        ticker.sleep(RegistryFollower.POLL.multipliedBy(2));
        if (state.isExpiring()) {
            changes.release();
        }
    }

    private void rebuildAfterChange() throws InterruptedException {
        changes.acquire();
        changes.drainPermits();
        try {
            rebuild();
        } catch (RuntimeException | Error failure) {
            // The worker tries again after a pause.
            changes.release();
            throw failure;
        }
    }

    /** Each "complete" is read before the data that it vouches for. */
    private void rebuild() {
        var isListed = follower.isComplete();
        var listed = follower.services();
        var nowNanos = ticker.nanos();
        var groups = members.update(listed, nowNanos);
        var isReady = state.isReady();
        if (!isReady && isListed && members.isComplete(listed)) {
            isReady = true;
            groups = members.update(listed, nowNanos);
        }
        var grants = claims.update(groups, nowNanos);
        var conflicts = isReady ? List.copyOf(grants.conflicts()) : List.<String>of();
        var reported = new HashSet<>(state.conflicts());
        conflicts.stream().filter(reported::add).forEach(it -> LOG.log(Level.WARNING, it));
        // The table must not name a node before those who call it can find it.
        nodes.update(groups);
        state =
                new State(
                        table(grants, groups),
                        services.update(grants),
                        conflicts,
                        isReady,
                        members.isExpiring() || claims.isExpiring());
        if (isReady) {
            log.update(state.services(), settings.prefixes());
            unmatched.check(settings, listed);
            settings.limits().check(state.services(), settings.prefixes());
        }
    }

    private RouteTable table(Claims.Grants grants, Map<String, Members.Group> groups) {
        var none = new Members.Group(List.of(), false);
        return new RouteTable(
                grants.granted().stream()
                        .map(it -> AnnouncedRoute.of(it, settings.rules(it.key().service())))
                        .toList(),
                settings.prefixes().stream()
                        .map(prefix ->
                                PrefixRoute.of(
                                        prefix,
                                        groups.getOrDefault(prefix.service(), none).members(),
                                        settings))
                        .toList(),
                dice);
    }
}
