package io.doudou.gateway.routing;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Logs the routes of a gateway as they come and go. Used by one thread. */
final class RouteLog {

    private static final Logger LOG = System.getLogger(GatewayRoutes.class.getName());

    private Set<String> known = Set.of();

    void update(List<PublicService> services, List<Prefix> prefixes) {
        var now = new TreeSet<String>();
        for (var service : services) {
            service.routes().forEach(route -> now.add(text(route) + " to " + service.name()));
        }
        prefixes.forEach(prefix -> now.add("* " + prefix.path() + "/* to " + prefix.service()));
        log("route removed: ", known, now);
        log("route added: ", now, known);
        known = now;
    }

    private static String text(PublicRoute route) {
        return route.path().isEmpty()
                ? "gRPC " + route.grpc()
                : route.method() + " " + route.path();
    }

    private static void log(String change, Set<String> routes, Set<String> except) {
        routes.stream()
                .filter(route -> !except.contains(route))
                .forEach(route -> LOG.log(Level.INFO, change + route));
    }
}
