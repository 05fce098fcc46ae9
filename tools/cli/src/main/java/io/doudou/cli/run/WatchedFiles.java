package io.doudou.cli.run;

import io.doudou.cli.project.Repository;
import io.doudou.cli.watch.Changes;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Detects changes of the sources, POMs and settings of a plan, and new projects in the folder. Not
 * thread-safe.
 */
final class WatchedFiles implements AutoCloseable {

    private final Path folder;
    private Changes changes;

    WatchedFiles(Path folder, Plan plan) {
        this.folder = folder;
        this.changes = watch(plan);
    }

    /** Watches the files of a newer plan. */
    void follow(Plan plan) {
        var older = changes;
        changes = watch(plan);
        older.close();
    }

    private Changes watch(Plan plan) {
        var withSettings =
                Stream.concat(Stream.of(folder), plan.services().stream().map(LocalService::home))
                        .flatMap(home -> Stream.of(home, home.resolve("..").normalize()))
                        .distinct()
                        .toList();
        return new Changes(plan.repository().whole(), () -> polled(withSettings));
    }

    private Stream<Path> polled(List<Path> withSettings) {
        return Stream.concat(
                withSettings.stream().filter(Files::isReadable).flatMap(Changes::settingsFiles),
                Repository.projectFolders(folder).stream().map(it -> it.resolve("pom.xml")));
    }

    /** Waits for the next change, and returns its files. */
    Set<Path> next() throws InterruptedException {
        return changes.next();
    }

    @Override
    public void close() {
        changes.close();
    }
}
