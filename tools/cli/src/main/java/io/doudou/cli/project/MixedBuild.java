package io.doudou.cli.project;

import io.doudou.cli.shell.Shell;
import io.doudou.cli.shell.Terminal;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/** Passes each program of a repository to the build of its tool. */
public final class MixedBuild implements ProgramBuild {

    /** Maven's is the last, because it lets programs load before it has finished. */
    private final List<Part> parts = new ArrayList<>();

    private record Part(Project project, ProgramBuild build) {}

    /**
     * @param work a folder for temporary files
     * @param errorLines prints a line of an error, which may quote a source
     */
    public MixedBuild(
            Repository repository,
            Shell shell,
            Path work,
            Compilers compilers,
            Terminal terminal,
            Consumer<String> errorLines) {
        var ofMaven = new ArrayList<Project>();
        for (var project : repository.projects()) {
            if (project.modules().stream().allMatch(GradleModule::isOfGradle)) {
                var gradle = new GradleTool(project.root(), shell, terminal);
                parts.add(new Part(project, new GradleBuild(project, gradle, errorLines)));
            } else {
                ofMaven.add(project);
            }
        }
        if (!ofMaven.isEmpty()) {
            var rest = Repository.of(repository.folder(), ofMaven);
            var reactor = new Reactor(rest, new Maven(shell), work);
            parts.add(
                    new Part(
                            rest.whole(),
                            new RepositoryBuild(rest, reactor, compilers, terminal, errorLines)));
        }
    }

    @Override
    public void update(Collection<Module> programs, Runnable beforeSlowWork) {
        for (var part : parts) {
            var own = programs.stream().filter(part.project().modules()::contains).toList();
            if (!own.isEmpty()) {
                part.build().update(own, beforeSlowWork);
            }
        }
    }

    @Override
    public void changed(Collection<Path> files) {
        parts.forEach(part -> part.build().changed(files));
    }

    @Override
    public List<String> errors(Module program) {
        return of(program).errors(program);
    }

    @Override
    public boolean isBuilt(Module program) {
        return of(program).isBuilt(program);
    }

    @Override
    public List<Path> classes(Module program) {
        return of(program).classes(program);
    }

    @Override
    public List<Path> jars(Module program) {
        return of(program).jars(program);
    }

    @Override
    public void findProcessors(Module program) {
        of(program).findProcessors(program);
    }

    @Override
    public void warmUp(Module program) {
        of(program).warmUp(program);
    }

    private ProgramBuild of(Module program) {
        return parts.stream()
                .filter(part -> part.project().modules().contains(program))
                .findFirst()
                .orElseThrow(() -> new Failure("the build of " + program.name() + " has changed"))
                .build();
    }
}
