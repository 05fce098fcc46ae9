package io.doudou.cli.watch;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Project;
import io.methvin.watcher.DirectoryWatcher;
import io.methvin.watcher.hashing.FileHasher;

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
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Detects created, changed and removed files of a project: sources and resources by events of the
 * operating system, and the few files beside them ({@code pom.xml}, {@code .env}) by polling. One
 * thread reads the changes.
 */
public final class Changes implements AutoCloseable {

    /**
     * Editors write a file in several steps; it is complete when no event followed for this long.
     */
    private static final Duration QUIET_PERIOD = Duration.ofMillis(25);

    /** Under continuous changes the project is compiled after this many events. */
    private static final int EVENTS_MAX = 1000;

    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

    private final Supplier<Stream<Path>> polled;
    private final Runnable onChange;
    private final BlockingQueue<Path> events = new LinkedBlockingQueue<>();

    /** Whether there was no change since {@link #next} was last called. */
    private final AtomicBoolean idle = new AtomicBoolean(true);

    private final DirectoryWatcher watcher;
    private Map<Path, FileTime> modifiedTimes = Map.of();

    /**
     * Starts watching.
     *
     * @param project the files to watch
     * @param onChange called, on any thread, at the first event of a change
     */
    Changes(Project project, Runnable onChange) {
        this(
                project,
                () -> settingsFiles(project.home()),
                FileHasher.DEFAULT_FILE_HASHER,
                onChange);
    }

    /**
     * Starts watching. Saving a file counts as a change even if its content is the same.
     *
     * @param others returns the files to poll beside the POMs; they need not exist
     */
    public Changes(Project project, Supplier<Stream<Path>> others) {
        this(project, others, FileHasher.LAST_MODIFIED_TIME, () -> {});
    }

    private Changes(
            Project project, Supplier<Stream<Path>> others, FileHasher hasher, Runnable onChange) {
        var poms = project.modules().stream().map(it -> it.folder().resolve("pom.xml")).toList();
        this.polled = () -> Stream.concat(poms.stream(), others.get());
        this.onChange = onChange;
        this.modifiedTimes = readModifiedTimes();
        try {
            this.watcher =
                    DirectoryWatcher.builder()
                            .paths(folders(project))
                            .fileHasher(hasher)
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
        var source = name.endsWith(".java");
        var resource = file.toString().replace('\\', '/').contains("/src/main/resources/");
        return !isTemporary && (source || resource) && !Files.isDirectory(file);
    }

    /**
     * Waits for the next change, until it is complete.
     *
     * @return the files, sorted
     */
    public Set<Path> next() throws InterruptedException {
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
        try {
            polled.get().forEach(file -> putModifiedTime(file, times));
        } catch (UncheckedIOException vanished) {
            return modifiedTimes; // The project's folder is being replaced: try again later.
        }
        return times;
    }

    /**
     * The files {@code .env} and {@code .env.*} of a folder.
     *
     * @throws UncheckedIOException when the folder cannot be read
     */
    public static Stream<Path> settingsFiles(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files
                    .filter(it -> String.valueOf(it.getFileName()).startsWith(".env"))
                    .toList()
                    .stream();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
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
