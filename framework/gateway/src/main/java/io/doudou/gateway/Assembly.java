package io.doudou.gateway;

import io.doudou.codec.tree.Json;
import io.doudou.gateway.forward.Forwarder;
import io.doudou.gateway.forward.Router;
import io.doudou.gateway.login.LoginRelay;
import io.doudou.gateway.login.LoginStart;
import io.doudou.gateway.port.GatewayFeature;
import io.doudou.gateway.routing.GatewayRoutes;
import io.doudou.gateway.site.DocsPage;
import io.doudou.gateway.site.PublicDocument;
import io.doudou.health.Check;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.option.Settings;
import io.doudou.security.LoginOptions;
import io.doudou.task.WorkerStatus;

import org.jspecify.annotations.Nullable;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;

/** Joins the route table, the forwarder and the gateway's own content to one application. */
final class Assembly extends GatewayFeature {

    private final Settings settings;
    private final ManagementAccess management;
    private final Optional<Path> staticFolder;

    // Written once, before the port opens.
    private volatile @Nullable Opened opened;

    private record Opened(GatewayRoutes routes, LoginRelay login) {}

    /**
     * @throws IllegalArgumentException if the static folder is missing
     */
    Assembly(Settings settings) {
        this.settings = settings;
        this.management = new ManagementAccess(settings);
        this.staticFolder =
                Optional.of(settings.get(GatewayOptions.STATIC))
                        .filter(name -> !name.isEmpty())
                        .map(name -> Path.of(name).toAbsolutePath());
    }

    /** The routes that the gateway serves itself, under the name that it registers. */
    Routes ownRoutes() {
        var own = new ArrayList<Route>();
        var docs = settings.get(GatewayOptions.DOCS);
        if (docs.startsWith("/")) {
            own.addAll(new DocsPage(docs, this::document).routes());
        }
        if (settings.get(LoginOptions.BROWSER)) {
            own.add(LoginStart.route());
        }
        var routes = Routes.of("gateway", Gateway.class);
        for (var route : own) {
            routes = routes.route(route);
        }
        return routes;
    }

    private Json document(PublicDocument version) {
        var parts = Objects.requireNonNull(opened);
        return version.of(parts.routes().services(), parts.login());
    }

    @Override
    public Settings withDefaults(Settings ofApplication) {
        return management.withOwnPort();
    }

    @Override
    public boolean isPublic(Route route) {
        return management.isPublic(route);
    }

    @Override
    public List<Route> publicCopies(List<Route> pages) {
        return management.publicCopies(pages);
    }

    @Override
    public void open(Parts parts) {
        management.warnOfFreePort();
        staticFolder.ifPresent(Assembly::requireFolder);
        var login = new LoginRelay(settings, parts.logins());
        var routes =
                GatewayRoutes.start(
                        settings,
                        parts.registry(),
                        parts.engine(),
                        parts.own(),
                        parts.server().dispatcher()::hasRoute,
                        parts.hasErrorForm(),
                        new Random(),
                        parts.ticker());
        opened = new Opened(routes, login);
        Router router = new TableRouter(routes, login, staticFolder, parts.hasFilters());
        router = PublicTools.before(router, parts, routes, login);
        Forwarder.open(parts, routes.nodes(), router);
    }

    private static void requireFolder(Path folder) {
        if (!Files.isDirectory(folder)) {
            throw new IllegalArgumentException(
                    "%s names %s, which is no folder; create it, or remove the setting"
                            .formatted(GatewayOptions.STATIC.key(), folder));
        }
    }

    /** A load balancer must not choose a new gateway before that knows the routes. */
    @Override
    public List<Check> checks() {
        return List.of(Check.ping("gateway", this::requireRoutes));
    }

    @Override
    public boolean knowsRoutes() {
        var parts = opened;
        return parts != null && parts.routes().isReady();
    }

    private void requireRoutes() {
        if (!knowsRoutes()) {
            throw new IllegalStateException("the routes of the services are not known yet");
        }
    }

    @Override
    public List<WorkerStatus> workers() {
        var parts = opened;
        return parts == null ? List.of() : parts.routes().workers();
    }

    /** Stops following the registry while that is still open. */
    @Override
    public void flush() {
        close();
    }

    @Override
    public void close() {
        var parts = opened;
        if (parts != null) {
            parts.routes().close();
        }
    }
}
