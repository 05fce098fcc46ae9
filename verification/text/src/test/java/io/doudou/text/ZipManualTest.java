package io.doudou.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import javax.tools.ToolProvider;

/** Checks the step of {@code dev/package} that copies the manual into the zip. */
@Tag("thorough")
class ZipManualTest {

    @TempDir private static Path classes;
    @TempDir private Path work;
    private ScriptFolder folder;

    @BeforeAll
    static void compile() {
        var sources = SourceTree.ROOT.resolve("dev/package.d");
        String[] arguments = {
            "-proc:none", "-d", "" + classes, "-cp", "" + sources, sources + "/Packaging.java"
        };
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
    }

    @BeforeEach
    void writeSources() throws IOException {
        folder = new ScriptFolder(work);
        folder.write("source/README.md", "# Doudou\n");
        folder.write("source/CHANGELOG.md", "# Changes\n");
        folder.write("source/verification/benchmarks/RESULTS.md", "# Results\n");
        folder.write("source/docs/guides/install.md", "# Install\n[Up](../README.md#all-pages)\n");
        folder.write("source/examples/Shop.java", "");
        folder.write("source/examples/Hello.java", "");
        folder.write("doudou-7.1.0/examples/Hello.java", "");
    }

    @Test
    void onlyLinksToFilesOfTheZipStayLinks() throws Exception {
        folder.write(
                "source/docs/README.md",
                """
                # All pages
                [Hello](../examples/Hello.java) [a `Shop[]`](../examples/Shop.java)
                [README.md](../README.md#doudou) [Web](https://example.com) `[code](none.md)`
                """);

        assertThat(writeManual()).isEqualTo(new ScriptFolder.Result(0, ""));

        assertThat(work.resolve("doudou-7.1.0/docs/README.md"))
                .hasContent(
                        """
                        # All pages
                        [Hello](../examples/Hello.java) a `Shop[]` (`examples/Shop.java` in the source tree)
                        `README.md` (in the source tree) [Web](https://example.com) `[code](none.md)`
                        """);
        assertThat(work.resolve("doudou-7.1.0/README.md"))
                .hasContent("# Install\n[Up](docs/README.md#all-pages)\n");
    }

    @Test
    void deadLinksAndAnchorsAreRefused() throws Exception {
        folder.write(
                "source/docs/README.md",
                """
                # All pages
                [a](none.md) [b](guides/install.md#none) [c](#comment) [[d]](../examples/Shop.java)
                ```sh
                # comment
                ```
                """);

        var result = writeManual();

        assertThat(result.code()).isOne();
        assertThat(result.output().lines().skip(1))
                .containsExactly(
                        "docs/README.md: (none.md)",
                        "docs/README.md: (guides/install.md#none)",
                        "docs/README.md: (#comment)",
                        "docs/README.md: (../examples/Shop.java)");
    }

    @Test
    void theManualOfThisTreeIsAccepted() throws Exception {
        Files.move(work.resolve("source"), work.resolve("unused"));
        var link = Files.createSymbolicLink(work.resolve("source"), SourceTree.ROOT);

        var result = writeManual();
        Files.delete(link);

        assertThat(result).isEqualTo(new ScriptFolder.Result(0, ""));
    }

    private ScriptFolder.Result writeManual() throws IOException, InterruptedException {
        return folder.run(
                "'%s/bin/java' -cp '%s' Packaging '%s' 7.1.0 22222222 2030-01-31T00:00:00Z %s"
                        .formatted(System.getProperty("java.home"), classes, work, "write-manual"));
    }
}
