package io.doudou.app;

import io.doudou.app.feature.PortRole;
import io.doudou.app.feature.ServerPlan;
import io.doudou.http.HttpOptions;
import io.doudou.http.Route;
import io.doudou.http.dispatch.ErrorForms;
import io.doudou.http.dispatch.FilterSettings;
import io.doudou.http.loop.Engine;
import io.doudou.http.overload.LoadShedding;
import io.doudou.http.protocol.ServedRoutes;
import io.doudou.http.server.HttpServer;
import io.doudou.http.server.Listening;
import io.doudou.http.server.ServerParts;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.registry.Sighting;
import io.doudou.release.StricterRule;
import io.doudou.time.Ticker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Builds the server of a plan: joins routes and filters, opens the ports, and chooses the address
 * to register.
 */
final class ServerSetup {

    private static final Logger LOG = System.getLogger(Application.class.getName());

    private final ServerPlan plan;
    private final Settings settings;
    private final Ticker ticker;
    private final Connections connections;
    private final BooleanSupplier isReady;
    private final IncomingCalls incoming;
    private final PortRole role;
    private final LoadShedding shedding;
    private final List<Route> routes;
    private final ServerParts parts;
    private final List<Listening> managementServers = new ArrayList<>();

    /**
     * @throws IllegalArgumentException if routes or settings contradict each other
     */
    ServerSetup(
            ServerPlan plan,
            Connections connections,
            Protocols protocols,
            BooleanSupplier isReady) {
        this.plan = plan;
        this.settings = plan.settings();
        this.ticker = plan.network().ticker();
        this.connections = connections;
        this.isReady = isReady;
        this.incoming = new IncomingCalls(protocols, this::servedIn);
        this.role = plan.forwarding().orElse(new ServicePort(plan, connections, incoming));
        var served = Versions.merged(plan.services(), settings);
        this.shedding = LoadShedding.of(settings, ticker, served);
        if (plan.isCold()) {
            shedding.beginCold();
        }
        this.routes = role.routes(served, plan.managementRoutes());
        var memory = plan.sharedMemory().orElseGet(() -> ServerParts.budget(settings, ticker));
        this.parts = ServerParts.of(settings, ticker, routes, filterSettings(), memory);
        parts.dispatcher()
                .refuseBodiesAt(
                        BodilessMethods.of(plan.services()),
                        StricterRule.UNREAD_BODIES.binds(settings));
    }

    private ServedRoutes servedIn(String protocol) {
        var services = Announcement.named(plan.services(), settings);
        return new ServedRoutes(
                protocol,
                parts.dispatcher(),
                services,
                connections.codecs(),
                settings,
                ticker,
                isReady);
    }

    private FilterSettings filterSettings() {
        return new FilterSettings(
                plan.outerFilters(),
                plan.filters(),
                new Probes(plan.managementRoutes()),
                plan.tracing(),
                plan.admission(),
                ErrorForms.of(plan.services()),
                shedding);
    }

    /**
     * Begins to accept requests and calls. The services are not registered yet.
     *
     * @throws UncheckedIOException if a port cannot be bound
     */
    Server.Open open() {
        role.open(parts);
        var server = connections.isShared() ? portOfTest() : listen();
        var transportListener = incoming.listenOnTransport(connections.callProtocols());
        var address = address(server, transportListener);
        var marks = role.metadata(address.address(), () -> advertised(server.address()));
        return new Server.Open(
                server,
                connections.isShared() || plan.staysInProcess() ? "" : pagesAddress(server),
                transportListener.map(IncomingCalls.TransportListener::arrivals),
                address.with(managementPort()).with(marks),
                routes,
                parts,
                shedding);
    }

    /** A gateway takes the address from the registry, so it cannot ask later. */
    private Listening portOfTest() {
        var port = new PortOnDemand(this::listenOnLoopback);
        if (parts.dispatcher().hasPublicRoutes()
                && getClass().getClassLoader().getResource("io/doudou/gateway/Gateway.class")
                        != null) {
            var _ = port.open();
        }
        return port;
    }

