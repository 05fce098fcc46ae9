package io.doudou.http.dispatch;

import io.doudou.call.Caller;
import io.doudou.http.Request;
import io.doudou.http.Response;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Tells a protocol which caller the access check of a route has admitted. The response does not
 * show that, because a handler may pass on the 401 or 403 of another service. One instance serves
 * one request. Thread-safe.
 */
public final class AdmittedCaller {

    private static final ScopedValue<AdmittedCaller> CURRENT = ScopedValue.newInstance();

    private final AtomicReference<@Nullable Caller> caller = new AtomicReference<>();

    /** Runs code that sends a request of {@link Request.Protocol#OTHER} through the filters. */
    public Response during(Callable<Response> handling) throws Exception {
        return ScopedValue.where(CURRENT, this).call(handling::call);
    }

    /** {@link Caller#UNKNOWN} if the check has refused the caller, or if the route has none. */
    public Caller get() {
        var admitted = caller.get();
        return admitted == null ? Caller.UNKNOWN : admitted;
    }

    /** Only the first caller counts; later ones belong to calls that the handler makes. */
    static void record(Caller admitted, Request request) {
        if (request.protocol() == Request.Protocol.OTHER && CURRENT.isBound()) {
            CURRENT.get().caller.compareAndSet(null, admitted);
        }
    }
}
