package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.shell.Program;
import io.doudou.cli.shell.Shell;
import io.doudou.testkit.RequiredTool;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;

class MonitoringTest {

    @TempDir private Path folder;
    private Path rules;

    @BeforeEach
    void write() {
        CommandRun.succeeding(folder, "svc", "monitoring");
        rules = folder.resolve("monitoring/alerts.yaml");
    }

    @Test
    void eachAlertLinksToItsSectionOfTheManual() throws IOException {
        var text = Files.readString(rules);
        var alerts =
                Pattern.compile("- alert: (\\w+)")
                        .matcher(text)
                        .results()
                        .map(it -> it.group(1))
                        .toList();

        assertThat(alerts)
                .isNotEmpty()
                .allSatisfy(alert -> {
                    assertThat(text)
                            .contains(
                                    "runbook: docs/operate/symptoms.md#"
                                            + alert.toLowerCase(Locale.ROOT)
                                            + "\n");
                    assertThat(Path.of("../../docs/operate/symptoms.md"))
                            .content()
                            .contains("\n### " + alert + "\n");
                });
    }

    @Test
    void aFileThatWasChangedIsKept() throws IOException {
        Files.writeString(rules, "mine");

        CommandRun.succeeding(folder, "svc", "monitoring");

        assertThat(rules).hasContent("mine");
    }

    @Test
    @Tag("system")
    void prometheusFiresEachAlertInItsIncidentOnly() throws Exception {
        var incidents =
                Files.copy(
                        Path.of("src/test/resources/monitoring/incidents.yaml"),
                        rules.resolveSibling("incidents.yaml"));
        var promtool = new RequiredTool("promtool", "apt-get install prometheus").require();

        var result =
                Shell.system()
                        .run(
                                Program.in(
                                        folder,
                                        promtool.toString(),
                                        "test",
                                        "rules",
                                        incidents.toString()));

        assertThat(result.succeeded()).as(result::toString).isTrue();
    }
}
