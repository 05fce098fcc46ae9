package io.doudou.interop;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.doudou.testkit.RequiredTool;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/**
 * Builds a Go program from the sources in {@code src/test/go}, when any of them has changed. A
 * program that is built against several libraries combines the sources of several folders.
 */
final class GoBuild {

    private static final RequiredTool GO =
            new RequiredTool("go", "apt-get install golang-go, or https://go.dev/dl for 1.26");

    /** The programs run for seconds only, and build a quarter faster without optimization. */
    private static final String UNOPTIMIZED = "-gcflags=all=-N -l";

    /** Debug information takes a third of the link time. */
    private static final String STRIPPED = "-ldflags=-s -w";

    private static final Path SOURCES = Path.of("src/test/go").toAbsolutePath();
    private static final Path BUILDS = Path.of("target/go").toAbsolutePath();
    private static final Map<Path, Object> OF_THREADS = new ConcurrentHashMap<>();

    private final Path folder;
    private final Path program;
    private final Map<Path, byte[]> sources = new TreeMap<>();
    private String main = ".";

    /** Creates a build that has no sources yet. */
    GoBuild(String name) {
        this.folder = BUILDS.resolve(name);
        this.program = folder.resolve("program");
    }

    /** Builds this published package, which the module requires, instead of the sources. */
    GoBuild published(String goPackage) {
        main = goPackage;
        return this;
    }

    /** Adds one file. */
    GoBuild file(String name) {
        var file = SOURCES.resolve(name);
        sources.put(file.getFileName(), read(file));
        return this;
    }

    /** Adds all files of a folder; they replace earlier files of the same name. */
    GoBuild folder(String name) {
        return folder(name, UnaryOperator.identity());
    }

    /**
     * Adds all files of a folder.
     *
     * @param edit transforms the text of each file
     */
    GoBuild folder(String name, UnaryOperator<String> edit) {
        var from = SOURCES.resolve(name);
        try (var files = Files.walk(from)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                var text = edit.apply(new String(read(file), StandardCharsets.UTF_8));
                sources.put(from.relativize(file), text.getBytes(StandardCharsets.UTF_8));
            }
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] read(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * The program. Building takes seconds, and minutes when Go has nothing in its cache.
     *
     * @throws org.opentest4j.TestAbortedException when Go is missing
     */
    Path program() {
        // A file lock makes other processes wait, but is refused to another thread of this one.
        synchronized (OF_THREADS.computeIfAbsent(folder, _ -> new Object())) {
            return builtUnderFileLock();
        }
    }

    private Path builtUnderFileLock() {
        try {
            Files.createDirectories(folder);
            // Parallel test runs wait, so that none starts a half-built program.
            try (var channel = FileChannel.open(folder.resolve("lock"), CREATE, WRITE)) {
                channel.lock();
                if (copySources() || !Files.exists(program)) {
                    build();
                }
            }
            return program;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Copies the sources; returns whether any is new, changed or gone. */
    private boolean copySources() throws IOException {
        var changed = false;
        for (var source : sources.entrySet()) {
            changed |= copy(source.getValue(), folder.resolve(source.getKey()));
        }
        try (var files = Files.newDirectoryStream(folder, "*.go")) {
            for (var file : files) {
                if (!sources.containsKey(folder.relativize(file))) {
                    Files.delete(file);
                    changed = true;
                }
            }
        }
        return changed;
    }

    private static boolean copy(byte[] source, Path to) throws IOException {
        if (Files.exists(to) && Arrays.equals(Files.readAllBytes(to), source)) {
            return false;
        }
        Files.createDirectories(to.getParent());
        Files.write(to, source);
        return true;
    }

    private void build() throws IOException {
        Files.deleteIfExists(program);
        var command =
                List.of(
                        GO.require().toString(),
                        "build",
                        UNOPTIMIZED,
                        STRIPPED,
                        "-o",
                        program.toString(),
                        main);
        var building = new ProcessBuilder(command).directory(folder.toFile());
        building.environment().put("GO111MODULE", "on");
        var built = CommandResult.of(building);
        if (built.status() != 0) {
            throw new AssertionError("go build failed in " + folder + ":\n" + built.output());
        }
    }
}
