package io.doudou.gateway.routing;

import io.doudou.codec.tree.Json;
import io.doudou.http.dispatch.PublicDocument;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Lists the services with their granted routes, for documents and tools. Used by one thread. */
final class PublicServices {

    private List<PublicService> current = List.of();

    /** Returns the same list as before if nothing in it has changed. */
    List<PublicService> update(Claims.Grants grants) {
        var byService = new TreeMap<String, List<Claim>>();
        for (var claim : grants.granted()) {
            if (!grants.abandoned().contains(claim.key())) {
                byService.computeIfAbsent(claim.key().service(), _ -> new ArrayList<>()).add(claim);
            }
        }
        var before = new HashMap<String, PublicService>();
        current.forEach(service -> before.put(service.name(), service));
        var all = new ArrayList<PublicService>();
        byService.forEach((name, claims) -> all.add(service(name, claims, before)));
        current = all.equals(current) ? current : List.copyOf(all);
        return current;
    }

    private static PublicService service(
            String name, List<Claim> claims, Map<String, PublicService> before) {
        var earlier = before.get(name);
        var description =
                claims.stream()
                        .flatMap(claim -> claim.members().stream().map(Member::description))
                        .max(Comparator.comparingLong(Description::startedMillis))
                        .flatMap(newest -> newest.part(name))
                        .map(Description.Part::json)
                        .orElse(earlier == null ? Json.object() : earlier.description());
        var routes = routes(claims);
        if (earlier != null
                && earlier.routes().equals(routes)
                && earlier.description().equals(description)) {
            return earlier;
        }
        return new PublicService(
                name,
                routes,
                documents(description.at("documents"), routes),
                documents(description.at("documents31"), routes),
                description);
    }

    /** A route that has lost its path or its gRPC name to another service is listed without it. */
    private static List<PublicRoute> routes(List<Claim> claims) {
        var procedures = new LinkedHashMap<String, PublicRoute>();
        claims.stream()
                .filter(Claim::isGrpc)
                .forEach(it -> procedures.put(it.pattern(), it.route()));
        var routes = new ArrayList<PublicRoute>();
        for (var claim : claims) {
            var route = claim.route();
            if (!claim.isGrpc()) {
                var grpc = procedures.remove(route.grpc()) == null ? "" : route.grpc();
                routes.add(at(route, route.path(), grpc));
            }
        }
        procedures.forEach((grpc, route) -> routes.add(at(route, "", grpc)));
        routes.sort(
                Comparator.comparing(PublicRoute::path)
                        .thenComparing(PublicRoute::method)
                        .thenComparing(PublicRoute::grpc));
        return List.copyOf(routes);
    }

    private static PublicRoute at(PublicRoute route, String path, String grpc) {
        return new PublicRoute(
                route.name(),
                route.method(),
                path,
                grpc,
                route.access(),
                route.idempotent(),
                route.once(),
                route.streaming(),
                route.wholeBody());
    }

    private static List<Json> documents(Json all, List<PublicRoute> routes) {
        var granted = new HashSet<String>();
        routes.stream()
                .filter(route -> !route.path().isEmpty())
                .forEach(route -> granted.add(operation(route.method(), route.path())));
        return all.elements().stream()
                .map(document ->
                        PublicDocument.cut(
                                document,
                                "",
                                (method, path) ->
                                        path.startsWith("/")
                                                && granted.contains(operation(method, path))))
                .toList();
    }

    private static String operation(String method, String path) {
        return method + " " + String.join("/", PathShape.of(path).segments());
    }
}
