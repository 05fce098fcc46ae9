package io.doudou.benchmarks;

import java.io.File;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An external server, on a free local port and in an empty folder. It can be killed and restarted
 * on the same port. Not thread-safe.
 */
final class SystemProcess implements AutoCloseable {

    /** Where {@code dev/tools} installs programs. */
    private static final Path TOOLS = Path.of(System.getProperty("user.home"), ".cache", "doudou");

    private final SystemKind kind;
    private final Path program;
    private final Path folder;
    private final String port;
    private Process process;

    private SystemProcess(SystemKind kind, Path program, String password) throws IOException {
        this.kind = kind;
        this.program = program;
        this.folder = Files.createTempDirectory("bench-system-");
        this.port = "" + ServerProcess.freePort();
        this.process = started(password);
    }

    /**
     * Starts a server; if it is not installed, says so in the report and returns empty.
     *
     * @param password empty for a server that requires none
     */
    static Optional<SystemProcess> start(SystemKind kind, String password, Report report) {
        var program = program(kind.program());
        if (program.isEmpty()) {
            report.progress(kind.label() + " is left out; dev/tools installs it");
            return Optional.empty();
        }
        try {
            return Optional.of(new SystemProcess(kind, program.get(), password));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    static Optional<Path> program(String name) {
        var path = System.getenv().getOrDefault("PATH", "").split(File.pathSeparator);
        return Stream.concat(
                        Arrays.stream(path).map(Path::of),
                        Stream.of(TOOLS.resolve("bin"), TOOLS.resolve("go/bin")))
                .map(folder -> folder.resolve(name))
                .filter(Files::isExecutable)
                .findFirst();
    }

    String address() {
        return kind.address(port);
    }

    /** Ends it as {@code kill -9} does. */
    void kill() {
        process.destroyForcibly();
        process.onExit().join();
    }

    /** Starts it again after {@link #kill}; data are kept for each password. */
    void restart(String password) throws IOException {
        process = started(password);
    }

    /** Deletes the data of the stopped server. */
    void deleteData(String password) {
        Programs.delete(data(password));
    }

    private Path data(String password) {
        return folder.resolve("data" + password);
    }

    /** Each password has its own data, which a server with another password must not see. */
    private Process started(String password) throws IOException {
        var data = Files.createDirectories(data(password));
        var command = new ArrayList<>(List.of(kind.starter(program)));
        command.addAll(kind.arguments(port, data, password));
        var started = Programs.startServer(new ProcessBuilder(command).directory(data.toFile()));
        awaitLine(started, kind.ready());
        return started;
    }

    /**
     * Later output is read too, or the server would block. Not on a virtual thread, which would pin
     * one of the few carrier threads.
     */
    private static void awaitLine(Process process, String wanted) throws IOException {
        var output = process.inputReader();
        var all = new StringBuilder();
        for (var line = output.readLine(); line != null; line = output.readLine()) {
            all.append(line).append('\n');
            if (line.contains(wanted)) {
                Thread.ofPlatform().daemon().start(() -> skip(output));
                return;
            }
        }
        throw new IOException("a server did not start:\n" + all);
    }

    private static void skip(Reader rest) {
        try {
            rest.transferTo(Writer.nullWriter());
        } catch (IOException ended) {
            // It was killed.
        }
    }

    @Override
    public void close() {
        kill();
        Programs.delete(folder);
    }
}
