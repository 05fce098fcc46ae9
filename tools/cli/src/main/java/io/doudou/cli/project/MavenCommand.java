package io.doudou.cli.project;

import io.doudou.cli.shell.Outcome;
import io.doudou.cli.shell.Program;
import io.doudou.cli.shell.Shell;
import io.doudou.cli.shell.Shell.MissingProgram;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Starts Maven: the project's wrapper, or else the one on the {@code PATH}. */
record MavenCommand(Shell shell, Consumer<String> warnings) {

    private static final String WRAPPER =
            System.getProperty("os.name", "").startsWith("Windows") ? "mvnw.cmd" : "mvnw";

    /**
     * Runs a program whose first word is {@code mvn}.
     *
     * @throws Failure when there is no Maven
     */
    Outcome run(Program maven) {
        var wrapped = wrapper(maven.folder()).map(file -> shell.run(through(file, maven)));
        if (wrapped.filter(MavenCommand::hasStarted).isPresent()) {
            return wrapped.get();
        }
        try {
            // A wrapper may be damaged, or unable to download its Maven.
            var outcome = shell.run(maven);
            wrapped.ifPresent(failed -> warnings.accept(fallback(failed)));
            return outcome;
        } catch (MissingProgram missing) {
            throw new Failure(
                    Failure.TOOL_MISSING,
                    wrapped.isPresent()
                            ? "the project's " + WRAPPER + " fails, and `mvn` is not on the PATH"
                            : "Maven is needed and `mvn` is not on the PATH; install Maven 3.10 or"
                                    + " newer (sdk install maven, or brew install maven)",
                    wrapped.map(Outcome::lines).orElse(List.of()));
        }
    }

    private static String fallback(Outcome failed) {
        var reason = failed.lines().isEmpty() ? "no output" : failed.lines().getLast();
        return "the project's %s fails (%s), so the mvn on the PATH is used"
                .formatted(WRAPPER, reason);
    }

    /**
     * A script above the project, such as in a folder for temporary files, is not the project's.
     */
    private static Optional<Path> wrapper(Path folder) {
        return Stream.iterate(folder.toAbsolutePath(), it -> it != null, Path::getParent)
                .filter(it -> Files.isRegularFile(it.resolve("pom.xml")))
                .filter(it -> it.equals(folder.toAbsolutePath()) || isAbove(it, folder))
                .map(it -> it.resolve(WRAPPER))
                .filter(Files::isRegularFile)
                .findFirst();
    }

    /** Whether the folder is in a module of the project, or in a module's output. */
    private static boolean isAbove(Path project, Path folder) {
        var first = project.relativize(folder.toAbsolutePath()).getName(0).toString();
        return first.equals("target")
                || Pom.read(project.resolve("pom.xml")).modules().stream()
                        .anyMatch(it -> folder.startsWith(project.resolve(it).normalize()));
    }

    private static Program through(Path wrapper, Program maven) {
        var command = new ArrayList<>(maven.command());
        command.set(0, wrapper.toString());
        // A zip, or a commit from Windows, loses the permission.
        if (!Files.isExecutable(wrapper)) {
            command.addFirst("sh");
        }
        return new Program(command, maven.folder(), maven.environment());
    }

    private static boolean hasStarted(Outcome outcome) {
        return outcome.succeeded()
                || outcome.lines().stream().anyMatch(line -> line.contains("[ERROR]"));
    }
}
