package io.doudou.cli;

import io.doudou.cli.feature.Feature;
import io.doudou.cli.feature.Features;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Project;
import io.doudou.cli.shell.Terminal;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** The command {@code doudou add}: adds the libraries and settings of a feature to a project. */
@Command(
        name = "add",
        header = "Add a database, broker, registry or library to the project.",
        description = {
            "",
            "Writes the dependencies into the service's pom.xml and the settings into .env and",
            ".env.example, and says what to do next. It changes no other line, and no value that",
            "you have set. Running it again changes nothing.",
            "",
            "  doudou add                     list what can be added",
            "  doudou add postgresql flyway",
            ""
        })
final class Add implements Runnable {

    private final CommandContext context;
    private final Terminal terminal;

    @Parameters(
            paramLabel = "NAME",
            completionCandidates = Names.class,
            description = "Such as postgresql, kafka, login or telemetry.")
    private List<String> names = new ArrayList<>();

    Add(CommandContext context) {
        this.context = context;
        this.terminal = context.terminal();
    }

    @Override
    public void run() {
        if (names.isEmpty()) {
            listing().forEach(terminal::line);
            return;
        }
        var features = names.stream().map(Add::named).distinct().toList();
        new Addition(project(features), terminal).add(features);
        features.forEach(this::showSteps);
    }

    private static List<String> listing() {
        return Features.ALL.stream()
                .map(feature -> "  %-12s %s".formatted(feature.name(), feature.summary()))
                .toList();
    }

    private static Feature named(String name) {
        return Features.named(name)
                .orElseThrow(
                        () ->
                                new Failure(
                                        Failure.USAGE_ERROR,
                                        "cannot add '" + name + "'; choose one of these:",
                                        listing()));
    }

    private Project project(List<Feature> features) {
        if (!Files.isRegularFile(context.resolve("pom.xml"))) {
            var libraries = features.stream().flatMap(each -> each.libraries().stream()).toList();
            throw new Failure(
                    "there is no pom.xml in %s; run this in a project, or name these in //DEPS or in your Gradle build:"
                            .formatted(context.folder()),
                    libraries.stream()
                            .filter(each -> each.onlyWith().map(libraries::contains).orElse(true))
                            .map(library -> "  " + library)
                            .distinct()
                            .toList());
        }
        return Project.containing(context.folder()).serviceOrAll(context.folder());
    }

    private void showSteps(Feature feature) {
        terminal.blank();
        terminal.line(terminal.bold("Next, for " + feature.name() + ":"));
        feature.steps().forEach(step -> terminal.line("  " + step));
        terminal.line("  Read " + feature.page() + " in the manual.");
    }

    /** The names that the shell completes. */
    static final class Names implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Features.ALL.stream().map(Feature::name).iterator();
        }
    }
}
