package io.doudou.app;

import io.doudou.http.Route;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Recognizes the built-in health probes, which a program's filters must not decide: an orchestrator
 * sends no tenant and no token. They reveal only a status, unlike the management pages.
 */
final class Probes implements Predicate<Route> {

    private static final Set<String> PATHS =
            Set.of(
                    "/health/live",
                    "/health/ready",
                    "/go-doudou/health/live",
                    "/go-doudou/health/ready");

    private final Set<String> builtIn = new HashSet<>();

    /**
     * @param management lacks a probe if the program has its own method at that path
     */
    Probes(List<Route> management) {
        for (var route : management) {
            if (PATHS.contains(route.path())) {
                builtIn.add(route.path());
            }
        }
    }

    @Override
    public boolean test(Route route) {
        return isOfProtocol(route)
                || (route.method().equals("GET") && builtIn.contains(route.path()));
    }

    /** Only the route of a protocol's built-in procedure is named after its path. */
    private static boolean isOfProtocol(Route route) {
        var name = route.name();
        return (name.endsWith(".Health/Check") || name.endsWith(".Health/Watch"))
                && route.path().equals("/" + name);
    }
}
