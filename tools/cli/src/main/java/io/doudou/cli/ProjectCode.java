package io.doudou.cli;

import io.doudou.cli.code.ServiceCode.Plan;
import io.doudou.cli.project.Compilation;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Javac;
import io.doudou.cli.project.Javac.Analysis;
import io.doudou.cli.project.Libraries;
import io.doudou.cli.project.Module;
import io.doudou.cli.project.Project;
import io.doudou.cli.project.ProtoSources;
import io.doudou.cli.project.SourceText;
import io.doudou.cli.shell.Terminal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Compiles the sources of a project and writes files that changed: the common part of the commands
 * that read service interfaces.
 */
final class ProjectCode {

    private final Terminal terminal;
    private final Project project;
    private final Collection<Libraries> libraries;
    private final List<Path> classPath;
    private final Conventions conventions;

    /** Reads the class path; runs the build tool if it is not cached. */
    ProjectCode(CommandContext context, Project project) {
        this(context, project, new Conventions(project));
    }

    ProjectCode(CommandContext context, Project project, Conventions conventions) {
        this.conventions = conventions;
        this.terminal = context.terminal();
        this.project = project;
        new ProtoSources(project).update(context.shell(), terminal);
        this.libraries = context.buildTool().libraries(project).values();
        this.classPath = jars();
    }

    /**
     * The libraries of all modules, without the project's own modules, which are read as sources.
     */
    private List<Path> jars() {
        return libraries.stream()
                .flatMap(each -> each.toCompile().stream())
                .filter(path -> !project.isOwn(path))
                .distinct()
                .toList();
    }

    /** The libraries with which the modules run. */
    List<Path> runtimeLibraries() {
        return libraries.stream().flatMap(each -> each.toRun().stream()).distinct().toList();
    }

    /** The sources of all modules. */
    List<SourceText> sources() {
        var written = project.modules().stream().flatMap(module -> module.javaFiles().stream());
        return Stream.concat(written, new ProtoSources(project).files().stream())
                .filter(file -> !file.endsWith("module-info.java"))
                .map(SourceText::read)
                .toList();
    }

    /** Analyzes sources with {@link Javac#analyze}. */
    <T> T analyze(
            Javac javac, List<SourceText> sources, BiFunction<Analysis, Compilation, T> reading) {
        var resources = project.modules().stream().map(Module::resources).toList();
        return analyze(javac, sources, resources, reading);
    }

    /** As above, with other folders of resources than the project's. */
    <T> T analyze(
            Javac javac,
            List<SourceText> sources,
            List<Path> resources,
            BiFunction<Analysis, Compilation, T> reading) {
        return javac.analyze(sources, classPath, resources, conventions.arguments(), reading);
    }

    /** Throws a {@link Failure} unless the project has service interfaces without errors. */
    void check(Plan plan) {
        var problems = plan.problems();
        if (!problems.isEmpty()) {
            throw new Failure(
                    "the interface has errors, so no file was changed",
                    problems.stream().map(problem -> problem.format(project)).toList());
        }
        if (plan.services().isEmpty()) {
            throw new Failure(
                    "there is no interface with @Service below "
                            + project.root()
                            + "; annotate one, or create a project: doudou svc init");
        }
    }

    /** Writes a file unless it has this content already, and prints which. */
    static void write(Project project, Terminal terminal, Path file, byte[] content)
            throws IOException {
        if (FileTree.hasContent(file, content)) {
            terminal.line(terminal.dim("  kept  " + project.relativePath(file) + " (up to date)"));
        } else {
            FileTree.write(file, content);
            terminal.line(terminal.green("  wrote ") + project.relativePath(file));
        }
    }
}
