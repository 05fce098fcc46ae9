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

    /** The names of routes; no method of a program has such a name. */
    private static final Set<String> OF_GRPC =
            Set.of("grpc.health.v1.Health/Check", "grpc.health.v1.Health/Watch");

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
        return OF_GRPC.contains(route.name())
                || (route.method().equals("GET") && builtIn.contains(route.path()));
    }
}
