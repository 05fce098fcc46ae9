package io.doudou.http.client;

import io.doudou.fault.Fault;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.http.FieldList;
import io.doudou.http.ItemBody;
import io.doudou.http.Multipart;
import io.doudou.http.Outgoing;
import io.doudou.http.socket.NodeConnections;
import io.doudou.http.socket.NodeResponse;
import io.doudou.http.socket.TimeLimit;
import io.doudou.http.text.HeaderNames;
import io.doudou.http.text.MeantRoute;
import io.doudou.http.text.OnceRoutes;

import java.util.Optional;

/**
 * Asks a node about a method with {@code OPTIONS}: whether it has it, before it gets a body that
 * can be read only once, and whether it takes effect once there.
 */
final class Preflight {

    private Preflight() {}

    /** Asks only until the method has succeeded on the node, and while there is another node. */
    static boolean findsNoMethod(BalancedCall call, Candidate to, TimeLimit limit) {
        var request = call.request();
        var isReadOnce =
                request.content() instanceof Multipart || request.content() instanceof ItemBody;
        var meant = isReadOnce ? request.headers().get(MeantRoute.HEADER) : null;
        return meant != null
                && !to.health().isProven()
                && CallProtocols.protocol(to.node()).equals(CallProtocols.HTTP)
                && to.peer().transport() instanceof NodeConnections connections
                && call.untried().findAny().isPresent()
                && isRefused(connections, question(request, meant), limit.withFailover(call));
    }

    /** Whether the node says that the route takes effect once. Only HTTP can ask. */
    static boolean findsPromise(BalancedCall call, String route, Candidate to, TimeLimit limit) {
        if (!CallProtocols.protocol(to.node()).equals(CallProtocols.HTTP)
                || !(to.peer().transport() instanceof NodeConnections node)) {
            return false;
        }
        var question = question(call.request(), route);
        question.headers().add(HeaderNames.EXPECT, OnceRoutes.EXPECTATION);
        try {
            var response = ask(node, question, limit.withFailover(call));
            return OnceRoutes.PROMISED.equals(response.headers().get(MeantRoute.HEADER));
        } catch (Unreachable failure) {
            if (isHungUpOn(failure)) {
                return false;
            }
            throw failure;
        }
    }

    /** A proxy may close the connection on a verb that it does not allow. */
    private static boolean isHungUpOn(Unreachable failure) {
        return failure.getCause() instanceof Unknown lost && lost.getCause() != null;
    }

    private static NodeResponse ask(NodeConnections node, Outgoing question, TimeLimit limit) {
        try {
            return node.send(question, limit, NodeResponse.Shape.WHOLE);
        } catch (Unknown lost) {
            // The call itself was not sent.
            throw new Unreachable(String.valueOf(lost.getMessage()), lost);
        }
    }

    private static Outgoing question(Outgoing request, String meant) {
        var headers = new FieldList();
        headers.add(MeantRoute.HEADER, meant);
        return new Outgoing(
                request.name(),
                "OPTIONS",
                request.path(),
                "",
                headers,
                Outgoing.Nothing.HERE,
                true,
                Optional.empty());
    }

    private static boolean isRefused(NodeConnections node, Outgoing question, TimeLimit limit) {
        try {
            var response = ask(node, question, limit);
            if (response.status() == 404 && !MeantRoute.isMissing(response.headers())) {
                // Earlier releases say it only in the body.
                ResponseReader.requireSuccess(response);
            }
            return MeantRoute.isMissing(response.headers());
        } catch (Fault refusal) {
            return refusal.code().equals("route.unknown");
        }
    }

    static Fault failure(BalancedCall call, Candidate to) {
        var fault = new Fault(404, "route.unknown", "No route matches this path.");
        fault.initOrigin(call.service(), to.node().address());
        return fault;
    }
}
