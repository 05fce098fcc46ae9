package io.doudou.cli;

import static io.doudou.cli.WatchedProject.ok;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;

/** {@code doudou run Hello.java}: one file is a service, without a project. */
@Timeout(120)
@Tag("thorough")
class RunFileTest {

    private static final String GREETING = "/greeting?name=Ada";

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
}
