package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.shell.Program;
import io.doudou.cli.shell.Shell;
import io.doudou.testkit.RequiredTool;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A mock service generated from an OpenAPI document conforms to it. Schemathesis runs with all
 * checks, and default settings except for the number of requests.
 */
@Tag("system")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class SchemathesisTest {

    private static final Path DOCUMENTS = Path.of("src/test/resources/documents");

    @TempDir private Path folder;

    @Test
    void aTesterFindsNoDifferenceBetweenADocumentAndItsService() throws Exception {
        try (var mock = start("bikes.yaml")) {
            var address = mock.address() + "/v2";
            compare(address, "5");
            compare(address, "5", "-H", "Authorization: Bearer example-key");
        }
    }

    @Test
    void errorsAreThoseOfTheFrameworkThatHasWrittenTheDocument() throws Exception {
        try (var mock = start("frameworks.yaml")) {
            compare(mock.address().toString(), "2");
        }
    }

    private WatchedProject start(String document) throws Exception {
        RequiredTool.SCHEMATHESIS.require();
        return WatchedProject.startMock(
                Files.copy(DOCUMENTS.resolve(document), folder.resolve("openapi.yaml")));
    }

    private void compare(String address, String examples, String... login) {
        var program =
                Program.in(folder, RequiredTool.SCHEMATHESIS.require().toString())
                        .with(List.of("run", "openapi.yaml", "--url", address))
                        .with(List.of("--seed", "20261122", "--max-examples", examples))
                        .with(List.of(login));
        var outcome = Shell.system().run(program);
        assertThat(outcome.status()).as(String.join("\n", outcome.lines())).isZero();
    }
}
