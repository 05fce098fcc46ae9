package io.doudou.cli.project;

import io.doudou.cli.shell.Terminal;
import io.doudou.contract.Contract;
import io.doudou.release.CompiledDefaults;
import io.doudou.release.GeneratedFrom;
import io.doudou.release.Release;
import io.doudou.release.StricterRule;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Compiles changed modules of a project in this process, much faster than Maven, if its build
 * consists only of Java sources and the generator. Writes to the same folders as Maven. A module
 * that fails to compile keeps its classes. Not thread-safe.
 */
public final class Build {

    private static final String SERVICE_VERSION = "-Adoudou.serviceVersion=";
    private static final String DEFAULTS = "-A" + StricterRule.PROPERTY + "=";

    /**
     * Elements of a POM's build section that this class does not support: other processors, other
     * folders, filtered resources, other tools.
     */
    private static final Set<String> UNSUPPORTED_ELEMENTS =
            Set.of(
                    "annotationProcessorPaths",
                    "annotationProcessors",
                    "proc",
                    "executions",
                    "resources",
                    "sourceDirectory",
                    "extensions",
                    "compilerId",
                    "release",
                    "source",
                    "target",
                    "includes",
                    "excludes");

    private static final List<String> DOCUMENTS =
            List.of(".openapi.json", ".openapi31.json", ".endpoints.json", ".tools.json");

    private final Project project;
    private final Map<Module, Libraries> libraries;
    private final Javac javac;
    private final boolean warnsOfBreaks;

    public Build(Project project, Map<Module, Libraries> libraries, Javac javac) {
        this(project, libraries, javac, true);
    }

    /** Breaks of a contract never fail this build; commands that release refuse them. */
    public Build(
            Project project, Map<Module, Libraries> libraries, Javac javac, boolean warnsOfBreaks) {
        this.project = project;
        this.libraries = libraries;
        this.javac = javac;
        this.warnsOfBreaks = warnsOfBreaks;
    }

    /**
     * Whether this class can replace Maven for a project.
     *
     * @param doudouVersion the version of this generator, which must be that of the project
     */
    public static boolean isPlain(Project project, String doudouVersion) {
        return isPlainBut("", project, doudouVersion);
    }

    /** Whether it could, if the POMs did not have this element. */
    static boolean isPlainBut(String element, Project project, String doudouVersion) {
        var poms = project.modules().stream().map(Module::pom).toList();
        var elements = poms.stream().flatMap(pom -> pom.build().stream());
        return elements.filter(it -> !it.equals(element)).noneMatch(UNSUPPORTED_ELEMENTS::contains)
                && project.modules().stream()
                        .filter(module -> !module.javaFiles().isEmpty())
                        .allMatch(
                                module -> inheritsDoudouParent(module.pom(), poms, doudouVersion));
    }

    /**
     * Whether the parent POM, or one above it, is that of Doudou. Other parents may configure
     * anything.
     */
    static boolean inheritsDoudouParent(Pom pom, List<Pom> all, String doudouVersion) {
        var parent = pom.parent().orElse("");
        return parent.equals("io.doudou:doudou-parent:" + doudouVersion)
                || all.stream()
                        .filter(other -> !other.equals(pom))
                        .filter(other -> parent.contains(":" + other.artifact() + ":"))
                        .anyMatch(other -> inheritsDoudouParent(other, all, doudouVersion));
    }

    /**
     * Marks the modules that were compiled before one that they depend on. A build of another
     * service may have changed that one, and the compiler copies constants.
     */
    static void invalidateOvertaken(Project project, List<Module> modules) {
        for (var module : modules) {
            var built = modified(module.stamp());
            if (project.withDependencies(module).stream()
                    .map(Module::stamp)
                    .filter(Files::exists)
                    .anyMatch(it -> modified(it).compareTo(built) > 0)) {
                invalidate(module);
                MavenState.invalidate(module);
            }
        }
    }

    /** Whether a command has built all classes, after the last change of a source. */
    public static boolean isCurrent(Project project) {
        return project.modules().stream().allMatch(Build::isCurrent);
    }

