package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.testkit.RequiredTool;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The completions that fish offers for a partial command line. */
class FishCompletionTest {

    private static final RequiredTool FISH = RequiredTool.debian("fish");

    @TempDir private Path folder;

    @Test
    void commandsOptionsAndFilesAreCompleted() throws Exception {
        var fish = FISH.require().toString();
        Files.writeString(folder.resolve("Hello.java"), "");
        var script = Files.writeString(folder.resolve("doudou.fish"), script());

        assertThat(offered(fish, script, "doudou svc in")).containsExactly("init");
        assertThat(offered(fish, script, "doudou -v svc http client --f"))
                .containsExactly("--file");
        assertThat(offered(fish, script, "doudou run He")).containsExactly("Hello.java");
        assertThat(offered(fish, script, "doudou svc He")).isEmpty();
        assertThat(offered(fish, script, "doudou install")).isEmpty();
    }

    private String script() {
        var run = CommandRun.of(new ProjectShell(), folder, "completion", "--fish");
        assertThat(run.status()).isZero();
        return run.output();
    }

    /** The completions without their descriptions, which follow a tab. */
    private List<String> offered(String fish, Path script, String typed)
            throws IOException, InterruptedException {
        var command = "source " + script + "; complete -C '" + typed + "'";
        var process =
                new ProcessBuilder(fish, "--no-config", "-c", command)
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .start();
        var lines = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return lines.lines().map(line -> line.replaceFirst("\t.*", "")).toList();
    }
}
