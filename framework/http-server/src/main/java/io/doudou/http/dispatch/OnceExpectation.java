package io.doudou.http.dispatch;

import io.doudou.call.HeaderList;
import io.doudou.fault.Fault;
import io.doudou.http.Response;
import io.doudou.http.text.HeaderNames;
import io.doudou.http.text.MeantRoute;
import io.doudou.http.text.OnceRoutes;

/** Responds to {@link OnceRoutes#EXPECTATION}, before access rules and filters. */
final class OnceExpectation {

    private OnceExpectation() {}

    /**
     * The endpoint for a request, as {@link MeantRoutes} finds it, unless that breaks the
     * expectation.
     */
    static RouteTable.Found find(
            Dispatcher dispatcher, String method, Target target, HeaderList headers) {
        if (!OnceRoutes.EXPECTATION.equals(headers.get(HeaderNames.EXPECT))) {
            return MeantRoutes.find(dispatcher, method, target, headers);
        }
        var meant = method.equals("OPTIONS") ? headers.get(MeantRoute.HEADER) : null;
        var found =
                MeantRoutes.find(
                        dispatcher,
                        meant == null ? method : MeantRoute.verb(meant),
                        target,
                        headers);
        if (!found.endpoint().route().isOnce()) {
            return dispatcher.refusing(
                    method,
                    target,
                    new Fault(
                            417,
                            "expectation.failed",
                            "This route does not take effect once here."));
        }
        return meant == null
                ? found
                : dispatcher.endpointWith(
                        method,
                        target,
                        _ -> Response.of(204).with(MeantRoute.HEADER, OnceRoutes.PROMISED));
    }
}
