package io.doudou.http.dispatch;

import io.doudou.fault.Fault;
import io.doudou.http.Route;
import io.doudou.http.text.MeantRoute;
import io.doudou.warning.WarnOnce;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Refuses a request whose values would not reach its method. With an empty path variable, {@code
 * DELETE /orders/{id}} would run {@code DELETE /orders}. Thread-safe once filled.
 */
final class StrayValues {

    private static final Logger LOG = System.getLogger(Dispatcher.class.getName());

    /** The paths with variables, by the {@link MeantRoute} of their routes. */
    private final Map<String, String> paths = new HashMap<>();

    private final WarnOnce warned = new WarnOnce();
    private final boolean isStrict;

    /**
     * @param isStrict false if earlier defaults allow a request that may mean the other route
     */
    StrayValues(boolean isStrict) {
        this.isStrict = isStrict;
    }

    boolean isStrict() {
        return isStrict;
    }

    void add(Route route) {
        if (route.path().contains("{")) {
            paths.put(MeantRoute.of(route.method(), route.path()), route.path());
        }
    }

    /**
     * The refusal of a typed client's call, which says what it means.
     *
     * @param matched the path of the route that has matched; empty if none has
     */
    Optional<Fault> ofCall(String meant, Target target, String matched) {
        var route = MeantRoute.route(meant);
        var path = paths.get(route);
        if (path == null || path.equals(matched)) {
            return Optional.empty();
        }
        if (target.path().contains("//") || (target.path().endsWith("/") && !path.endsWith("/"))) {
            return matched.isEmpty() || depth(matched) <= depth(path)
                    ? Optional.of(fault("A path variable of %s is empty.".formatted(route)))
                    : Optional.empty();
        }
        // A longer path has a part of the client's base URL.
        return !matched.isEmpty() && depth(matched) == depth(path)
                ? refusal(
                        "The value of a path variable of %s leads to the route %s: send it in the query, or give the routes different paths."
                                .formatted(route, matched))
                : Optional.empty();
    }

    /** The refusal of a request that ends with a slash where this route has its last variable. */
    Optional<Fault> ofLastSlash(Route route) {
        return refusal(
                "The last path variable of %s %s is empty: give it a value, or leave out the slash."
                        .formatted(route.method(), route.path()));
    }

    /** The refusal of a body that would be dropped, although it may have the values of a filter. */
    Optional<Fault> ofBody(Route route) {
        return route.method().equals("DELETE")
                        && route.consumes().isEmpty()
                        && route.procedure().isPresent()
                ? refusal(
                        "DELETE %s takes no body: send its values in the query."
                                .formatted(route.path()))
                : Optional.empty();
    }

    private Optional<Fault> refusal(String detail) {
        if (isStrict) {
            return Optional.of(fault(detail));
        }
        if (warned.isDue(detail)) {
            LOG.log(Level.WARNING, detail + " (a 400 from doudou.defaults 0.6.0 on)");
        }
        return Optional.empty();
    }

    private static long depth(String path) {
        return path.chars().filter(c -> c == '/').count();
    }

    private static Fault fault(String detail) {
        return new Fault(400, "request.malformed", detail);
    }
}
