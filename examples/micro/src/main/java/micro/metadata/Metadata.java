package micro.metadata;

import io.doudou.app.Application;
import io.doudou.call.CallScope;

import micro.greeter.Greeter.HelloRequest;
import micro.greeter.Greeter.HelloResponse;
import micro.greeter.GreeterClient;
import micro.greeter.GreeterRoutes;

/**
 * Sends metadata with a call. Handlers read it from the call scope, and it is propagated to the
 * calls that they make and the events that they publish.
 *
 * <pre>{@code
 * java -cp target/example-micro-0.8.0-SNAPSHOT.jar micro.metadata.Metadata
 * }</pre>
 */
public final class Metadata {
    static void main(String... args) {
        try (var app = Application.from(args)) {
            app.serve(GreeterRoutes.of(Metadata::hello)).start();
            var greeter = GreeterClient.of(app);
            var scope = CallScope.current().with("X-User-Id", "john").with("X-From-Id", "script");
            IO.println(scope.call(() -> greeter.hello(new HelloRequest("John"))).greeting());
        }
    }

    private static HelloResponse hello(HelloRequest request) {
        var metadata = CallScope.current().metadata();
        return new HelloResponse(
                "Hello %s, user %s of %s"
                        .formatted(
                                request.name(),
                                metadata.get("x-user-id"),
                                metadata.get("x-from-id")));
    }
}
