package io.doudou.cli.live;

import io.doudou.app.LivePort;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.net.BindException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs one version of the service's code at a time in this process. The libraries stay loaded; for
 * each version the project's classes are loaded by a new class loader, after the previous version
 * has stopped, or two seconds have passed. If that version has left a server of its own or a
 * container behind, the process is restarted instead. Not thread-safe.
 */
final class LiveCode implements AutoCloseable {

    /** The longest wait for the previous version's shutdown, and again for its main thread. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(1);

    /** The same before a pause, in which no code of that version may run any more. */
    private static final Duration PAUSE_TIMEOUT = Duration.ofSeconds(10);

    /** The causes of an exception may form a cycle. */
    private static final int CAUSES_MAX = 50;

    private static final String OWN_PACKAGE = LiveCode.class.getPackageName();

    /** The class comes from the service's Doudou, which may be older than 0.3.0. */
    private static final boolean KNOWS_CONTAINERS =
            Stream.of(LivePort.class.getMethods())
                    .anyMatch(it -> it.getName().equals("hasContainer"));

    private final String[] arguments;
    private final PrintStream out;
    private final LivePort port;
    private final ProcessExit exit;
    private final Listener listener;
    private Optional<Version> running = Optional.empty();
    private boolean hasRun;
    private volatile long heldNanos;

    /** Hears how the start of each version ends, on the main thread of that version. */
    interface Listener {

        /** An application accepts requests at these addresses. */
        default void ready(List<String> addresses) {}

        /** The main method has returned or thrown. */
        default void ended(boolean failed) {}
    }

    LiveCode(String[] arguments, PrintStream out, ProcessExit exit) {
        this(arguments, out, exit, new Listener() {});
    }

    LiveCode(String[] arguments, PrintStream out, ProcessExit exit, Listener listener) {
        this.exit = exit;
        this.listener = listener;
        this.arguments = arguments.clone();
        this.out = out;
        this.port = new LivePort(this::onReady);
    }

    /** See {@link LivePort#runAsNode}. */
    void runAsNode(Map<String, String> variables, Path home) {
        port.runAsNode(variables, home);
        if (KNOWS_CONTAINERS) {
            port.commandLine(List.of(arguments));
        }
    }

    void execute(LiveCommand command) {
        switch (command) {
            case LiveCommand.Hold hold -> {
                heldNanos = System.nanoTime();
                port.hold();
            }
            case LiveCommand.Release release -> port.release();
            case LiveCommand.Problem problem -> port.problem(problem.text());
            case LiveCommand.Pause pause -> pause(Path.of(pause.folder()));
            case LiveCommand.Load load ->
                    replace(load.mainClass(), load.folders().stream().map(Path::of).toList());
        }
    }

    private void pause(Path folder) {
        port.hold();
        var old = running;
        boolean isOver = retire(PAUSE_TIMEOUT).isEmpty() && old.map(Version::hasEnded).orElse(true);
        try {
            Files.createFile(
                    folder.resolve(
                            isOver ? LiveCommand.Pause.STOPPED : LiveCommand.Pause.STILL_RUNS));
        } catch (IOException unwritable) {
            // The command waits no longer, and ends this process.
        }
    }

    private void replace(String mainClass, List<Path> folders) {
        var obstacle = retire(STOP_TIMEOUT);
        if (obstacle.isPresent()) {
            restart(obstacle.get());
            return;
        }
        var version = new Version(mainClass, folders, hasRun);
        hasRun = true;
        running = Optional.of(version);
        version.thread.start();
    }

    /** Stops the running version, and returns why no other can follow it in this process. */
    private Optional<String> retire(Duration timeout) {
        // After its main method has returned, a program does not learn that it is replaced.
        var returned = running.filter(old -> !old.thread.isAlive());
        running.ifPresent(old -> stop(old, timeout));
        running = Optional.empty();
        if (KNOWS_CONTAINERS && port.hasContainer()) {
            return Optional.of("the beans of the previous code would keep running");
        }
        return returned.flatMap(Version::remainingThread)
                .map(left -> "the previous code still runs the thread " + left.getName());
    }

