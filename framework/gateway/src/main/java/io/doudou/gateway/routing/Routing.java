package io.doudou.gateway.routing;

import io.doudou.fault.Fault;
import io.doudou.gateway.forward.Mount;
import io.doudou.http.Access;
import io.doudou.registry.Node;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;

/** The decision about one request. */
public sealed interface Routing {

    /**
     * The request goes to a service.
     *
     * @param nodes the only ones that may get it; without any, it fails as a call of its route
     * @param name of the route
     * @param method the verb of the route, which differs from the request's for HEAD, gRPC and
     *     WebSocket; {@code *} for a prefix
     * @param pattern the path of the route, or the prefix with {@code /*}
     * @param access the rule that the method declares, without names of roles
     * @param target the path and query to send, still encoded
     * @param wholeBody whether filters of the service get this request's body in memory
     * @param mark the value of {@link io.doudou.http.dispatch.ForwardedMark#HEADER}
     * @param strippedPrefix what was removed from the start of the path; often empty
     * @param keepsHost false for a fixed address, which expects its own name as {@code Host}
     * @param mount null for an announced route
     */
    record Forward(
            String service,
            List<Node> nodes,
            String name,
            String method,
            String pattern,
            Optional<Access> access,
            String target,
            boolean idempotent,
            boolean streaming,
            boolean wholeBody,
            String mark,
            String strippedPrefix,
            boolean keepsHost,
            @Nullable Mount mount)
            implements Routing {}

    /**
     * The request is for a service, but cannot be forwarded.
     *
     * @param allow the header {@code Allow} of a 405, which is also the result for {@code OPTIONS};
     *     else empty
     */
    record Refused(Fault fault, String allow) implements Routing {}

    /** No service has a public route for the path. */
    record Unknown() implements Routing {}
}
