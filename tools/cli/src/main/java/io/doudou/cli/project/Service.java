package io.doudou.cli.project;

import io.doudou.cli.shell.Program;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Starts the program of a project without packaging it: with the JVM of this process, the compiled
 * classes, and the libraries that the build tool resolved. It runs in the project's folder, where
 * {@code .env} is.
 *
 * @param module the module with the main method
 * @param libraries its class path
 */
public record Service(Project project, Module module, Libraries libraries) {

    /**
     * The process exits after an OutOfMemoryError, because it would serve only some requests. The
     * JVM's warnings go to standard error. The other flags let Netty start faster, without a
     * warning.
     */
    private static final List<String> FLAGS =
            List.of(
                    "-XX:+ExitOnOutOfMemoryError",
                    "-Xlog:all=off:stdout",
                    "-Xlog:all=warning:stderr",
                    "--enable-native-access=ALL-UNNAMED",
                    "--sun-misc-unsafe-memory-access=allow");

    /** The service of a project whose libraries are known. */
    public static Service of(Project project, Map<Module, Libraries> libraries) {
        var module = project.program();
        return new Service(project, module, libraries.getOrDefault(module, Libraries.NONE));
    }

    public String mainClass() {
        return module.mainClass().orElseThrow();
    }

    /** Folders with the project's own classes, which change. */
    public List<Path> ownClasses() {
        return Stream.concat(
                        Stream.of(module.classes()),
                        libraries.toRun().stream().filter(project::isOwn))
                .toList();
    }

    /** Jars of other projects. */
    public List<Path> jars() {
        return libraries.toRun().stream().filter(path -> !project.isOwn(path)).toList();
    }

    /** Whether the program has the library of the gateway. */
    public boolean isGateway() {
        return jars().stream()
                .anyMatch(jar -> String.valueOf(jar.getFileName()).startsWith("doudou-gateway-"));
    }

    /** The program that runs the service. */
    public Program program(List<String> arguments) {
        var classPath = new ArrayList<>(List.of(module.classes()));
        classPath.addAll(libraries.toRun());
        return program(List.of(), classPath, mainClass()).with(arguments);
    }

    /** A Java program with the JVM flags of a service. */
    public Program program(List<String> flags, List<Path> classPath, String mainClass) {
        return program(project.home(), flags, classPath, mainClass);
    }

    /** As above, in the given folder. */
    public static Program program(
            Path folder, List<String> flags, List<Path> classPath, String mainClass) {
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var path =
                classPath.stream()
                        .map(Path::toString)
                        .collect(Collectors.joining(File.pathSeparator));
        return Program.in(folder, java)
                .with(FLAGS)
                .with(flags)
                .with(List.of("-cp", path, mainClass));
    }
}
