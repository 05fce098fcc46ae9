package gosd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A program that runs beside the test, with what it prints in a file. */
record Program(Process process, Path outputFile) implements AutoCloseable {

    static Program start(List<String> command, Map<String, String> environment) throws IOException {
        var outputFile = Files.createTempFile("doudou-gosd-", ".log");
        var builder = new ProcessBuilder(command);
        builder.environment().putAll(environment);
        builder.redirectErrorStream(true).redirectOutput(outputFile.toFile());
        return new Program(builder.start(), outputFile);
    }

    static Program java(Class<?> main, Map<String, String> environment, String... arguments)
            throws IOException {
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        command.addAll(List.of(arguments));
        return start(command, environment);
    }

    String text() throws IOException {
        return Files.readString(outputFile);
    }

    /** The exit status. */
    int status() throws InterruptedException {
        return process.waitFor(30, TimeUnit.SECONDS) ? process.exitValue() : -1;
    }

    @Override
    public void close() throws IOException {
        process.destroyForcibly();
        Files.deleteIfExists(outputFile);
    }
}
