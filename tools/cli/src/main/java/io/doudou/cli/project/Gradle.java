package io.doudou.cli.project;

import io.doudou.cli.shell.Outcome;
import io.doudou.cli.shell.Program;
import io.doudou.cli.shell.Shell;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Runs Gradle in a folder: the build's wrapper, or else the one on the {@code PATH}. */
record Gradle(Path folder, Shell shell) {

    /**
     * The scripts of the command read the projects while tasks run, which these features forbid.
     */
    private static final List<String> OPTIONS =
            List.of(
                    "--quiet",
                    "--console=plain",
                    "--no-configuration-cache",
                    "--no-configure-on-demand",
                    "-Dorg.gradle.unsafe.isolated-projects=false");

    /** Runs tasks of {@code init.gradle}. One that fails stops only those that depend on it. */
    GradleReport report(List<String> tasks) {
        var arguments =
                new ArrayList<>(List.of("--continue", "--init-script", script().toString()));
        arguments.addAll(tasks);
        return new GradleReport(run(arguments), GradleFolder.root(folder));
    }

    /** Always the same file, so that a daemon loads it once. */
    private Path script() {
        var file = GradleFolder.root(folder).resolve(".gradle/doudou/init.gradle");
        try (var in = Gradle.class.getResourceAsStream("init.gradle")) {
            var content = Objects.requireNonNull(in).readAllBytes();
            if (!FileTree.hasContent(file, content)) {
                FileTree.write(file, content);
            }
            return file;
        } catch (IOException broken) {
            throw new Failure("cannot write " + file + ": " + broken, broken);
        }
    }

    Outcome run(List<String> arguments) {
        try {
            return shell.run(program().with(OPTIONS).with(arguments));
        } catch (Shell.MissingProgram missing) {
            throw new Failure(
                    Failure.TOOL_MISSING,
                    "the build has no wrapper, and `gradle` is not on the PATH; install Gradle",
                    List.of());
        }
    }

    private Program program() {
        var isWindows = System.getProperty("os.name").startsWith("Windows");
        var wrapper = GradleFolder.root(folder).resolve(isWindows ? "gradlew.bat" : "gradlew");
        if (!Files.exists(wrapper)) {
            return Program.in(folder, "gradle");
        }
        // A zip, or a commit from Windows, loses the permission.
        return Files.isExecutable(wrapper)
                ? Program.in(folder, wrapper.toString())
                : Program.in(folder, "sh", wrapper.toString());
    }
}
