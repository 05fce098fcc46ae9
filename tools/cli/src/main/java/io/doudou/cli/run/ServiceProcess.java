package io.doudou.cli.run;

import io.doudou.cli.live.LiveCommand;
import io.doudou.cli.live.NodesMain;
import io.doudou.cli.shell.Program;
import io.doudou.cli.shell.Shell;

import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A JVM that runs {@link NodesMain}, with the pipes for its commands and output. Thread-safe. */
final class ServiceProcess {

    /** A longer line is printed in pieces. */
    private static final int LINE_LENGTH_MAX = 65_536;

    /** A child of the service may keep the output open after the service has ended. */
    private static final Duration LAST_LINES_TIMEOUT = Duration.ofSeconds(2);

    /** Hears the process, on threads that this class starts. */
    interface Listener {

        void line(String text);

        /** A report about a node, without the mark and the node's number. */
        void report(ServiceProcess process, int node, List<String> words);

        void exited(ServiceProcess process, int status);
    }

    private final String mark = UUID.randomUUID().toString();
    private final Listener listener;
    private final Process process;
    private final Writer commands;
    private final Thread reader;

    /** Writing blocks while a debugger holds the process, which must not stop the run. */
    private final ExecutorService writer =
            Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().factory());

    /**
     * Starts the process.
     *
     * @param java a command line of {@code java} for {@link NodesMain}
     */
    ServiceProcess(Shell shell, Program java, Listener listener) {
        var command = new ArrayList<>(java.command());
        command.addAll(
                1,
                List.of(
                        "-D" + NodesMain.MARK + "=" + mark,
                        "-Dstdout.encoding=UTF-8",
                        "-Dstderr.encoding=UTF-8"));
        this.listener = listener;
        this.process =
                shell.startWithPipes(new Program(command, java.folder(), java.environment()));
        this.commands = process.outputWriter(StandardCharsets.US_ASCII);
        this.reader = Thread.ofPlatform().daemon().name("output").start(this::read);
        Thread.ofPlatform().daemon().name("exit").start(this::reportExit);
    }

    private void read() {
        try (var in = new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8)) {
            readLines(in);
        } catch (IOException closed) {
            // The process has ended, which is reported.
        }
    }

    private void readLines(Reader in) throws IOException {
        var line = new StringBuilder();
        var buffer = new char[8192];
        for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
            for (int i = 0; i < length; i++) {
                if (buffer[i] != '\n') {
                    line.append(buffer[i]);
                }
                if (buffer[i] == '\n' || line.length() == LINE_LENGTH_MAX) {
                    pass(line.toString().stripTrailing());
                    line.setLength(0);
                }
            }
        }
        if (!line.isEmpty()) {
            pass(line.toString());
        }
    }

    /** A report may follow output that the service did not end with a line break. */
    private void pass(String line) {
        int start = line.indexOf(mark + " ");
        if (start != 0) {
            listener.line(start < 0 ? line : line.substring(0, start));
        }
        var words = List.of(line.substring(Math.max(start, 0)).split(" ", start < 0 ? 1 : 5));
        if (words.size() > 2 && words.get(1).matches("\\d{1,4}")) {
            listener.report(this, Integer.parseInt(words.get(1)), words.subList(2, words.size()));
        }
    }

    private void reportExit() {
        try {
            int status = process.waitFor();
            reader.join(LAST_LINES_TIMEOUT);
            listener.exited(this, status);
        } catch (InterruptedException impossible) {
            Thread.currentThread().interrupt();
        } finally {
            stop();
        }
    }

    void send(int node, LiveCommand command) {
        send(node, command.line());
    }

    /** Sends a command. It is lost if the process has ended. */
    synchronized void send(int node, String command) {
        if (!writer.isShutdown()) {
            writer.execute(() -> write(node + " " + command + "\n"));
        }
    }

    private void write(String line) {
        try {
            commands.write(line);
            commands.flush();
        } catch (IOException ended) {
            // The process has ended, which is reported.
        }
    }

    /** Begins a graceful stop, by closing the input of the process. */
    synchronized void stop() {
        if (!writer.isShutdown()) {
            writer.execute(this::closeInput);
            writer.shutdown();
        }
    }

    private void closeInput() {
        try {
            commands.close();
        } catch (IOException ended) {
            // The process has stopped already.
        }
    }

    /** Waits until the process has stopped and its output is printed; kills it at the deadline. */
    void awaitEnd(long deadlineNanos) {
        var wasInterrupted = Thread.interrupted();
        try {
            if (!process.waitFor(Duration.ofNanos(deadlineNanos - System.nanoTime()))) {
                listener.line("doudou: the process did not stop in time, and is killed");
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly().waitFor();
            }
            reader.join(LAST_LINES_TIMEOUT);
        } catch (InterruptedException stopped) {
            wasInterrupted = true;
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
