package io.doudou.option.folder;

import io.doudou.hosted.ProgramLoader;

import org.jspecify.annotations.Nullable;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The folder in which {@code doudou run} would start this program. An IDE starts it in the root of
 * the repository or in its module, where other settings and no database may be.
 *
 * @param working the working directory
 * @param home the folder with the program's settings and database, which is another one
 */
public record ProgramFolder(Path working, Path home) {

    private static final Pattern MAIN = Pattern.compile("<doudou\\.main>\\s*[^<\\s]");
    private static final Pattern MODULE = Pattern.compile("<module>\\s*([^<]+?)\\s*</module>");
    private static final Pattern SYSTEM = Pattern.compile("<doudou\\.system>\\s*true");

    /** Deeper modules are taken for a cycle. */
    private static final int DEPTH_MAX = 16;

    /** Empty for a packed program, and for one that runs in its own folder or far from it. */
    public static Optional<ProgramFolder> ofProcess() {
        return of(
                Path.of("").toAbsolutePath(),
                System.getProperty("jdk.module.path", System.getProperty("java.class.path", "")),
                System.getProperty("sun.java.command", ""));
    }

    /**
     * The folder from which this program takes its settings and its default database. Programs that
     * share a process have one each.
     */
    public static Path ofSettings() {
        var loader = Thread.currentThread().getContextClassLoader();
        // A program that has its process to itself loads no class for this.
        boolean isAlone = ClassLoader.getSystemClassLoader().equals(loader);
        var program = isAlone ? "" : ProgramLoader.currentProgram();
        if (!program.isEmpty()) {
            return Path.of(program);
        }
        var found = ofProcess();
        return found.isPresent() && found.get().binds() ? found.get().home() : Path.of("");
    }

    /**
     * Every start runs this search, so a program from jars touches no file here.
     *
     * @param command the main class and its arguments
     */
    public static Optional<ProgramFolder> of(Path working, String classPath, String command) {
        var started = command.split(" ", 2)[0];
        var mainClass = started.substring(started.indexOf('/') + 1);
        // The commands choose the folder themselves.
        var classes =
                mainClass.startsWith("io.doudou.") ? null : classes(working, classPath, mainClass);
        var module = classes == null ? null : moduleOf(classes);
        if (module == null || !SourceRepository.around(module).folders().contains(working)) {
            return Optional.empty();
        }
        var home = homeOf(module);
        return home.equals(working)
                ? Optional.empty()
                : Optional.of(new ProgramFolder(working, home));
    }

    /** The folder with the main class. A test runner is in a jar, and its tests come first. */
    private static @Nullable Path classes(Path working, String classPath, String mainClass) {
        Path first = null;
        for (var entry : classPath.split(File.pathSeparator, -1)) {
            var folder = entry.endsWith(".jar") ? null : folder(working, entry);
            if (folder != null
                    && new File(folder.toFile(), mainClass.replace('.', '/') + ".class").isFile()) {
                return folder;
            }
            first = first == null ? folder : first;
        }
        return first;
    }

    private static @Nullable Path folder(Path working, String entry) {
        try {
            var folder = working.resolve(entry).normalize();
            return Files.isDirectory(folder) ? folder : null;
        } catch (InvalidPathException wildcard) {
            return null;
        }
    }

    private static @Nullable Path moduleOf(Path classes) {
        for (var folder = classes.getParent(); folder != null; folder = folder.getParent()) {
            if (Files.isDirectory(folder.resolve("src/main"))) {
                return folder;
            }
        }
        return null;
    }

    /** As the commands do: outside of a system, the outermost folder that has no other program. */
    private static Path homeOf(Path module) {
        var folders = SourceRepository.around(module).folders();
        if (!MAIN.matcher(pom(module)).find()
                || folders.stream().anyMatch(folder -> SYSTEM.matcher(pom(folder)).find())) {
            return module;
        }
        var home = module;
        for (var folder : folders) {
            if (programs(folder, 0) > 1) {
                break;
            }
            home = lists(folder, home) ? folder : home;
        }
        return home;
    }

    private static boolean lists(Path parent, Path module) {
        return modules(parent).anyMatch(module::equals);
    }

    private static int programs(Path folder, int depth) {
        int own = MAIN.matcher(pom(folder)).find() ? 1 : 0;
        return depth == DEPTH_MAX
                ? own
                : own + modules(folder).mapToInt(each -> programs(each, depth + 1)).sum();
    }

    private static Stream<Path> modules(Path parent) {
        return MODULE.matcher(pom(parent))
                .results()
                .flatMap(name -> Stream.ofNullable(folder(parent, name.group(1))))
                .filter(each -> each.startsWith(parent) && !each.equals(parent));
    }

    private static String pom(Path folder) {
        return SourceRepository.withoutComments(folder.resolve("pom.xml"));
    }

    /** Whether the project has the rule {@code StricterRule.PROGRAM_FOLDER}. */
    public boolean binds() {
        return SourceRepository.around(home).hasDefaults(0, 5);
    }

    /** The warning for a project with earlier defaults; empty if it loses no file. */
    public Optional<String> warning() {
        if (!home.startsWith(working) || !Files.isRegularFile(home.resolve(".env"))) {
            return Optional.empty();
        }
        return Optional.of(
                ("the program was started outside of %1$s, so it uses neither the .env nor the"
                                + " database there; start it in %1$s, or set doudou.defaults to"
                                + " 0.5.0")
                        .formatted(working.relativize(home)));
    }
}
