package io.doudou.http;

import io.doudou.api.Internal;
import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.call.Tenant;
import io.doudou.fault.Fault;
import io.doudou.work.Work;

import java.util.function.Predicate;

/**
 * The check directly before a method that needs authentication: the tenant of the work is that of
 * its caller, or was granted. Filters run after admission, and may have chosen another.
 */
@Internal
public final class TenantCheck {

    /** The tenants that the current request may work for, besides that of its caller. */
    private static final Work.Key<Predicate<Tenant>> GRANTED = new Work.Key<>();

    private TenantCheck() {}

    /** Handles a request that was admitted to a method which needs authentication. */
    public static Response granting(Predicate<Tenant> granted, Handler handler, Request request)
            throws Exception {
        return GRANTED.call(granted, () -> handler.handle(request));
    }

    /** A public method, to which the grants of an in-process caller do not apply. */
    public static Handler open(Handler handler) {
        return request ->
                GRANTED.get() == null
                        ? handler.handle(request)
                        : GRANTED.call(null, () -> handler.handle(request));
    }

    /**
     * A filter of a route that may get its access rule later. The filter may begin a scope of its
     * own.
     */
    static Handler around(Filter filter, Handler handler) {
        return request -> {
            var granted = GRANTED.get();
            return filter.filter(
                    request,
                    granted == null
                            ? handler
                            : passed -> granting(granted, it -> checked(handler, it), passed));
        };
    }

    static Response checked(Handler handler, Request request) throws Exception {
        var granted = GRANTED.get();
        if (granted == null) {
            return granting(
                    _ -> CallScope.current().caller().equals(Caller.PROGRAM),
                    it -> checked(handler, it),
                    request);
        }
        var chosen = Tenant.find();
        if (chosen.isPresent()
                && !chosen.equals(CallScope.current().caller().tenant())
                && !granted.test(chosen.get())) {
            throw denied();
        }
        return handler.handle(request);
    }

    /** The 403 for a caller that may not work for the tenant. */
    public static Fault denied() {
        return new Fault(403, "tenant.denied", "The caller does not belong to this tenant.");
    }
}
