package io.doudou.protoc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Each file in {@code bad} is rejected with exactly the errors in the text file next to it, and
 * nothing is generated.
 */
@Tag("system")
class RefusalTest {

    private static final Path BAD = Path.of("src/test/resources/bad");
    private static final boolean UPDATE = "1".equals(System.getenv("UPDATE_GOLDEN"));

    @TempDir private Path output;

    static Stream<String> files() throws IOException {
        return Protoc.files(BAD).stream();
    }

    @ParameterizedTest
    @MethodSource("files")
    void everyUnsupportedConstructIsReportedWithItsLine(String file) throws Exception {
        var response = Protoc.respond(BAD, output, List.of(file));
        var expected = BAD.resolve(file.replace(".proto", ".txt"));
        if (UPDATE) {
            Files.writeString(expected, response.getError() + "\n");
        }
        assertThat(response.getFileList()).isEmpty();
        assertThat(response.getError() + "\n").isEqualTo(Files.readString(expected));
    }

    @Test
    void protocPrintsAllErrorsAndFails() throws Exception {
        var plugin = plugin();
        var arguments =
                List.of(
                        "--plugin=protoc-gen-doudou=" + plugin.toAbsolutePath(),
                        "--doudou_out=" + output.toAbsolutePath(),
                        "reserved.proto");
        var result = Protoc.run(BAD, arguments);
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.text()).doesNotContain("WARNING");
        assertThat(result.text()).contains(Files.readString(BAD.resolve("reserved.txt")).strip());
        try (var files = Files.list(output)) {
            assertThat(files).containsExactly(plugin);
        }
    }

    /** Writes a script for {@code protoc} that runs the plugin with this JVM and class path. */
    private Path plugin() throws IOException {
        var java = Path.of(System.getProperty("java.home"), "bin", "java");
        var plugin = output.resolve("protoc-gen-doudou");
        Files.writeString(
                plugin,
                """
                #!/bin/sh
                exec "%s" -cp "%s" %s
                """
                        .formatted(
                                java,
                                System.getProperty("java.class.path"),
                                ProtocPlugin.class.getName()));
        assertThat(plugin.toFile().setExecutable(true)).isTrue();
        return plugin;
    }
}
