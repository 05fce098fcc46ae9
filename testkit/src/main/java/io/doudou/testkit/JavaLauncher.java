package io.doudou.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.jspecify.annotations.Nullable;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;

/**
 * Starts Java programs with the test's class path. A class-data sharing archive of a sample program
 * halves the CPU time of each start, and costs about two starts to create. Share one launcher among
 * all tests of a module.
 */
public final class JavaLauncher {

    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    /** Programs that live for seconds need neither the C2 compiler nor GC threads. */
    private static final List<String> SOON = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");

    private final List<String> sample = new ArrayList<>();
    private @Nullable List<String> archived;

    /**
     * Creates a launcher that has no archive yet.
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
        command.addAll(SOON);
        command.addAll(List.of(options));
        command.addAll(archived());
        command.add(main.getName());
        return command;
    }

    /**
     * The same command without an archive, for tests that start too few programs to profit from it.
     *
     * @param main the name of the class that has the main method
     */
    public static List<String> plainCommand(String main, String... options) {
        var command = new ArrayList<String>(List.of(JAVA));
        command.addAll(SOON);
        command.addAll(List.of(options));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main));
        return command;
    }

    private synchronized List<String> archived() {
        if (archived == null) {
            try {
                archived = archive(Files.createTempDirectory("doudou-classes-"));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return archived;
    }

    private List<String> archive(Path folder) throws IOException {
        folder.toFile().deleteOnExit();
        var path = packed(folder);
        var archive = folder.resolve("classes.jsa");
        archive.toFile().deleteOnExit();
        var command = new ArrayList<String>(List.of(JAVA));
        command.addAll(SOON);
        command.addAll(List.of("-XX:ArchiveClassesAtExit=" + archive, "-cp", path));
        command.addAll(sample);
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.onExit().join().exitValue() != 0 || !Files.exists(archive)) {
            throw new AssertionError(sample + " archives no classes: " + output);
        }
        // Otherwise the JVM warns that it cannot use the whole archive with options such as
        // --enable-native-access.
        return List.of("-Xlog:cds=off", "-XX:SharedArchiveFile=" + archive, "-cp", path);
    }

    /** This process's class path, with jars in place of folders, which cannot be archived. */
    private static String packed(Path folder) {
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
        var made =
                tool.run(writer, writer, "-c", "-0", "-f", jar.toString(), "-C", "" + classes, ".");
        if (made != 0) {
            throw new AssertionError(classes + " cannot be packed: " + output);
        }
        jar.toFile().deleteOnExit();
        return jar;
    }
}
