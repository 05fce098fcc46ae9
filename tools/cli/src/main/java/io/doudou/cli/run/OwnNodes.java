package io.doudou.cli.run;

import io.doudou.app.Application;
import io.doudou.call.login.ConsoleToken;
import io.doudou.cli.project.Failure;
import io.doudou.gateway.Gateway;
import io.doudou.http.Routes;
import io.doudou.option.Settings;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;

/**
 * The nodes in the process of the command: the console, and the gateway. They start on a thread of
 * their own, while the services are built and started. Thread-safe.
 */
final class OwnNodes implements AutoCloseable {

    static final String FRONT_DOOR = "front door";
    static final String CONSOLE = "console";

    private final MergedLog log;
    private final ExecutorService thread =
            Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().factory());
    private final CompletableFuture<Application> console;

    // Changed on that thread only.
    private volatile Optional<Application> gateway = Optional.empty();
    private boolean hasGatewayFailed;

    /**
     * Begins to start the console.
     *
     * @param work a folder without settings, whose parent has none either
     */
    OwnNodes(ClusterSettings cluster, Path work, MergedLog log) {
        this.log = log;
        var settings = Settings.load(new String[0], cluster.ofConsole(), work);
        UnaryOperator<Application> setup = app -> app.serve(Routes.of(CONSOLE, OwnNodes.class));
        this.console = CompletableFuture.supplyAsync(() -> start(settings, setup), thread);
    }

    private static Application start(Settings settings, UnaryOperator<Application> setup) {
        var application = Application.with(settings);
        try {
            return setup.apply(application).start();
        } catch (RuntimeException failure) {
            application.close();
            throw failure;
        }
    }

    /**
     * Waits until nodes can join the console, and returns its address.
     *
     * @throws Failure when it cannot start
     */
    String awaitConsole() throws InterruptedException {
        try {
            return console.get().address();
        } catch (ExecutionException failed) {
            throw new Failure("cannot start the console: " + failed.getCause(), failed);
        }
    }

    boolean hasGateway() {
        return gateway.isPresent();
    }

    /** Begins to start the gateway, unless it runs. A failure is logged. */
    void startGateway(Settings settings) {
        thread.execute(() -> {
            try {
                hasGatewayFailed = false;
                gateway = gateway.or(() -> Optional.of(start(settings, Gateway::on)));
            } catch (RuntimeException failure) {
                hasGatewayFailed = true;
                log.print(OwnLog.NAME, "cannot start the gateway: " + failure.getMessage());
            }
        });
    }

    /** Stops the gateway if it runs, and waits until its port is free. */
    void stopGateway() {
        Runnable stop =
                () -> {
                    gateway.ifPresent(Application::close);
                    gateway = Optional.empty();
                    hasGatewayFailed = false;
                };
        CompletableFuture.runAsync(stop, thread).join();
    }

    /** The addresses for people, by their titles. Waits for nodes that are starting. */
    Map<String, String> addresses() {
        return CompletableFuture.supplyAsync(this::readAddresses, thread).join();
    }

    private Map<String, String> readAddresses() {
        var addresses = new LinkedHashMap<String, String>();
        gateway.ifPresent(running -> addresses.put(FRONT_DOOR, running.address()));
        if (hasGatewayFailed) {
            addresses.put(FRONT_DOOR, Node.DOWN);
        }
        var token = "token=" + ConsoleToken.ofUser();
        addresses.put(CONSOLE, console.join().address() + "/go-doudou/#" + token);
        addresses.put(
                "agents", console.join().address() + ClusterSettings.TOOLS_PATH + "?" + token);
        return addresses;
    }

    @Override
    public void close() {
        stopGateway();
        console.thenAccept(Application::close).exceptionally(reported -> null).join();
        thread.shutdown();
    }
}