    static boolean isCurrent(Module module) {
        try {
            if (!FileTree.hasContent(module.stamp(), stampOf(module)) || !Outputs.areOwn(module)) {
                return false;
            }
            var built = Files.getLastModifiedTime(module.stamp());
            return arePomsOlder(module, built)
                    && isOlder(module.folder().resolve("src/main"), built);
        } catch (IOException unknown) {
            return false;
        }
    }

    /** Classes from the generator of another build are not current. */
    private static byte[] stampOf(Module module) {
        return (Release.CURRENT.id() + sourcesOf(module)).getBytes(StandardCharsets.UTF_8);
    }

    /** Differs also after a file was overwritten with an older time, as by {@code cp -p}. */
    private static String sourcesOf(Module module) {
        var versions =
                Module.files(module.folder().resolve("src/main"), "").stream()
                        .map(file -> modified(file) + " " + file.toFile().length())
                        .toList();
        return " " + versions.hashCode();
    }

    /** The POMs above a module choose its release of Doudou and the options of the compiler. */
    private static boolean arePomsOlder(Module module, FileTime time) throws IOException {
        for (var folder = module.folder(); folder != null; folder = folder.getParent()) {
            if (!isOlder(folder.resolve("pom.xml"), time)) {
                return false;
            }
        }
        return true;
    }

    /** Checks folders, too, because the removal of a file changes only its folder. */
    private static boolean isOlder(Path root, FileTime time) throws IOException {
        if (!Files.exists(root)) {
            return true;
        }
        try (Stream<Path> files = Files.walk(root)) {
            return files.allMatch(file -> modified(file).compareTo(time) < 0);
        }
    }

    static FileTime modified(Path file) {
        try {
            return Files.getLastModifiedTime(file);
        } catch (IOException vanished) {
            return FileTime.fromMillis(Long.MAX_VALUE);
        }
    }

    /**
     * Compiles all modules with Maven, and marks them as built.
     *
     * @throws Failure with the compiler's messages
     */
    public static void withMaven(Project project, Maven maven) {
        project.modules().forEach(Build::begin);
        maven.compile(project);
        project.modules().forEach(Build::finish);
    }

