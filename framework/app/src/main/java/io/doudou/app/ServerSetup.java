package io.doudou.app;

import io.doudou.http.Filter;
import io.doudou.http.HttpOptions;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.dispatch.Admission;
import io.doudou.http.dispatch.ErrorForms;
import io.doudou.http.dispatch.FilterSettings;
import io.doudou.http.overload.LoadShedding;
import io.doudou.http.protocol.ServedRoutes;
import io.doudou.http.server.HttpServer;
import io.doudou.http.server.Listening;
import io.doudou.http.server.ServerParts;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Builds the server of an application when it starts: joins routes and filters, opens the ports,
 * and chooses the address to register.
 *
 * @param live the open ports of live reload; empty in production
 * @param declared the services before they got the default access rule
 * @param mount the routes and filters of management extensions
 * @param filters those of the program
 * @param served the routes of the services, with their versions merged
 * @param gateway null unless the application is a gateway
 */
record ServerSetup(
        Settings settings,
        Connections connections,
        Optional<LivePort> live,
        List<Routes> services,
        List<Routes> declared,
        ManagementExtensions.Mounted mount,
        List<Filter> filters,
        Admission admission,
        List<Route> served,
        LoadShedding shedding,
        CallCredentials credentials,
        @Nullable GatewaySetup gateway,
        Ticker ticker) {

    private static final Logger LOG = System.getLogger(Application.class.getName());

    /**
     * The routes on the port of the services.
     *
     * @throws IllegalArgumentException when a rate limit names no route
     */
    List<Route> routes() {
        if (gateway != null) {
            return gateway.routes(this);
        }
        var routes = new ArrayList<>(served);
        admission.check(routes);
        routes.addAll(mount.routes());
        return routes;
    }

    /**
     * Begins to accept requests and calls. The services are not registered yet.
     *
     * @param isReady whether the application has started and is not stopping
     * @throws UncheckedIOException if a port cannot be bound
     */
    RunningParts open(
            List<Route> routes,
            Protocols protocols,
            Observers observers,
            Subscriptions subscriptions,
            RandomGenerator random,
            BooleanSupplier isReady) {
        var inFlight = new InFlight();
        var parts = ServerParts.of(settings, ticker, routes, filterSettings(observers, inFlight));
        var dispatcher = parts.dispatcher();
        var announced = named(services);
        var codecs = connections.codecs();
        Function<String, ServedRoutes> served =
                name ->
                        new ServedRoutes(
                                name, dispatcher, announced, codecs, settings, ticker, isReady);
        var incoming = new IncomingCalls(protocols, served);
        if (gateway == null) {
            incoming.open(dispatcher, parts.threads(), connections.broker());
        } else {
            gateway.open(this, parts, subscriptions);
        }
        var published = publish(parts, protocols);
        var server = connections.isShared() ? new NoPort() : listen(parts, inFlight);
        var transportListener = incoming.listenOnTransport(connections.callProtocols());
        var address = address(server, incoming, transportListener).withManagementPort(server);
        if (gateway != null) {
            address = gateway.marked(address);
        }
        if (published != null) {
            address = published.marked(address, advertised(server.address()));
        }
        return RunningParts.of(
                settings,
                server,
                transportListener.map(IncomingCalls.TransportListener::arrivals),
                new Announcement(settings, connections.registry(), announced, address, random),
                subscriptions,
                parts,
                services,
                credentials,
                ticker);
    }

    /** Serves the description of the public routes; null if a gateway can reach none. */
    private @Nullable PublicAnnouncement publish(ServerParts parts, Protocols protocols) {
        if (!parts.dispatcher().hasPublicRoutes() || gateway != null || connections.isShared()) {
            return null;
        }
        var dispatcher = parts.dispatcher();
        var description =
                new PublicDescription(
                        named(declared),
                        named(services),
                        dispatcher.root(),
                        List.copyOf(protocols.enabled()),
                        ticker.now().toEpochMilli());
        var published = new PublicAnnouncement(description, parts.threads());
        dispatcher.setProtocols(published.before(dispatcher.protocols()));
        return published;
    }

    private FilterSettings filterSettings(Observers observers, InFlight inFlight) {
        var outer = new ArrayList<>(mount.around());
        live.ifPresent(port -> outer.addFirst(route -> inFlight));
        var untraced = Set.copyOf(mount.routes());
        return new FilterSettings(
                outer,
                filters,
                route ->
                        observers.tracing().isEmpty() || untraced.contains(route)
                                ? Optional.empty()
                                : observers.of(route),
                admission,
                ErrorForms.of(services),
                shedding);
    }

    /** The services under their registered names. */
    private List<Routes> named(List<Routes> all) {
        var name = settings.get(ApplicationOptions.SERVICE_NAME);
        return name.isEmpty() || all.size() != 1 ? all : List.of(all.getFirst().named(name));
    }

    private Listening listen(ServerParts parts, InFlight inFlight) {
        try {
            if (live.isPresent()) {
                return live.get().attach(settings, ticker, parts, inFlight);
            }
            var server = new HttpServer(connections.engine(), settings, ticker, parts);
            server.start(ServerAddress.portMax(settings));
            var others = new ArrayList<HttpServer>();
            for (var entry : mount.ports().entrySet()) {
                others.add(listen(entry.getKey(), entry.getValue(), parts));
            }
            return others.isEmpty() ? server : new SeveralPorts(server, others);
        } catch (IOException failure) {
            throw new UncheckedIOException(String.valueOf(failure.getMessage()), failure);
        }
    }

    /** Opens a management port, which shares memory and threads with the services. */
    private HttpServer listen(Option<Integer> port, List<Route> routes, ServerParts parts)
            throws IOException {
        var around = FilterSettings.of(mount.around(), filters).with(admission);
        var dispatcher = ServerParts.of(settings, ticker, routes, around).dispatcher();
        var server =
                new HttpServer(
                        connections.engine(), settings, ticker, parts.with(dispatcher), port);
        server.start();
        var at = server.address() + settings.get(HttpOptions.ROUTE_ROOT_PATH);
        LOG.log(Level.INFO, "the pages of " + port.key() + " are at " + at);
        return server;
    }

    /** The address to register: on the transport if calls arrive there, else that of the server. */
    private AnnouncedAddress address(
            Listening server,
            IncomingCalls incoming,
            Optional<IncomingCalls.TransportListener> transportListener) {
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
        return services.isEmpty()
                ? listening
                : AdvertisedAddress.address(settings, listening, connections.registry()::host);
    }
}
