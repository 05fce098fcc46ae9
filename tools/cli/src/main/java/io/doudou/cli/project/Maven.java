package io.doudou.cli.project;

import io.doudou.cli.shell.Outcome;
import io.doudou.cli.shell.Program;
import io.doudou.cli.shell.Shell;
import io.doudou.cli.shell.Terminal;
import io.doudou.time.Ticker;

import java.io.File;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Runs Maven to build a project, or to resolve its libraries. */
public final class Maven {

    /** Lines that Maven adds to every error, about debugging Maven. */
    private static final Pattern NOISE =
            Pattern.compile(
                    "|.*\\[Help \\d+].*|To see the full stack trace.*|Re-run Maven.*|For more"
                        + " information about the errors.*|After correcting the problems.*|  mvn"
                        + " <args> -rf .*|COMPILATION ERROR :.*|-+|\\d+ errors?\\s*");

    private static final Pattern HELP_SUFFIX = Pattern.compile(" -> \\[Help \\d+]$");

    /** Maven caches a failed lookup for a day, for example one made while offline. */
    private static final String CACHED_FAILURE = "resolution is not reattempted until";

    private static final Pattern POSITION = Pattern.compile("(/?.+\\.java):\\[(\\d+),\\d+] (.*)");

    private static final Pattern GENERATED =
            Pattern.compile("symbol: +(?:variable|class) (\\w+(?:Routes|Client|Topics|Dao))\\b");

    private final Shell shell;

    public Maven(Shell shell) {
        this.shell = shell;
    }

    /**
     * The libraries of every module. Runs Maven only when they are not known, as at the first time
     * or after a {@code pom.xml} has changed, and compiles nothing.
     *
     * @throws Failure with Maven's errors
     */
    public Map<Module, Libraries> libraries(Project project) {
        if (!librariesAreKnown(project)) {
            run(project, "resolving libraries", "-Dmaven.main.skip", "compile");
        }
        var found = new LinkedHashMap<Module, Libraries>();
        for (var module : project.modules()) {
            var libraries =
                    Libraries.known(project, module).or(() -> Libraries.listed(project, module));
            found.put(module, libraries.orElse(Libraries.NONE));
        }
        return found;
    }

    /** As {@link #libraries(Project)}, and shows the progress if Maven has to run. */
    public Map<Module, Libraries> libraries(Project project, Terminal terminal) {
        if (librariesAreKnown(project)) {
            return libraries(project);
        }
        try (var step = terminal.step("Asking Maven for the libraries")) {
            var found = libraries(project);
            step.done();
            return found;
        }
    }

    /**
     * Makes the libraries of some services of one project known, with one run of Maven for all. Its
     * other services may have errors.
     */
    public void resolveTogether(List<Project> services, Terminal terminal) {
        var unknown = services.stream().filter(it -> !librariesAreKnown(it)).toList();
        if (unknown.size() < 2) {
            return;
        }
        // First, because the quiet run would hide the errors of protoc.
        unknown.forEach(it -> new ProtoSources(it).update(shell, terminal));
        var modules = unknown.stream().flatMap(it -> it.modules().stream()).distinct().toList();
        var first = unknown.getFirst();
        libraries(new Project(first.root(), modules, first.home()), terminal);
    }

    /** Whether {@link #libraries} returns without running Maven. */
    public static boolean librariesAreKnown(Project project) {
        return project.modules().stream()
                .allMatch(module -> Libraries.known(project, module).isPresent());
    }

    /**
     * Compiles every module and lists its libraries.
     *
     * @throws Failure with the compiler's messages
     */
    public void compile(Project project) {
        run(project, "compiling", "compile");
    }

    /**
     * Runs {@code protoc}, and returns its warnings. With {@code --quiet}, Maven would hide even
     * its errors.
     */
    List<String> generateFromProto(Project project) {
        var outcome =
                run(
                        Program.in(
                                project.root(),
                                "mvn",
                                "--batch-mode",
                                "-Dmaven.main.skip",
                                "compile"));
        var messages =
                errors(outcome.lines(), project.root()).stream()
                        .map(line -> line.replaceFirst("^\\[protoc - .*?] ", ""))
                        .toList();
        if (!outcome.succeeded()) {
            throw new Failure("generating Java from the .proto files failed", messages);
        }
        return messages.stream()
                .filter(line -> line.contains(": warning: "))
                .map(line -> line.replace(": warning: ", ": "))
                .toList();
    }

    private void run(Project project, String purpose, String... arguments) {
        var command = new ArrayList<>(List.of("mvn", "--quiet", "--batch-mode"));
        command.addAll(List.of(arguments));
        if (!project.home().equals(project.root())) {
            // Errors in other services of the repository do not matter.
            command.addAll(List.of("--projects", paths(project, project.root()), "--also-make"));
        }
        run(project, purpose, command);
    }

