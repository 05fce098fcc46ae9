package io.doudou.app.gateway;

import io.doudou.health.Resource;
import io.doudou.http.LoginScheme;
import io.doudou.http.Route;
import io.doudou.http.client.Clients;
import io.doudou.http.loop.Engine;
import io.doudou.http.server.ServerParts;
import io.doudou.option.Settings;
import io.doudou.registry.Registry;
import io.doudou.time.Ticker;

import java.util.List;

/**
 * Turns the application that {@code use}s it into a gateway. The port of such an application is
 * public, so it accepts neither other protocols nor event deliveries for the application itself.
 */
public interface GatewayHook extends Resource {

    /** The key of node metadata that is {@code true} on every node of a gateway. */
    String METADATA = "gateway";

    /** The application's settings with the defaults of a gateway. */
    Settings withDefaults(Settings settings);

    /** Whether a route of a management extension may be on the public port. */
    boolean isPublic(Route management);

    /**
     * Takes over the requests that match no route. Called once, before the port opens.
     *
     * @throws IllegalArgumentException if a setting is invalid
     */
    void open(Parts parts);

    /**
     * The parts of the application that a gateway builds on.
     *
     * @param logins empty if callers cannot log in
     * @param hasFilters whether the program has added filters
     */
    record Parts(
            Settings settings,
            Registry registry,
            Engine engine,
            Clients clients,
            ServerParts server,
            List<LoginScheme> logins,
            boolean hasFilters,
            Ticker ticker) {}
}
