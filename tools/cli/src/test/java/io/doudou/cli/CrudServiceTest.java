package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Javac;
import io.doudou.cli.project.SourceText;
import io.doudou.cli.table.CrudText;
import io.doudou.cli.table.ProjectTables;
import io.doudou.cli.table.TestTables;
import io.doudou.data.DatabaseAddress;
import io.doudou.data.DatabaseOptions;
import io.doudou.data.schema.RecordDescription;
import io.doudou.option.Settings;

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
import java.util.function.Consumer;

/** Generates the services of the records in {@code crud}, and runs the test that is beside them. */
class CrudServiceTest {

    private static final Path EXAMPLE = Path.of("src/test/resources/crud");
    private static final List<String> RECORDS = List.of("Users", "Post", "Page", "Recipe");
    private static final List<String> WITH_TENANTS = List.of("Meter", "Ticket");

    @Test
    void theGeneratedServicesPassTheirTest(@TempDir Path project)
            throws IOException, ClassNotFoundException {
        var main = project.resolve("src/main/java/blog");
        for (var file : generated(RECORDS, _ -> {}).entrySet()) {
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

    @Test
    void callersSendNeitherTheTenantNorAnAuditColumn(@TempDir Path project)
            throws IOException, ClassNotFoundException {
        var main = project.resolve("src/main/java/blog");
        var tests = project.resolve("src/test/java/blog");
        var written = new HashMap<Path, String>();
        generated(
                        WITH_TENANTS,
                        text ->
                                written.put(
                                        tests.resolve(text.service() + "Test.java"),
                                        text.test(tables(text))))
                .forEach((name, text) -> written.put(main.resolve(name), text));
        for (var file : written.entrySet()) {
            FileTree.write(file.getKey(), file.getValue());
        }
        for (var record : WITH_TENANTS) {
            Files.copy(EXAMPLE.resolve(record + ".java"), main.resolve(record + ".java"));
        }
        Files.copy(EXAMPLE.resolve("MetersTest.java"), tests.resolve("MetersTest.java"));

        var summary = ProjectTests.run(project);

        assertThat(summary.getFailures()).map(TestExecutionSummary.Failure::getException).isEmpty();
        assertThat(summary.getTestsSucceededCount()).isEqualTo(3);
    }

    /** The generated test needs only the name of the record. */
    private static TestTables tables(CrudText text) {
        var record = "blog." + text.service().replace("Service", "");
        var table =
                new RecordDescription(record, "", "", List.of(), List.of(), List.of(), List.of());
        var address =
                DatabaseAddress.of(
                        Settings.none().with(DatabaseOptions.URL, "jdbc:h2:mem:"), Path.of(""));
        return new TestTables(new ProjectTables(List.of(table), address, List.of()));
    }

    private static Map<String, String> generated(List<String> records, Consumer<CrudText> each) {
        var sources =
                records.stream()
                        .map(name ->
                                SourceText.read(EXAMPLE.resolve(name + ".java").toAbsolutePath()))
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
                        for (var record : records) {
                            var text = new CrudText(analysis, "blog." + record, Set.of());
                            each.accept(text);
                            files.put(text.service() + ".java", text.contract());
                            files.put(text.service() + "Impl.java", text.implementation());
                        }
                        return files;
                    });
        }
    }
}
