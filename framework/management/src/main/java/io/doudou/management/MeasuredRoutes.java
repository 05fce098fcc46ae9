package io.doudou.management;

import io.doudou.http.Filter;
import io.doudou.http.Route;
import io.doudou.http.Surface;
import io.doudou.http.unrouted.UnroutedFilter;

import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Chooses the filter that counts the requests of each route. Probes are no requests.
 *
 * @param root the path in front of all routes
 * @param pages those of management
 */
record MeasuredRoutes(RequestMetrics metrics, String root, List<Route> pages)
        implements Function<Route, Filter>, UnroutedFilter {

    private static final Set<String> METHODS =
            Set.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS");

    @Override
    public Filter apply(Route route) {
        var isPage =
                pages.stream()
                        .anyMatch(it ->
                                it.path().equals(route.path()) && it.name().equals(route.name()));
        if (isPage
                ? route.path().contains("/health")
                : route.path().matches("/[\\w.]+\\.Health/(Check|Watch)")) {
            return Surface.Mount.NO_FILTER;
        }
        return metrics.of(
                route.method(),
                root + route.path(),
                isPage ? RequestMetrics.Kind.PAGE : RequestMetrics.Kind.SERVICE);
    }

    @Override
    public Filter ofUnrouted(String method) {
        return metrics.of(
                METHODS.contains(method) ? method : "UNKNOWN",
                "NOT_FOUND",
                RequestMetrics.Kind.NO_ROUTE);
    }
}
