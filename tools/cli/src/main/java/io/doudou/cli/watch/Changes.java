package io.doudou.cli.watch;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Project;
import io.doudou.option.SettingsFiles;
import io.methvin.watcher.DirectoryWatcher;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * Detects created, changed and removed files of a project: sources and resources by events of the
 * operating system, and the few files beside them ({@code pom.xml}, {@code .env}) by polling. One
 * thread reads the changes.
 */
final class Changes implements AutoCloseable {

    /**
     * Editors write a file in several steps; it is complete when no event followed for this long.
     */
    private static final Duration QUIET_PERIOD = Duration.ofMillis(25);

    /** Under continuous changes the project is compiled after this many events. */
    private static final int EVENTS_MAX = 1000;

    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

    private final Project project;
    private final Runnable onChange;
    private final BlockingQueue<Path> events = new LinkedBlockingQueue<>();

    /** Whether there was no change since {@link #next} was last called. */
    private final AtomicBoolean idle = new AtomicBoolean(true);

    private final DirectoryWatcher watcher;
    private Map<Path, FileTime> modifiedTimes;

    /**
     * Starts watching.
     *
     * @param project the files to watch
     * @param onChange called, on any thread, at the first event of a change
     */
    Changes(Project project, Runnable onChange) {
        this.project = project;
        this.onChange = onChange;
        this.modifiedTimes = readModifiedTimes();
        try {
            this.watcher =
                    DirectoryWatcher.builder()
                            .paths(folders(project))
                            .listener(event -> onEvent(event.path()))
                            .build();
        } catch (IOException broken) {
            throw new Failure(
                    "cannot watch " + project.root() + ": " + broken.getMessage(), broken);
        }
        Thread.ofPlatform().daemon().name("changes").start(watcher::watch);
    }

    private static List<Path> folders(Project project) {
        return project.modules().stream()
                .map(module -> module.folder().resolve("src/main"))
                .filter(Files::isDirectory)
                .toList();
    }

    private void onEvent(Path file) {
        if (isWatched(file)) {
            events.add(file);
            signalChange();
        }
    }

    private void signalChange() {
        if (idle.getAndSet(false)) {
            onChange.run();
        }
    }

    /**
     * Whether an event is for a source or resource, and not for a folder or an editor's temporary
     * file.
     */
    private static boolean isWatched(Path file) {
        var name = String.valueOf(file.getFileName());
        var isTemporary = name.startsWith(".") || name.endsWith("~") || name.endsWith(".tmp");
        var source = Stream.of(".java", ".kt", ".proto").anyMatch(name::endsWith);
        var resource = file.toString().replace('\\', '/').contains("/src/main/resources/");
        return !isTemporary && (source || resource) && !Files.isDirectory(file);
    }

    /**
     * Waits for the next change, until it is complete.
     *
     * @return the files, sorted
     */
    Set<Path> next() throws InterruptedException {
        idle.set(true);
        if (!events.isEmpty()) {
            signalChange();
        }
        var files = new TreeSet<Path>();
        while (files.isEmpty()) {
            var first = events.poll(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
            if (first != null) {
                files.add(first);
            }
            files.addAll(changedPolledFiles());
        }
        signalChange();
        drainUntilQuiet(files);
        return files;
    }

    private void drainUntilQuiet(Set<Path> files) throws InterruptedException {
        for (int seen = 0; seen < EVENTS_MAX; seen++) {
            var more = events.poll(QUIET_PERIOD.toMillis(), TimeUnit.MILLISECONDS);
            if (more == null) {
                return;
            }
            files.add(more);
        }
    }

    private Set<Path> changedPolledFiles() {
        var now = readModifiedTimes();
        var files = new TreeSet<>(now.keySet());
        files.addAll(modifiedTimes.keySet());
        var before = modifiedTimes;
        files.removeIf(file -> now.containsKey(file) && now.get(file).equals(before.get(file)));
        modifiedTimes = now;
        return files;
    }

    private Map<Path, FileTime> readModifiedTimes() {
        var times = new HashMap<Path, FileTime>();
        try (Stream<Path> beside = Files.list(project.home())) {
            var poms = project.modules().stream().map(module -> module.folder().resolve("pom.xml"));
            var dotEnv = beside.filter(it -> String.valueOf(it.getFileName()).startsWith(".env"));
            Stream.concat(poms, dotEnv).forEach(file -> putModifiedTime(file, times));
        } catch (IOException vanished) {
            return modifiedTimes; // The project's folder is being replaced: try again later.
        }
        new SettingsFiles(project.home())
                .named(".env")
                .forEach(file -> putModifiedTime(file, times));
        return times;
    }

    private static void putModifiedTime(Path file, Map<Path, FileTime> times) {
        try {
            times.put(file, Files.getLastModifiedTime(file));
        } catch (IOException vanished) {
            times.remove(file);
        }
    }

    @Override
    public void close() {
        try {
            watcher.close();
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }
}
