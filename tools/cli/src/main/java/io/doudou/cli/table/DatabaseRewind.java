package io.doudou.cli.table;

import io.doudou.cli.cluster.Printable;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Module;
import io.doudou.cli.shell.Terminal;
import io.doudou.cli.table.DatabaseCopies.Kind;
import io.doudou.cli.table.MigrationHistory.Entry;
import io.doudou.cli.table.MigrationHistory.State;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Brings a development database into a state from which the migration files can run. The service
 * itself runs them, as it does in production.
 *
 * <p>The database is copied before new migrations. When it has run one that the files no longer
 * have, the newest copy that fits the files replaces it. Nothing is replaced before it was copied
 * too.
 *
 * @param service its name in messages
 */
record DatabaseRewind(OwnedDatabase database, String service, Terminal terminal) {

    /** Whether the database has run exactly these files, as at most starts. */
    boolean agreesWith(MigrationHistory files) throws IOException, SQLException {
        var history = database.history();
        return history.conflictsWith(files).isEmpty()
                && history.pendingOf(files).isEmpty()
                && !isUnfinished(history, files);
    }

    /** For a project with earlier defaults, whose database stays as it is. */
    void report(MigrationHistory files) throws IOException, SQLException {
        var conflicts = database.history().conflictsWith(files);
        if (!conflicts.isEmpty()) {
            warn(conflicts, "only the defaults of 0.6.0 take migrations back");
        }
    }

    /**
     * Warns of Java migrations that differ from those of the last start. Flyway would not notice,
     * and another compiler changes a class too, so that is no reason to take rows away.
     */
    void reportEdited(List<Path> classes) throws IOException {
        var now = new TreeMap<String, String>();
        for (var root : classes) {
            for (var file : Module.files(root.resolve("db/migration"), ".class")) {
                now.merge(
                        String.valueOf(file.getFileName()).replaceFirst("[$.].*", ""),
                        UUID.nameUUIDFromBytes(Files.readAllBytes(file)).toString(),
                        String::concat);
            }
        }
        var list = database.folder().resolve("classes");
        var before = Files.exists(list) ? Files.readAllLines(list) : List.<String>of();
        var lines = now.entrySet().stream().map(it -> it.getKey() + " " + it.getValue()).toList();
        if (!lines.equals(before)) {
            before.stream()
                    .filter(it -> !lines.contains(it))
                    .forEach(it -> warnOfClass(it.replaceFirst(" .*", "")));
            FileTree.write(database.folder().resolve(".gitignore"), "*\n");
            Files.write(list, lines);
        }
    }

    private void warnOfClass(String name) {
        terminal.warning(
                "%s was changed or removed, and a migration in Java is not taken back; if the database of %s has run it, run in its folder: doudou db reset"
                        .formatted(Printable.of(name), service));
    }

    /** Remembers the statements of the files, to recognize them after an edit of comments. */
    void noteStatements(List<Path> classes) throws IOException {
        try (var _ = lock()) {
            SameStatements.note(statements(), classes, database.dialect());
        }
    }

    void follow(MigrationHistory files) throws IOException, SQLException {
        try (var _ = lock()) {
            var history = database.history();
            if (history.has(State.UNCLEAR)) {
                terminal.warning(
                        "the migration history of "
                                + service
                                + " was repaired by hand, so nothing is taken back until: doudou db"
                                + " reset");
                return;
            }
            history = withEditedComments(history, files);
            boolean isUnfinished = isUnfinished(history, files);
            if (isUnfinished || !history.conflictsWith(files).isEmpty()) {
                takeBack(history, files, isUnfinished);
            } else if (history.pendingOf(files).isEmpty()) {
                forgetAttempt();
            } else {
                var _ = copies().add(Kind.BEFORE, history);
                files.write(attempt());
            }
            copies().prune();
        }
    }

    /** Lets the database accept the files of which only comments or white space have changed. */
    private MigrationHistory withEditedComments(MigrationHistory history, MigrationHistory files)
            throws IOException, SQLException {
        var aligned = SameStatements.read(statements()).aligned(history, files);
        var edited = history.pendingOf(aligned);
        if (!edited.isEmpty()) {
            database.setChecksums(edited);
            terminal.line(
                    "doudou: kept the rows of %s, because the statements of %s are the same; any other database that has run the earlier text refuses this one"
                            .formatted(service, names(edited)));
        }
        return aligned;
    }