    private void stop(Version old, Duration timeout) {
        old.isReplaced = true;
        try {
            var stopping = Thread.ofPlatform().daemon().name("stopping").start(port::stop);
            old.hasStopped = stopping.join(timeout);
            old.end();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void restart(String reason) {
        out.println("doudou: restarting the process, because " + reason);
        port.refuse("The service is restarting.");
        exit.restart();
    }

    /** Called when an application of the newest version is ready for requests. */
    private void onReady() {
        if (heldNanos != 0) {
            var seconds = (System.nanoTime() - heldNanos) / 1e9;
            heldNanos = 0;
            out.printf(Locale.ROOT, "doudou: new code is live after %.2f s%n", seconds);
        }
        listener.ready(port.addresses());
    }

    @Override
    public void close() {
        port.close();
    }

    /** One version of the program, with its thread and class loader. */
    private final class Version {

        private final String mainClass;
        private final URLClassLoader classes;
        private final boolean isReload;
        private final ThreadGroup threads = new ThreadGroup("program");
        private final Thread thread;
        private volatile boolean isReplaced;
        private boolean hasStopped;

        Version(String mainClass, List<Path> folders, boolean isReload) {
            this.isReload = isReload;
            this.mainClass = mainClass;
            classes = new URLClassLoader(urls(folders), LiveCode.class.getClassLoader());
            thread = Thread.ofPlatform().group(threads).name("main").unstarted(this::run);
            thread.setContextClassLoader(classes);
        }

        private void run() {
            try {
                var main = new MainMethod(Class.forName(mainClass, true, classes));
                port.run(() -> main.run(arguments));
                if (!isReplaced) {
                    listener.ended(false);
                }
            } catch (Throwable failure) {
                if (isReload && !isReplaced && isPortInUse(failure)) {
                    restart("the previous code may still hold a port");
                } else {
                    failed(failure);
                }
            }
        }

        private static boolean isPortInUse(Throwable failure) {
            return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                    .limit(CAUSES_MAX)
                    .anyMatch(BindException.class::isInstance);
        }

        private void failed(Throwable thrown) {
            var failure =
                    thrown instanceof InvocationTargetException && thrown.getCause() != null
                            ? thrown.getCause()
                            : thrown;
            var reason = mainClass + " ended with " + failure;
            out.println("doudou: " + reason);
            serviceFrames(failure).forEach(line -> out.println("    at " + line));
            if (!isReplaced) {
                port.refuse(reason);
                listener.ended(true);
            }
        }

        /** The stack trace without the calls that lead to the main method. */
        private static List<StackTraceElement> serviceFrames(Throwable failure) {
            var lines =
                    Stream.of(failure.getStackTrace())
                            .takeWhile(line -> !line.getClassName().startsWith(OWN_PACKAGE))
                            .toList();
            var end = lines.size();
            while (end > 0 && lines.get(end - 1).getClassName().contains(".reflect.")) {
                end--;
            }
            return lines.subList(0, end);
        }

        /** Waits for the main thread, and closes the class loader only if that has ended. */
        void end() throws InterruptedException {
            thread.join(STOP_TIMEOUT);
            if (!thread.isAlive()) {
                close(classes);
            }
        }

        /** Whether its applications are closed, and its main method has returned. */
        boolean hasEnded() {
            return hasStopped && !thread.isAlive();
        }

        /** A thread of this version that would keep a JVM running, and does not end soon. */
        Optional<Thread> remainingThread() {
            var all = new Thread[2 * threads.activeCount()];
            return Arrays.stream(all, 0, threads.enumerate(all))
                    // The event loops of the open port serve all versions.
                    .filter(each -> !each.getName().startsWith("doudou-"))
                    // Netty shares this one, which ends by itself after an idle second.
                    .filter(each -> !each.getName().startsWith("globalEventExecutor-"))
                    .filter(each -> !each.isDaemon() && !ends(each))
                    .findFirst();
        }

        private static boolean ends(Thread other) {
            try {
                return other.join(STOP_TIMEOUT);
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
                return false;
            }
        }

        private static void close(URLClassLoader loader) {
            try {
                loader.close();
            } catch (IOException broken) {
                throw new UncheckedIOException(broken);
            }
        }
    }

    private static URL[] urls(List<Path> folders) {
        return folders.stream().map(LiveCode::url).toArray(URL[]::new);
    }

    private static URL url(Path folder) {
        try {
            return folder.toUri().toURL();
        } catch (MalformedURLException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }
}
