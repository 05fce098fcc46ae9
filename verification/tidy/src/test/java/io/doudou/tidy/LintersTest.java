package io.doudou.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.process.Processes;
import io.doudou.testkit.process.Processes.Result;
import io.doudou.text.ShellScripts;
import io.doudou.text.SourceTree;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Runs linters on the files that no compiler checks, and on a faulty file for each linter. */
@Tag("system")
class LintersTest {

    private static final Result CLEAN = new Result(0, "");

    @TempDir private Path folder;

    @Test
    void everyShellScriptPassesShellCheck() throws Exception {
        var scripts = ShellScripts.all();

        assertThat(scripts).map(SourceTree::relative).contains("doudou", ".ci/run", "dev/test");
        assertThat(shellCheck(scripts)).isEqualTo(CLEAN);
    }

    @Test
    void shellCheckFindsAnUnquotedVariable() throws Exception {
        var script = Files.writeString(folder.resolve("script"), "#!/bin/sh\nls $1\n");

        assertFinds(shellCheck(List.of(script)), "SC2086");
    }

    @Test
    void theScriptsOfTheConsolePassEsLint() throws Exception {
        assertThat(esLint(SourceTree.ROOT.resolve("framework/management/src/main")))
                .isEqualTo(CLEAN);
    }

    @Test
    void esLintFindsAMisspeltNameAndMarkupFromAString() throws Exception {
        Files.writeString(folder.resolve("view.js"), "document.body.innerHTML = tilte;\n");

        assertFinds(esLint(folder), "no-undef", "no-restricted-properties");
    }

    @Test
    void theWorkflowsPassActionlint() throws Exception {
        assertThat(actionlint(SourceTree.ROOT.resolve(".github/workflows"))).isEqualTo(CLEAN);
    }

    @Test
    void actionlintFindsAnUnknownVariableOfTheMatrix() throws Exception {
        var workflow = SourceTree.read(".github/workflows/test.yml");
        Files.writeString(folder.resolve("test.yml"), workflow.replace("matrix.os", "matrix.cpu"));

        assertFinds(actionlint(folder), "\"cpu\" is not defined");
    }

    private static void assertFinds(Result linter, String... findings) {
        assertThat(linter.output()).contains(findings);
        assertThat(linter.status()).isEqualTo(1);
    }

    private static Result shellCheck(List<Path> scripts) throws IOException, InterruptedException {
        return lint(RequiredTool.debian("shellcheck"), scripts, "--norc", "--format=gcc", "-x");
    }

    private static Result actionlint(Path workflows) throws IOException, InterruptedException {
        try (var files = Files.list(workflows)) {
            return lint(RequiredTool.conda("actionlint"), files.toList(), "-oneline");
        }
    }

    /** ESLint reads only files below its working directory, and fails if it finds none. */
    private static Result esLint(Path sources) throws IOException, InterruptedException {
        var program = new RequiredTool("doudou-eslint", "dev/tools").require().toString();
        var rules = SourceTree.ROOT.resolve("dev/eslint/eslint.config.cjs").toString();
        return Processes.run(
                new ProcessBuilder(program, "-c", rules, ".").directory(sources.toFile()));
    }

    private static Result lint(RequiredTool linter, List<Path> files, String... options)
            throws IOException, InterruptedException {
        var program = new ProcessBuilder(linter.require().toString());
        program.command().addAll(List.of(options));
        files.forEach(file -> program.command().add(file.toString()));
        return Processes.run(program.directory(SourceTree.ROOT.toFile()));
    }
}
