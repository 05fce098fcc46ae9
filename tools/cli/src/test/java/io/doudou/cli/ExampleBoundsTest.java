package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The examples in added methods meet their constraints. */
class ExampleBoundsTest {

    @Test
    void anIntegerLiesBeyondAnExclusiveBound(@TempDir Path folder) throws IOException {
        CommandRun.succeeding(folder, "svc", "init", "user-service");
        var root = folder.resolve("user-service");
        var contract = root.resolve("api/src/main/java/userservice/UserService.java");
        var more =
                """
                record Range(
                    @jakarta.validation.constraints.DecimalMin(value = "9000", inclusive = false) int high,
                    @jakarta.validation.constraints.DecimalMax(value = "0", inclusive = false) long low) {}
                Range getRange();
                """;
        Files.writeString(
                contract, Files.readString(contract).replace("int id);", "int id);" + more));

        CommandRun.succeeding(root, "svc", "http");

        assertThat(root.resolve("service/src/main/java/userservice/service/UserServiceImpl.java"))
                .content()
                .contains("Range(9001, -1L)");
    }
}
