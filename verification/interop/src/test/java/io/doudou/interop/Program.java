package io.doudou.interop;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.testkit.JavaLauncher;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PipedReader;
import java.io.PipedWriter;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A process that reads commands and reports events, one per line. A test that expects a line waits
 * for it and removes it, so that a line meets one expectation.
 *
 * <p>Its error output is in {@code target/programs}. Serves one test thread.
 */
final class Program implements AutoCloseable {

    /** Far more than any expectation of a healthy cluster takes. */
    static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** How long a program of Java may take to start on a busy machine. */
    static final Duration START_MAX = Duration.ofMinutes(1);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private static final int PIPE_CHARS = 1 << 16;
    private static final int TRANSCRIPT_LINES = 60;
    private static final JavaLauncher JAVA =
            new JavaLauncher(
                    Rehearsal.class,
                    "--mode=micro",
                    "--broker=http",
                    "--mem-bind=127.0.0.1",
                    "--host=127.0.0.1",
                    "--port=0");
    private static final Path LOGS = Path.of("target/programs");
    private static final AtomicInteger STARTED = new AtomicInteger();

    private final String name;
    private final Running running;
    private final Writer commands;
    private final Thread reader;

    /** Output lines not yet consumed. Guarded by itself, which expectations wait on. */
    private final List<String> lines = new ArrayList<>();

    /** All output lines, with their times. Guarded by {@link #lines}. */
    private final List<String> transcript = new ArrayList<>();

    /** The file with its error output; empty when that is merged into the lines. */
    private final Optional<Path> log;

    /** Guarded by {@link #lines}. */
    private boolean ended;

    /** The handle of a running process or thread. */
    private interface Running {
        /** Ends it at once, without a graceful shutdown. */
        void kill();

        boolean isAlive();

        /** Waits for the end; its status. */
        int await() throws InterruptedException;

        long pid();
    }

    /** A program that runs in this process: it reads commands and writes lines until it returns. */
    interface Main {
        void run(BufferedReader commands, PrintStream lines);
    }

    /** The command of a Java program of these tests; arguments may follow. */
    static List<String> java(Class<?> main, String... options) {
        return JAVA.command(main, options);
    }

    private Program(
            String name,
            Optional<Path> log,
            Running running,
            Writer commands,
            BufferedReader lines) {
        this.name = name;
        this.log = log;
        this.running = running;
        this.commands = commands;
        this.reader =
                Thread.ofPlatform().daemon().name("lines of " + name).start(() -> read(lines));
    }