    /** Removes the stamp, so that a build that fails or is killed is repeated. */
    static void begin(Module module) {
        recompileOlderSources(module);
        if (!Outputs.areOwn(module)) {
            // Maven would keep the classes of an IDE, because they are newer than their sources.
            MavenState.invalidate(module);
        }
        invalidate(module);
        ModuleContract.recompileIfChanged(module);
        try {
            FileTree.write(module.startStamp(), new byte[0]);
            CopiedResources.removeOutdated(module);
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    /** Maven notices only sources that are newer than their classes. */
    private static void recompileOlderSources(Module module) {
        try {
            if (Files.exists(module.stamp())
                    && isOlder(module.folder().resolve("src/main"), modified(module.stamp()))
                    && !Files.readString(module.stamp()).endsWith(sourcesOf(module))) {
                MavenState.invalidate(module);
            }
        } catch (IOException unknown) {
            MavenState.invalidate(module);
        }
    }

    /** The stamp gets the start time, so that sources changed since then are compiled again. */
    static void finish(Module module) {
        try {
            if (Files.exists(module.startStamp())) { // A build may clean the folder.
                Outputs.record(module);
                var started = Files.getLastModifiedTime(module.startStamp());
                Files.setLastModifiedTime(Files.write(module.stamp(), stampOf(module)), started);
            }
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    /** The messages of a build. Modules before the first failing one were still written. */
    public record Outcome(List<Message> messages) {

        public boolean succeeded() {
            return messages.stream().noneMatch(Message::error);
        }

        /** Prints the warnings, and returns the errors as they are printed. */
        public List<String> report(Project project, Terminal terminal) {
            messages.stream()
                    .filter(it -> !it.error())
                    .forEach(it -> terminal.warning(it.format(project)));
            return messages.stream().filter(Message::error).map(it -> it.format(project)).toList();
        }
    }

    /**
     * Compiles each module that changed since its last compilation, and those that depend on
     * changed classes.
     */
    public Outcome update() {
        var messages = new ArrayList<Message>();
        var failed = false;
        for (var module : project.modules()) {
            if (failed) {
                // It would only repeat the errors, and is compiled when they are fixed.
                invalidate(module);
            } else if (!isCurrent(module)) {
                var compilation = compile(module);
                messages.addAll(compilation.messages());
                failed = !compilation.succeeded();
            }
        }
        return new Outcome(messages);
    }

    /** Compiles everything once and drops the result, because the first compilation is slow. */
    public void warmUp() {
        for (var module : project.modules()) {
            compiled(module);
        }
    }

    static void invalidate(Module module) {
        try {
            Files.deleteIfExists(module.stamp());
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    private Libraries libraries(Module module) {
        return libraries.getOrDefault(module, Libraries.NONE);
    }

    Compilation compile(Module module) {
        begin(module);
        var compilation = compiled(module);
        if (compilation.succeeded()) {
            write(module, compilation);
            finish(module);
        }
        return compilation;
    }

    Compilation compiled(Module module) {
        var sources = module.javaFiles().stream().map(SourceText::read).toList();
        return sources.isEmpty()
                ? new Compilation(List.of(), Map.of(), Map.of())
                : javac.compile(
                        sources,
                        libraries(module).toCompile(),
                        List.of(module.resources()),
                        options(module));
    }

    /**
     * The compiler options that Maven would use: those of doudou-parent, then those of the project.
     */
    private List<String> options(Module module) {
        var own =
                Stream.of(project.modules().getFirst(), module)
                        .distinct()
                        .flatMap(it -> it.pom().compilerArguments().stream())
                        .filter(argument -> !argument.startsWith(DEFAULTS + "${"));
        var inherited =
                Stream.of(
                        SERVICE_VERSION + module.pom().version(),
                        DEFAULTS + project.property(module, StricterRule.PROPERTY).orElse(""));
        var options = new ArrayList<>(Stream.concat(inherited, own).toList());
        options.removeIf(option -> option.startsWith(ModuleContract.OPTION));
        options.add(
                ModuleContract.OPTION
                        + (warnsOfBreaks && !options.contains("-Werror") ? "warn" : "off"));
        return options;
    }

    private void write(Module module, Compilation compilation) {
        try {
            writeClasses(module, compilation);
            writeSources(module, compilation);
            MavenState.recordOutputs(module, compilation.classes().keySet());
            FileTree.copy(module.resources(), module.classes());
        } catch (IOException broken) {
            throw new Failure("cannot write into " + module.folder() + ": " + broken, broken);
        }
    }

    private void writeClasses(Module module, Compilation compilation) throws IOException {
        var kept = compilation.classes().keySet();
        for (var file : Module.files(module.classes(), "")) {
            var path = Project.relativePath(module.classes(), file);
            if (!kept.contains(path) && isLeftOver(module, path)) {
                invalidateDependents(module);
                Files.delete(file);
            }
        }
        for (var output : compilation.classes().entrySet()) {
            var file = module.classes().resolve(output.getKey());
            if (!FileTree.hasContent(file, output.getValue())) {
                invalidateDependents(module);
                FileTree.write(file, output.getValue());
            }
        }
    }

    /** Runs before a class changes, because the build may end before it reaches these modules. */
    private void invalidateDependents(Module module) {
        project.modules().stream()
                .filter(other -> libraries(other).toCompile().contains(module.classes()))
                .forEach(Build::invalidate);
    }

    /** Maven keeps its copy of a renamed migration. Other files, such as a bundler's, stay. */
    private static boolean isLeftOver(Module module, String path) {
        return path.startsWith("db/migration/")
                ? !Files.exists(module.resources().resolve(path))
                : isCompilerOutput(path);
    }

    private static boolean isCompilerOutput(String path) {
        return path.endsWith(".class")
                || path.startsWith(Contract.FOLDER)
                || path.startsWith(CompiledDefaults.FOLDER)
                || path.startsWith(GeneratedFrom.FOLDER)
                || DOCUMENTS.stream().anyMatch(path::endsWith);
    }

    private static void writeSources(Module module, Compilation compilation) throws IOException {
        var folder = module.generatedSources();
        for (var file : Module.files(folder, ".java")) {
            var path = Project.relativePath(folder, file);
            if (!compilation.sources().containsKey(path)) {
                Files.delete(file);
            }
        }
        for (var source : compilation.sources().entrySet()) {
            var file = folder.resolve(source.getKey());
            if (!FileTree.hasContent(file, source.getValue())) {
                FileTree.write(file, source.getValue());
            }
        }
    }
}
