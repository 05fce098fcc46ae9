package io.doudou.gateway;

import io.doudou.call.Caller;
import io.doudou.http.Access;
import io.doudou.http.FieldList;
import io.doudou.http.MediaType;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;

import java.util.List;

/** A public service that says what it knows of its caller, under each kind of access rule. */
final class WhoService {

    private WhoService() {}

    static Routes routes() {
        return Routes.of("who", WhoService.class)
                .route(who("GET", "/open").allowing(Access.ANYONE))
                .route(who("POST", "/open").allowing(Access.ANYONE))
                .route(who("GET", "/who"))
                .route(who("POST", "/who"))
                .route(who("GET", "/staff").allowing(Access.roles("librarian")))
                .route(
                        Route.of("Seen", "GET", "/seen", WhoService::seen)
                                .producing(MediaType.ANY)
                                .allowing(Access.ANYONE))
                .asPublic();
    }

    private static Route who(String method, String path) {
        return Route.of(method + path, method, path, _ -> text(name())).producing(MediaType.ANY);
    }

    private static String name() {
        return Caller.current().isKnown() ? Caller.current().name() : "unknown";
    }

    /** Shows the request, and tries to replace the cookie that the query names. */
    private static Response seen(Request request) {
        var seen = new StringBuilder("address: " + request.remoteAddress() + "\n");
        for (var name : List.of("Authorization", "Cookie", "X-API-Key")) {
            request.headers().all(name).forEach(value -> seen.append(name + ": " + value + "\n"));
        }
        var response = text(seen.toString());
        var headers = FieldList.of(response.headers()).copy();
        if (!request.query().isEmpty()) {
            headers.add("Set-Cookie", request.query() + "=replaced");
            headers.add("Set-Cookie", "theme=light");
        }
        return Response.of(200, headers, response.body());
    }

    private static Response text(String text) {
        return Response.content("text/plain", text);
    }
}
