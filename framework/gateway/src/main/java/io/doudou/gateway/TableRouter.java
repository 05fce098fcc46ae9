package io.doudou.gateway;

import io.doudou.gateway.forward.Entry;
import io.doudou.gateway.forward.Match;
import io.doudou.gateway.forward.Router;
import io.doudou.gateway.login.LoginRelay;
import io.doudou.gateway.routing.GatewayRoutes;
import io.doudou.gateway.routing.Routing;
import io.doudou.gateway.site.StaticFiles;
import io.doudou.http.Access;
import io.doudou.http.MediaType;
import io.doudou.http.Route;
import io.doudou.protocol.Head;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides what happens to a request: a service gets it if the route table says so, and otherwise
 * the static files do. Thread-safe.
 */
final class TableRouter implements Router {

    /** Routes come and go, so the entries are dropped when there are this many. */
    private static final int ENTRIES_MAX = 20_000;

    private static final String ALL_VERBS = "DELETE, GET, HEAD, OPTIONS, PATCH, POST, PUT";

    private final GatewayRoutes routes;
    private final LoginRelay login;
    private final boolean hasFilters;
    private final @Nullable Match files;
    private final Map<Key, Entry> entries = new ConcurrentHashMap<>();

    /** All that the filters of a route depend on. */
    private record Key(
            String service,
            String name,
            String method,
            String pattern,
            Optional<Access> rule,
            boolean hasFixedAddress,
            boolean readsWhole) {

        /** Only of texts, which keep their hashes, because every request looks one up. */
        @Override
        public int hashCode() {
            return Objects.hash(service, method, pattern);
        }
    }

    TableRouter(
            GatewayRoutes routes,
            LoginRelay login,
            Optional<Path> staticFolder,
            boolean hasFilters) {
        this.hasFilters = hasFilters;
        this.routes = routes;
        this.login = login;
        this.files = staticFolder.map(this::files).orElse(null);
    }

    /** Without an access rule, so that neither login nor rate limits apply. */
    private Match files(Path folder) {
        var route = Route.of("GetFile", "GET", "/{file}", new StaticFiles(folder, this::isApi));
        return new Match.Local(Entry.local(route.producing(MediaType.ANY)));
    }

    private boolean isApi(String segment) {
        var start = "/" + segment + "/";
        return segment.equals("go-doudou")
                || segment.equals("health")
                || routes.services().stream()
                        .flatMap(service -> service.routes().stream())
                        .anyMatch(route -> (route.path() + "/").startsWith(start));
    }

    @Override
    public @Nullable Match match(Head head) {
        return switch (routes.route(head)) {
            case Routing.Forward forward ->
                    isPreflight(head) ? new Match.Verbs(ALL_VERBS) : forwarding(forward);
            case Routing.Refused refused when refused.allow().isEmpty() -> throw refused.fault();
            case Routing.Refused refused -> new Match.Verbs(refused.allow());
            case Routing.Unknown _ ->
                    head.method().equals("GET") || head.method().equals("HEAD") ? files : null;
        };
    }

    /** It has no credentials, and only the gateway's CORS settings count. */
    private static boolean isPreflight(Head head) {
        return head.method().equals("OPTIONS")
                && head.headers().get("Access-Control-Request-Method") != null;
    }

    private Match forwarding(Routing.Forward to) {
        var key =
                new Key(
                        to.destination().service(),
                        to.name(),
                        to.method(),
                        to.pattern(),
                        to.access(),
                        !to.destination().keepsHost(),
                        hasFilters && to.wholeBody());
        return new Match.Forward(entry(key), to.destination());
    }

    private Entry entry(Key key) {
        var known = entries.get(key);
        if (known != null) {
            return known;
        }
        if (entries.size() >= ENTRIES_MAX) {
            entries.clear();
        }
        return entries.computeIfAbsent(key, this::create);
    }

    private Entry create(Key key) {
        var entry =
                Entry.forwarding(
                        key.name(),
                        key.method(),
                        key.pattern(),
                        Optional.of(login.access(key.rule())),
                        login.filter(key.service(), key.hasFixedAddress()));
        entry = key.readsWhole() ? entry.readingWhole() : entry;
        return routes.limits()
                .timeout(key.method(), key.pattern())
                .map(entry::within)
                .orElse(entry);
    }
}
