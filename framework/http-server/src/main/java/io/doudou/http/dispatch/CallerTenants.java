package io.doudou.http.dispatch;

import io.doudou.call.Attribution;
import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.call.Tenant;
import io.doudou.fault.Fault;
import io.doudou.http.Access;
import io.doudou.http.AccessOptions;
import io.doudou.http.Request;
import io.doudou.http.TenantCheck;
import io.doudou.option.Settings;
import io.doudou.release.StricterRule;

import org.jspecify.annotations.Nullable;

import java.util.Objects;
import java.util.function.Predicate;

/**
 * Decides the tenant of a request. A caller's own tenant always wins. Otherwise only a program that
 * has proved who it is can name one, and for a public method any code in this process.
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
            CallScope outer,
            Caller admitted,
            Access access,
            Request request,
            @Nullable ServiceCallers services) {
        var caller = withClaimed(admitted);
        var chosen = Attribution.of(outer).sentTenant();
        var sent =
                request.headers().first(Attribution.TENANT_HEADER).flatMap(Attribution::tenantIn);
        var own = caller.tenant();
        if (own.isPresent() && !chosen.or(() -> sent).orElse(own.get()).equals(own.get())) {
            throw TenantCheck.denied();
        }
        var tenant =
                own.or(() ->
                                chosen.filter(_ ->
                                        access.equals(Access.ANYONE)
                                                || outer.caller().equals(Caller.PROGRAM)
                                                || outer.caller().tenant().equals(chosen)
                                                || isProgram(caller, request, services)))
                        .or(() -> sent.filter(_ -> isProgram(caller, request, services)));
        var scope = outer.with(caller);
        return Attribution.of(scope)
                .withTenant(tenant.orElse(null))
                .withActorSent(isActorSent)
                .in(scope);
    }

    /** The tenants that filters may choose for the request that was just admitted. */
    Predicate<Tenant> granted(Request request, @Nullable ServiceCallers services) {
        var scope = CallScope.current();
        var caller = scope.caller();
        return tenant ->
                Objects.equals(tenant, Attribution.of(scope).tenant())
                        || (caller.tenant().isEmpty()
                                && (caller.equals(Caller.PROGRAM)
                                        || isProgram(caller, request, services)));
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
                || (services != null
                        && (services.isOfProgram(caller.name())
                                || services.signer(request).isPresent()));
    }
}
