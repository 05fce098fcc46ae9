package io.doudou.http.dispatch;

import io.doudou.call.HeaderList;
import io.doudou.fault.Fault;
import io.doudou.http.Route;
import io.doudou.http.text.MeantRoute;
import io.doudou.warning.WarnOnce;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.Set;

/** Refuses JSON with values that is sent to a method without a body. Thread-safe. */
public final class UnreadJson {

    private static final Logger LOG = System.getLogger(Dispatcher.class.getName());

    private final Set<String> routes;
    private final boolean isStrict;
    private final WarnOnce warned = new WarnOnce();

    UnreadJson(Set<String> routes, boolean isStrict) {
        this.routes = Set.copyOf(routes);
        this.isStrict = isStrict;
    }

    /**
     * Whether the body of a request needs a look. A typed client sends one only for another version
     * of the method: the contract judges an earlier one, and a later one must get the response that
     * sends it to another node.
     */
    public boolean concerns(Route route, HeaderList headers) {
        return headers.get(MeantRoute.HEADER) == null
                && routes.contains(route.method() + " " + route.path());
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
