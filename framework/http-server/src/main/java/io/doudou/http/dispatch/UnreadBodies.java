package io.doudou.http.dispatch;

import io.doudou.call.HeaderList;
import io.doudou.fault.Fault;
import io.doudou.http.Route;
import io.doudou.http.text.MeantRoute;
import io.doudou.warning.WarnOnce;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Refuses the values of a body that is sent to a method without one: any in JSON, and the fields of
 * a form that the method expects in the query. Thread-safe.
 */
public final class UnreadBodies {

    private static final Logger LOG = System.getLogger(Dispatcher.class.getName());

    private final Map<String, Set<String>> routes;
    private final boolean isStrict;
    private final WarnOnce warned = new WarnOnce();

    UnreadBodies(Map<String, Set<String>> routes, boolean isStrict) {
        this.routes = Map.copyOf(routes);
        this.isStrict = isStrict;
    }

    /**
     * Whether the body of a request needs a look. A typed client sends one only for another version
     * of the method: the contract judges an earlier one, and a later one must get the response that
     * sends it to another node.
     */
    public boolean concerns(Route route, HeaderList headers) {
        return headers.get(MeantRoute.HEADER) == null && routes.containsKey(text(route));
    }

    /** The names of the route's parameters in the query. */
    public Set<String> queryNames(Route route) {
        return routes.getOrDefault(text(route), Set.of());
    }

    private static String text(Route route) {
        return route.method() + " " + route.path();
    }

    /** The refusal of such a request, whose body has values; empty with earlier defaults. */
    public Optional<Fault> refusal(Route route) {
        var detail =
                "%s %s takes no body: send its values in the path, the query or headers, as its OpenAPI document says."
                        .formatted(route.method(), route.path());
        if (isStrict) {
            return Optional.of(new Fault(400, "request.malformed", detail));
        }
        if (warned.isDue(detail)) {
            LOG.log(Level.WARNING, detail + " (a 400 from doudou.defaults 0.7.0 on)");
        }
        return Optional.empty();
    }
}
