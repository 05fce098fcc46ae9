package io.doudou.gateway.routing;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Logs the routes of a gateway as they come and go. Used by one thread. */
final class RouteLog {

    private static final Logger LOG = System.getLogger(GatewayRoutes.class.getName());

    private Set<String> known = Set.of();
    private Set<String> outdated = Set.of();
    private boolean awaitsErrorForm;

    /**
     * @param hasErrorForm whether the gateway writes its errors in a form of the program
     */
    RouteLog(boolean hasErrorForm) {
        this.awaitsErrorForm = !hasErrorForm;
    }

    void update(List<PublicService> services, List<Prefix> prefixes) {
        var now = new TreeSet<String>();
        for (var service : services) {
            service.routes().forEach(route -> now.add(text(route) + " to " + service.name()));
        }
        prefixes.forEach(prefix -> now.add("* " + prefix.path() + "/* to " + prefix.service()));
        log("route removed: ", known, now);
        log("route added: ", now, known);
        known = now;
        warnOfOutdated(services);
        services.forEach(this::warnOfErrorForm);
    }

    /** The form is code of the service, which the gateway does not have. */
    private void warnOfErrorForm(PublicService service) {
        if (awaitsErrorForm && !service.description().at("ownErrors").elements().isEmpty()) {
            awaitsErrorForm = false;
            LOG.log(
                    Level.WARNING,
                    "%s has @Errors, but the gateway's own errors, such as a 401, are problem documents; write the same @Errors on the gateway's class Main; a system gets one with: doudou svc init gateway --gateway"
                            .formatted(service.name()));
        }
    }

    /** The gateway cannot remove those headers, because the service may need them as headers. */
    private void warnOfOutdated(List<PublicService> services) {
        var now =
                services.stream()
                        .filter(it -> !it.description().at("ignoresOutsideMetadata").isTrue())
                        .filter(it ->
                                it.routes().stream().anyMatch(route -> !route.grpc().isEmpty()))
                        .map(PublicService::name)
                        .collect(Collectors.toSet());
        for (var name : now) {
            if (!outdated.contains(name)) {
                LOG.log(
                        Level.WARNING,
                        "{0} runs a release before 0.3.0, so outside gRPC callers can add metadata"
                            + " to its calls; upgrade it, or remove grpc from its GDD_PROTOCOLS",
                        name);
            }
        }
        outdated = now;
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
