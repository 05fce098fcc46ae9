package io.doudou.security;

import static io.doudou.codec.JsonCodec.TEXTS;

import io.doudou.call.Caller;
import io.doudou.fault.Fault;
import io.doudou.http.Handler;
import io.doudou.http.MediaType;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.stream.Source;

import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** A service that shows its callers what it knows of them. */
final class Who {

    private Who() {}

    static Routes routes() {
        return Routes.of("who", Who.class)
                .route(page("Home", "/", _ -> text(nameAndRoles())))
                .route(page("Who", "/who", _ -> text(nameAndRoles())))
                .route(page("Email", "/email", _ -> text(caller().claim("email").orElse("none"))))
                .route(
                        page(
                                "Claim",
                                "/claim",
                                it -> text(caller().claim(it.query()).orElse("none"))))
                .route(page("Token", "/token", _ -> text(caller().authorization().orElse("none"))))
                .route(page("Feed", "/feed", Who::feed).producing(MediaType.ITEMS))
                .route(page("Missing", "/missing", _ -> missing()));
    }

    private static Route page(String name, String path, Handler handler) {
        return Route.of(name, "GET", path, handler);
    }

    /** Sends one value, and is then idle for a while. */
    private static Response feed(Request request) {
        Source.Producer<Map<String, String>> values =
                sink -> {
                    sink.put(Map.of("text", "tick"));
                    var _ = new CountDownLatch(1).await(20, TimeUnit.SECONDS);
                };
        return Response.items(request, TEXTS, Source.from(values));
    }

    private static Caller caller() {
        return Caller.current();
    }

    private static String nameAndRoles() {
        return caller().name() + " " + new TreeSet<>(caller().roles());
    }

    private static Response text(String text) {
        return Response.content("text/plain", text);
    }

    private static Response missing() {
        throw new Fault(404, "book.missing", "There is no such book.");
    }
}