    private void run(Project project, String purpose, List<String> command) {
        var started = FileTime.from(Ticker.system().now());
        try {
            run(project.root(), purpose, command);
        } finally {
            project.modules().forEach(ModuleContract::recheckInMaven);
            project.modules().forEach(module -> Libraries.dateBack(module, started));
        }
    }

    /**
     * Lists the libraries of some modules of a reactor and of those that they need. A module that
     * fails stops only those that depend on it.
     *
     * @param reactor the POM that includes the modules
     * @param compile whether to compile them too
     * @throws Failure with Maven's errors, whose paths are relative to the project's root
     */
    void runEach(Project project, Path reactor, boolean compile) {
        var modules = paths(project, reactor.resolveSibling(""));
        var command = new ArrayList<>(List.of("mvn", "--quiet", "--batch-mode", "--fail-at-end"));
        command.addAll(List.of("--file", reactor.toString(), "--projects", modules, "--also-make"));
        command.addAll(compile ? List.of("compile") : List.of("-Dmaven.main.skip", "compile"));
        run(project, compile ? "compiling" : "resolving libraries", command);
    }

    /**
     * Lists the libraries of the POM in a folder.
     *
     * @throws Failure with Maven's errors
     */
    void list(Path folder) {
        run(folder, "resolving libraries", List.of("mvn", "--quiet", "--batch-mode"));
    }

    private void run(Path root, String purpose, List<String> build) {
        var command = new ArrayList<>(build);
        command.addAll(
                List.of(
                        "dependency:list",
                        "-DoutputAbsoluteArtifactFilename",
                        "-DoutputFile=target/doudou/libraries".replace('/', File.separatorChar)));
        var maven = Program.in(root, command.toArray(String[]::new)).with("DOUDOU_CONTRACT", "off");
        var outcome = run(maven);
        if (outcome.lines().stream().anyMatch(line -> line.contains(CACHED_FAILURE))) {
            outcome = run(maven.with(List.of("--update-snapshots")));
        }
        if (!outcome.succeeded()) {
            var errors = new ArrayList<>(errors(outcome.lines(), root));
            errors.addAll(hints(outcome.lines()));
            throw new Failure(purpose + " failed", errors);
        }
    }

    /** Advice for errors about generated classes that are missing. */
    private static List<String> hints(List<String> lines) {
        var advice =
                " is written by the annotation processor io.doudou:doudou-generator: check that the"
                        + " compiler plugin has it in annotationProcessorPaths";
        return lines.stream()
                .map(GENERATED::matcher)
                .filter(Matcher::find)
                .limit(1)
                .map(missing -> missing.group(1) + advice)
                .toList();
    }

    private static String paths(Project project, Path base) {
        return project.modules().stream()
                .map(module -> Project.relativePath(base, module.folder()))
                .map(path -> path.isEmpty() ? "." : path)
                .collect(Collectors.joining(","));
    }

    private Outcome run(Program program) {
        return new MavenCommand(shell, Terminal.system(System.getenv())::warning).run(program);
    }

    /** Maven's errors without general advice, with positions as {@code file:line}. */
    static List<String> errors(List<String> lines, Path root) {
        var errors =
                lines.stream()
                        .map(line -> line.replaceAll("\033\\[[0-9;]*m", ""))
                        .filter(line -> !line.startsWith("[INFO]") && !line.startsWith("WARNING:"))
                        .map(line -> line.replaceFirst("^\\[(ERROR|WARNING)] ?", ""))
                        .toList();
        var helpful =
                errors.stream()
                        .filter(line -> !NOISE.matcher(line).matches())
                        .map(line -> positioned(line, root))
                        .distinct()
                        .toList();
        return helpful.isEmpty() ? summary(errors) : helpful;
    }

    /** The failed goal and its cause, which is all that Maven prints for a missing library. */
    private static List<String> summary(List<String> errors) {
        return errors.stream()
                .filter(line -> HELP_SUFFIX.matcher(line).find())
                .map(line -> HELP_SUFFIX.matcher(line).replaceFirst(""))
                .toList();
    }

    private static String positioned(String line, Path root) {
        var matcher = POSITION.matcher(line);
        if (!matcher.matches()) {
            return line;
        }
        // No Path, because Maven writes /C:/... on Windows, which is none there.
        var file = slashed(matcher.group(1));
        var folder = slashed(root.toString()) + "/";
        var path = file.startsWith(folder) ? file.substring(folder.length()) : file;
        return path + ":" + matcher.group(2) + ": " + matcher.group(3);
    }

    private static String slashed(String path) {
        return path.replace('\\', '/').replaceFirst("^/(?=[A-Za-z]:/)", "");
    }
}
