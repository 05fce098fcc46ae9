package io.doudou.testkit;

import io.doudou.api.Internal;
import io.doudou.testkit.process.Processes;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;

/**
 * Starts Java programs with the test's class path. An AOT cache of a sample program saves two
 * thirds of the CPU time of each start, and costs about three starts to create. Share one launcher
 * among all tests of a module.
 */
@Internal
public final class JavaLauncher {

    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    /** Programs that live for seconds need neither the C2 compiler nor GC threads. */
    private static final List<String> FAST_START =
            List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");

    private final List<String> sample = new ArrayList<>();

    /** The options that select a cache, by the options of the module system that it requires. */
    private final Map<List<String>, List<String>> caches = new HashMap<>();

    /**
     * Creates a launcher that has no cache yet.
     *
     * @param sample has a main method that does what the other programs do, and ends by itself
     * @param arguments of that method
     */
    public JavaLauncher(Class<?> sample, String... arguments) {
        this.sample.add(sample.getName());
        this.sample.addAll(List.of(arguments));
    }

    /**
     * The command that starts a program; arguments of its main method may follow.
     *
     * @param main the class that has the main method
     * @param options further ones for the JVM, such as {@code -Xmx64m}
     */
    public List<String> command(Class<?> main, String... options) {
        var command = new ArrayList<String>(List.of(JAVA));
        command.addAll(FAST_START);
        command.addAll(List.of(options));
        command.addAll(cached(options));
        command.add(main.getName());
        return command;
    }

    /**
     * The same command without a cache, for tests that start too few programs to profit from it.
     *
     * @param main the name of the class that has the main method
     */
    public static List<String> plainCommand(String main, String... options) {
        var command = new ArrayList<String>(List.of(JAVA));
        command.addAll(FAST_START);
        command.addAll(List.of(options));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main));
        return command;
    }

    private synchronized List<String> cached(String... options) {
        var ofModules = Arrays.stream(options).filter(each -> each.startsWith("--")).toList();
        return caches.computeIfAbsent(ofModules, this::train);
    }

    private List<String> train(List<String> options) {
        try {
            return train(options, Files.createTempDirectory("doudou-classes-"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while waiting for " + sample, stopped);
        }
    }

    private List<String> train(List<String> options, Path folder)
            throws IOException, InterruptedException {
        folder.toFile().deleteOnExit();
        var path = jarClassPath(folder);
        var cache = folder.resolve("classes.aot");
        cache.toFile().deleteOnExit();
        var command = new ArrayList<String>(List.of(JAVA));
        command.addAll(FAST_START);
        command.addAll(options);
        command.addAll(List.of("-XX:AOTCacheOutput=" + cache, "-cp", path));
        command.addAll(sample);
        var result = Processes.run(new ProcessBuilder(command));
        if (result.status() != 0 || !Files.exists(cache)) {
            throw new AssertionError(sample + " archives no classes: " + result.output());
        }
        // Compile later, and not by the sample's profiles: most methods hardly run after the start.
        return List.of(
                "-XX:AOTCache=" + cache,
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-AOTReplayTraining",
                "-XX:Tier3InvocationThreshold=1000",
                "-XX:Tier3MinInvocationThreshold=500",
                "-XX:Tier3CompileThreshold=10000",
                "-cp",
                path);
    }

    /** This process's class path, with jars in place of folders, which cannot be cached. */
    private static String jarClassPath(Path folder) {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .filter(Files::exists)
                .map(each -> Files.isDirectory(each) ? jar(each, folder) : each)
                .map(each -> each.toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static Path jar(Path classes, Path folder) {
        var jar = folder.resolve("%08x.jar".formatted(classes.hashCode()));
        var output = new StringWriter();
        var writer = new PrintWriter(output);
        var tool = ToolProvider.findFirst("jar").orElseThrow();
        var exitCode =
                tool.run(writer, writer, "-c", "-0", "-f", jar.toString(), "-C", "" + classes, ".");
        if (exitCode != 0) {
            throw new AssertionError(classes + " cannot be packed: " + output);
        }
        jar.toFile().deleteOnExit();
        return jar;
    }
}
