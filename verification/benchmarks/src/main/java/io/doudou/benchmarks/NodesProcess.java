package io.doudou.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A process that runs many cluster members, and its resource usage. If started {@code alone}, it
 * has its own network namespace, so that the kernel counts only its traffic. Closing ends it and is
 * idempotent.
 */
record NodesProcess(String name, Process process) implements AutoCloseable {

    /** More than any command may take, since the members themselves give up sooner. */
    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(60);

    private static final Path BUILDS = Path.of("verification/benchmarks/target/go");

    /** Starts Doudou members. */
    static NodesProcess ours(String profile, String meta, boolean isIsolated) {
        var command = ServerProcess.mainCommand(ServerProcess.JVM, "gossip-nodes", profile, meta);
        return start("ours, " + profile, command, isIsolated);
    }

    /** Starts memberlist members with its LAN settings. Needs Go. */
    static NodesProcess memberlist(String meta, boolean isIsolated) {
        var program = BUILDS.resolve("nodes").toAbsolutePath();
        Programs.buildGo(Path.of("verification/benchmarks/src/main/go"), program);
        return start("memberlist, lan", List.of(program.toString(), meta), isIsolated);
    }

    private static NodesProcess start(String name, List<String> program, boolean isIsolated) {
        var command = isIsolated ? IsolatedNetwork.command(program) : program;
        var builder = new ProcessBuilder(command);
        builder.redirectError(ProcessBuilder.Redirect.INHERIT);
        try {
            return new NodesProcess(name, builder.start());
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot start " + command, failure);
        }
    }

    /**
     * Sends a command, and waits for its number.
     *
     * @throws IllegalStateException when the process ended, or did not respond in time
     */
    double execute(String command) {
        try {
            process.outputWriter(UTF_8).append(command).append('\n').flush();
            var reply =
                    CompletableFuture.supplyAsync(this::line, Thread.ofPlatform().daemon()::start);
            return Double.parseDouble(reply.get(COMMAND_TIMEOUT.toSeconds(), TimeUnit.SECONDS));
        } catch (IOException failure) {
            throw new UncheckedIOException(name + " does not answer: " + command, failure);
        } catch (TimeoutException timeout) {
            throw new IllegalStateException(
                    name + " did not answer within " + COMMAND_TIMEOUT + ": " + command, timeout);
        } catch (ExecutionException | InterruptedException failure) {
            throw new IllegalStateException(name + " ended at: " + command, failure);
        }
    }

    private String line() {
        try {
            var reply = process.inputReader(UTF_8).readLine();
            if (reply == null) {
                throw new IllegalStateException("its output ended");
            }
            return reply;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** User and system time so far. */
    Duration cpu() {
        return process.info().totalCpuDuration().orElseThrow();
    }

    /** All bytes on its network so far: UDP and TCP, including headers. */
    long networkBytes() {
        try (var lines = Files.lines(Path.of("/proc/" + process.pid() + "/net/dev"))) {
            return lines.map(String::strip)
                    .filter(line -> line.contains(":"))
                    .mapToLong(line -> Long.parseLong(line.split("[: ]+")[1]))
                    .sum();
        } catch (IOException failure) {
            throw new UncheckedIOException("this bench needs the process table of Linux", failure);
        }
    }

    @Override
    public void close() {
        Programs.stop(process);
    }
}
