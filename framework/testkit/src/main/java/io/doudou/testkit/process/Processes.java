package io.doudou.testkit.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.option.Durations;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** Waits for processes, never without a limit. */
public final class Processes {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final Duration END_TIMEOUT = Duration.ofMinutes(1);

    /** How a program has ended; its output includes the error output. */
    public record Result(int status, String output) {

        /** The output; fails with it unless the status is 0. */
        public String successfulOutput() {
            if (status != 0) {
                throw new AssertionError(
                        "the program ended with status " + status + ":\n" + output);
            }
            return output;
        }
    }

    private Processes() {}

    /** Runs a program without input to its end; kills it after five minutes or an interrupt. */
    public static Result run(ProcessBuilder builder) throws IOException, InterruptedException {
        return run(builder, TIMEOUT);
    }

    /** The same with another limit. */
    public static Result run(ProcessBuilder builder, Duration limit)
            throws IOException, InterruptedException {
        var file = Files.createTempFile("doudou-output-", "");
        try {
            return run(builder, file, limit);
        } finally {
            file.toFile().delete();
        }
    }

    /** The output goes to a file, because reading from a pipe could not be interrupted. */
    public static Result run(ProcessBuilder builder, Path file)
            throws IOException, InterruptedException {
        return run(builder, file, TIMEOUT);
    }

    private static Result run(ProcessBuilder builder, Path file, Duration limit)
            throws IOException, InterruptedException {
        var process = builder.redirectErrorStream(true).redirectOutput(file.toFile()).start();
        try {
            process.getOutputStream().close();
            var hasEnded = process.waitFor(limit);
            var output = new String(Files.readAllBytes(file), UTF_8);
            if (!hasEnded) {
                throw new AssertionError(
                        "%s did not end within %s: %s"
                                .formatted(
                                        builder.command().getFirst(),
                                        Durations.format(limit),
                                        output));
            }
            return new Result(process.exitValue(), output);
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    /** Waits for a process that is ending; also after an interrupt, because tests clean up so. */
    public static void awaitEnd(Process process) {
        awaitEnd(process.onExit(), process.pid());
    }

    /** The same for a process that another one has started. */
    public static void awaitEnd(ProcessHandle process) {
        awaitEnd(process.onExit(), process.pid());
    }

    private static void awaitEnd(CompletableFuture<?> exit, long pid) {
        try {
            exit.orTimeout(END_TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
        } catch (CompletionException late) {
            throw new AssertionError(
                    "the process %s did not end within %s"
                            .formatted(pid, Durations.format(END_TIMEOUT)),
                    late);
        }
    }
}
