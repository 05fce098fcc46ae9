package io.doudou.interop;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;

/**
 * The result of a command that has ended.
 *
 * @param output with the error output
 */
record CommandResult(List<String> command, int status, String output) {

    /** The first build of a Go program downloads and compiles its libraries. */
    private static final Duration TIMEOUT = Duration.ofMinutes(15);

    static CommandResult of(List<String> command) {
        return of(new ProcessBuilder(command));
    }

    static CommandResult of(ProcessBuilder builder) {
        try {
            // The test's timeout could not interrupt a read from a pipe.
            var file = Files.createTempFile("doudou-output-", "");
            try {
                var status = run(builder.redirectErrorStream(true).redirectOutput(file.toFile()));
                return new CommandResult(
                        builder.command(), status, new String(Files.readAllBytes(file), UTF_8));
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int run(ProcessBuilder builder) throws IOException {
        var process = builder.start();
        try {
            if (!process.waitFor(TIMEOUT)) {
                throw new AssertionError(builder.command() + " did not end within " + TIMEOUT);
            }
            return process.exitValue();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while waiting for " + builder.command(), stopped);
        } finally {
            process.destroyForcibly();
        }
    }

    /** The command with its output if it has failed; empty on success. */
    String failure() {
        return status == 0 ? "" : String.join(" ", command) + ": " + output.strip();
    }
}
