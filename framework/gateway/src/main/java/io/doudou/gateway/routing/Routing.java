package io.doudou.gateway.routing;

import io.doudou.fault.Fault;
import io.doudou.gateway.forward.Destination;
import io.doudou.http.Access;

import java.util.Optional;

/** The decision about one request. */
public sealed interface Routing {

    /**
     * The request goes to a service.
     *
     * @param destination without any nodes, the request fails as a call of its route
     * @param name of the route
     * @param method the verb of the route, which differs from the request's for HEAD, gRPC and
     *     WebSocket; {@code *} for a prefix
     * @param pattern the path of the route, or the prefix with {@code /*}
     * @param access the rule that the method declares, without names of roles
     * @param wholeBody whether filters of the service get this request's body in memory
     */
    record Forward(
            Destination destination,
            String name,
            String method,
            String pattern,
            Optional<Access> access,
            boolean wholeBody)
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
