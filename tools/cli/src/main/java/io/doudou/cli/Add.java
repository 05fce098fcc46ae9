package io.doudou.cli;

import io.doudou.cli.feature.Feature;
import io.doudou.cli.feature.Features;
import io.doudou.cli.project.ApiModule;
import io.doudou.cli.project.Coordinates;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Project;
import io.doudou.cli.project.SystemFolder;
import io.doudou.cli.scaffold.LoginMark;
import io.doudou.cli.shell.Terminal;
import io.doudou.cli.upgrade.BuildDefaults;
import io.doudou.release.StricterRule;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** The command {@code doudou add}: adds the libraries and settings of a feature to a project. */
@Command(
        name = "add",
        header = "Add a database, broker, registry, library or other service to the project.",
        description = {
            "",
            "Writes the dependencies into the service's pom.xml and the settings into .env and",
            ".env.example, and says what to do next. It changes no other line, and no value that",
            "you have set. Running it again changes nothing.",
            "",
            "  doudou add                     list what can be added",
            "  doudou add postgresql flyway",
            "  doudou add org.apache.commons:commons-csv:1.14.1",
            "  doudou add users               at the root of a system: a login for all services",
            "  doudou add catalog             in a service of a system: call catalog, receive its"
                    + " events",
            ""
        })
final class Add implements Callable<Integer> {

    private final CommandContext context;
    private final Terminal terminal;

    @Parameters(
            paramLabel = "NAME",
            completionCandidates = Names.class,
            description = "Such as postgresql, kafka, login or telemetry.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--test",
            description =
                    "Add a library only for tests, or let tests also start the named service.")
    private boolean forTests;

    Add(CommandContext context) {
        this.context = context;
        this.terminal = context.terminal();
    }

    @Override
    public Integer call() throws IOException {
        if (names.isEmpty()) {
            listing().forEach(terminal::line);
            return 0;
        }
        var features =
                names.stream()
                        .filter(name -> link(name).isEmpty() && shared(name).isEmpty())
                        .map(this::named)
                        .distinct()
                        .toList();
        if (forTests && features.stream().anyMatch(it -> !it.name().contains(":"))) {
            throw Failure.usageError(
                    "--test takes the name of another service of the system, or a library as"
                            + " GROUP:ARTIFACT:VERSION");
        }
        SystemSettings.restore(context);
        names.forEach(name -> link(name).ifPresent(link -> link.add(context, forTests)));
        names.forEach(name -> shared(name).ifPresent(link -> link.add(context)));
        add(features);
        return 0;
    }

    private void add(List<Feature> features) throws IOException {
        if (SystemFolder.isRoot(context.folder())) {
            var system = new SystemAddition(new SystemFolder(context.folder()), terminal);
            for (var feature : features) {
                showSteps(feature, system.add(feature));
            }
        } else if (!features.isEmpty() && isForOwnModule(features)) {
            var whole = Project.containing(context.folder());
            var libraries =
                    features.stream().flatMap(it -> it.libraries().stream()).distinct().toList();
            new Addition(whole, whole.moduleIn(context.folder()).orElseThrow(), terminal)
                    .add(libraries, List.of());
        } else if (!features.isEmpty()) {
            var project = project(features);
            ApiModule.around(context.folder()).ifPresent(api -> explain(api, project));
            new Addition(project, terminal).add(features);
            markLogin(features.stream().map(Feature::name).toList(), project);
            features.forEach(feature -> showSteps(feature, feature.steps()));
        }
    }

    /**
     * A shared module has no settings. A library by its coordinates may be one that records need.
     */
    private boolean isForOwnModule(List<Feature> features) {
        boolean isShared =
                SystemFolder.around(context.folder())
                        .filter(it -> SharedLink.isShared(context.folder(), it))
                        .isPresent();
        return isShared
                || (ApiModule.around(context.folder()).equals(Optional.of(context.folder()))
                        && features.stream().allMatch(it -> it.name().contains(":")));
    }

    /** Outside of a system the user names the issuer, so the mark stops the next start. */
    private void markLogin(List<String> features, Project project) throws IOException {
        var hasLogin = features.contains("login") || features.contains("users");
        if (hasLogin && BuildDefaults.binds(StricterRule.ADD_LOGIN_MARKS, project.home())) {
            LoginMark.addTo(project.runnableOrOnlyModule().folder(), project.home(), terminal);
        } else if (hasLogin) {
            LoginMark.advise(project.runnableOrOnlyModule().folder(), project.home(), terminal);
        }
    }

    private void explain(Path api, Project project) {
        var pom = project.runnableOrOnlyModule().folder().resolve("pom.xml");
        terminal.line(
                "  looking at %s, because the API module %s would pass a library on to all its callers"
                        .formatted(project.relativePath(pom), api.getFileName()));
    }

    /** In the folder of a service, another service wins over a feature of its name. */
    private Optional<ServiceLink> link(String name) {
        var isOwn = SystemFolder.isRoot(context.folder()) || context.folder().endsWith(name);
        return isOwn && Features.named(name).isPresent()
                ? Optional.empty()
                : SystemFolder.around(context.folder())
                        .flatMap(system ->
                                ServiceLink.to(name, system)
                                        .or(() ->
                                                ServiceLink.toProgram(name, system)
                                                        .filter(_ -> forTests)));
    }

    private Optional<SharedLink> shared(String name) {
        return Features.named(name).isPresent()
                ? Optional.empty()
                : SystemFolder.around(context.folder())
                        .flatMap(system ->
                                SharedLink.all(system)
                                        .filter(it -> it.name().equals(name))
                                        .findFirst());
    }

    private List<String> listing() {
        var services =
                SystemFolder.around(context.folder()).stream()
                        .flatMap(system -> ServiceLink.all(system).stream())
                        .map(link ->
                                row(link.callee(), "call this service, and receive its events"));
        var features = Features.ALL.stream().map(it -> row(it.name(), it.summary()));
        var shared =
                SystemFolder.around(context.folder()).stream()
                        .flatMap(SharedLink::all)
                        .map(it -> row(it.name(), "use the types of this shared module"));
        return Stream.of(services, shared, features).flatMap(rows -> rows).toList();
    }

    private static String row(String name, String summary) {
        return "  %-12s %s".formatted(name, summary);
    }

    private Feature named(String name) {
        if (name.contains(":")) {
            return NamedLibrary.of(Coordinates.ofArgument(name), forTests ? "test" : "compile");
        }
        return Features.named(name)
                .map(this::forProject)
                .orElseThrow(() ->
                        new Failure(
                                Failure.USAGE_ERROR,
                                "cannot add '" + name + "'; choose one of these:",
                                listing()));
    }

    private Feature forProject(Feature feature) {
        return feature.name().equals("postgresql")
                        && BuildDefaults.binds(StricterRule.LOCAL_POSTGRES, context.folder())
                ? Features.localPostgres()
                : feature;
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

    private void showSteps(Feature feature, List<String> steps) {
        if (feature.name().contains(":")) {
            return;
        }
        terminal.blank();
        terminal.line(terminal.bold("Next, for " + feature.name() + ":"));
        steps.forEach(step -> terminal.line("  " + step));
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
