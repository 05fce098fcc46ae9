package io.doudou.management;

import io.doudou.api.Internal;
import io.doudou.call.login.ConsoleToken;
import io.doudou.http.Access;
import io.doudou.http.Filter;
import io.doudou.http.Handler;
import io.doudou.http.MediaType;
import io.doudou.http.NodeRecorder;
import io.doudou.http.Route;
import io.doudou.http.Surface;
import io.doudou.management.recording.Recorder;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.time.Ticker;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Mounts the management pages and metrics if {@link ManagementOptions#ENABLE} is set; the health
 * endpoints also if the application has checks. Found through the service loader. Thread-safe.
 */
@Internal
public final class Management implements Surface, NodeRecorder.Source {

    /** The paths of go-doudou, so that links and scrapers keep working. */
    private static final String BASE = "/go-doudou";

    private static final List<String> PROBES = List.of("/health/live", "/health/ready");

    private final Ticker ticker;

    /** For the service loader. */
    public Management() {
        this(Ticker.system());
    }

    Management(Ticker ticker) {
        this.ticker = ticker;
    }

    @Override
    public List<Option<?>> options() {
        return ManagementOptions.ALL;
    }

    @Override
    public Optional<NodeRecorder> recorder(Settings settings, Ticker clock) {
        return settings.get(ManagementOptions.ENABLE) && settings.get(ManagementOptions.RECORD)
                ? Optional.of(new Recorder(settings, clock, new Random()))
                : Optional.empty();
    }

    @Override
    public Mount mount(Mounted application) {
        if (!application.settings().get(ManagementOptions.ENABLE)) {
            return application.checks().isEmpty()
                    ? Mount.NOTHING
                    : mounted(
                            probes(
                                    application,
                                    new Health(application, ticker),
                                    guard(application)),
                            route -> Mount.NO_FILTER,
                            application);
        }
        if (!ManagementOptions.hasLogin(application.settings())) {
            application.reportAtStart(address -> reportToken(address, application.settings()));
        }
        var metrics = new RequestMetrics(ticker);
        var pages = routes(application, metrics);
        var root = application.settings().get(io.doudou.http.HttpOptions.ROUTE_ROOT_PATH);
        return mounted(pages, new MeasuredRoutes(metrics, root, pages), application);
    }

    private static void reportToken(String address, Settings settings) {
        var log = System.getLogger(Management.class.getName());
        log.log(
                Level.INFO,
                "the console is at " + address + BASE + "/#token=" + ConsoleToken.ofUser());
        if (ManagementOptions.trustsLoopback(settings)
                && !settings.has(ManagementOptions.TRUST_LOOPBACK)) {
            log.log(
                    Level.WARNING,
                    "requests from this machine, also those of a proxy, get traces and dead letters"
                        + " without the console's token; set GDD_MANAGE_TRUST_LOOPBACK=false, or a"
                        + " login");
        }
    }

    /** Health probes stay on the port of the services, whose state load balancers need. */
    private static Mount mounted(
            List<Route> routes, Function<Route, Filter> around, Mounted application) {
        if (!ManagementOptions.hasOwnPort(application.settings())) {
            return new Mount(routes, around);
        }
        var shared =
                routes.stream()
                        .filter(route -> PROBES.stream().anyMatch(route.path()::endsWith))
                        .collect(Collectors.toSet());
        return new Mount(routes, around, Optional.of(new OwnPort(ManagementOptions.PORT, shared)));
    }

    private List<Route> routes(Mounted application, RequestMetrics metrics) {
        var guard = guard(application);
        ManagementOptions.checkKey(application.settings());
        var health = new Health(application, ticker);
        var pages = new LazyPages(application, metrics, health, ticker);
        var routes = new ArrayList<Route>();
        for (var page : Page.values()) {
            if (!page.needsLogLevels() || application.logLevels().isPresent()) {
                var route =
                        route(page.method, BASE + page.path, page.routeName, pages.handler(page));
                routes.add(page == Page.PEER ? forPeers(route) : guard.apply(route));
            }
        }
        routes.addAll(probes(application, health, guard));
        return routes;
    }

    /** Nodes have no user's login; the handler authenticates them by their key. */
    private static Route forPeers(Route route) {
        return route.consuming(MediaType.JSON);
    }

    /**
     * The health probes, at the paths of go-micro and at our own. Those for orchestrators need no
     * password, and give no reasons; {@code /health} gives them, and needs the password.
     */
    private static List<Route> probes(
            Mounted application, Health health, UnaryOperator<Route> guard) {
        return Stream.of(
                        get("GetLive", BASE + "/health/live", health::live),
                        get("GetReady", BASE + "/health/ready", health::ready),
                        guard.apply(get("GetHealth", "/health", health::detailed)),
                        get("GetHealthLive", "/health/live", health::live),
                        get("GetHealthReady", "/health/ready", health::ready))
                .filter(route -> !isTaken(route, application))
                .toList();
    }

    /**
     * Requires a login for routes: the application's, or that of the management pages. All routes
     * share one guard, which counts wrong passwords.
     */
    private UnaryOperator<Route> guard(Mounted application) {
        var role = application.settings().get(ManagementOptions.ROLE);
        if (!role.isEmpty()) {
            return route -> route.allowing(Access.roles(role));
        }
        var password = BasicAuth.of(application.settings(), ticker);
        return route -> route.with(password.around(route.handler()));
    }

    /** Whether a service has a route of its own at this path, as it may at those of go-micro. */
    private static boolean isTaken(Route route, Mounted application) {
        return application.services().stream()
                .flatMap(service -> service.list().stream())
                .anyMatch(own ->
                        own.path().equals(route.path()) && own.method().equals(route.method()));
    }

    /** Without a fixed media type, because each page and file sets its own. */
    private static Route get(String name, String path, Handler handler) {
        return route("GET", path, name, handler);
    }

    private static Route route(String method, String path, String name, Handler handler) {
        return new Route(name, method, path, Optional.empty(), Optional.of(MediaType.ANY), handler);
    }
}
