package io.doudou.cli;

import static io.doudou.cli.WatchedProject.ok;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.project.Failure;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** {@code doudou run Hello.java}: one file is a service, without a project. */
@Timeout(120)
@Tag("thorough")
class RunFileTest {

    private static final String GREETING = "/greeting?name=Ada";
    private static final String STARTED = "a process would start";

    /** The file has a byte order mark, CRLF, spaces in its name and a broken neighbour. */
    @Test
    @DisabledOnOs(OS.WINDOWS) // Windows has no signals to stop a process gracefully.
    void aFileIsADocumentedServiceThatFollowsItsChanges(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("Broken.java"), "class Hello {");
        var hello = Files.readString(Path.of("../../examples/Hello.java"));
        var file = folder.toRealPath().resolve("my first service.java");
        try (var service = WatchedProject.start(file, "\uFEFF" + hello.replace("\n", "\r\n"))) {
            assertThat(service.getKeepAlive(GREETING)).isEqualTo("200 {\"text\":\"Hello, Ada!\"}");
            assertThat(service.getKeepAlive("/go-doudou/doc"))
                    .startsWith("200 ")
                    .contains("greetings");

            service.awaitLine("documentation at http://127.0.0.1:");

            service.edit("Hello, ", "Good day, ");
            service.requestUntil(GREETING, ok("Hello, Ada"), ok("Good day, Ada"));

            service.edit("new Greeting(\"", "new Greeting(7, \"");
            assertThat(service.requestUntil(GREETING, ok("Good day, Ada"), "service.java:"))
                    .startsWith("my first service.java:14: ");
            service.requestUntil(GREETING, ok("Good day, Ada"), "the previous code stays live");

            service.edit("new Greeting(7, \"Good day", "new Greeting(\"Good night");
            service.requestUntil(GREETING, ok("Good day, Ada"), ok("Good night, Ada"));
            assertThat(service.stop()).isZero();
        }
    }

    @Test
    void aShellThatHasShippedRunsAFileThereOnlyOnRequest(@TempDir Path folder) throws IOException {
        var file = Files.writeString(folder.resolve("Hello.java"), "// DEFAULTS 0.8.0\n");

        assertThat(run(folder, "prod", "run Hello.java"))
                .contains("add: --env prod")
                .doesNotContain(STARTED);
        assertThat(run(folder, "prod", "run Hello.java --env prod"))
                .contains(STARTED)
                .doesNotContain("add: --env");
        assertThat(run(folder, "local", "run Hello.java"))
                .contains(STARTED)
                .doesNotContain("add: --env");
        for (var earlier : List.of("// DEFAULTS 0.7.0\n", "")) {
            Files.writeString(file, earlier);
            assertThat(run(folder, "prod", "run Hello.java"))
                    .contains("add: --env prod", "0.8.0 on", STARTED);
        }
    }

    /** Ends the command where it would start a process. */
    private static String run(Path folder, String profile, String line) {
        var shell =
                new ChangedShell(_ -> {
                    throw new Failure(STARTED);
                });
        var variables =
                Map.of("GDD_ENV", profile, "XDG_CACHE_HOME", folder.resolve("cache").toString());
        return CommandRun.of(shell, folder, variables, Ticker.system(), line.split(" ")).output();
    }
}
