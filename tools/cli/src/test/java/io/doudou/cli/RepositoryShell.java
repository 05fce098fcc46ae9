package io.doudou.cli;

import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Module;
import io.doudou.cli.project.Project;
import io.doudou.cli.project.Repository;
import io.doudou.cli.shell.Outcome;
import io.doudou.cli.shell.Program;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * As {@link ProjectShell}, for modules that depend on those of other services. No image is pushed.
 */
final class RepositoryShell extends ChangedShell {

    private final Path folder;

    /** Its Maven knows all projects in this folder. */
    RepositoryShell(Path folder) {
        this(folder, UnaryOperator.identity());
    }

    RepositoryShell(Path folder, UnaryOperator<Program> change) {
        super(it -> change.apply(withoutRegistry(it)));
        this.folder = folder;
    }

    private static Program withoutRegistry(Program program) {
        return program.command().contains("--to")
                ? Program.in(program.folder(), "echo", "digest sha256:0a")
                : program;
    }

    @Override
    public Outcome run(Program program) {
        if (!program.command().getFirst().equals("mvn")) {
            return super.run(program);
        }
        var whole = Repository.in(folder).whole();
        whole.modules().forEach(module -> list(whole, module));
        return new Outcome(0, List.of());
    }

    private static void list(Project whole, Module module) {
        var isGateway = module.pom().dependencies().contains("doudou-gateway");
        var libraries =
                ProjectTests.LIBRARIES.stream()
                        .map(Path::toString)
                        .filter(it ->
                                !it.contains("test-classes")
                                        && (isGateway || !it.contains("gateway")))
                        .map(it -> "   group:name:jar:1:compile:" + it);
        var modules =
                whole.withDependencies(module).stream()
                        .filter(it -> it.mainClass().isEmpty() && !it.equals(module))
                        .map(it ->
                                "   group:%s:jar:1:compile:%s".formatted(it.name(), it.classes()));
        var list = module.folder().resolve("target/doudou/libraries");
        try {
            FileTree.write(list, String.join("\n", Stream.concat(modules, libraries).toList()));
            Files.setLastModifiedTime(list, FileTime.from(Instant.now()));
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }
}
