package io.doudou.cli;

import io.doudou.cli.project.JavaFile;
import io.doudou.cli.scaffold.FileLibraries;
import io.doudou.testkit.JavaLauncher;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A service under {@code svc run -w}, or one file under {@code run}, in a process of its own and on
 * a free port, whose output is read as it comes. One thread uses it.
 */
final class WatchedProject implements AutoCloseable {

    /** Far more than a slow machine needs. */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final Pattern LISTENING = Pattern.compile("listening on (http://[^/,\\s]+)");

    private final Path edited;
    private final Process process;
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    private final List<String> printed = new CopyOnWriteArrayList<>();
    private final HttpClient client = HttpClient.newHttpClient();
    private final URI address;

    private WatchedProject(Path edited, ProcessBuilder builder)
            throws IOException, InterruptedException {
        this.edited = edited;
        this.process = builder.start();
        Thread.ofPlatform()
                .daemon()
                .start(() -> process.inputReader().lines().forEach(this::record));
        try {
            this.address = awaitAddress();
        } catch (AssertionError | InterruptedException failed) {
            close();
            throw failed;
        }
    }

    private URI awaitAddress() throws InterruptedException {
        var match = LISTENING.matcher(awaitLine("listening on"));
        if (!match.find()) {
            throw new AssertionError("the service did not say where it listens");
        }
        return URI.create(match.group(1));
    }

    private void record(String line) {
        printed.add(line);
        lines.add(line);
    }

    /** Creates a project in an empty folder, starts it, and waits until it listens. */
    static WatchedProject start(Path folder) throws IOException, InterruptedException {
        return startWith(folder, "--", "--port", "0");
    }

    /** As above, with these words after {@code svc run -w}. */
    static WatchedProject startWith(Path folder, String... options)
            throws IOException, InterruptedException {
        CommandRun.succeeding(folder, "svc", "init", "user-service");
        var root = folder.resolve("user-service");
        ProjectShell.listLibraries(root);
        return watch(
                root, "service/src/main/java/userservice/service/UserServiceImpl.java", options);
    }

    /** Starts {@code svc run -w} in a project, and waits until it listens. */
    static WatchedProject watch(Path root, String edited, String... options)
            throws IOException, InterruptedException {
        var builder = builder(root, "svc", "run", "-w");
        builder.command().addAll(List.of(options));
        return new WatchedProject(root.resolve(edited), builder);
    }

    /** Creates the service of an OpenAPI document, and waits until it listens. */
    static WatchedProject startMock(Path document) throws IOException, InterruptedException {
        var folder = document.resolveSibling(".");
        CommandRun.succeeding(folder, "svc", "init", "mock", "--from", document.toString());
        return run(folder.resolve("mock"));
    }

    /** Starts the service of a project, and waits until it listens. */
    static WatchedProject run(Path root) throws IOException, InterruptedException {
        ProjectShell.listLibraries(root);
        var builder = builder(root, "svc", "run", "--", "--port", "0");
        // The service ends before the second JIT stage would pay off.
        builder.environment().put("JDK_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
        return new WatchedProject(root, builder);
    }

    /** Starts a source file from its own folder; returns when the program listens. */
    static WatchedProject start(Path file, String text) throws IOException, InterruptedException {
        Files.writeString(file, text);
        var folder = file.resolveSibling("cache");
        var cache = Map.of("XDG_CACHE_HOME", folder.toString());
        var libraries = FileLibraries.of(cache, Version.number()).project(JavaFile.read(file));
        ProjectShell.listLibraries(libraries.root());
        var name = String.valueOf(file.getFileName());
        var builder = builder(file.resolveSibling("."), "run", name, "--port", "0");
        builder.environment().putAll(cache);
        return new WatchedProject(file, builder);
    }

    /** The command line in a process of its own, without the settings of this one. */
    static ProcessBuilder builder(Path folder, String... arguments) {
        var command = new ArrayList<>(JavaLauncher.plainCommand(Doudou.class.getName()));
        command.addAll(List.of(arguments));
        var builder =
                new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("GDD_"));
        return builder;
    }

