package io.doudou.gateway.routing;

import io.doudou.call.HeaderList;
import io.doudou.gateway.forward.Destination;
import io.doudou.gateway.forward.Kind;
import io.doudou.http.dispatch.ForwardedMark;
import io.doudou.http.text.IdempotencyKey;
import io.doudou.http.text.MeantRoute;
import io.doudou.http.text.OnceRoutes;
import io.doudou.registry.Node;

import java.util.List;
import java.util.function.IntSupplier;

/**
 * A granted claim, ready for requests. Immutable.
 *
 * @param name verb and path, as nodes announce a route that takes effect once
 * @param sockets the nodes that accept it as a WebSocket
 */
record AnnouncedRoute(
        Claim claim, String mark, String name, NodeChoice choice, NodeChoice sockets) {

    static AnnouncedRoute of(Claim claim, List<VersionRule> rules) {
        var route = claim.route();
        var service = claim.key().service();
        var sockets =
                claim.members().stream()
                        .filter(member -> route.streaming() && hasWebSocket(member, service))
                        .toList();
        return new AnnouncedRoute(
                claim,
                claim.isGrpc()
                        ? ForwardedMark.PUBLIC
                        : ForwardedMark.of(
                                route.method(), route.path().substring(claim.root().length())),
                route.path().isEmpty()
                        ? ""
                        : MeantRoute.of(
                                route.method(), route.path().substring(claim.root().length())),
                NodeChoice.of(claim.members(), rules),
                NodeChoice.of(sockets, rules));
    }

    private static boolean hasWebSocket(Member member, String service) {
        return member.description()
                .part(service)
                .filter(Description.Part::hasWebSocket)
                .isPresent();
    }

    /** Whether an upgrade is for this route; it may be while the service has no nodes. */
    boolean takesWebSocket() {
        return claim.route().streaming()
                && (!sockets.usual().isEmpty() || choice.usual().isEmpty());
    }

    /**
     * @param target the path and query of the request
     */
    Routing route(String target, Kind kind, HeaderList headers, IntSupplier dice) {
        var service = claim.key().service();
        var nodes = (kind == Kind.WEBSOCKET ? sockets : choice).nodes(headers, dice);

        var route = claim.route();
        var isRepeatable =
                route.idempotent()
                        && (headers.get(IdempotencyKey.HEADER) != null || !isOnce(nodes));
        return new Routing.Forward(
                new Destination(service, nodes, target, "", isRepeatable, mark, true, null, name),
                route.name(),
                route.method(),
                route.path().isEmpty() ? route.grpc() : route.path(),
                route.access(),
                route.wholeBody() && kind == Kind.HTTP);
    }

    /** Nodes of 0.4 say it only in the registry. */
    private boolean isOnce(List<Node> nodes) {
        return claim.route().once()
                || (!claim.route().method().equals("GET")
                        && nodes.stream().anyMatch(it -> OnceRoutes.isAnnounced(it, name)));
    }
}
