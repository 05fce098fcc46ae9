package io.doudou.app;

import io.doudou.option.Settings;
import io.doudou.release.CompiledDefaults;
import io.doudou.wiring.ProgramReader;
import io.doudou.wiring.SystemModel;
import io.doudou.wiring.SystemProgram;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The programs that a test can start, as the model of their system.
 *
 * @param names of the programs, by the folder or jar with their classes
 */
record ProgramsOnClassPath(SystemModel model, Map<Path, String> names) {

    /** Reads the classes that the generator has seen. */
    static ProgramsOnClassPath read(ClassLoader loader, Settings settings) {
        var jars = new ArrayList<FileSystem>();
        try {
            var mains = rootsWith(CompiledDefaults.PROGRAMS, loader);
            var libraries = new ArrayList<Path>();
            for (var root : rootsWith(CompiledDefaults.FOLDER, loader)) {
                if (!mains.contains(root)) {
                    libraries.add(opened(root, jars));
                }
            }
            var names = new HashMap<Path, String>();
            var programs = new ArrayList<SystemProgram>();
            for (var root : mains) {
                var modules =
                        Stream.concat(Stream.of(opened(root, jars)), libraries.stream()).toList();
                programs.add(ProgramReader.read(nameOf(root), modules, settings));
                names.put(root, nameOf(root));
            }
            for (var jar : jars) {
                jar.close();
            }
            return new ProgramsOnClassPath(new SystemModel("test", programs), names);
        } catch (IOException unreadable) {
            throw new UncheckedIOException("cannot read the classes of the programs", unreadable);
        }
    }

    private static List<Path> rootsWith(String folder, ClassLoader loader) throws IOException {
        return Collections.list(loader.getResources(folder)).stream()
                .map(url ->
                        url.toString()
                                .replaceFirst("^jar:", "")
                                .replaceFirst("!?/" + folder + "?$", ""))
                .flatMap(root -> path(root).stream())
                .filter(root -> !isOfTests(root))
                .distinct()
                .toList();
    }

    /** A test is no program, even if one of its classes has a main method. */
    private static boolean isOfTests(Path root) {
        return root.endsWith("test-classes") || root.endsWith(Path.of("java", "test"));
    }

    private static Optional<Path> path(String url) {
        return url.startsWith("file:") && !url.contains("!")
                ? Optional.of(Path.of(URI.create(url)))
                : Optional.empty();
    }

    private static Path opened(Path root, List<FileSystem> jars) throws IOException {
        if (Files.isDirectory(root)) {
            return root;
        }
        jars.add(FileSystems.newFileSystem(root));
        return jars.getLast().getPath("/");
    }

    /** The module's folder, above its output; in a Maven repository, that of the artifact. */
    private static String nameOf(Path root) {
        var module =
                root.toString()
                        .replace('\\', '/')
                        .replaceFirst(
                                "/(target(/ide)?/[^/]+|build/(classes/\\w+|libs)/[^/]+|[^/]+/[^/]+)$",
                                "");
        return module.substring(module.lastIndexOf('/') + 1);
    }

    /** The program whose code the current thread runs. */
    Optional<SystemProgram> running() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames ->
                        frames.flatMap(frame -> nameOf(frame.getDeclaringClass()).stream())
                                .findFirst())
                .flatMap(model::program);
    }

    private Optional<String> nameOf(Class<?> type) {
        return Optional.ofNullable(type.getProtectionDomain().getCodeSource())
                .flatMap(code -> path(String.valueOf(code.getLocation())))
                .map(names::get);
    }
}
