package io.doudou.cli.shell;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Starts programs with {@link ProcessBuilder}. */
final class SystemShell implements Shell {

    @Override
    public Outcome run(Program program) {
        return run(program, _ -> {});
    }

    @Override
    public Outcome run(Program program, Consumer<String> lines) {
        var builder = builder(program).redirectErrorStream(true).redirectInput(nullDevice());
        try (var process = new ProcessGuard(builder.start())) {
            var reader = process.process().inputReader();
            var all = await(inBackground(() -> reader.lines().peek(lines).toList()));
            return new Outcome(process.process().waitFor(), all);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return new Outcome(1, List.of("interrupted"));
        }
    }

    @Override
    public Output runWithInput(Program program, String input) {
        try (var process = new ProcessGuard(builder(program).start())) {
            var errors = inBackground(() -> text(process.process().getErrorStream()));
            var output = inBackground(() -> text(process.process().getInputStream()));
            Thread.ofPlatform().daemon().start(() -> write(input, process.process()));
            return new Output(process.process().waitFor(), await(output), await(errors));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return new Output(1, "", "interrupted");
        }
    }

    /** A thread that reads a pipe ignores interrupts, so the caller must not be that thread. */
    private static <T> Future<T> inBackground(Supplier<T> reading) {
        return CompletableFuture.supplyAsync(reading, Thread.ofPlatform().daemon()::start);
    }

    private static <T> T await(Future<T> reading) throws InterruptedException {
        try {
            return reading.get();
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException(failed);
        }
    }

    private static void write(String input, Process process) {
        try (var out = process.outputWriter(StandardCharsets.UTF_8)) {
            out.write(input);
        } catch (IOException unread) {
            // The program ended without reading it; its status and errors say why.
        }
    }

    private static String text(InputStream in) {
        try (in) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    @Override
    public Process start(Program program) {
        return start(
                builder(program).redirectOutput(Redirect.INHERIT).redirectError(Redirect.INHERIT));
    }

    @Override
    public Process start(Program program, Path log) {
        return start(builder(program).redirectErrorStream(true).redirectOutput(log.toFile()));
    }

    @Override
    public Process startWithPipes(Program program) {
        return start(builder(program).redirectErrorStream(true));
    }

    private static Process start(ProcessBuilder builder) {
        try {
            return builder.start();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    @Override
    public Optional<Path> find(String name) {
        return SearchPath.ofThisProcess().find(name);
    }

    private ProcessBuilder builder(Program program) {
        var command = new ArrayList<>(program.command());
        var name = command.getFirst();
        if (!name.contains("/") && !name.contains(File.separator)) {
            command.set(0, find(name).orElseThrow(() -> new MissingProgram(name)).toString());
        }
        var builder = new ProcessBuilder(command).directory(program.folder().toFile());
        if (!program.inheritsVariables()) {
            builder.environment().clear();
        }
        builder.environment().putAll(program.environment());
        return builder;
    }

    private static Redirect nullDevice() {
        return Redirect.from(new File(SearchPath.WINDOWS ? "NUL" : "/dev/null"));
    }

    /** Terminates a process and its descendants when the block that started it ends. */
    private record ProcessGuard(Process process) implements AutoCloseable {
        @Override
        public void close() {
            process.descendants().forEach(ProcessHandle::destroy);
            process.destroy();
        }
    }
}