    /** Matches a response with status 200 and this text. */
    static Predicate<String> ok(String text) {
        return response -> response.contains("200 ") && response.contains(text);
    }

    /** All that was printed so far. */
    String output() {
        return String.join("\n", printed);
    }

    /** Where the service listens. */
    URI address() {
        return address;
    }

    /** Replaces a text in the implementation, atomically, so that no half file is compiled. */
    void edit(String old, String replacement) throws IOException {
        var before = Files.readString(edited);
        if (!before.contains(old)) {
            throw new IllegalArgumentException(old + " is not in " + edited);
        }
        var next =
                Files.writeString(
                        edited.resolveSibling("edited.tmp"), before.replace(old, replacement));
        Files.move(next, edited, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Waits for the next line of output with this text, and skips the lines before it. */
    String awaitLine(String text) throws InterruptedException {
        var deadline = System.nanoTime() + TIMEOUT.toNanos();
        var skipped = new StringJoiner("\n");
        while (true) {
            var line = lines.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (line == null) {
                throw new AssertionError("`" + text + "` was not printed, but\n" + skipped);
            }
            if (line.contains(text)) {
                return line;
            }
            skipped.add(line);
        }
    }

    /** Status and body of a GET on a connection that stays open all the time. */
    String getKeepAlive(String path) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(address.resolve(path)).timeout(TIMEOUT).build();
        var response = client.send(request, BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }

    /** The body of the response to a POST of JSON. */
    String post(String path, String json) throws IOException, InterruptedException {
        var request =
                HttpRequest.newBuilder(address.resolve(path))
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(json))
                        .timeout(TIMEOUT);
        return client.send(request.build(), BodyHandlers.ofString()).body();
    }

    /** The whole response to a GET on a new connection. */
    String getOnNewConnection(String path) throws IOException {
        try (var socket = new Socket(address.getHost(), address.getPort())) {
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            var request = "GET " + path + " HTTP/1.1\r\nHost: test\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /**
     * Sends requests on old and new connections, without a pause, until a response matches.
     *
     * @param allowed all responses before must match this
     */
    void requestUntil(String path, Predicate<String> allowed, Predicate<String> wanted)
            throws IOException, InterruptedException {
        var deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (System.nanoTime() - deadline < 0) {
            for (var response : List.of(getKeepAlive(path), getOnNewConnection(path))) {
                if (wanted.test(response)) {
                    return;
                }
                if (!allowed.test(response)) {
                    throw new AssertionError("unexpected response: " + response);
                }
            }
        }
        throw new AssertionError("the response did not change");
    }

    /**
     * Sends requests on old and new connections, without a pause, until a line is printed.
     *
     * @param allowed all responses must match this
     * @return the line
     */
    String requestUntil(String path, Predicate<String> allowed, String text)
            throws IOException, InterruptedException {
        var line = new AtomicReference<>("");
        requestUntil(path, allowed, it -> allowed.test(it) && isPrinted(text, line));
        return line.get();
    }

    private boolean isPrinted(String text, AtomicReference<String> found) {
        for (var line = lines.poll(); line != null; line = lines.poll()) {
            if (line.contains(text)) {
                found.set(line);
                return true;
            }
        }
        return false;
    }

    /**
     * Stops the command with SIGTERM.
     *
     * @return its exit status
     */
    int stop() throws InterruptedException {
        process.destroy();
        if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            throw new AssertionError("it did not stop");
        }
        return process.exitValue();
    }

    /** Whether the port of the service is free again. */
    boolean isPortFree() {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), address.getPort())) {
            return !socket.isConnected();
        } catch (IOException refused) {
            return true;
        }
    }

    @Override
    public void close() throws IOException {
        client.close();
        if (process.isAlive()) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        process.inputReader().close();
    }
}
