package io.doudou.security;

import static io.doudou.codec.JsonCodec.TEXTS;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.call.Caller;
import io.doudou.codec.Cardinality;
import io.doudou.codec.FieldKind;
import io.doudou.codec.Scalar;
import io.doudou.codec.ServiceShapes;
import io.doudou.http.Access;
import io.doudou.http.Call;
import io.doudou.http.Handler;
import io.doudou.http.Input;
import io.doudou.http.Passing;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;

import java.io.ByteArrayInputStream;
import java.util.Map;
import java.util.function.IntFunction;

/** A service that greets its callers by name, for librarians only, as generated code would be. */
final class Greeter {

    private static final ServiceShapes SHAPES =
            ServiceShapes.of("greeter")
                    .record("Times")
                    .field("times", Cardinality.ONE, FieldKind.INT32)
                    .record("Greeting")
                    .field("text", Cardinality.ONE, FieldKind.STRING)
                    .procedure("Greeter.Greet", "Times", "Greeting")
                    .build();

    private Greeter() {}

    /** Greets the caller so many times. */
    static Routes routes() {
        return routes(times -> (Caller.current().name() + " ").repeat(times).strip());
    }

    static Routes routes(IntFunction<String> greeting) {
        Handler greet =
                request -> {
                    var input = Input.of(request);
                    var times = input.query("times").required(Scalar.INT);
                    input.throwIfInvalid();
                    return Response.json(TEXTS, Map.of("text", greeting.apply(times)));
                };
        return Routes.of("greeter", Greeter.class)
                .shaped(() -> SHAPES)
                .route(
                        Route.of("Greet", "GET", "/greet", greet)
                                .procedure("Greeter.Greet", Passing.NAMED)
                                .allowing(Access.roles("librarian")));
    }

    /** The routes with an OpenAPI document. */
    static Routes documented(String document) {
        var bytes = document.getBytes(UTF_8);
        return routes().documented(name ->
                name.endsWith("openapi.json") ? new ByteArrayInputStream(bytes) : null);
    }

    static String greet(ServiceClient greeter, int times) {
        var call =
                Call.of("Greet", "GET", "/greet")
                        .procedure("Greeter.Greet", Passing.NAMED, () -> SHAPES)
                        .query("times", Scalar.INT, times);
        return greeter.json(call, TEXTS).getOrDefault("text", "");
    }
}
