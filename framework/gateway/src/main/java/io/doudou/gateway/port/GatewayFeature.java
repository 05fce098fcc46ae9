package io.doudou.gateway.port;

import io.doudou.app.feature.Feature;
import io.doudou.app.feature.PortRole;
import io.doudou.app.feature.ServerPlan;
import io.doudou.health.Resource;
import io.doudou.http.LoginScheme;
import io.doudou.http.Route;
import io.doudou.http.client.Clients;
import io.doudou.http.loop.Engine;
import io.doudou.http.server.ServerParts;
import io.doudou.option.Settings;
import io.doudou.registry.Registry;
import io.doudou.time.Ticker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Turns the application that {@code use}s it into a gateway. The port of such an application is
 * public, so it accepts neither other protocols nor event deliveries for the application itself.
 */
public abstract class GatewayFeature implements Feature, Resource {

    /** The key of node metadata that is {@code true} on every node of a gateway. */
    public static final String METADATA = "gateway";

    /**
     * The parts of the application that a gateway builds on.
     *
     * @param logins empty if callers cannot log in
     * @param own the routes of the program
     * @param hasFilters whether the program has added filters
     * @param hasErrorForm whether it serves an interface with its own form of errors
     */
    public record Parts(
            Settings settings,
            Registry registry,
            Engine engine,
            Clients clients,
            ServerParts server,
            List<LoginScheme> logins,
            List<Route> own,
            boolean hasFilters,
            boolean hasErrorForm,
            Ticker ticker) {}

    /** Whether a route of a management extension may be on the public port. */
    public abstract boolean isPublic(Route management);

    /** The routes that the public port gets for the pages of the management port. */
    public List<Route> publicCopies(List<Route> pages) {
        return List.of();
    }

    /**
     * Takes over the requests that match no route. Called once, before the port opens.
     *
     * @throws IllegalArgumentException if a setting is invalid
     */
    public abstract void open(Parts parts);

    /** Whether the routes of the registered services are known. */
    public boolean knowsRoutes() {
        return true;
    }

    @Override
    public final void configure(ServerPlan plan) {
        plan.forward(new PublicPort(this, plan));
    }

    private record PublicPort(GatewayFeature gateway, ServerPlan plan) implements PortRole {

        private static final Duration POLL = Duration.ofMillis(10);
        private static final int POLLS_MAX = 6_000;

        /** In a reload, requests wait for the port. So may the services that it asks. */
        private static final int RELOAD_POLLS_MAX = 500;

        /** Rate limits may name other routes, which come and go. */
        @Override
        public List<Route> routes(List<Route> served, List<Route> management) {
            var routes = new ArrayList<>(served);
            management.stream().filter(gateway::isPublic).forEach(routes::add);
            plan.managementPorts().values().forEach(it -> routes.addAll(gateway.publicCopies(it)));
            return routes;
        }

        @Override
        public void open(ServerParts server) {
            if (plan.receivesEvents()) {
                throw new IllegalArgumentException(
                        "a gateway cannot subscribe with GDD_BROKER=http, because its port is"
                                + " public; subscribe in a service, or choose another broker");
            }
            var network = plan.network();
            gateway.open(
                    new Parts(
                            plan.settings(),
                            network.registry(),
                            network.engine(),
                            network.clients(),
                            server,
                            plan.logins(),
                            plan.services().stream().flatMap(it -> it.list().stream()).toList(),
                            !plan.filters().isEmpty(),
                            plan.services().stream().anyMatch(it -> it.errors().isPresent()),
                            network.ticker()));
            if (plan.lentPort().isPresent()) {
                var _ = awaitRoutes(RELOAD_POLLS_MAX);
            }
        }

        @Override
        public void awaitRoutes() {
            if (!awaitRoutes(POLLS_MAX)) {
                throw new IllegalStateException(
                        "the gateway has not got the routes of the services");
            }
        }

        private boolean awaitRoutes(int pollsMax) {
            try {
                for (int polls = 0; polls < pollsMax && !gateway.knowsRoutes(); polls++) {
                    plan.network().ticker().sleep(POLL);
                }
                return gateway.knowsRoutes();
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while the gateway started", stopped);
            }
        }

        @Override
        public Map<String, String> metadata(String registered, Supplier<String> http) {
            return Map.of(METADATA, "true");
        }
    }
}