    /** Whether the last migrations have failed, or their process was killed. */
    private boolean isUnfinished(MigrationHistory history, MigrationHistory files)
            throws IOException {
        if (!Files.exists(attempt())) {
            return false;
        }
        var attempted =
                SameStatements.read(statements()).aligned(MigrationHistory.read(attempt()), files);
        return !history.pendingOf(attempted).isEmpty()
                && history.conflictsWith(attempted).stream()
                        .allMatch(it -> it.state() == State.FAILED);
    }

    private void takeBack(MigrationHistory history, MigrationHistory files, boolean isUnfinished)
            throws IOException, SQLException {
        var same = SameStatements.read(statements());
        var fitting =
                copies().newestFirst().stream()
                        .filter(it ->
                                it.kind() != Kind.UNFINISHED
                                        && same.aligned(it.history(), files)
                                                .conflictsWith(files)
                                                .isEmpty())
                        .findFirst();
        if (fitting.isEmpty()) {
            warn(history.conflictsWith(files), "there is no copy from before that");
            return;
        }
        var copy = fitting.get();
        var copied = same.aligned(copy.history(), files).entries();
        // A draft that was rolled back is no reason to undo the migrations before it.
        boolean canGoOn =
                database.rollsBackMigrations()
                        && history.conflictsWith(files).isEmpty()
                        && history.entries().containsAll(copied);
        if (!canGoOn) {
            int kept = copies().add(isUnfinished ? Kind.UNFINISHED : Kind.REPLACED, history);
            database.restore(copy.number());
            var undone = history.entries().stream().filter(it -> !copied.contains(it)).toList();
            terminal.line(
                    "doudou: took back %s in the database of %s, with all rows written since"
                            .formatted(names(undone), service));
            nameCopy(kept);
            var _ = withEditedComments(copy.history(), files);
        } else if (!history.pendingOf(files).isEmpty()) {
            // The earlier copy lacks the rows that were written beside the draft.
            var _ = copies().add(Kind.BEFORE, history);
        }
        files.write(attempt());
    }

    private void warn(List<Entry> conflicts, String reason) {
        terminal.warning(
                "the database of %s has run %s, which does not fit the files, and %s; for an empty database, run in its folder: doudou db reset"
                        .formatted(service, names(conflicts), reason));
    }

    private static String names(List<Entry> migrations) {
        return migrations.isEmpty()
                ? "an unfinished migration"
                : Printable.of(
                        migrations.stream().map(Entry::fileName).collect(Collectors.joining(", ")));
    }

    /** Empties the database, or gives it the content of a copy. */
    void reset(Optional<Integer> copy) throws IOException, SQLException {
        try (var _ = lock()) {
            var numbers = copies().newestFirst().stream().map(DatabaseCopies.Copy::number).toList();
            if (copy.isPresent() && !numbers.contains(copy.get())) {
                throw Failure.usageError(
                        "%s has no copy %s; its copies are %s"
                                .formatted(service, copy.get(), numbers));
            }
            int kept = copies().add(Kind.REPLACED, database.history());
            forgetAttempt();
            var deleted = List.<Integer>of();
            if (copy.isPresent()) {
                database.restore(copy.get());
                deleted = copies().forgetAfter(copy.get());
            } else {
                database.clear();
            }
            terminal.line(
                    "The database of %s is %s; the next start applies the migrations."
                            .formatted(service, copy.map(it -> "copy " + it).orElse("empty")));
            nameCopy(kept);
            if (!deleted.isEmpty()) {
                terminal.line(
                        terminal.dim(
                                "  Deleted the copies from before later migrations: " + deleted));
            }
            copies().prune();
        }
    }

    private void nameCopy(int number) {
        terminal.line(
                terminal.dim(
                        "  To undo that, with the earlier files: doudou db reset --to " + number));
    }

    /** A service may now run on the database as it is. */
    void forgetAttempt() throws IOException {
        Files.deleteIfExists(attempt());
    }

    /** Lists the files that the service was last started with, until they are known to have run. */
    private Path attempt() {
        return database.folder().resolve("attempt");
    }

    private Path statements() {
        return database.folder().resolve("statements");
    }

    private DatabaseCopies copies() {
        return new DatabaseCopies(database);
    }

    /** Commands take turns. The lock ends with the channel. */
    private FileChannel lock() throws IOException {
        FileTree.write(database.folder().resolve(".gitignore"), "*\n");
        var channel =
                FileChannel.open(
                        database.folder().resolve("lock"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE);
        try {
            var _ = channel.lock();
            return channel;
        } catch (IOException failure) {
            channel.close();
            throw failure;
        }
    }
}
