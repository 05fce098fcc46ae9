package io.doudou.gateway;

import io.doudou.http.Route;
import io.doudou.management.ManagementOptions;
import io.doudou.option.Settings;

import java.util.Set;

/** Keeps the management pages of a gateway off its public port, unless they require a login. */
record ManagementAccess(Settings settings) {

    /** They reveal nothing, and load balancers ask for them on the port that they balance. */
    private static final Set<String> PROBES =
            Set.of(
                    "/health/live",
                    "/health/ready",
                    "/go-doudou/health/live",
                    "/go-doudou/health/ready");

    /** Moves open pages to a free port, which the registry announces for the console. */
    Settings withOwnPort() {
        return settings.get(ManagementOptions.ENABLE)
                        && !hasLogin()
                        && !settings.has(ManagementOptions.PORT)
                ? settings.with(ManagementOptions.PORT, 0)
                : settings;
    }

    boolean isPublic(Route route) {
        var path = route.path();
        var isPage = path.startsWith("/go-doudou") || path.startsWith("/health");
        return !isPage || PROBES.contains(path) || hasLogin();
    }

    private boolean hasLogin() {
        return !settings.get(ManagementOptions.PASS).isEmpty()
                || !settings.get(ManagementOptions.ROLE).isEmpty();
    }
}
