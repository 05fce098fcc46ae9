package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.shell.Outcome;
import io.doudou.cli.shell.Program;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** {@code ddl migration} at the root of a system. */
@Tag("thorough")
class SystemMigrationTest {

    private final List<List<String>> mavenRuns = new ArrayList<>();

    @Test
    void oneRunOfMavenServesAllServicesWithTablesAndNoOther(@TempDir Path folder)
            throws IOException {
        var root = Files.createDirectory(folder.toRealPath().resolve("shop"));
        doudou(root, "svc init --system");
        doudou(root, "svc init orders --db");
        doudou(root, "svc init catalog --db");
        doudou(root, "svc init mail");
        mavenRuns.clear();

        doudou(root, "ddl migration start");

        assertThat(mavenRuns).hasSize(1);
        var arguments = mavenRuns.getFirst();
        assertThat(arguments.get(arguments.indexOf("--projects") + 1).split(","))
                .containsExactlyInAnyOrder(".", "orders-api", "orders", "catalog-api", "catalog");
        for (var service : List.of("orders", "catalog")) {
            assertThat(root.resolve(service, "src/main/resources/db/migration/V1__start.sql"))
                    .content()
                    .containsIgnoringCase("create table");
        }
    }

    private void doudou(Path root, String line) {
        var shell =
                new ChangedShell(program -> program) {
                    @Override
                    public Outcome run(Program program) {
                        if (program.command().getFirst().equals("mvn")) {
                            mavenRuns.add(program.command());
                        }
                        return new RepositoryShell(root).run(program);
                    }
                };
        var run = CommandRun.of(shell, root, line.split(" "));
        assertThat(run.status()).as(run.output()).isZero();
    }
}
