package io.doudou.http.dispatch;

import io.doudou.call.Attribution;
import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.fault.Fault;
import io.doudou.http.Access;
import io.doudou.http.AccessOptions;
import io.doudou.http.Handler;
import io.doudou.http.Request;
import io.doudou.http.Route;
import io.doudou.option.Settings;
import io.doudou.release.StricterRule;

import org.jspecify.annotations.Nullable;

/**
 * Decides the tenant of a request. A caller's own tenant always wins. Otherwise only code in this
 * process, or a program that has proved who it is, can name one.
 *
 * @param claim has the id of a caller's tenant; empty if none does
 * @param role that of programs which may name any tenant; empty if there is none
 */
record CallerTenants(String claim, String role, boolean isActorSent) {
    static final CallerTenants NONE = new CallerTenants("", "", true);

    static CallerTenants of(Settings settings) {
        return new CallerTenants(
                settings.get(AccessOptions.TENANT_CLAIM).strip(),
                settings.get(AccessOptions.TENANT_ROLE).strip(),
                StricterRule.ACTORS_IN_EVENTS.binds(settings));
    }

    /**
     * The scope of an admitted request.
     *
     * @param outer has a tenant only if a filter or an in-process caller has chosen it
     * @throws Fault 403 if the claim is no id, or the request names another tenant
     */
    CallScope scope(
            CallScope outer, Caller admitted, Request request, @Nullable ServiceCallers services) {
        var caller = withClaimed(admitted);
        var chosen = Attribution.of(outer).sentTenant();
        var sent =
                request.headers().first(Attribution.TENANT_HEADER).flatMap(Attribution::tenantIn);
        var own = caller.tenant();
        if (own.isPresent() && !chosen.or(() -> sent).orElse(own.get()).equals(own.get())) {
            throw denied();
        }
        var tenant =
                own.or(() -> chosen)
                        .or(() -> sent.filter(_ -> isProgram(caller, request, services)));
        var scope = outer.with(caller);
        return Attribution.of(scope)
                .withTenant(tenant.orElse(null))
                .withActorSent(isActorSent)
                .in(scope);
    }

    /**
     * The handler behind a program's filters, which run after {@link #scope}. They may choose any
     * tenant for a public route, but none other than the caller's for the rest.
     */
    static Handler behindFilters(Route route, Handler handler) {
        if (route.access().orElse(Access.ANYONE).equals(Access.ANYONE)) {
            return handler;
        }
        return request -> {
            var scope = CallScope.current();
            var own = scope.caller().tenant();
            var chosen = Attribution.of(scope).sentTenant();
            if (own.isPresent() && chosen.isPresent() && !own.equals(chosen)) {
                throw denied();
            }
            return handler.handle(request);
        };
    }

    private static Fault denied() {
        return new Fault(403, "tenant.denied", "The caller belongs to another tenant.");
    }

    private Caller withClaimed(Caller caller) {
        if (claim.isEmpty() || caller.tenant().isPresent()) {
            return caller;
        }
        return caller.claim(claim)
                .map(text -> Attribution.tenantIn(text).orElseThrow(this::invalidClaim))
                .map(caller::withTenant)
                .orElse(caller);
    }

    private Fault invalidClaim() {
        return new Fault(
                403,
                "tenant.invalid",
                "The claim " + claim + " of the login is not the id of one tenant.");
    }

    private boolean isProgram(Caller caller, Request request, @Nullable ServiceCallers services) {
        return (!role.isEmpty() && caller.hasRole(role))
                || (services != null && services.signer(request).isPresent());
    }
}
