package io.doudou.gateway.routing;

import io.doudou.codec.tree.Json;
import io.doudou.codec.tree.MalformedJsonException;
import io.doudou.codec.tree.TreeParser;
import io.doudou.http.Access;
import io.doudou.http.dispatch.PathTree;
import io.doudou.http.text.PathVariables;
import io.doudou.registry.Registry;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The public routes of one process, read from its JSON and checked.
 *
 * @param startedMillis when it started, by its own clock
 * @param services by name
 */
record Description(long startedMillis, Map<String, Description.Part> services) {

    /** That of a process without public routes. */
    static final Description EMPTY = new Description(0, Map.of());

    static final int BYTES_MAX = 16 << 20;
    static final int ROUTES_MAX = 5_000;

    private static final int SERVICES_MAX = 500;
    private static final int TEXT_CHARS_MAX = 1_000;
    private static final int SEGMENTS_MAX = 64;
    private static final TreeParser PARSER = TreeParser.strict(200);
    private static final Pattern METHOD = Pattern.compile("[A-Z-]{1,20}");

    /**
     * The part about one service.
     *
     * @param root the root path, with which all paths begin
     */
    record Part(String root, boolean hasWebSocket, List<PublicRoute> routes, Json json) {}

    /**
     * Reads a description. Unknown members are ignored.
     *
     * @throws IllegalArgumentException if it is malformed or exceeds a limit
     */
    static Description parse(byte[] bytes) {
        Json json;
        try {
            json = PARSER.parse(bytes);
        } catch (MalformedJsonException malformed) {
            throw new IllegalArgumentException("it is not JSON", malformed);
        }
        var started = json.at("started").text();
        require(started.matches("\\d{1,18}"), "it has no start time");
        var all = json.at("services").elements();
        require(all.size() <= SERVICES_MAX, "it has more than " + SERVICES_MAX + " services");
        var services = new HashMap<String, Part>();
        all.forEach(service -> services.put(text(service, "name"), parsePart(service)));
        return new Description(Long.parseLong(started), Map.copyOf(services));
    }

    /**
     * The part about a service. Registries may spell its name differently: Eureka ignores case, and
     * Kubernetes allows no dots.
     */
    Optional<Part> part(String service) {
        var exact = services.get(service);
        if (exact != null || services.isEmpty()) {
            return Optional.ofNullable(exact);
        }
        var key = Registry.addressKey(service);
        return services.keySet().stream()
                .filter(name -> Registry.addressKey(name).equals(key))
                .min(String::compareTo)
                .map(services::get);
    }

    /** Returns a copy that shares equal parts with another description, to save memory. */
    Description sharing(Description other) {
        var shared = new HashMap<>(services);
        shared.replaceAll((name, part) ->
                part.equals(other.services.get(name))
                        ? other.services.getOrDefault(name, part)
                        : part);
        return new Description(startedMillis, Map.copyOf(shared));
    }

    private static Part parsePart(Json service) {
        var root = path(service, "root");
        var routes = service.at("routes").elements();
        require(routes.size() <= ROUTES_MAX, "a service has more than " + ROUTES_MAX + " routes");
        var protocols = service.at("protocols").elements();
        var hasGrpc = protocols.contains(new Json.Text("grpc"));
        return new Part(
                root,
                protocols.contains(new Json.Text("websocket")),
                routes.stream().map(route -> route(route, root, hasGrpc)).toList(),
                service);
    }

    private static PublicRoute route(Json route, String root, boolean hasGrpc) {
        var method = text(route, "method");
        require(METHOD.matcher(method).matches(), "a route has no valid verb");
        var path = path(route, "path");
        require(path.isEmpty() || path.startsWith(root), "a path is outside of the root path");
        return new PublicRoute(
                text(route, "name"),
                method,
                path,
                hasGrpc ? path(route, "procedure") : "",
                access(route.at("access").text()),
                route.at("idempotent").isTrue(),
                route.at("once").isTrue(),
                route.at("streaming").isTrue(),
                route.at("wholeBody").isTrue());
    }

    /** A rule of a later release admits no caller. */
    private static Optional<Access> access(String rule) {
        return switch (rule) {
            case "" -> Optional.empty();
            case "anyone" -> Optional.of(Access.ANYONE);
            case "login" -> Optional.of(Access.LOGGED_IN);
            default -> Optional.of(Access.NOBODY);
        };
    }

    private static String path(Json object, String member) {
        var path = text(object, member);
        if (!path.isEmpty()) {
            require(path.startsWith("/"), "a path does not begin with a slash");
            var segments = PathTree.segments(path);
            require(segments.size() <= SEGMENTS_MAX, "a path has too many segments");
            require(
                    segments.stream()
                            .filter(PathVariables::isVariable)
                            .allMatch(it -> it.endsWith("}" + PathVariables.suffix(it))),
                    "a path has a malformed variable");
        }
        return path;
    }

    private static String text(Json object, String member) {
        var text = object.at(member).text();
        require(
                text.length() <= TEXT_CHARS_MAX && text.chars().noneMatch(Character::isISOControl),
                "a " + member + " is too long or has control characters");
        return text;
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}
