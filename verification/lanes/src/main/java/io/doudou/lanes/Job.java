package io.doudou.lanes;

import org.junit.platform.launcher.Launcher;
import org.junit.platform.reporting.legacy.xml.LegacyXmlReportGeneratingListener;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The test classes of one module that run in one JVM.
 *
 * @param part 0, or a further number if the module has several JVMs
 * @param classes their names; one with {@code #method} stands for that test alone
 */
record Job(BuiltModule module, Lane lane, int part, List<String> classes) {

    String name() {
        return module.name() + (part == 0 ? "" : " (JVM " + (part + 1) + ")");
    }

    /** What the tests print, and the stack traces of their failures. */
    Path output() {
        return file(".log");
    }

    /** The entry of {@link #classes} that a result belongs to. */
    String entryOf(ClassResult result) {
        return classes.stream()
                .filter(it -> it.startsWith(result.name() + "#"))
                .findFirst()
                .orElse(result.name());
    }

    /** One for each class that has ended. */
    List<ClassResult> readResults() throws IOException {
        return Files.readAllLines(results()).stream().map(ClassResult::parse).toList();
    }

    private Path results() {
        return file(".tsv");
    }

    private Path file(String ending) {
        return module.folder()
                .resolve("target/test-" + lane + (part == 0 ? "" : "-" + (part + 1)) + ending);
    }

    Process start() throws IOException {
        Files.write(results(), List.of());
        var settings = SurefireSettings.of(module);
        var builder =
                new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString());
        builder.environment().putAll(settings.environment());
        builder.command().addAll(settings.options());
        if (lane == Lane.TIMING) {
            builder.command().add("-Djunit.jupiter.execution.parallel.enabled=false");
        }
        builder.command().addAll(List.of("-cp", classPath(), TestJvm.class.getName()));
        builder.command()
                .addAll(List.of(lane.toString(), results().toString(), file("-xml").toString()));
        builder.command().addAll(classes);
        builder.directory(module.folder().toFile()).redirectErrorStream(true);
        var process = builder.redirectOutput(output().toFile()).start();
        process.getOutputStream().close();
        return process;
    }

    private String classPath() throws IOException {
        var path = module.classPath();
        path.add(locationOf(Launcher.class));
        path.add(locationOf(LegacyXmlReportGeneratingListener.class));
        path.add(locationOf(TestJvm.class));
        return path.stream()
                .map(Path::toString)
                .distinct()
                .collect(Collectors.joining(File.pathSeparator));
    }

    static Path locationOf(Class<?> type) {
        return Path.of(
                URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()));
    }
}
