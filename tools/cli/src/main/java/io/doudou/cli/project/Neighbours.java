package io.doudou.cli.project;

import io.doudou.cli.shell.Shell;
import io.doudou.cli.shell.Terminal;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The separate Maven projects whose modules a service depends on without {@code mvn install}, as
 * {@code doudou run} allows. They are built with it, so that it gets their present sources.
 */
public final class Neighbours {

    private static final Pattern PROPERTY = Pattern.compile("\\$\\{([^}]+)}");

    private final Project service;
    private final List<Project> projects = new ArrayList<>();

    /**
     * Finds them beside the project, and wherever an earlier run has found them.
     *
     * @param service a part of {@code whole}
     * @throws Failure when several have a module that the service needs
     */
    public Neighbours(Project whole, Project service) {
        this.service = service;
        projects.add(whole);
        var visited = new HashSet<Module>();
        var open = new ArrayDeque<>(service.modules());
        while (!open.isEmpty()) {
            var module = open.remove();
            if (visited.add(module) && !GradleModule.isOfGradle(module)) {
                module.pom()
                        .dependencies()
                        .forEach(artifact -> find(module, artifact).ifPresent(open::add));
            }
        }
    }

    public boolean isEmpty() {
        return projects.size() == 1;
    }

    /** The service's own project and these. */
    public Repository repository() {
        return Repository.of(service.root(), projects);
    }

    /**
     * Builds the service, and the modules that it needs.
     *
     * @throws Failure when one does not compile
     */
    public Service build(Shell shell, Terminal terminal, String doudouVersion) {
        var repository = repository();
        var program = service.program();
        var reactor =
                new Reactor(
                        repository, new Maven(shell), service.output().resolve("doudou/reactor"));
        try (var compilers = new Compilers(doudouVersion)) {
            var build = new RepositoryBuild(repository, reactor, compilers, terminal, _ -> {});
            build.update(List.of(program), () -> {});
            if (!build.isBuilt(program)) {
                throw new Failure("it does not compile", build.errors(program));
            }
            var built = new Project(service.root(), repository.needs(program), service.home());
            return new Service(built, program, build.libraries(program));
        }
    }

    private Optional<Module> find(Module dependent, String artifact) {
        var known = projects.stream().flatMap(it -> named(it, artifact).stream()).findFirst();
        var declared =
                dependent.pom().dependencyDetails().stream()
                        .filter(it -> it.names(artifact) && !it.names("io.doudou"))
                        .findFirst();
        if (known.isPresent() || declared.isEmpty()) {
            return known;
        }
        var beside = beside(dependent, declared.get(), artifact);
        var found = beside.size() == 1 ? Optional.of(beside.getFirst()) : listed(artifact);
        if (found.isEmpty() && !beside.isEmpty()) {
            throw new Failure(
                    "several projects have the module %s; keep only one of them beside %s:"
                            .formatted(artifact, service.root()),
                    beside.stream().map(it -> "  " + it.root()).toList());
        }
        found.ifPresent(projects::add);
        return found.flatMap(it -> named(it, artifact));
    }

    /** Only for a snapshot: a released version means its jar, whatever the sources say now. */
    private List<Project> beside(Module dependent, Pom.Dependency dependency, String artifact) {
        var coordinates =
                new Pom.Dependency(
                        withProperties(dependent, dependency.name()), dependency.scope());
        var parent = service.root().getParent();
        if (parent == null || !coordinates.name().contains("-SNAPSHOT")) {
            return List.of();
        }
        return Repository.children(parent).stream()
                .flatMap(folder -> read(folder).stream())
                .distinct()
                .filter(project ->
                        named(project, artifact)
                                .filter(it ->
                                        coordinates.names(it.version())
                                                && coordinates.names(
                                                        Pom.group(it.folder().resolve("pom.xml"))))
                                .isPresent())
                .toList();
    }

    private String withProperties(Module module, String text) {
        var all = Repository.of(service.root(), projects).whole();
        return PROPERTY.matcher(
                        text.replace("${project.version}", module.version())
                                .replace(
                                        "${project.groupId}",
                                        Pom.group(module.folder().resolve("pom.xml"))))
                .replaceAll(it ->
                        Matcher.quoteReplacement(all.property(module, it.group(1)).orElse("")));
    }

    /** The project whose classes are on the class path that Maven listed last. */
    private Optional<Project> listed(String artifact) {
        return Libraries.listedClasses(service.program(), artifact)
                .filter(classes -> Files.exists(classes.resolve("../../pom.xml").normalize()))
                .map(classes -> Project.containing(classes.resolve("../..").normalize()));
    }

    private static Optional<Project> read(Path folder) {
        try {
            return Optional.of(Project.containing(folder));
        } catch (Failure noProject) {
            return Optional.empty(); // Any folder may be beside the service.
        }
    }

    private static Optional<Module> named(Project project, String artifact) {
        return project.modules().stream().filter(it -> it.name().equals(artifact)).findFirst();
    }
}
