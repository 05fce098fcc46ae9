package io.doudou.cli;

import io.doudou.cli.project.Failure;
import io.doudou.cli.shell.Terminal;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The service process of the demo, from its first response until it has stopped. */
final class RunningService implements AutoCloseable {

    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

    private final Process process;
    private final Terminal terminal;

    private RunningService(Process process, Terminal terminal) {
        this.process = process;
        this.terminal = terminal;
    }

    /**
     * Starts a service and waits until it is ready.
     *
     * @throws Failure when it exits first, or is not ready in time
     */
    static RunningService start(Supplier<Process> starter, Terminal terminal, String address)
            throws InterruptedException {
        var service = new RunningService(starter.get(), terminal);
        var deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        try (var client = HttpClient.newHttpClient()) {
            while (!isReady(client, URI.create(address))) {
                if (service.process.waitFor(20, TimeUnit.MILLISECONDS)) {
                    throw new Failure(
                            "the service ended with status " + service.process.exitValue());
                }
                if (System.nanoTime() - deadline > 0) {
                    service.close();
                    throw new Failure(
                            "the service did not respond within "
                                    + START_TIMEOUT.toSeconds()
                                    + " s");
                }
            }
        }
        return service;
    }

    private static boolean isReady(HttpClient client, URI address) throws InterruptedException {
        var request = HttpRequest.newBuilder(address.resolve("/go-doudou/health/ready")).build();
        try {
            return client.send(request, BodyHandlers.discarding()).statusCode() == 200;
        } catch (IOException notYet) {
            return false;
        }
    }

    /**
     * Sends SIGTERM, as container runtimes do, and waits.
     *
     * @throws Failure when the service does not stop, or its status is not 0
     */
    void stop() throws InterruptedException {
        process.destroy();
        if (!process.waitFor(STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            throw new Failure("the service did not stop within " + STOP_TIMEOUT.toSeconds() + " s");
        }
        // Without signals (on Windows) a stopped process cannot choose its exit status.
        if (process.supportsNormalTermination() && process.exitValue() != 0) {
            throw new Failure("the service stopped with status " + process.exitValue());
        }
        terminal.done("stopped gracefully, status " + process.exitValue());
    }

    long pid() {
        return process.pid();
    }

    /** Kills the process. */
    @Override
    public void close() {
        process.destroyForcibly();
    }
}