    /** Starts a process whose error output goes to a file. */
    static Program start(String name, List<String> command) {
        try {
            Files.createDirectories(LOGS);
            var log = LOGS.resolve(name + "-" + STARTED.incrementAndGet() + ".log");
            var builder = new ProcessBuilder(command).redirectError(log.toFile());
            return start(name, Optional.of(log), builder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts a process whose log lines can be expected, too. */
    static Program startLogging(String name, List<String> command) {
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        return start(name, Optional.empty(), builder);
    }

    private static Program start(String name, Optional<Path> log, ProcessBuilder builder) {
        try {
            var process = builder.start();
            return new Program(
                    name,
                    log,
                    running(process),
                    process.outputWriter(UTF_8),
                    process.inputReader(UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start " + builder.command(), e);
        }
    }

    private static Running running(Process process) {
        return new Running() {
            @Override
            public void kill() {
                process.destroyForcibly();
            }

            @Override
            public boolean isAlive() {
                return process.isAlive();
            }

            @Override
            public int await() throws InterruptedException {
                if (!process.waitFor(TIMEOUT)) {
                    throw new AssertionError("process " + process.pid() + " does not end");
                }
                return process.exitValue();
            }

            @Override
            public long pid() {
                return process.pid();
            }
        };
    }

    /** Starts a thread, in a group of its own; it ends when its commands end. */
    static Program run(String name, Main main) {
        try {
            var commands = new PipedReader(PIPE_CHARS);
            var writer = new PipedWriter(commands);
            var lines = new PipedInputStream(PIPE_CHARS);
            var output = new PrintStream(new PipedOutputStream(lines), true, UTF_8);
            var thread =
                    Thread.ofPlatform()
                            .group(new ThreadGroup(name))
                            .daemon()
                            .name(name)
                            .start(() -> {
                                main.run(new BufferedReader(commands), output);
                                output.close();
                            });
            var reader = new BufferedReader(new InputStreamReader(lines, UTF_8));
            return new Program(name, Optional.empty(), running(thread, writer), writer, reader);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Running running(Thread thread, Writer commands) {
        return new Running() {
            @Override
            public void kill() {
                try {
                    commands.close();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }

            @Override
            public boolean isAlive() {
                return thread.isAlive();
            }

            @Override
            public int await() throws InterruptedException {
                thread.join(TIMEOUT);
                return 0;
            }

            @Override
            public long pid() {
                throw new UnsupportedOperationException("it runs in this process");
            }
        };
    }

    /** Sends a command. */
    void send(String command) {
        try {
            commands.write(command + "\n");
            commands.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(name + " does not listen to: " + command, e);
        }
    }

    /** Sends a command, and waits for a line that matches each of these patterns. */
    void assertReply(String command, String... patterns) {
        send(command);
        for (var pattern : patterns) {
            expect(pattern);
        }
    }

    /** Sends a command, and takes the fields of its reply, which begins with {@code word}. */
    List<String> request(String command, String word) {
        send(command);
        return List.of(expect(word + "(\t.*)?").split("\t"));
    }

    /**
     * Repeats a call until it has this reply, because on a busy machine a look-up may miss a node:
     * Go programs wait only a tenth of a second for responses.
     */
    void awaitReply(String command, String reply) {
        repeatUntil(command, "(answer|error)\t.*", Pattern.quote(reply));
    }

    /**
     * Repeats a command until its reply, which matches {@code any}, also matches {@code wanted}.
     */
    void repeatUntil(String command, String any, String wanted) {
        var until = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            send(command);
            var reply = expect(any);
            if (reply.matches(wanted)) {
                return;
            }
            assertThat(System.nanoTime() - until).as(reply + " instead of " + wanted).isNegative();
        }
    }

    /** Waits until it reports that it is ready, which can take a JVM long on a busy machine. */
    Program ready() {
        expect("ready.*", START_MAX);
        return this;
    }

    /** Waits for a line that matches, and takes it. */
    String expect(String pattern) {
        return expect(pattern, TIMEOUT);
    }

    String expect(String pattern, Duration timeout) {
        var matches = Pattern.compile(pattern).asMatchPredicate();
        var until = System.nanoTime() + timeout.toNanos();
        synchronized (lines) {
            var line = take(matches);
            while (line == null) {
                var left = TimeUnit.NANOSECONDS.toMillis(until - System.nanoTime());
                if (ended || left <= 0) {
                    throw new AssertionError(timeoutMessage(pattern, timeout));
                }
                await(left);
                line = take(matches);
            }
            return line;
        }
    }

    /** Waits for a line that matches, and takes it; whether one came. */
    boolean awaitLine(String pattern, Duration timeout) {
        try {
            expect(pattern, timeout);
            return true;
        } catch (AssertionError late) {
            return false;
        }
    }

    /** Waits until one of two programs prints the line; returns whether it was the first. */
    static boolean isPrintedByFirst(Program one, Program other, String line) {
        var until = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            if (one.awaitLine(line, POLL_INTERVAL)) {
                return true;
            }
            if (other.awaitLine(line, POLL_INTERVAL)) {
                return false;
            }
            if (System.nanoTime() - until > 0) {
                throw new AssertionError("neither tells \"" + line + "\"");
            }
        }
    }

    /** Asserts that no matching line arrives during this time. */
    void expectNone(String pattern, Duration time) {
        var matches = Pattern.compile(pattern).asMatchPredicate();
        var until = System.nanoTime() + time.toNanos();
        synchronized (lines) {
            var line = take(matches);
            var left = time.toMillis();
            while (line == null && left > 0) {
                await(left);
                line = take(matches);
                left = TimeUnit.NANOSECONDS.toMillis(until - System.nanoTime());
            }
            if (line != null) {
                throw new AssertionError(name + " tells \"" + line + "\", and nothing is wrong");
            }
        }
    }

    /** The matching lines that are not yet consumed. */
    List<String> matchingLines(String pattern) {
        var matches = Pattern.compile(pattern).asMatchPredicate();
        synchronized (lines) {
            return lines.stream().filter(matches).toList();
        }
    }

    /** Its last output lines with their times, and the end of its log. */
    String transcript() {
        var logged = log.map(Program::tail).orElse(List.of());
        synchronized (lines) {
            return "%s:%n%s%n%s"
                    .formatted(
                            name, String.join("\n", last(transcript)), String.join("\n", logged));
        }
    }

    private static List<String> tail(Path log) {
        try {
            return last(Files.readAllLines(log));
        } catch (IOException e) {
            return List.of("unreadable: " + e.getMessage());
        }
    }

    private static List<String> last(List<String> all) {
        return all.subList(Math.max(0, all.size() - TRANSCRIPT_LINES), all.size());
    }

    /** Discards the lines that are not yet consumed. */
    void discardLines() {
        synchronized (lines) {
            lines.clear();
        }
    }

    long pid() {
        return running.pid();
    }

    /** The share of one CPU that it uses during this time. */
    double cpuShare(Duration window) {
        var before = cpu();
        var end = System.nanoTime() + window.toNanos();
        for (var left = window.toNanos(); left > 0; left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
        return (double) cpu().minus(before).toNanos() / window.toNanos();
    }

    /** The CPU time that it has used so far. */
    private Duration cpu() {
        return ProcessHandle.of(pid()).orElseThrow().info().totalCpuDuration().orElseThrow();
    }

    /** Ends a process as {@code kill -9} does, without a graceful shutdown. */
    void kill() {
        running.kill();
        awaitEnd();
    }

    /** Closes its input, and waits until it has ended. */
    void finish() {
        try {
            commands.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        awaitEnd();
    }

    /** Sends a signal, such as {@code STOP}, {@code CONT} or {@code TERM}. */
    void signal(String signal) {
        try {
            var kill = new ProcessBuilder("kill", "-" + signal, Long.toString(pid()));
            kill.start().waitFor();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /** Waits until it has ended by itself; its status. */
    int awaitEnd() {
        try {
            var status = running.await();
            reader.join(TIMEOUT);
            return status;
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /** Ends it if it still runs. */
    @Override
    public void close() {
        if (running.isAlive()) {
            kill();
        }
    }

    private void await(long millis) {
        try {
            lines.wait(Math.max(1, millis));
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    private String take(Predicate<String> matches) {
        for (var i = 0; i < lines.size(); i++) {
            if (matches.test(lines.get(i))) {
                return lines.remove(i);
            }
        }
        return null;
    }

    private String timeoutMessage(String pattern, Duration timeout) {
        return "%s did not tell \"%s\" within %s%s, but:\n%s"
                .formatted(
                        name,
                        pattern,
                        timeout,
                        ended ? " and has ended" : "",
                        String.join("\n", lines));
    }

    private void read(BufferedReader output) {
        try (output) {
            for (var line = output.readLine(); line != null; line = output.readLine()) {
                add(line);
            }
        } catch (IOException closed) {
            add("unreadable\t" + closed.getMessage());
        } finally {
            synchronized (lines) {
                ended = true;
                lines.notifyAll();
            }
        }
    }

    private void add(String line) {
        synchronized (lines) {
            lines.add(line);
            transcript.add(StallDetector.time() + " " + line);
            lines.notifyAll();
        }
    }

    private static AssertionError interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return new AssertionError("interrupted", e);
    }
}
