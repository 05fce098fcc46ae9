package io.doudou.app;

import io.doudou.app.feature.PortRole;
import io.doudou.app.feature.ServerPlan;
import io.doudou.http.Route;
import io.doudou.http.server.ServerParts;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The usual role of the main port: all routes, other protocols, events, and the description of
 * public routes.
 */
final class ServicePort implements PortRole {

    private final ServerPlan plan;
    private final Connections connections;
    private final IncomingCalls incoming;

    private @Nullable PublicAnnouncement published;

    ServicePort(ServerPlan plan, Connections connections, IncomingCalls incoming) {
        this.plan = plan;
        this.connections = connections;
        this.incoming = incoming;
    }

    /**
     * @throws IllegalArgumentException when a rate limit names no route
     */
    @Override
    public List<Route> routes(List<Route> served, List<Route> management) {
        plan.admission().check(served);
        var routes = new ArrayList<>(served);
        routes.addAll(management);
        return routes;
    }

    @Override
    public void open(ServerParts server) {
        warnOfDisabledTools();
        var dispatcher = server.dispatcher();
        incoming.open(dispatcher, server.threads(), connections.chosenBroker().onPort());
        if (dispatcher.hasPublicRoutes()) {
            published = new PublicAnnouncement(description(dispatcher.root()), server.threads());
            dispatcher.setProtocols(published.before(dispatcher.protocols()));
        }
    }

    /** Without the plugin, the setting is reported as unknown. */
    private void warnOfDisabledTools() {
        if (incoming.isDisabled("mcp")
                && !plan.settings().text("GDD_MCP_PATH").orElse("").isEmpty()) {
            System.getLogger(Application.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "GDD_MCP_PATH has no effect; add mcp to GDD_PROTOCOLS");
        }
    }

    private PublicDescription description(String root) {
        return new PublicDescription(
                Announcement.named(plan.declared(), plan.settings()),
                Announcement.named(plan.services(), plan.settings()),
                root,
                incoming.enabled(),
                plan.network().ticker().now().toEpochMilli());
    }

    @Override
    public Map<String, String> metadata(String registered, Supplier<String> http) {
        return published == null ? Map.of() : published.metadata(registered, http.get());
    }
}
