package io.doudou.cli.project;

import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Updates the programs of one Gradle build, with one run of Gradle for each change. Not
 * thread-safe.
 */
final class GradleBuild implements ProgramBuild {

    private final Project project;
    private final GradleTool gradle;
    private final Consumer<String> errorLines;
    private final Map<Module, Libraries> libraries = new HashMap<>();
    private final Map<Module, List<String>> errors = new HashMap<>();
    private final Set<String> warned = new HashSet<>();

    GradleBuild(Project project, GradleTool gradle, Consumer<String> errorLines) {
        this.project = project;
        this.gradle = gradle;
        this.errorLines = errorLines;
    }

    @Override
    public void update(Collection<Module> programs, Runnable beforeSlowWork) {
        var modules =
                programs.stream()
                        .flatMap(it -> project.withDependencies(it).stream())
                        .distinct()
                        .toList();
        modules.stream()
                .flatMap(it -> it.warnings().stream())
                .filter(warned::add)
                .forEach(gradle.terminal()::warning);
        var report = gradle.compile(modules, true);
        for (var module : modules) {
            errors.remove(module);
            report.libraries(module)
                    .ifPresentOrElse(
                            found -> libraries.put(module, found),
                            () -> errors.put(module, report.errors()));
        }
        if (modules.stream().anyMatch(errors::containsKey)) {
            report.errors().forEach(errorLines);
        }
    }

    @Override
    public List<String> errors(Module program) {
        return project.withDependencies(program).stream()
                .flatMap(it -> Stream.ofNullable(errors.get(it)))
                .findFirst()
                .orElse(List.of());
    }

    @Override
    public boolean isBuilt(Module program) {
        return libraries.containsKey(program) && errors(program).isEmpty();
    }

    @Override
    public List<Path> classes(Module program) {
        return service(program).ownClasses();
    }

    @Override
    public List<Path> jars(Module program) {
        return service(program).jars();
    }

    private Service service(Module program) {
        return new Service(project, program, libraries.getOrDefault(program, Libraries.NONE));
    }
}
