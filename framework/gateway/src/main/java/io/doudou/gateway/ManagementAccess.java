package io.doudou.gateway;

import io.doudou.http.HttpOptions;
import io.doudou.http.Route;
import io.doudou.management.ManagementOptions;
import io.doudou.option.Settings;

import java.util.Set;

/**
 * Keeps the management pages of a gateway off its public port. There a browser would send their
 * password to the services too, and let the scripts of those read them.
 */
record ManagementAccess(Settings settings) {

    /** They reveal nothing, and load balancers ask for them on the port that they balance. */
    private static final Set<String> PROBES =
            Set.of(
                    "/health/live",
                    "/health/ready",
                    "/go-doudou/health/live",
                    "/go-doudou/health/ready");

    /** Moves the pages to a free port, which the registry announces for the console. */
    Settings withOwnPort() {
        return settings.get(ManagementOptions.ENABLE) && !settings.has(ManagementOptions.PORT)
                ? settings.with(ManagementOptions.PORT, 0)
                : settings;
    }

    boolean isPublic(Route route) {
        var path = route.path();
        var isPage = path.startsWith("/go-doudou") || path.startsWith("/health");
        return !isPage || PROBES.contains(path) || (isOnePortChosen() && hasLogin());
    }

    private boolean isOnePortChosen() {
        int port = settings.get(ManagementOptions.PORT);
        return port != 0 && port == settings.get(HttpOptions.PORT);
    }

    private boolean hasLogin() {
        return !settings.get(ManagementOptions.PASS).isEmpty()
                || !settings.get(ManagementOptions.ROLE).isEmpty();
    }
}
