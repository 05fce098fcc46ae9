package io.doudou.gateway.routing;

import java.util.List;

/**
 * The claim of a service to a verb and a path.
 *
 * @param route what all its nodes promise
 * @param root the root path of the service
 * @param members the nodes that have it as a public route; empty while they are gone
 * @param sinceMillis the start of the oldest node that was ever seen with it
 */
record Claim(Key key, PublicRoute route, String root, List<Member> members, long sinceMillis) {

    /** Stands for the verb of gRPC calls, whose paths are apart from all others. */
    static final String GRPC = "gRPC";

    record Key(String service, String method, PathShape shape) {}

    boolean isGrpc() {
        return key.method().equals(GRPC);
    }

    /** Claims compete if this is equal. A server answers HEAD with the route for GET. */
    String lane() {
        return key.method().equals("HEAD") ? "GET" : key.method();
    }

    String pattern() {
        return isGrpc() ? route.grpc() : route.path();
    }

    /** For messages: {@code GET /books/{id} of catalog}. */
    String text() {
        return key.method() + " " + pattern() + " of " + key.service();
    }
}
