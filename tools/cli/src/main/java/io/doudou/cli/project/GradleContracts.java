package io.doudou.cli.project;

import io.doudou.cli.shell.Program;
import io.doudou.cli.shell.Shell;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Compiles a Gradle build for the contracts of its modules. */
public final class GradleContracts {

    private static final String MARK = "doudou-module\t";

    /** The option is an input of the task, so the next ordinary build checks again. */
    private static final String SCRIPT =
            """
            gradle.taskGraph.whenReady { graph ->
                graph.allTasks.findAll { it.name == 'compileJava' && !gradle.parent }.each { task ->
                    task.options.compilerArgs += '%soff'
                    task.outputs.upToDateWhen { false }
                    task.outputs.cacheIf { false }
                    def folders = [task.project.projectDir, task.destinationDirectory.get().asFile]
                    println '%s' + folders.collect { it.toPath().toUri() }.join('\t')
                }
            }
            """
                    .formatted(ModuleContract.OPTION, MARK);

    private GradleContracts() {}

    /** Whether Gradle builds this folder, and Maven does not. */
    public static boolean isBuild(Path folder) {
        return !Files.exists(folder.resolve("pom.xml"))
                && Stream.of(
                                "build.gradle",
                                "build.gradle.kts",
                                "settings.gradle",
                                "settings.gradle.kts")
                        .map(folder::resolve)
                        .anyMatch(Files::exists);
    }

    /**
     * Compiles the modules in and below a folder.
     *
     * @throws Failure with Gradle's output
     */
    public static List<ModuleContract> compile(Path folder, Shell shell) throws IOException {
        var script = Files.writeString(Files.createTempFile("doudou", ".gradle"), SCRIPT);
        try {
            var outcome =
                    shell.run(
                            Program.in(
                                    folder,
                                    program(folder),
                                    "--quiet",
                                    "--no-daemon",
                                    "--no-configuration-cache",
                                    "--init-script",
                                    script.toString(),
                                    "compileJava"));
            if (!outcome.succeeded()) {
                throw new Failure(
                        "compiling failed",
                        outcome.lines().stream().filter(it -> !it.startsWith(MARK)).toList());
            }
            return outcome.lines().stream()
                    .filter(it -> it.startsWith(MARK))
                    .map(GradleContracts::contract)
                    .toList();
        } catch (Shell.MissingProgram missing) {
            throw new Failure(
                    Failure.TOOL_MISSING,
                    "the build has no wrapper, and `gradle` is not on the PATH; install Gradle",
                    List.of());
        } finally {
            Files.delete(script);
        }
    }

    /** The wrapper, which is beside the settings of the build. */
    private static String program(Path folder) {
        var wrapper =
                System.getProperty("os.name").startsWith("Windows") ? "gradlew.bat" : "gradlew";
        var root =
                Stream.iterate(folder, Objects::nonNull, Path::getParent)
                        .filter(
                                it ->
                                        Files.exists(it.resolve("settings.gradle"))
                                                || Files.exists(it.resolve("settings.gradle.kts")))
                        .findFirst()
                        .orElse(folder);
        return Files.isExecutable(root.resolve(wrapper))
                ? root.resolve(wrapper).toString()
                : "gradle";
    }

    private static ModuleContract contract(String line) {
        var parts = line.split("\t", -1);
        return ModuleContract.of(Path.of(URI.create(parts[1])), Path.of(URI.create(parts[2])));
    }
}
