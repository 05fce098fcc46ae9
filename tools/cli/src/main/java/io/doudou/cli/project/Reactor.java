package io.doudou.cli.project;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Runs Maven once for modules of a repository. Separate projects are joined by a temporary POM, so
 * that one may depend on a module of another that was never installed.
 */
public final class Reactor {

    private final Repository repository;
    private final Maven maven;
    private final Path work;

    /** The modules that Maven did not finish, and why. */
    record Outcome(List<Module> failed, List<String> errors) {}

    /**
     * @param work a folder for the temporary POM
     */
    public Reactor(Repository repository, Maven maven, Path work) {
        this.repository = repository;
        this.maven = maven;
        this.work = work;
    }

    /**
     * Lists the libraries of modules.
     *
     * @param compile whether to compile them too
     * @throws Failure when there is no Maven
     */
    Outcome run(List<Module> modules, boolean compile) {
        var root = repository.whole().root();
        var outcome = new Outcome(List.of(), List.of());
        try {
            for (var module : modules) {
                // Maven writes the list last, so it shows afterwards which modules were finished.
                Files.deleteIfExists(module.libraryList());
                if (compile) {
                    Build.begin(module);
                }
            }
            maven.runEach(new Project(root, modules, root), pom(), compile);
        } catch (IOException broken) {
            throw new Failure("cannot prepare the build: " + broken, broken);
        } catch (Failure failure) {
            if (failure.status() == Failure.TOOL_MISSING) {
                throw failure;
            }
            var failed = modules.stream().filter(it -> !Files.exists(it.libraryList())).toList();
            var errors = failure.details();
            outcome = new Outcome(failed, errors.isEmpty() ? List.of(failure.message()) : errors);
        }
        for (var module : modules) {
            if (compile && !outcome.failed().contains(module)) {
                Build.finish(module);
            }
        }
        return outcome;
    }

    /** See {@link Processors#resolve}. */
    void resolve(Processors processors, String doudouVersion) {
        processors.resolve(maven, doudouVersion);
    }

    private Path pom() throws IOException {
        var projects = repository.projects();
        if (projects.size() == 1) {
            return projects.getFirst().root().resolve("pom.xml");
        }
        var modules =
                projects.stream()
                        .map(project -> Project.relativePath(work, project.root()))
                        .map(path -> path.replace("&", "&amp;").replace("<", "&lt;"))
                        .map(path -> "<module>" + path + "</module>")
                        .collect(Collectors.joining());
        var file = work.resolve("pom.xml");
        var pom =
                """
                <project xmlns="http://maven.apache.org/POM/4.0.0">
                  <modelVersion>4.0.0</modelVersion>
                  <groupId>io.doudou.run</groupId>
                  <artifactId>projects</artifactId>
                  <version>1</version>
                  <packaging>pom</packaging>
                  <modules>%s</modules>
                </project>
                """
                        .formatted(modules);
        FileTree.write(file, pom);
        return file;
    }
}
