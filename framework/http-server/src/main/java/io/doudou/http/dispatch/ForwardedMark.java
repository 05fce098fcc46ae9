package io.doudou.http.dispatch;

import io.doudou.call.HeaderList;
import io.doudou.fault.Fault;
import io.doudou.http.Route;

/**
 * The header that a proxy sets on every request that it forwards. A node serves such a request only
 * with a public route.
 *
 * <p>The proxy cannot decide this alone. It knows only the public routes, so its {@code
 * /users/{id}} also matches the node's private {@code /users/export}; and a node may have been
 * replaced since it described itself. The header only takes rights away, so it needs no proof of
 * its origin.
 */
public final class ForwardedMark {

    public static final String HEADER = "Doudou-Gateway";

    /** The request names a public method exactly, as a call of a procedure does. */
    public static final String PUBLIC = "public";

    /** The request has matched a prefix, by which an operator publishes a whole service. */
    public static final String PREFIX = "prefix";

    private ForwardedMark() {}

    /**
     * Whether a route may serve a request.
     *
     * @param hasPublicRoutes whether the node has chosen its public routes; a prefix does not
     *     publish the others then
     */
    public static boolean admits(HeaderList headers, Route route, boolean hasPublicRoutes) {
        var mark = headers.get(HEADER);
        if (mark == null) {
            return true;
        }
        if (!route.isPublic()) {
            return !hasPublicRoutes && mark.equals(PREFIX);
        }
        return mark.equals(PUBLIC)
                || mark.equals(PREFIX)
                || mark.equals(of(route.method(), route.path()));
    }

    /**
     * The mark of a request that the proxy has matched to this route. The proxy has applied the
     * access rule of that route, so no other one may serve the request, not even a public one.
     *
     * @param path without the root path; the names of its variables do not matter
     */
    public static String of(String method, String path) {
        int hash = method.hashCode();
        boolean isInVariable = false;
        for (int i = 0; i < path.length(); i++) {
            char c = path.charAt(i);
            if (c == '/' || !isInVariable) {
                hash = 65_599 * hash + c;
                isInVariable = c == '{' && i > 0 && path.charAt(i - 1) == '/';
            }
        }
        return Integer.toHexString(hash);
    }

    /** The refusal, which is the same as for a path that does not exist. */
    public static Fault unknownRoute() {
        return new Fault(404, "route.unknown", "No route matches this path.");
    }
}
