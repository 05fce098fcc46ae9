package io.doudou.http.tool;

import io.doudou.fault.Fault;
import io.doudou.http.Body;
import io.doudou.http.FieldList;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.dispatch.Dispatcher;
import io.doudou.http.dispatch.Target;

/**
 * The HTTP request that a call of a tool has become.
 *
 * @param path encoded, without the root path
 * @param query encoded
 * @param headers those of the agent's request, with its credentials
 */
public record RouteRequest(
        String method,
        String path,
        String query,
        FieldList headers,
        Body body,
        String remoteAddress) {

    /** The refusal of arguments that spell the path of another route, which may be no tool. */
    public static Fault otherRoute() {
        return new Fault(400, "request.invalid", "This tool cannot be called with these values.");
    }

    /**
     * Sends it through the filters of a route.
     *
     * @param pattern the path of that route
     * @throws Fault 400 when it would reach another route
     */
    public Response send(Dispatcher dispatcher, String pattern) throws Exception {
        var target = new Target(dispatcher.root() + path, query);
        var found = dispatcher.find(method, target);
        if (!found.endpoint().route().path().equals(pattern)) {
            throw otherRoute();
        }
        var request =
                dispatcher.request(
                        method,
                        target,
                        found,
                        headers,
                        body,
                        remoteAddress,
                        Request.Protocol.OTHER);
        return found.endpoint().chain().handle(request);
    }
}
