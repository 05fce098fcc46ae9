package io.doudou.cli.live;

import io.doudou.app.Application;
import io.doudou.data.Database;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The training run for the JVM's ahead-of-time cache: starts a service, which repeats its warm-up,
 * sends it a few requests, and exits. The service's own classes have a separate class loader, so
 * the JVM omits them from the cache, which therefore stays valid when they change.
 */
public final class TrainingMain {

    /** Begins the line that a run prints when it gives up. */
    public static final String NO_RESPONSE = "the service did not respond: ";

    private static final int ATTEMPTS_MAX = 1800;
    private static final int ATTEMPT_MILLIS = 100;
    private static final int READ_MILLIS = 60_000;

    /** The OpenAPI document, the metrics, the readiness probe, and a path that does not exist. */
    private static final List<String> PATHS =
            List.of("/go-doudou/openapi.json", "/go-doudou/prometheus", "/health/ready", "/none");

    private TrainingMain() {}

    /**
     * Runs the service until it has responded.
     *
     * @param arguments the port that the service is told to listen on, its main class, and its jars
     */
    public static void main(String[] arguments) throws Exception {
        System.setProperty("h2.bindAddress", "127.0.0.1");
        var port = Integer.parseInt(arguments[0]);
        var urls = new ArrayList<URL>();
        for (var jar : Arrays.asList(arguments).subList(2, arguments.length)) {
            urls.add(new File(jar).toURI().toURL());
        }
        var classes =
                new URLClassLoader(urls.toArray(URL[]::new), TrainingMain.class.getClassLoader());
        Thread.currentThread().setContextClassLoader(classes);
        Thread.ofPlatform().daemon().start(() -> train(port));
        new MainMethod(Class.forName(arguments[1], true, classes)).run();
    }

    private static void train(int port) {
        try {
            awaitStart(port);
            for (var path : PATHS) {
                get(port, path);
            }
            TrainingDrivers.train();
            System.exit(0);
        } catch (IOException | InterruptedException failure) {
            System.err.println(NO_RESPONSE + failure.getMessage());
            System.exit(1);
        }
    }

    private static void awaitStart(int port) throws IOException, InterruptedException {
        for (var attempt = 1; ; attempt++) {
            try {
                get(port, "/");
                return;
            } catch (IOException refused) {
                if (attempt == ATTEMPTS_MAX) {
                    throw new IOException(
                            "its port was not open after %s s"
                                    .formatted(ATTEMPTS_MAX * ATTEMPT_MILLIS / 1000),
                            refused);
                }
                Thread.sleep(ATTEMPT_MILLIS);
            }
        }
    }

    private static void get(int port, String path) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(READ_MILLIS);
            var request =
                    "GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            socket.getInputStream().readAllBytes();
        }
    }

    /** Stands in for the program, with the parts of Doudou that most programs use. */
    static final class EmptyService {

        private EmptyService() {}

        static void main(String... arguments) {
            System.setProperty("doudou.training.empty", "true");
            var application = Application.from(arguments);
            // A client makes the warm-up send calls too, which never leave this process.
            var _ = application.client("training");
            if (TrainingDrivers.has("io.doudou.data.Database")
                    && TrainingDrivers.has("org.h2.Driver")) {
                application.use(Database.at("jdbc:h2:mem:"));
            }
            application.run();
        }
    }
}
