package io.doudou.cli;

import io.doudou.cli.project.Build;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Javac;
import io.doudou.cli.project.Libraries;
import io.doudou.cli.project.Maven;
import io.doudou.cli.project.Module;
import io.doudou.cli.project.Project;
import io.doudou.cli.project.Service;
import io.doudou.cli.shell.Terminal;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Brings the classes of a service up to date before a command starts or packs it. */
final class ServiceBuild {

    private final CommandContext context;
    private final Terminal terminal;
    private final boolean warnsOfBreaks;

    ServiceBuild(CommandContext context) {
        this(context, true);
    }

    private ServiceBuild(CommandContext context, boolean warnsOfBreaks) {
        this.context = context;
        this.terminal = context.terminal();
        this.warnsOfBreaks = warnsOfBreaks;
    }

    /** For commands that report the breaks of a contract themselves. */
    static ServiceBuild withoutContractWarnings(CommandContext context) {
        return new ServiceBuild(context, false);
    }

    /**
     * Builds the service of the current folder, unless its classes are up to date.
     *
     * @throws Failure when it does not compile
     */
    Service run() {
        var project = Project.containing(context.folder()).service(context.folder());
        warnOfMissingSettings(project.home());
        return Service.of(project, update(project));
    }

    /**
     * Builds all modules of a project, which need not have a program, and returns their libraries.
     */
    Map<Module, Libraries> update(Project project) {
        var maven = new Maven(context.shell());
        if (Maven.librariesAreKnown(project) && Build.isCurrent(project)) {
            return maven.libraries(project);
        }
        try (var step = terminal.step("Building " + project.home().getFileName())) {
            var libraries = maven.libraries(project);
            build(project, maven, libraries);
            step.done();
            return libraries;
        }
    }

    /** A new clone lacks {@code .env}, and with it the loopback address and the logins. */
    private void warnOfMissingSettings(Path home) {
        if (Files.exists(home.resolve(".env.example")) && !Files.exists(home.resolve(".env"))) {
            terminal.warning("there is no .env; copy .env.example to .env to use its settings");
        }
    }

    private void build(Project project, Maven maven, Map<Module, Libraries> libraries) {
        if (!Build.isPlain(project, Version.number())) {
            Build.withMaven(project, maven);
            return;
        }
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
}
