package micro.greeter;

import io.doudou.app.Application;

import micro.greeter.Greeter.HelloRequest;
import micro.greeter.Greeter.HelloResponse;

import java.util.Arrays;

/**
 * Runs the service, or its client if the first argument is {@code --client}.
 *
 * <pre>{@code
 * java -jar target/example-micro-0.8.0-SNAPSHOT.jar --registry mdns
 * java -jar target/example-micro-0.8.0-SNAPSHOT.jar --client --registry mdns
 * }</pre>
 */
public final class Main {
    static void main(String... args) {
        if (args.length > 0 && args[0].equals("--client")) {
            call(Application.from(Arrays.copyOfRange(args, 1, args.length)));
        } else {
            serve(Application.from(args));
        }
    }

    static void serve(Application app) {
        // region: serve
        app.serve(GreeterRoutes.of(Main::hello)).run();
        // endregion
    }

    static void call(Application app) {
        try (app) {
            // region: call
            var greeter = GreeterClient.of(app);
            IO.println(greeter.hello(new HelloRequest("John")).greeting());
            // endregion
        }
    }

    private static HelloResponse hello(HelloRequest request) {
        return new HelloResponse("Hello " + request.name());
    }
}
