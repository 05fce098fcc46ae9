package io.doudou.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.testkit.process.Processes;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A program in a named module needs to name only {@code io.doudou.http}. */
class ModulePathTest {

    private static final Path SOURCES = Path.of("src/test/resources/module");

    @TempDir private Path output;

    @Test
    void aProgramFindsTheProtocolsAndTheDocumentsOfItsOpenPackages() throws Exception {
        compile();
        Files.writeString(output.resolve("shop/shop/Main.openapi.json"), "{}");
        Files.writeString(output.resolve("shop/shop/closed/Hidden.openapi.json"), "{}");

        assertThat(run().lines())
                .containsSubsequence(
                        "started with three protocols",
                        "open: {}",
                        "missing: none",
                        "closed: none");
    }

    private void compile() {
        var messages = new StringWriter();
        var writer = new PrintWriter(messages);
        String[] arguments = {
            "-proc:none",
            "-d",
            output.toString(),
            "--module-path",
            modulePath(),
            "--module-source-path",
            "shop=" + SOURCES,
            "--module",
            "shop"
        };
        var status = ToolProvider.findFirst("javac").orElseThrow().run(writer, writer, arguments);
        assertThat(status).as(messages.toString()).isZero();
    }

    private String run() throws IOException, InterruptedException {
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var path = output + File.pathSeparator + modulePath();
        var process =
                Processes.run(
                        new ProcessBuilder(
                                java, "--module-path", path, "--module", "shop/shop.Main"));
        var printed = process.output();
        assertThat(process.status()).as(printed).isZero();
        return printed;
    }

    /** The class path of this test without the classes of tests, which share packages. */
    private static String modulePath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.endsWith("test-classes") && !entry.endsWith("-tests.jar"))
                .collect(Collectors.joining(File.pathSeparator));
    }
}
