package io.doudou.cli.pack;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.shell.Shell;
import io.doudou.cli.shell.Terminal;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;

/** Trainings with a fake Java runtime, whose service fails while a file has a message. */
@DisabledOnOs(OS.WINDOWS)
class AotCacheTest {

    private static final String JAVA =
            """
            #!/bin/sh
            here=$(dirname "$0")
            echo cache >"$here/../../cache/libraries.aot"
            env >>"$here/variables"
            echo "$*" >>"$here/arguments"
            case "$*" in *EmptyService*) exit 0 ;; esac
            echo run >>"$here/runs"
            ! cat "$here/failure" 2>/dev/null
            """;

    @TempDir private Path folder;

    private PackedService service;
    private Path bin;

    @BeforeEach
    void pack() throws IOException {
        service = new PackedService(folder.resolve("shop"), "shop", "Main", "shop.jar", false);
        Files.createDirectories(service.libraries());
        bin = Files.createDirectories(service.runtime().resolve("bin"));
        assertThat(Files.writeString(bin.resolve("java"), JAVA).toFile().setExecutable(true))
                .isTrue();
    }

    @Test
    void theProgramsCodeRunsOnlyOnRequest() throws IOException {
        assertThat(update(false)).doesNotContain("next run");
        update(false);

        assertThat(service.cacheFile()).exists();
        assertThat(Files.readAllLines(bin.resolve("arguments")))
                .singleElement()
                .asString()
                .doesNotContain("shop.jar", " Main");

        update(true);

        assertThat(Files.readAllLines(bin.resolve("runs"))).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTrainingGetsNeitherTheShellsVariablesNorTheHomeFolder(boolean runsMain)
            throws IOException {
        update(runsMain);

        var names = Files.readAllLines(bin.resolve("variables")).stream();
        assertThat(names.map(line -> line.replaceFirst("=.*", "")))
                .contains("LANG")
                .isSubsetOf(
                        "LANG",
                        "PATH",
                        "GDD_HOST",
                        "GDD_PORT",
                        "GDD_WARM_UP",
                        "GDD_MANAGE_ENABLE",
                        "JDK_AOT_VM_OPTIONS",
                        "PWD",
                        "OLDPWD",
                        "SHLVL",
                        "_",
                        "__CF_USER_TEXT_ENCODING");
        assertThat(bin.resolve("arguments")).content().contains("-Duser.home=" + folder);
    }

    @ParameterizedTest
    @CsvSource({
        "the service did not respond: timeout, did not respond in time",
        "PAYMENT_KEY is missing, ended with status 1"
    })
    void aFailedTrainingSaysWhyAndIsRepeated(String output, String reason) throws IOException {
        var failure =
                Files.writeString(
                        bin.resolve("failure"),
                        output + "\n" + "[1s][warning][aot] Skipping a class\n".repeat(20));

        assertThat(update(true)).contains(reason, output).doesNotContain("Skipping");
        Files.delete(failure);
        assertThat(update(true)).doesNotContain(reason);
        update(true);

        assertThat(Files.readAllLines(bin.resolve("runs"))).hasSize(2);
    }

    private String update(boolean runsMain) {
        var text = new StringWriter();
        var out = new PrintWriter(text);
        var terminal = new Terminal(out, out, false, true, () -> Instant.EPOCH);
        var environment =
                Map.of("LANG", "C", "PATH", System.getenv("PATH"), "BILLING_WEBHOOK", "secret");
        new AotCache(Shell.system(), terminal, environment)
                .update(service, folder.resolve("inputs"), runsMain);
        return text.toString();
    }
}
