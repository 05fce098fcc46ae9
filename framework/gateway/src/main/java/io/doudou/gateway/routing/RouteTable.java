package io.doudou.gateway.routing;

import io.doudou.call.HeaderList;
import io.doudou.fault.Fault;
import io.doudou.gateway.forward.Kind;
import io.doudou.http.dispatch.ForwardedMark;
import io.doudou.http.dispatch.PathTree;
import io.doudou.http.dispatch.Target;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntSupplier;

/**
 * The routes at one moment. Immutable.
 *
 * <p>Paths are matched with the tree that servers use, and forwarded as they are spelled. Each verb
 * has its own tree, so that the {@code POST} of one service does not hide the {@code GET} of
 * another. Where a node would choose another route for a path, its {@link
 * io.doudou.http.dispatch.ForwardedMark} check refuses the request.
 */
final class RouteTable {

    private static final Routing UNKNOWN = new Routing.Unknown();
    private static final String MANAGEMENT = "/go-doudou";

    /** The order in which a server looks for the method of a WebSocket. */
    private static final List<String> SOCKET_METHODS =
            List.of("GET", "POST", "PUT", "PATCH", "DELETE");

    // By lane; a path has one route for each verb of its lane.
    private final Map<String, PathTree<Map<String, AnnouncedRoute>>> trees = new HashMap<>();
    private final Map<String, AnnouncedRoute> procedures = new HashMap<>();
    private final List<PrefixRoute> prefixes;
    private final IntSupplier dice;

    /**
     * @param routes the oldest first
     * @param prefixes the longest first
     * @param dice returns a random number below {@link VersionRule#ALL}
     */
    RouteTable(List<AnnouncedRoute> routes, List<PrefixRoute> prefixes, IntSupplier dice) {
        this.prefixes = prefixes;
        this.dice = dice;
        var aliased = new HashMap<String, List<AnnouncedRoute>>();
        for (var route : routes) {
            var claim = route.claim();
            if (claim.isGrpc()) {
                procedures.put(claim.pattern(), route);
                aliases(claim)
                        .forEach(it ->
                                aliased.computeIfAbsent(it, _ -> new ArrayList<>()).add(route));
            } else {
                trees.computeIfAbsent(claim.lane(), _ -> new PathTree<>())
                        .computeIfAbsent(claim.pattern(), new ArrayList<>(), HashMap::new)
                        .put(claim.key().method(), route);
            }
        }
        aliased.values().removeIf(meant -> meant.size() > 1);
        aliased.forEach((alias, meant) -> procedures.putIfAbsent(alias, meant.getFirst()));
    }

    /** Whether a path belongs to the management pages, which the gateway has too. */
    static boolean isManagement(String path) {
        return path.startsWith(MANAGEMENT)
                && (path.length() == MANAGEMENT.length()
                        || path.charAt(MANAGEMENT.length()) == '/');
    }

    /**
     * The other paths of a procedure: without a package, and with the name of its service, which
     * our clients and those of go-micro send. Any other package may mean another service.
     */
    private static List<String> aliases(Claim claim) {
        var path = claim.pattern();
        var dot = path.lastIndexOf('.', path.lastIndexOf('/'));
        var name = path.substring(Math.max(dot, 0) + 1);
        return List.of("/" + name, "/" + claim.key().service() + "." + name);
    }

    Routing route(String method, String text, HeaderList headers, Kind kind) {
        try {
            var target = Target.of(text);
            if (!target.path().startsWith("/") || isManagement(target.path())) {
                return UNKNOWN;
            }
            return route(method, target, headers, kind);
        } catch (Fault malformed) {
            return new Routing.Refused(malformed, "");
        }
    }

    private Routing route(String method, Target target, HeaderList headers, Kind kind) {
        var prefixed = prefixed(target.path());
        if (prefixed != null && !prefixed.prefix().isCatchAll()) {
            return below(prefixed, method, target, kind, headers);
        }
        var announced = announced(method, target, headers, kind);
        if (announced != null) {
            return announced;
        }
        if (prefixed != null) {
            return below(prefixed, method, target, kind, headers);
        }
        return kind == Kind.GRPC ? UNKNOWN : otherVerbs(target.path());
    }

    /** Another spelling of a longer prefix would avoid its limits and its closed paths. */
    private Routing below(
            PrefixRoute route, String method, Target target, Kind kind, HeaderList headers) {
        for (var each : prefixes) {
            if (each.prefix().isPartOf(route.prefix())
                    && ClosedPaths.mayBeBelow(target.path(), each.prefix().path())) {
                return new Routing.Refused(ForwardedMark.unknownRoute(), "");
            }
        }
        return route.route(method, target, kind, headers, dice);
    }

    private @Nullable PrefixRoute prefixed(String path) {
        for (var each : prefixes) {
            if (each.prefix().covers(path)) {
                return each;
            }
        }
        return null;
    }

    private @Nullable Routing announced(
            String method, Target target, HeaderList headers, Kind kind) {
        var path = target.path();
        var text = target.text();
        if (kind == Kind.GRPC) {
            var called = procedures.get(path);
            // The node reads the procedure from the path, so it gets the one that it announced.
            return called == null || !target.query().isEmpty()
                    ? null
                    : called.route(called.claim().pattern(), kind, headers, dice);
        }
        var socket = kind == Kind.WEBSOCKET ? socket(path) : null;
        if (socket != null) {
            return socket.route(text, kind, headers, dice);
        }
        var found = find(method, path);
        if (found == null && verbs(path).isEmpty()) {
            // The node redirects or serves it, as it does for its own callers.
            found = find(method, target.withOtherSlash().path());
        }
        return found == null ? null : found.route(text, Kind.HTTP, headers, dice);
    }

    private @Nullable AnnouncedRoute socket(String path) {
        AnnouncedRoute best = null;
        for (var method : SOCKET_METHODS) {
            var found = find(method, path);
            if (found != null && (best == null || isBetterSocket(found, best))) {
                best = found;
            }
        }
        return best != null && best.takesWebSocket() ? best : null;
    }

    private static boolean isBetterSocket(AnnouncedRoute route, AnnouncedRoute earlier) {
        var shape = route.claim().key().shape();
        var earlierShape = earlier.claim().key().shape();
        return shape.equals(earlierShape)
                ? !earlier.takesWebSocket()
                : shape.precedes(earlierShape);
    }

    private @Nullable AnnouncedRoute find(String method, String path) {
        var lane = method.equals("HEAD") ? "GET" : method;
        var tree = trees.get(lane);
        if (tree == null) {
            return null;
        }
        var routes = tree.fixed(path);
        routes = routes == null ? tree.walk(path, new ArrayList<>()) : routes;
        if (routes == null) {
            return null;
        }
        var own = routes.get(method);
        return own != null ? own : routes.get(lane);
    }

    private Routing otherVerbs(String path) {
        var verbs = verbs(path);
        if (verbs.isEmpty()) {
            return UNKNOWN;
        }
        verbs.add("OPTIONS");
        var allow = String.join(", ", verbs);
        var fault = new Fault(405, "method.not-allowed", "This path allows only " + allow + ".");
        return new Routing.Refused(fault, allow);
    }

    private Set<String> verbs(String path) {
        var verbs = new TreeSet<>(trees.keySet());
        verbs.add("HEAD");
        verbs.removeIf(verb -> find(verb, path) == null);
        return verbs;
    }
}
