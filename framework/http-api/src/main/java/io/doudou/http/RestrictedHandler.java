package io.doudou.http;

import io.doudou.call.CallScope;
import io.doudou.fault.Fault;

/**
 * A handler that enforces an access rule. The server checks the rule much earlier; this check
 * protects a handler that a program calls outside of its route.
 */
record RestrictedHandler(Access access, Handler handler) implements Handler {

    @Override
    public Response handle(Request request) throws Exception {
        var caller = CallScope.current().caller();
        if (!access.allows(caller)) {
            throw caller.isKnown()
                    ? new Fault(403, "access.denied", "The caller is not allowed to do this.")
                    : new Fault(401, "login.missing", "This operation requires authentication.");
        }
        return access.equals(Access.ANYONE)
                ? handler.handle(request)
                : TenantCheck.checked(handler, request);
    }
}
