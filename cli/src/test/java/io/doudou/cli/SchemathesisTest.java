package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.testkit.RequiredTool;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A mock service generated from an OpenAPI document conforms to it. Schemathesis runs with all
 * checks, and default settings except for the number of requests.
 */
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

    private void compare(String address, String examples, String... login) throws Exception {
        var command = new ArrayList<>(List.of(RequiredTool.SCHEMATHESIS.require().toString()));
        command.addAll(List.of("run", "openapi.yaml", "--url", address));
        command.addAll(List.of("--seed", "20261122", "--max-examples", examples));
        command.addAll(List.of(login));
        var report = folder.resolve("report.txt");
        int status =
                new ProcessBuilder(command)
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(report.toFile())
                        .start()
                        .waitFor();
        assertThat(status).as(Files.readString(report)).isZero();
    }
}
