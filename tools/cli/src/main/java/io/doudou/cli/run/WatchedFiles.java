package io.doudou.cli.run;

import io.methvin.watcher.DirectoryWatcher;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Detects changes of the sources, POMs and settings of a plan, and new projects in the folder, by
 * comparing the files. Events of the operating system only make that happen sooner: there are none
 * for a folder that was replaced, or on some shared drives. Not thread-safe.
 */
final class WatchedFiles implements AutoCloseable {

    /** Editors save in several steps; a change is complete when nothing followed for this long. */
    private static final Duration QUIET_PERIOD = Duration.ofMillis(25);

    /** Under continuous changes, the files are reported after this many quiet periods. */
    private static final int ROUNDS_MAX = 40;

    private static final Duration POLL_INTERVAL_MIN = Duration.ofMillis(300);
    private static final Duration POLL_INTERVAL_MAX = Duration.ofSeconds(3);

    /** The pause between polls, in times of one poll, so that a large repository costs little. */
    private static final int POLL_PAUSE = 50;

    private final Path folder;
    private final Semaphore events = new Semaphore(0);
    private Plan plan;
    private FileVersions known;
    private Optional<DirectoryWatcher> watcher = Optional.empty();

    WatchedFiles(Path folder, Plan plan) {
        this.folder = folder;
        this.plan = plan;
        this.known = FileVersions.read(folder, plan);
        listen();
    }

    /** Watches the files of a newer plan. Changes that were not reported yet still are. */
    void follow(Plan newer) {
        var all = FileVersions.read(folder, newer);
        known = known.and(all.without(FileVersions.read(folder, plan)));
        plan = newer;
        close();
        listen();
    }

    private void listen() {
        var folders =
                plan.repository().whole().modules().stream()
                        .map(module -> module.folder().resolve("src/main"))
                        .filter(Files::isDirectory)
                        .toList();
        try {
            var started =
                    DirectoryWatcher.builder()
                            .paths(folders)
                            .fileHashing(false)
                            .listener(_ -> events.release())
                            .build();
            watcher = Optional.of(started);
            Thread.ofPlatform().daemon().name("changes").start(() -> watch(started));
        } catch (IOException noEvents) {
            watcher = Optional.empty(); // Polling finds the changes.
        }
    }

    private static void watch(DirectoryWatcher watcher) {
        try {
            watcher.watch();
        } catch (UncheckedIOException | IllegalStateException noEvents) {
            // It was closed, or a folder is gone. Polling finds the changes.
        }
    }

    /** Waits for the next change, until it is complete, and returns its files, sorted. */
    Set<Path> next() throws InterruptedException {
        while (!Thread.interrupted()) {
            events.drainPermits();
            long began = System.nanoTime();
            var files = poll();
            if (!files.isEmpty()) {
                return files;
            }
            long pause = (System.nanoTime() - began) * POLL_PAUSE;
            var _ =
                    events.tryAcquire(
                            Math.clamp(
                                    pause,
                                    POLL_INTERVAL_MIN.toNanos(),
                                    POLL_INTERVAL_MAX.toNanos()),
                            TimeUnit.NANOSECONDS);
        }
        throw new InterruptedException();
    }

    private Set<Path> poll() throws InterruptedException {
        try {
            var last = known;
            var now = FileVersions.read(folder, plan);
            for (int round = 0; round < ROUNDS_MAX && !now.equals(last); round++) {
                Thread.sleep(QUIET_PERIOD);
                last = now;
                now = FileVersions.read(folder, plan);
            }
            var files = now.changesSince(known);
            known = now;
            return files;
        } catch (UncheckedIOException removedMeanwhile) {
            return Set.of();
        }
    }

    @Override
    public void close() {
        try {
            if (watcher.isPresent()) {
                watcher.get().close();
            }
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }
}
