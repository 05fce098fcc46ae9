package io.doudou.management.recording;

import io.doudou.http.Route;
import io.doudou.http.Routes;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The routes of the program's services, under the names of their sites. Immutable. */
final class ServedRoutes {

    static final String NO_ROUTE = "(no route)";

    private final Map<String, Set<Site.Key>> byService = new LinkedHashMap<>();
    private final Map<String, String> registeredNames = new HashMap<>();

    // Not by the route itself: the server has other ones where it merges versions.
    private final Map<String, Site.Key> byAddress = new HashMap<>();

    ServedRoutes(List<Routes> services, Function<String, String> registered) {
        for (var routes : services) {
            var service = registered.apply(routes.service());
            registeredNames.put(routes.service(), service);
            var keys = byService.computeIfAbsent(service, _ -> new LinkedHashSet<>());
            for (var route : routes.list()) {
                var key = key(service, route);
                keys.add(key);
                byAddress.putIfAbsent(address(route), key);
                route.procedure()
                        .ifPresent(procedure -> byAddress.putIfAbsent(procedure.name(), key));
            }
        }
    }

    static Site.Key key(String service, Route route) {
        var name = isNone(route) ? NO_ROUTE : Texts.name(route.name());
        var pattern = route.path().isEmpty() ? "" : Texts.name(route.method() + " " + route.path());
        return new Site.Key(Span.Kind.REQUEST, service, name, "", pattern);
    }

    /** Whether this stands for the requests that match no route. */
    static boolean isNone(Route route) {
        return route.name().isEmpty() && route.path().isEmpty();
    }

    private static String address(Route route) {
        return route.procedure().isPresent() && route.path().isEmpty()
                ? route.procedure().get().name()
                : route.name() + " " + route.method() + " " + route.path();
    }

    /** Empty for a route of no service, such as one that a gateway forwards. */
    Optional<Site.Key> key(Route route) {
        return Optional.ofNullable(byAddress.get(address(route)));
    }

    String registered(String service) {
        return registeredNames.getOrDefault(service, service);
    }

    /** The sites of each service, in the order of the code. */
    Map<String, Set<Site.Key>> byService() {
        return Collections.unmodifiableMap(byService);
    }
}
