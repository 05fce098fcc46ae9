package io.doudou.gateway.routing;

import io.doudou.http.Access;

import java.util.List;
import java.util.Optional;

/**
 * A public method, as a node has described it.
 *
 * @param path with the root path; empty if only gRPC can call it
 * @param grpc the path of gRPC calls; empty if gRPC cannot call it
 * @param access the rule that the method declares; roles appear as {@link Access#LOGGED_IN}
 * @param once whether a version of it has {@code @Once}, so that only a key makes a repeat safe
 * @param wholeBody whether the service reads a body completely before its filters run
 */
public record PublicRoute(
        String name,
        String method,
        String path,
        String grpc,
        Optional<Access> access,
        boolean idempotent,
        boolean once,
        boolean streaming,
        boolean wholeBody) {

    private static final List<Optional<Access>> WEAKEST_FIRST =
            List.of(
                    Optional.of(Access.ANYONE),
                    Optional.empty(),
                    Optional.of(Access.LOGGED_IN),
                    Optional.of(Access.NOBODY));

    /** This route with only the promises that another version of it makes too. */
    PublicRoute and(PublicRoute other) {
        var isStricter = WEAKEST_FIRST.indexOf(other.access) > WEAKEST_FIRST.indexOf(access);
        return new PublicRoute(
                name,
                method,
                path,
                grpc,
                isStricter ? other.access : access,
                idempotent && other.idempotent,
                once || other.once,
                streaming || other.streaming,
                wholeBody || other.wholeBody);
    }
}
