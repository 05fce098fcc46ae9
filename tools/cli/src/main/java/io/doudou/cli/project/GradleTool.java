package io.doudou.cli.project;

import io.doudou.cli.shell.Shell;
import io.doudou.cli.shell.Terminal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Asks Gradle for everything, and caches nothing: its scripts are programs, so only Gradle knows
 * what is up to date.
 */
record GradleTool(Path folder, Shell shell, Terminal terminal) implements BuildTool {

    @Override
    public Project project() {
        var report = run("Asking Gradle for the projects", List.of(":doudouProject"));
        var build =
                report.entries("project").stream()
                        .findFirst()
                        .orElseThrow(() ->
                                new Failure(
                                        "Gradle cannot read the build in " + folder,
                                        report.errors()));
        var modules =
                report.entries("module").stream()
                        .map(entry -> new GradleModule(build, entry).module())
                        .sorted(Comparator.comparing(Module::folder))
                        .toList();
        return new Project(build.path("folder"), Project.inOrder(modules), build.path("folder"));
    }

    /** In a service's own folder, the commands for Kubernetes need no Gradle. */
    @Override
    public Path home() {
        return Files.isDirectory(folder.resolve("src/main"))
                ? folder
                : project().service(folder).home();
    }

    @Override
    public Map<Module, Libraries> libraries(Project project) {
        if (project.modules().isEmpty()) {
            throw new Failure("no project of the build in " + folder + " has the plugin java");
        }
        var report =
                run("Asking Gradle for the libraries", tasks(project.modules(), "doudouLibraries"));
        return libraries(project, report, "resolving libraries failed");
    }

    private static Map<Module, Libraries> libraries(
            Project project, GradleReport report, String failure) {
        var found = new LinkedHashMap<Module, Libraries>();
        for (var module : project.modules()) {
            found.put(
                    module,
                    report.libraries(module)
                            .orElseThrow(() -> new Failure(failure, report.errors())));
        }
        return found;
    }

    @Override
    public Map<Module, Libraries> build(Project project, boolean warnsOfBreaks) {
        project.modules().forEach(module -> module.warnings().forEach(terminal::warning));
        return libraries(project, compile(project.modules(), warnsOfBreaks), "it does not compile");
    }

    /** Builds as many of these modules as compile. */
    GradleReport compile(List<Module> modules, boolean warnsOfBreaks) {
        var title =
                modules.stream()
                        .map(Module::name)
                        .collect(Collectors.joining(", ", "Building ", " with Gradle"));
        var report = run(title, tasks(modules, "doudouBuild"));
        if (report.outcome().succeeded()) {
            report.warnings().forEach(terminal::warning);
        }
        modules.stream()
                .filter(module -> warnsOfBreaks && report.libraries(module).isPresent())
                .flatMap(module ->
                        ModuleContract.of(module.folder(), module.classes()).breaks().stream())
                .forEach(broken -> terminal.warning(broken.refusal()));
        return report;
    }

    @Override
    public List<ModuleContract> contracts() throws IOException {
        return GradleContracts.compile(new Gradle(folder, shell));
    }

    private static List<String> tasks(List<Module> modules, String task) {
        return modules.stream()
                .map(GradleModule::path)
                .map(path -> (path.equals(":") ? "" : path) + ":" + task)
                .toList();
    }

    private GradleReport run(String title, List<String> tasks) {
        try (var step = terminal.step(title)) {
            var report = new Gradle(folder, shell).report(tasks);
            if (report.outcome().succeeded()) {
                step.done();
            }
            return report;
        }
    }
}
