package io.doudou.cli.run;

import io.doudou.app.Application;
import io.doudou.cli.project.Failure;
import io.doudou.http.Routes;
import io.doudou.option.Settings;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

/** The nodes in the process of the command: the console, and the gateway. Thread-safe. */
final class OwnNodes implements AutoCloseable {

    static final String FRONT_DOOR = "front door";

    private final CompletableFuture<Application> console;

    /**
     * Begins to start the console, on another thread.
     *
     * @param work a folder without settings, whose parent has none either
     */
    OwnNodes(ClusterSettings cluster, Path work) {
        var settings = Settings.load(new String[0], cluster.ofConsole(), work);
        this.console =
                CompletableFuture.supplyAsync(
                        () -> start("console", () -> console(settings)),
                        Thread.ofPlatform().daemon()::start);
    }

    private static Application console(Settings settings) {
        return Application.with(settings).serve(Routes.of("console", OwnNodes.class));
    }

    /**
     * Waits until nodes can join the console.
     *
     * @throws Failure when it cannot start
     */
    void awaitConsole() throws InterruptedException {
        try {
            console.get();
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof Failure failure
                    ? failure
                    : new Failure("cannot start the console: " + failed.getCause(), failed);
        }
    }

    private static Application start(String name, Supplier<Application> opener) {
        try {
            var application = opener.get();
            try {
                return application.start();
            } catch (RuntimeException failure) {
                application.close();
                throw failure;
            }
        } catch (RuntimeException failure) {
            throw new Failure("cannot start the " + name + ": " + failure.getMessage(), failure);
        }
    }

    /** The addresses for people, by their titles. */
    Map<String, String> addresses() {
        var addresses = new LinkedHashMap<String, String>();
        addresses.put("console", console.join().address() + "/go-doudou/");
        return addresses;
    }

    @Override
    public void close() {
        console.thenAccept(Application::close).exceptionally(reported -> null).join();
    }
}
