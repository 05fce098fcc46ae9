package io.doudou.cli.project;

import io.doudou.cli.shell.Shell;
import io.doudou.cli.shell.Terminal;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Builds a Maven project: in this process if {@link Build} can do that, and otherwise with Maven.
 */
record MavenTool(Path folder, Shell shell, Terminal terminal, String doudouVersion)
        implements BuildTool {

    @Override
    public Project project() {
        return Project.containing(folder);
    }

    @Override
    public Path home() {
        return project().service(folder).home();
    }

    @Override
    public Map<Module, Libraries> libraries(Project project) {
        return new Maven(shell).libraries(project, terminal);
    }

    @Override
    public Map<Module, Libraries> build(Project project, boolean warnsOfBreaks) {
        var libraries = buildInWhole(project, warnsOfBreaks);
        UnappliedDefaults.warnings(project(), project.modules()).forEach(terminal::warning);
        return libraries;
    }

    private Map<Module, Libraries> buildInWhole(Project project, boolean warnsOfBreaks) {
        var whole = project();
        if (whole.homes().size() < 2) {
            return update(project, warnsOfBreaks);
        }
        Build.invalidateOvertaken(project, project.modules());
        try {
            return update(project, warnsOfBreaks);
        } finally {
            Build.invalidateOvertaken(
                    whole,
                    whole.modules().stream()
                            .filter(it -> !project.modules().contains(it))
                            .toList());
        }
    }

    private Map<Module, Libraries> update(Project project, boolean warnsOfBreaks) {
        var maven = new Maven(shell);
        if (Maven.librariesAreKnown(project) && Build.isCurrent(project)) {
            return maven.libraries(project);
        }
        try (var step = terminal.step("Building " + project.home().getFileName())) {
            var libraries = maven.libraries(project);
            if (Build.isPlain(project, doudouVersion)) {
                compile(project, libraries, warnsOfBreaks);
            } else {
                Build.withMaven(project, maven);
            }
            step.done();
            return libraries;
        }
    }

    private void compile(Project project, Map<Module, Libraries> libraries, boolean warnsOfBreaks) {
        try (var javac = new Javac()) {
            var errors =
                    new Build(project, libraries, javac, warnsOfBreaks)
                            .update()
                            .report(project, terminal);
            if (!errors.isEmpty()) {
                throw new Failure("it does not compile", errors);
            }
        }
    }

    @Override
    public List<ModuleContract> contracts() {
        var project = project();
        build(project, false);
        return ModuleContract.of(project);
    }
}
