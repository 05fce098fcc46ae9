package io.doudou.tidy;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;

/**
 * A program that has ended.
 *
 * @param output its standard output and standard error
 */
record Finished(int status, String output) {

    static Finished run(ProcessBuilder program) throws IOException, InterruptedException {
        var process = program.redirectErrorStream(true).start();
        try {
            process.getOutputStream().close();
            var output = new String(process.getInputStream().readAllBytes(), UTF_8);
            return new Finished(process.waitFor(), output);
        } finally {
            process.destroyForcibly();
        }
    }
}
