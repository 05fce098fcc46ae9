package io.doudou.app;

import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.call.Tenant;
import io.doudou.http.Outgoing;
import io.doudou.option.Settings;
import io.doudou.release.StricterRule;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Refuses a call in {@link Tenant#ALL} that would be served for the tenant of its caller.
 * Thread-safe.
 */
final class AllTenantsCalls {

    private static final Logger LOG = System.getLogger(Application.class.getName());

    private final boolean refuses;
    private final Set<String> warned = ConcurrentHashMap.newKeySet();

    AllTenantsCalls(Settings settings) {
        this.refuses = StricterRule.WORK_FOR_ALL_TENANTS.binds(settings);
    }

    /**
     * Checks a call whose service gets the current caller, unless the request has another login.
     *
     * @throws IllegalStateException if the work is for all tenants, and that caller has one
     */
    void check(String service, Outgoing request) {
        var caller = CallScope.current().caller();
        if (caller.tenant().isEmpty()
                || Tenant.find().filter(Tenant.ALL::equals).isEmpty()
                || hasOtherLogin(request, caller)) {
            return;
        }
        var problem =
                "%s of %s is called in Tenant.ALL, but would work only for the tenant of the caller; if that is meant, call it in Tenant.of(id).call(...); for other tenants, do so inside Caller.PROGRAM.call(...)"
                        .formatted(request.name(), service);
        if (refuses) {
            throw new IllegalStateException(problem);
        }
        if (warned.add(problem)) {
            LOG.log(Level.WARNING, problem + " (an error from doudou.defaults 0.7.0 on)");
        }
    }

    private static boolean hasOtherLogin(Outgoing request, Caller caller) {
        var sent = request.headers().first("Authorization");
        return sent.isPresent() && !sent.equals(caller.authorization());
    }
}
