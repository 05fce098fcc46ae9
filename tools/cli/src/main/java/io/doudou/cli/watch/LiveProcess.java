package io.doudou.cli.watch;

import io.doudou.cli.live.LiveCommand;
import io.doudou.cli.live.LiveMain;
import io.doudou.cli.live.ProcessExit;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Installation;
import io.doudou.cli.project.Service;
import io.doudou.cli.shell.Program;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** The process of a service that runs alone, and the pipe for its commands. Thread-safe. */
public final class LiveProcess implements AutoCloseable {

    /** A process that a debugger has suspended never stops, and the command ends after a minute. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(55);

    private final Supplier<Process> starter;
    private final List<Path> jars;

    // Guarded by this object.
    private Process process;
    private Optional<LiveCommand> code = Optional.empty();

    private LiveProcess(Supplier<Process> starter, List<Path> jars) {
        this.starter = starter;
        this.jars = jars;
        this.process = starter.get();
    }

    /**
     * Starts a process with the libraries of a service, but without its classes.
     *
     * @param folder where the service runs
     * @param jars its libraries
     * @param work a folder for this process
     * @param start starts the program, perhaps with more in its environment
     */
    public static LiveProcess start(
            Path folder, List<Path> jars, Path work, Function<Program, Process> start) {
        var program = program(folder, jars, work, LiveMain.class);
        var live = new LiveProcess(() -> start.apply(program), jars);
        live.watchExit();
        return live;
    }

    private synchronized void watchExit() {
        var _ = process.onExit().thenRun(this::restartIfAsked);
    }

    private synchronized void restartIfAsked() {
        if (process.exitValue() == ProcessExit.RESTART && code.isPresent()) {
            process = starter.get();
            send(code.get());
            watchExit();
        }
    }

    /**
     * A JVM with the libraries of a service and the package {@code live}.
     *
     * @param work a folder for this process
     * @param main a class of that package
     */
    public static Program program(Path folder, List<Path> jars, Path work, Class<?> main) {
        var installed = Installation.current();
        var own =
                installed
                        .map(Installation::runner)
                        .orElseGet(() -> ownClasses(work.resolve("runner")));
        var cache =
                installed
                        .flatMap(Installation::runnerFlag)
                        .map(flag -> ClassCache.of(flag, jars))
                        .orElseGet(() -> ClassCache.none(jars));
        var classPath = new ArrayList<>(List.of(own));
        classPath.addAll(cache.jars());
        // Fast warm-up matters more here than peak performance.
        var flags = new ArrayList<>(List.of("-XX:TieredStopAtLevel=1"));
        // A migration that is being typed then does not stop the service.
        flags.add("-Ddoudou.reloading=true");
        flags.addAll(cache.flags());
        return Service.program(folder, flags, classPath, main.getName());
    }

    /**
     * Copies the classes of {@code live} to a folder, because the service process must not have the
     * rest of this program on its class path.
     */
    private static Path ownClasses(Path target) {
        var folder = LiveMain.class.getPackageName().replace('.', '/');
        try {
            var source = LiveMain.class.getProtectionDomain().getCodeSource();
            var codeSource = Path.of(source.getLocation().toURI());
            if (Files.isDirectory(codeSource)) {
                FileTree.copy(codeSource.resolve(folder), target.resolve(folder));
            } else {
                try (var jar = FileSystems.newFileSystem(codeSource)) {
                    FileTree.copy(jar.getPath(folder), target.resolve(folder));
                }
            }
            return target;
        } catch (IOException | URISyntaxException broken) {
            throw new Failure("cannot prepare the service's process: " + broken, broken);
        }
    }

    /** Sends a command. It is lost if the process has ended, which {@link #runsWith} shows. */
    public synchronized void send(LiveCommand command) {
        if (command instanceof LiveCommand.Load) {
            code = Optional.of(command);
        }
        try {
            var commands = process.outputWriter(StandardCharsets.US_ASCII);
            commands.write(command.line());
            commands.write('\n');
            commands.flush();
        } catch (IOException ended) {
            // The process has ended and printed why.
        }
    }

    /** Stops the code, and keeps its requests waiting; if that fails, stops the process. */
    public synchronized void pause() {
        if (!Pauses.await(this::send, process::isAlive)) {
            close();
        }
    }

    /** Whether the process is alive, and has the libraries that a service needs now. */
    public synchronized boolean runsWith(List<Path> needed) {
        return process.isAlive() && jars.equals(needed);
    }

    /** Stops the service gracefully, by closing its input. */
    @Override
    public synchronized void close() {
        code = Optional.empty();
        try {
            process.getOutputStream().close();
        } catch (IOException ended) {
            // The process has stopped already.
        }
        try {
            if (!process.waitFor(STOP_TIMEOUT)) {
                process.destroyForcibly().waitFor();
            }
        } catch (InterruptedException stopped) {
            process.destroy();
            Thread.currentThread().interrupt();
        }
    }
}
