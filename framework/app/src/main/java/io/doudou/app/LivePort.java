package io.doudou.app;

import io.doudou.api.Internal;
import io.doudou.fault.Fault;
import io.doudou.http.HttpOptions;
import io.doudou.http.dispatch.Dispatcher;
import io.doudou.http.loop.Engine;
import io.doudou.http.server.HttpServer;
import io.doudou.http.server.Listening;
import io.doudou.http.server.ServerParts;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.registry.Registry;
import io.doudou.time.Ticker;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Keeps the ports of a program open while a newer version replaces it in the same process, as
 * {@code svc run -w} does in development. Not for production. Thread-safe.
 *
 * <p>To replace the program, call {@link #hold}, {@link #stop}, and {@link #run} with the newer
 * one. Its applications find this object, take over the ports, and respond to the requests that
 * have waited since {@code hold}. Connections stay open.
 */
@Internal
public final class LivePort implements AutoCloseable {

    private static final ScopedValue<LivePort> CURRENT = ScopedValue.newInstance();

    // Guarded by this object.
    private final Map<String, OpenPort> openPorts = new HashMap<>();
    private final List<Application> applications = new ArrayList<>();
    private final Engine engine = Engine.start();
    private final Runnable onReady;
    private Optional<String> problem = Optional.empty();
    private boolean first = true;
    private Map<String, String> variables = Map.of();
    private List<String> commandLine = List.of();
    private boolean hasContainer;
    private Path folder = Path.of("");
    private boolean isNode;
    private Optional<KeptRegistry> registry = Optional.empty();

    /**
     * Creates an object without open ports.
     *
     * @param onReady called each time that an application has begun to accept requests
     */
    public LivePort(Runnable onReady) {
        this.onReady = onReady;
    }

    /**
     * Makes the program one node of a cluster. The registry of its first application stays open for
     * all later ones, so that the node remains registered while it is replaced.
     *
     * @param variables override those of the process, which may run several nodes
     * @param home the folder with the node's {@code .env}
     */
    public synchronized void runAsNode(Map<String, String> variables, Path home) {
        this.variables = Map.copyOf(variables);
        folder = home;
        isNode = true;
    }

    /** Records the program's arguments, which a container does not pass to its application. */
    public synchronized void commandLine(List<String> arguments) {
        commandLine = List.copyOf(arguments);
    }

    /**
     * Whether a container has created an application; {@link #stop} leaves its other objects
     * running.
     */
    public synchronized boolean hasContainer() {
        return hasContainer;
    }

    /** A program that starts applications. */
    @FunctionalInterface
    public interface Program {
        void run() throws Exception;
    }

    /** Runs a program on the calling thread; its applications use the open ports. */
    public void run(Program program) throws Exception {
        ScopedValue.where(CURRENT, this)
                .call(() -> {
                    program.run();
                    return this;
                });
    }

    /** The instance whose {@link #run} started the calling program; empty if there is none. */
    static Optional<LivePort> current() {
        return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
    }

    /** Makes requests wait, on every port, for {@link #release} or a newer program. */
    public synchronized void hold() {
        openPorts.values().forEach(OpenPort::hold);
    }

    /** Passes the waiting requests to the program that was running before. */
    public synchronized void release() {
        openPorts.values().forEach(OpenPort::release);
    }

    /** Refuses all requests with a 503 and this reason, until the next {@link #hold}. */
    public void refuse(String reason) {
        synchronized (this) {
            openPorts.values().forEach(openPort -> openPort.refuse(reason));
        }
        keptRegistry().ifPresent(KeptRegistry::endUses);
        keptRegistry().ifPresent(KeptRegistry::removeStopped);
    }

    /** Records why the reload failed; the next program clears it. */
    public synchronized void problem(String text) {
        problem = Optional.of(text);
    }

    /** Why the reload failed, if it did. */
    synchronized Optional<String> problem() {
        return problem;
    }

    /** Stops the program's applications gracefully and leaves the ports open. */
    public void stop() {
        List<Application> running;
        synchronized (this) {
            running = List.copyOf(applications);
            applications.clear();
        }
        running.reversed().forEach(Application::close);
    }

    /** The addresses of the open ports, except those of management pages. */
    public synchronized List<String> addresses() {
        return openPorts.entrySet().stream()
                .filter(it -> it.getKey().endsWith(HttpOptions.PORT.key()))
                .map(it -> it.getValue().server.address())
                .sorted()
                .toList();
    }

    /** Stops the program and closes the ports. A second call does nothing. */
    @Override
    public void close() {
        stop();
        keptRegistry().ifPresent(KeptRegistry::close);
        synchronized (this) {
            openPorts.values().forEach(openPort -> openPort.server.close());
            openPorts.clear();
        }
        engine.close();
    }

    /** Whether {@link #runAsNode} was called. */
    synchronized boolean isNode() {
        return isNode;
    }

    /** Reads the settings of the program. */
    synchronized Settings settings(String[] arguments) {
        var environment = new HashMap<>(System.getenv());
        environment.putAll(variables);
        return Settings.read(arguments, environment, folder);
    }

    /** Notes that a container creates an application, and returns the settings for it. */
    synchronized Settings startInContainer(Settings properties) {
        hasContainer = true;
        return isNode
                ? ContainerStart.inRun(properties, commandLine, variables, folder)
                : properties;
    }

    /** The registry for an application: a new one, unless the program is a node of a cluster. */
    synchronized Registry registry(Supplier<Registry> opener) {
        if (!isNode) {
            return opener.get();
        }
        if (registry.isEmpty()) {
            registry = Optional.of(new KeptRegistry(opener.get()));
        }
        return registry.get().use();
    }

    private synchronized Optional<KeptRegistry> keptRegistry() {
        return registry;
    }

    /** Whether no application was started yet. */
    synchronized boolean isFirst() {
        return first;
    }

    /** Records a running application, which is closed when the program is replaced. */
    void started(Application application) {
        synchronized (this) {
            applications.add(application);
            problem = Optional.empty();
            first = false;
        }
        keptRegistry().ifPresent(KeptRegistry::removeStopped);
        onReady.run();
    }

    /**
     * Connects an application with the port in its settings, which is opened if necessary.
     *
     * @param running counts the requests of the application, as one of its filters
     * @throws IOException when the port cannot be opened
     */
    synchronized Listening attach(
            Settings settings,
            Option<Integer> port,
            Ticker ticker,
            ServerParts parts,
            InFlight running)
            throws IOException {
        var hostAndPort =
                settings.get(HttpOptions.HOST) + ":" + settings.get(port) + " " + port.key();
        var openPort = openPorts.get(hostAndPort);
        if (openPort == null) {
            var server = ServerSetup.bind(engine, settings, ticker, parts, port);
            openPort = new OpenPort(server, parts);
            openPorts.put(hostAndPort, openPort);
        } else {
            openPort.switchTo(parts);
        }
        return new Attachment(openPort.server, running);
    }

    /** An open port and the application behind it. */
    private static final class OpenPort {

        private final HttpServer server;
        private ServerParts parts;
        private CompletableFuture<Dispatcher> next = new CompletableFuture<>();

        OpenPort(HttpServer server, ServerParts parts) {
            this.server = server;
            this.parts = parts;
        }

        void hold() {
            if (next.isDone()) {
                next = new CompletableFuture<>();
            }
            server.replaceParts(parts.with(new HoldingDispatcher(parts, next)));
        }

        void switchTo(ServerParts newer) {
            parts = newer;
            release();
        }

        void release() {
            server.replaceParts(parts);
            next.complete(parts.dispatcher());
        }

        void refuse(String reason) {
            hold();
            next.completeExceptionally(new Fault(503, "code.broken", reason));
        }
    }

    /** The use of an open port by one application; the port stays open after it. */
    private record Attachment(HttpServer server, InFlight running) implements Listening {

        @Override
        public String address() {
            return server.address();
        }

        @Override
        public int port() {
            return server.port();
        }

        @Override
        public boolean drain(Duration grace) throws InterruptedException {
            return running.awaitIdle(grace);
        }

        @Override
        public void close() {
            running.endStreams();
        }
    }
}
