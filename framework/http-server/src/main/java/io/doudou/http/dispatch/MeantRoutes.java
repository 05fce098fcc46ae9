package io.doudou.http.dispatch;

import io.doudou.call.HeaderList;
import io.doudou.fault.Fault;
import io.doudou.http.Handler;
import io.doudou.http.text.MeantRoute;

/**
 * Refuses a typed client's call of a method that this node does not have. The response says that
 * nothing was run, so the client may go to another node whatever the verb is.
 */
final class MeantRoutes {

    private MeantRoutes() {}

    /** The endpoint for a request, given its {@link MeantRoute#HEADER} if it has one. */
    static RouteTable.Found find(
            Dispatcher dispatcher, String method, Target target, HeaderList headers) {
        var found = dispatcher.find(method, target);
        var meant = headers.get(MeantRoute.HEADER);
        if (meant == null) {
            return found;
        }
        // With OPTIONS, a client asks before it sends a body that it cannot send again.
        var matched =
                method.equals("OPTIONS") ? dispatcher.find(MeantRoute.verb(meant), target) : found;
        var stray =
                dispatcher.strayValues().ofCall(meant, target, matched.endpoint().route().path());
        if (stray.isPresent()) {
            return dispatcher.refusing(method, target, stray.get());
        }
        if (dispatcher.isRefusal(matched)) {
            return dispatcher.isRefusal(found) ? marked(found, MeantRoute.MISSING) : found;
        }
        if (MeantRoute.fits(meant, matched.endpoint().route().path())) {
            return found;
        }
        if (MeantRoute.namedInterface(meant)
                .filter(name -> !serves(dispatcher, name))
                .isPresent()) {
            return marked(found, MeantRoute.VARIABLE);
        }
        var detail =
                "This node has no route %s. If a fixed segment is the value of a variable, declare the variable in the client."
                        .formatted(MeantRoute.route(meant));
        var fault = new Fault(404, "route.unknown", detail);
        return marked(dispatcher.refusing(method, target, fault), MeantRoute.MISSING);
    }

    private static boolean serves(Dispatcher dispatcher, String interfaceName) {
        return dispatcher.procedures().keySet().stream()
                .map(MeantRoute::interfaceOf)
                .anyMatch(interfaceName::equals);
    }

    private static RouteTable.Found marked(RouteTable.Found found, String mark) {
        var plain = found.endpoint();
        Handler chain = request -> plain.chain().handle(request).with(MeantRoute.HEADER, mark);
        return new RouteTable.Found(
                new Endpoint(plain.route(), chain, plain.watched(), plain.intake()),
                found.variables());
    }
}
