package io.doudou.gateway;

import io.doudou.api.Api;
import io.doudou.app.Application;

/**
 * Makes an application the gateway of its cluster: one address for the {@code @Public} methods of
 * all services in its registry.
 *
 * <pre>{@code
 * void main(String[] args) {
 *     Gateway.on(Application.from(args)).filter(new TenantFilter()).run();
 * }
 * }</pre>
 */
@Api
public final class Gateway {

    private Gateway() {}

    /**
     * Adds the gateway to an application that has not started. The application's filters and logins
     * apply to forwarded requests too. All routes that it serves itself are on the public port, and
     * win over those of services. With {@link io.doudou.service.Errors} on the calling class, the
     * gateway's own errors have that form.
     *
     * @return the same application
     * @throws IllegalArgumentException if it is a gateway already, or a setting is invalid
     */
    public static Application on(Application application) {
        var assembly = application.use(new Assembly(application.settings()));
        var own = assembly.ownRoutes();
        return application.serve(OwnErrors.ofCaller().map(own::errors).orElse(own));
    }
}
