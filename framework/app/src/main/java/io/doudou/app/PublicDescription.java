package io.doudou.app;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.codec.tree.Json;
import io.doudou.codec.tree.MalformedJsonException;
import io.doudou.codec.tree.TreeParser;
import io.doudou.http.Access;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.dispatch.Endpoint;
import io.doudou.http.dispatch.PublicDocument;
import io.doudou.http.dispatch.ToolDocument;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * Writes the description of a node's public routes, which gateways read. It holds nothing about
 * other routes.
 *
 * @param services under their registered names, with the access rules that they declare
 * @param enforced the same services with the default access rule
 * @param root the path in front of all routes
 * @param protocols those that the port accepts besides HTTP
 * @param startedMillis the start of the application; of two claims to a route, the older one wins
 */
record PublicDescription(
        List<Routes> services,
        List<Routes> enforced,
        String root,
        List<String> protocols,
        long startedMillis) {

    byte[] json() throws IOException, MalformedJsonException {
        var byName = new LinkedHashMap<String, List<Routes>>();
        for (var routes : services) {
            if (routes.list().stream().anyMatch(Route::isPublic)) {
                byName.computeIfAbsent(routes.service(), _ -> new ArrayList<>()).add(routes);
            }
        }
        var described = new ArrayList<Json>();
        for (var interfaces : byName.values()) {
            described.add(service(interfaces));
        }
        return Json.object()
                .put("started", startedMillis)
                .put("services", described)
                .compact()
                .getBytes(UTF_8);
    }

    /** One service, which may have several interfaces. */
    private Json service(List<Routes> interfaces) throws IOException, MalformedJsonException {
        var routes = new ArrayList<Json>();
        for (var each : interfaces) {
            each.list().stream()
                    .filter(Route::isPublic)
                    .forEach(route -> routes.add(route(route, each)));
        }
        return Json.object()
                .put("name", interfaces.getFirst().service())
                .put("root", root)
                .put("ignoresOutsideMetadata", true)
                .putIfNotEmpty("ownErrors", withOwnErrors(interfaces))
                .put("protocols", Json.texts(protocols))
                .put("routes", routes)
                .putIfNotEmpty("tools", tools(interfaces.getFirst().service()))
                .put("documents", documents(interfaces, ".openapi.json"))
                .put("documents31", documents(interfaces, ".openapi31.json"));
    }

    /** The interfaces with {@code @Errors}, so that a gateway can tell that it lacks their form. */
    private static List<Json> withOwnErrors(List<Routes> interfaces) {
        return interfaces.stream()
                .filter(it -> it.errors().isPresent())
                .<Json>map(it -> new Json.Text(it.contract().getSimpleName()))
                .toList();
    }

    private List<Json> tools(String service) {
        return enforced.stream()
                .filter(routes -> routes.service().equals(service))
                .flatMap(routes -> ToolDocument.ofPublic(routes).stream())
                .toList();
    }

    private Json route(Route route, Routes owner) {
        return Json.object()
                .put("name", route.name())
                .put("method", route.method())
                .put("path", route.path().isEmpty() ? "" : root + route.path())
                .putIfNotEmpty("procedure", procedurePath(route, owner))
                .putIfNotEmpty("access", route.access().map(PublicDescription::rule).orElse(""))
                .put("idempotent", route.isIdempotent())
                .put("once", route.isOnce())
                .put("wholeBody", Endpoint.intake(route) == Endpoint.Intake.WHOLE)
                .put("streaming", route.isStreaming());
    }

    /** Such as {@code /shop.v1.Orders/Send}; empty if the route is no procedure. */
    private static String procedurePath(Route route, Routes owner) {
        if (route.procedure().isEmpty()) {
            return "";
        }
        var procedure = route.procedure().get().name().replace('.', '/');
        var packageName = owner.shapes().get().packageName();
        return packageName.isEmpty() ? "/" + procedure : "/" + packageName + "." + procedure;
    }

    /** The node checks roles itself, so the gateway is not told their names. */
    private static String rule(Access access) {
        if (access.equals(Access.ANYONE)) {
            return "anyone";
        }
        return access.equals(Access.NOBODY) ? "nobody" : "login";
    }

    private List<Json> documents(List<Routes> interfaces, String suffix)
            throws IOException, MalformedJsonException {
        var documents = new ArrayList<Json>();
        for (var routes : interfaces) {
            try (var in = routes.document(suffix).orElse(null)) {
                if (in != null) {
                    documents.add(
                            PublicDocument.cut(
                                    TreeParser.lenient().parse(in.readAllBytes()),
                                    root,
                                    (method, path) -> isPublic(routes, method, path)));
                }
            }
        }
        return documents;
    }

    private static boolean isPublic(Routes routes, String method, String path) {
        return routes.list().stream()
                .anyMatch(route ->
                        route.isPublic()
                                && route.method().equals(method)
                                && route.path().equals(path));
    }
}
