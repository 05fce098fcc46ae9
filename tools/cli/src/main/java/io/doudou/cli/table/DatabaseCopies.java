package io.doudou.cli.table;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The copies of a development database. A file for each has its migrations, and is written last, so
 * that the half copy of a killed command does not count.
 */
record DatabaseCopies(OwnedDatabase database) {

    private static final Duration SERIES_PAUSE = Duration.ofMinutes(10);

    /** Each kind has its own limit, so that many saves of one draft push out no other copy. */
    enum Kind {
        /** From before new migrations. */
        BEFORE(5),
        /** A database that was taken back or reset. */
        REPLACED(3),
        /** One whose migrations did not end, so that no files fit it. */
        UNFINISHED(1);

        private final int kept;

        Kind(int kept) {
            this.kept = kept;
        }
    }

    record Copy(int number, Kind kind, MigrationHistory history) {}

    List<Copy> newestFirst() throws IOException {
        var copies = new ArrayList<Copy>();
        for (var kind : Kind.values()) {
            try (var files = Files.newDirectoryStream(database.folder(), "[0-9]*." + kind)) {
                for (var file : files) {
                    int number =
                            Integer.parseInt(
                                    String.valueOf(file.getFileName()).replaceFirst("\\D.*", ""));
                    copies.add(new Copy(number, kind, MigrationHistory.read(file)));
                }
            }
        }
        copies.sort(Comparator.comparingInt(Copy::number).reversed());
        return copies;
    }

    /** Copies the database, and returns the number of the copy. */
    int add(Kind kind, MigrationHistory history) throws IOException, SQLException {
        var copy =
                new Copy(
                        newestFirst().stream().mapToInt(Copy::number).max().orElse(0) + 1,
                        kind,
                        history);
        database.copyTo(copy.number());
        history.write(file(copy));
        return copy.number();
    }

    /**
     * Deletes the copies beyond the limits, and those from before a migration that a newer one
     * stands for.
     */
    void prune() throws IOException, SQLException {
        pruneDraft();
        var kept = new ArrayList<Copy>();
        for (var copy : newestFirst()) {
            var newer =
                    kept.stream()
                            .filter(it -> it.kind() == copy.kind())
                            .map(Copy::history)
                            .toList();
            if (newer.size() == copy.kind().kept
                    || (copy.kind() == Kind.BEFORE && newer.contains(copy.history()))) {
                delete(copy);
            } else {
                kept.add(copy);
            }
        }
    }

    /**
     * Deletes the copies from before the migrations of a database that was given up for a copy.
     *
     * @return their numbers
     */
    List<Integer> forgetAfter(int number) throws IOException, SQLException {
        var deleted = new ArrayList<Integer>();
        for (var copy : newestFirst()) {
            if (copy.kind() == Kind.BEFORE && copy.number() > number) {
                delete(copy);
                deleted.addFirst(copy.number());
            }
        }
        return deleted;
    }

    /** The first copy of a series of edits has the rows, so the second makes room in its place. */
    private void pruneDraft() throws IOException, SQLException {
        var replaced =
                newestFirst().reversed().stream().filter(it -> it.kind() == Kind.REPLACED).toList();
        for (int i = 1; replaced.size() > Kind.REPLACED.kept && i < replaced.size() - 1; i++) {
            if (time(replaced.get(i)).isBefore(time(replaced.get(i - 1)).plus(SERIES_PAUSE))) {
                delete(replaced.get(i));
                return;
            }
        }
    }

    private Instant time(Copy copy) throws IOException {
        return Files.getLastModifiedTime(file(copy)).toInstant();
    }

    private void delete(Copy copy) throws IOException, SQLException {
        Files.delete(file(copy));
        database.deleteCopy(copy.number());
    }

    private Path file(Copy copy) {
        return database.folder().resolve(copy.number() + "." + copy.kind());
    }
}