    private Listening listenOnLoopback() {
        try {
            var server =
                    new HttpServer(
                            connections.engine(),
                            settings.with(HttpOptions.HOST, "127.0.0.1").with(HttpOptions.PORT, 0),
                            ticker,
                            parts,
                            HttpOptions.PORT);
            server.start();
            return server;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private String pagesAddress(Listening server) {
        var pages = managementServers.isEmpty() ? server : managementServers.getFirst();
        return pages.address() + settings.get(HttpOptions.ROUTE_ROOT_PATH);
    }

    private Map<String, String> managementPort() {
        return managementServers.isEmpty()
                ? Map.of()
                : Map.of(
                        Sighting.PAGES_PORT, Integer.toString(managementServers.getFirst().port()));
    }

    private Listening listen() {
        try {
            if (plan.staysInProcess()) {
                return listenInProcess();
            }
            var server = listen(parts, HttpOptions.PORT);
            for (var entry : plan.managementPorts().entrySet()) {
                managementServers.add(listen(entry.getKey(), entry.getValue()));
            }
            return managementServers.isEmpty()
                    ? server
                    : new SeveralPorts(server, managementServers);
        } catch (IOException failure) {
            throw new UncheckedIOException(String.valueOf(failure.getMessage()), failure);
        }
    }

    /** The console and the verifiers of tokens use the JDK's client, which needs a socket. */
    private Listening listenInProcess() throws IOException {
        var pages = onlyPages(plan.managementRoutes());
        var server = bind(connections.engine(), settings, ticker, pages, HttpOptions.PORT);
        server.acceptPipes(parts);
        return server;
    }

    /** The pages share memory and threads with the services. */
    private ServerParts onlyPages(List<Route> pages) {
        var around =
                FilterSettings.of(plan.outerFilters(), plan.filters())
                        .with(plan.admission())
                        .withProbes(new Probes(pages));
        return parts.with(ServerParts.of(settings, ticker, pages, around).dispatcher());
    }

    /** Opens a management port. */
    private Listening listen(Option<Integer> port, List<Route> pages) throws IOException {
        var server = listen(onlyPages(pages), port);
        var at = server.address() + settings.get(HttpOptions.ROUTE_ROOT_PATH);
        LOG.log(Level.INFO, "the pages of " + port.key() + " are at " + at);
        return server;
    }

    private Listening listen(ServerParts served, Option<Integer> port) throws IOException {
        if (plan.lentPort().isPresent()) {
            return plan.lentPort().get().attach(served, port);
        }
        var server = bind(connections.engine(), settings, ticker, served, port);
        if (plan.isCold()) {
            server.beginCold();
        }
        return server;
    }

    /** Opens a port; only that of the services may be one of a range. */
    static HttpServer bind(
            Engine engine,
            Settings settings,
            Ticker ticker,
            ServerParts served,
            Option<Integer> port)
            throws IOException {
        var server = new HttpServer(engine, settings, ticker, served, port);
        if (port == HttpOptions.PORT) {
            server.start(ServerAddress.portMax(settings));
        } else {
            server.start();
        }
        return server;
    }

    /** The address to register: on the transport if calls arrive there, else that of the server. */
    private AnnouncedAddress address(
            Listening server, Optional<IncomingCalls.TransportListener> transportListener) {
        var transport = connections.callProtocols().name();
        if (transportListener.isPresent()) {
            var calls = transportListener.get();
            return AnnouncedAddress.overTransport(
                    calls.protocol(), transport, calls.arrivals().address());
        }
        var base = advertised(server.address());
        var root = incoming.isByPath(transport) ? settings.get(HttpOptions.ROUTE_ROOT_PATH) : "";
        return AnnouncedAddress.http(transport, base + root);
    }

    /** Asking the registry for the host joins a cluster, so only programs with services do that. */
    private String advertised(String listening) {
        return plan.services().isEmpty() || connections.isShared()
                ? listening
                : AdvertisedAddress.address(settings, listening, connections.registry()::host);
    }
}
