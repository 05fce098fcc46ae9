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

    /** Any public route may serve the request, which names a procedure or has matched a prefix. */
    public static final String PUBLIC = "public";

    /** Any route may serve the request, because the operator has said so for its prefix. */
    public static final String ALL = "all";

    /**
     * Releases before 0.3.0 send this for every prefix, so alone it means {@link #PUBLIC}. Their
     * nodes serve it with any route if they have no public one.
     */
    private static final String PREFIX = "prefix";

    private static final String ALL_HEADER = "Doudou-Gateway-All";

    private ForwardedMark() {}

    /** Marks a request, in a form that nodes of earlier releases understand. */
    public static void write(String mark, HeaderList headers) {
        if (mark.equals(ALL)) {
            headers.set(HEADER, PREFIX);
            headers.set(ALL_HEADER, "true");
        } else {
            headers.set(HEADER, mark);
        }
    }

    /** Whether a route may serve a request. That never depends on the node's other routes. */
    public static boolean admits(HeaderList headers, Route route) {
        var mark = headers.get(HEADER);
        if (mark == null) {
            return true;
        }
        if (!route.isPublic()) {
            return mark.equals(PREFIX) && headers.get(ALL_HEADER) != null;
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
            if (c == '/' || !isInVariable || path.startsWith("}:", i)) {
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
