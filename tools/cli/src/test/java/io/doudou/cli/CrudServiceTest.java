package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Javac;
import io.doudou.cli.project.SourceText;
import io.doudou.cli.table.CrudText;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Generates the services of the records in {@code crud}, and runs the test that is beside them. */
class CrudServiceTest {

    private static final Path EXAMPLE = Path.of("src/test/resources/crud");
    private static final List<String> RECORDS = List.of("Users", "Post", "Page", "Recipe");

    @Test
    void theGeneratedServicesPassTheirTest(@TempDir Path project)
            throws IOException, ClassNotFoundException {
        var main = project.resolve("src/main/java/blog");
        for (var file : generated().entrySet()) {
            FileTree.write(main.resolve(file.getKey()), file.getValue());
        }
        for (var record : RECORDS) {
            Files.copy(EXAMPLE.resolve(record + ".java"), main.resolve(record + ".java"));
        }
        FileTree.write(
                project.resolve("src/test/java/blog/BlogTest.java"),
                Files.readString(EXAMPLE.resolve("BlogTest.java")));

        var summary = ProjectTests.run(project);

        assertThat(summary.getFailures()).map(TestExecutionSummary.Failure::getException).isEmpty();
        assertThat(summary.getTestsSucceededCount()).isEqualTo(7);
    }

    private static Map<String, String> generated() {
        var sources =
                RECORDS.stream()
                        .map(
                                name ->
                                        SourceText.read(
                                                EXAMPLE.resolve(name + ".java").toAbsolutePath()))
                        .toList();
        try (var javac = new Javac()) {
            return javac.analyze(
                    sources,
                    ProjectTests.LIBRARIES,
                    List.of(),
                    List.of(),
                    (analysis, compilation) -> {
                        assertThat(compilation.errors()).isEmpty();
                        var files = new HashMap<String, String>();
                        for (var record : RECORDS) {
                            var text = new CrudText(analysis, "blog." + record, Set.of());
                            files.put(text.service() + ".java", text.contract());
                            files.put(text.service() + "Impl.java", text.implementation());
                        }
                        return files;
                    });
        }
    }
}
