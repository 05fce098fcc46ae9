package io.doudou.installed;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;

/** A program that has ended, with both of its outputs. */
record Finished(List<String> command, int status, String output) {

    /** The longest program builds an earlier release. */
    private static final Duration LIMIT = Duration.ofMinutes(15);

    static Finished run(ProcessBuilder builder) throws IOException, InterruptedException {
        var log = Files.createTempFile("output", ".txt");
        var process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            process.getOutputStream().close();
            boolean hasEnded = process.waitFor(LIMIT);
            var output = new String(Files.readAllBytes(log), UTF_8);
            assertThat(hasEnded)
                    .as("%s ended within %s%n%s", builder.command(), LIMIT, output)
                    .isTrue();
            return new Finished(builder.command(), process.exitValue(), output);
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
            Files.delete(log);
        }
    }

    String successfulOutput() {
        assertThat(status).as("%s%n%s", command, output).isZero();
        return output;
    }
}
