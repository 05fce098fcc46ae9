package io.doudou.cli;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.testkit.Eventually;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;

/** {@code doudou run} in a folder, in a process of its own and on free ports. */
final class RunningFolder implements AutoCloseable {

    /** Far more than a slow machine needs. */
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final Process process;
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final HttpClient client = HttpClient.newHttpClient();

    RunningFolder(Path folder, String... options) throws IOException {
        this(folder, Map.of(), options);
    }

    RunningFolder(Path folder, Map<String, String> variables, String... options)
            throws IOException {
        var arguments = new ArrayList<>(List.of("run", "--port", "0"));
        arguments.addAll(List.of(options));
        var builder = WatchedProject.builder(folder, arguments.toArray(String[]::new));
        builder.environment().putAll(variables);
        process = builder.start();
        Thread.ofPlatform().daemon().start(() -> process.inputReader().lines().forEach(lines::add));
    }

    /** All that was printed so far. */
    String output() {
        return String.join("\n", lines);
    }

    /** Waits until a line has this text. */
    void awaitLine(String text) {
        await(text, () -> output().contains(text));
    }

    /** Waits until a node or an entrance has an address in a table, and returns the newest. */
    String address(String name) {
        var row =
                Pattern.compile(
                        "(?m)^  " + Pattern.quote(name) + " +(http\\S+)(  debugger \\S+)?$");
        await("the address of " + name, () -> row.matcher(output()).find());
        return row.matcher(output()).results().toList().getLast().group(1);
    }

    /** The address on which a node listens for a debugger. */
    String debugger(String name) {
        var row = Pattern.compile(Pattern.quote(address(name)) + "  debugger (\\S+)");
        return row.matcher(output()).results().findFirst().orElseThrow().group(1);
    }

    /** Status and body of a GET; the exception if there is no response. */
    String get(String name, String path) throws InterruptedException {
        var request =
                HttpRequest.newBuilder(URI.create(address(name).replaceFirst("#.*", "") + path))
                        .timeout(TIMEOUT);
        try {
            var response = client.send(request.build(), BodyHandlers.ofString());
            return response.statusCode() + " " + response.body();
        } catch (IOException failed) {
            return failed.toString();
        }
    }

    /** Repeats a GET until it has status 200 and this text. */
    void awaitResponse(String name, String path, String text) throws InterruptedException {
        var wanted = Pattern.compile("(?s)200 .*" + Pattern.quote(text));
        var last = new AtomicReference<>("none");
        try {
            await(
                    path + " with " + text,
                    () -> {
                        last.set(get(name, path));
                        return wanted.matcher(last.get()).lookingAt();
                    });
        } catch (AssertionError never) {
            throw new AssertionError("the last response: " + last.get(), never);
        }
    }

    /** Repeats the call of a tool until its result has this text. */
    void awaitTool(String url, String tool, String arguments, String text) throws Exception {
        var message =
                """
                {"jsonrpc":"2.0","id":1,"method":"tools/call","params":{"name":"%s","arguments":%s}}
                """
                        .formatted(tool, arguments);
        var request =
                HttpRequest.newBuilder(URI.create(url))
                        .timeout(TIMEOUT)
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(message))
                        .build();
        await(
                tool + " with " + text,
                () -> client.send(request, BodyHandlers.ofString()).body().contains(text));
    }

    private <X extends Exception> void await(String what, Eventually.Condition<X> condition)
            throws X {
        try {
            eventually(TIMEOUT, condition);
        } catch (AssertionError never) {
            throw new AssertionError("waited for " + what + " after\n" + output(), never);
        }
    }

    /** The processes of the services. */
    List<ProcessHandle> children() {
        return process.children().toList();
    }

    /** Sends SIGTERM to the command alone, and returns its status. */
    int stop() throws InterruptedException {
        process.toHandle().destroy();
        assertThat(process.waitFor(TIMEOUT)).as("it has stopped").isTrue();
        return process.exitValue();
    }

    /** Sends SIGKILL to the command alone. */
    void kill() {
        process.toHandle().destroyForcibly();
    }

    @Override
    public void close() {
        client.shutdownNow();
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        kill();
    }
}
