package io.doudou.app;

import io.doudou.app.gateway.GatewayHook;
import io.doudou.http.Route;
import io.doudou.http.Surface;
import io.doudou.http.broker.HttpBroker;
import io.doudou.http.server.ServerParts;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/** The steps in which the server of a gateway differs from that of a service. */
record GatewaySetup(GatewayHook hook, Surface.Mounted application) {

    /** The routes on the public port. Rate limits may name others, which come and go. */
    List<Route> routes(ServerSetup setup) {
        var routes = new ArrayList<>(setup.served());
        setup.mount().routes().stream().filter(hook::isPublic).forEach(routes::add);
        return routes;
    }

    /**
     * @throws IllegalArgumentException if events would have to arrive on the public port, or if a
     *     login is only half configured
     */
    void open(ServerSetup setup, ServerParts server, Subscriptions subscriptions) {
        var logins = application.logins();
        if (logins.isEmpty()) {
            LoginCheck.withoutLogin(
                    setup.settings(),
                    application.options(),
                    () -> Optional.of("every public method without an access rule"));
        }
        var connections = setup.connections();
        if (connections.broker() instanceof HttpBroker && !subscriptions.isEmpty()) {
            throw new IllegalArgumentException(
                    "a gateway cannot subscribe with GDD_BROKER=http, because its port is public;"
                            + " subscribe in a service, or choose another broker");
        }
        hook.open(
                new GatewayHook.Parts(
                        setup.settings(),
                        connections.registry(),
                        connections.engine(),
                        connections.clients(),
                        server,
                        logins,
                        !setup.filters().isEmpty(),
                        setup.ticker()));
    }

    /** The address with the mark by which other gateways and the console know a gateway. */
    AnnouncedAddress marked(AnnouncedAddress address) {
        var metadata = new HashMap<>(address.metadata());
        metadata.put(GatewayHook.METADATA, "true");
        return new AnnouncedAddress(address.address(), metadata);
    }
}
