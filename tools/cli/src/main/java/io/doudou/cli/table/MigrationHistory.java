package io.doudou.cli.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.cli.project.FileTree;
import io.doudou.data.Dialect;
import io.doudou.data.RequiredColumns;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * SQL migrations, either as a database has run them or as the files of a service have them.
 *
 * <p>They are compared as Flyway validates them, but without loading it at each start of a command.
 */
record MigrationHistory(List<Entry> entries) {

    static final MigrationHistory EMPTY = new MigrationHistory(List.of());

    private static final String TABLE = "flyway_schema_history";
    private static final Pattern NAME =
            Pattern.compile("(?:V(\\d+(?:[._]\\d+)*)|R)(?:__(.*))?\\.(?i:sql)");
    private static final Pattern SWITCHED_OFF = Pattern.compile("(?m)^\\s*shouldExecute\\s*=");

    /** Flyway shortens the descriptions that are much longer. */
    private static final int DESCRIPTION_LENGTH = 150;

    enum State {
        APPLIED,
        FAILED,
        /** Stands for all versions up to its own. */
        BASELINE,
        /** The files cannot tell whether it should have run, as after a repair by hand. */
        UNCLEAR
    }

    /**
     * @param version empty for a repeatable migration, which Flyway itself runs again after an edit
     */
    record Entry(State state, String version, int checksum, String description) {

        Entry {
            version =
                    version.replace('_', '.')
                            .replaceAll("\\b0+(?=\\d)", "")
                            .replaceFirst("(\\.0)+$", "");
            checksum = version.isEmpty() ? 0 : checksum;
            description =
                    description
                            .substring(0, Math.min(description.length(), DESCRIPTION_LENGTH))
                            .replaceAll("\\s", "_");
        }

        boolean isUpTo(Entry other) {
            return !version.isEmpty()
                    && !other.version.isEmpty()
                    && Arrays.compare(numbers(), other.numbers()) <= 0;
        }

        private BigInteger[] numbers() {
            return Stream.of(version.split("\\.")).map(BigInteger::new).toArray(BigInteger[]::new);
        }

        Entry withChecksum(int other) {
            return new Entry(state, version, other, description);
        }

        String fileName() {
            return (version.isEmpty() ? "R" : "V" + version) + "__" + description + ".sql";
        }
    }

    /** Those in {@code db/migration} of these folders. */
    static MigrationHistory ofFiles(List<Path> classPath) throws IOException {
        return new MigrationHistory(List.copyOf(files(classPath).values()));
    }

    /** The same by their files. */
    static Map<Path, Entry> files(List<Path> classPath) throws IOException {
        var entries = new LinkedHashMap<Path, Entry>();
        for (var root : classPath) {
            var folder = root.resolve("db/migration");
            for (var file : Files.isDirectory(folder) ? FileTree.files(folder) : List.<Path>of()) {
                var name = NAME.matcher(String.valueOf(file.getFileName()));
                boolean isHidden = folder.relativize(file).toString().matches("(.*[/\\\\])?\\..*");
                if (name.matches() && !isHidden) {
                    entries.put(
                            file,
                            new Entry(
                                    isConditional(file) ? State.UNCLEAR : State.APPLIED,
                                    Objects.toString(name.group(1), ""),
                                    checksum(file),
                                    Objects.toString(name.group(2), "")));
                }
            }
        }
        return entries;
    }

    private static boolean isConditional(Path file) throws IOException {
        var settings = file.resolveSibling(file.getFileName() + ".conf");
        return Files.exists(settings) && SWITCHED_OFF.matcher(Files.readString(settings)).find();
    }

    /** Line breaks and a byte order mark do not count. */
    private static int checksum(Path file) throws IOException {
        var sum = new CRC32();
        new String(Files.readAllBytes(file), UTF_8)
                .lines()
                .map(line -> line.startsWith("\uFEFF") ? line.substring(1) : line)
                .forEach(line -> sum.update(line.getBytes(UTF_8)));
        return (int) sum.getValue();
    }

    /** Those that a database has run. */
    static MigrationHistory of(Connection connection, Dialect dialect) throws SQLException {
        if (!new RequiredColumns(TABLE, List.of()).missingIn(connection, dialect).isEmpty()) {
            return EMPTY;
        }
        var entries = new LinkedHashSet<Entry>();
        try (var statement = connection.createStatement();
                var rows =
                        statement.executeQuery(
                                "select type, success, version, checksum, description from "
                                        + TABLE
                                        + " where type not in ('TABLE', 'SCHEMA', 'JDBC') order by"
                                        + " installed_rank")) {
            while (rows.next()) {
                var state =
                        switch (rows.getString(1)) {
                            case "SQL" -> rows.getBoolean(2) ? State.APPLIED : State.FAILED;
                            case "BASELINE" -> State.BASELINE;
                            default -> State.UNCLEAR;
                        };
                entries.add(
                        new Entry(
                                state,
                                Objects.toString(rows.getString(3), ""),
                                rows.getInt(4),
                                rows.getString(5)));
            }
        }
        return new MigrationHistory(List.copyOf(entries));
    }

    /** Gives the migrations of these versions new checksums in a database. */
    static void setChecksums(List<Entry> migrations, Connection connection) throws SQLException {
        var checksums = new LinkedHashMap<Integer, Integer>();
        try (var statement = connection.createStatement();
                var rows =
                        statement.executeQuery(
                                "select installed_rank, version from "
                                        + TABLE
                                        + " where type = 'SQL' and version is not null")) {
            while (rows.next()) {
                var version = new Entry(State.APPLIED, rows.getString(2), 0, "").version();
                for (var migration : migrations) {
                    if (migration.version().equals(version)) {
                        checksums.put(rows.getInt(1), migration.checksum());
                    }
                }
            }
        }
        var sql = "update " + TABLE + " set checksum = ? where installed_rank = ?";
        try (var update = connection.prepareStatement(sql)) {
            for (var row : checksums.entrySet()) {
                update.setInt(1, row.getValue());
                update.setInt(2, row.getKey());
                update.executeUpdate();
            }
        }
    }

    static MigrationHistory read(Path file) throws IOException {
        return new MigrationHistory(
                Files.readAllLines(file).stream()
                        .map(line -> line.split(" ", 4))
                        .map(it ->
                                new Entry(
                                        State.valueOf(it[0]),
                                        it[1],
                                        Integer.parseInt(it[2]),
                                        it[3]))
                        .toList());
    }

    /** The file appears whole or not at all. */
    void write(Path file) throws IOException {
        var draft = file.resolveSibling("draft");
        Files.write(
                draft,
                entries.stream()
                        .map(it ->
                                it.state
                                        + " "
                                        + it.version
                                        + " "
                                        + it.checksum
                                        + " "
                                        + it.description)
                        .toList());
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    }

    boolean has(State state) {
        return entries.stream().anyMatch(it -> it.state == state);
    }

    /** The migrations of this database that keep it from becoming what the files describe. */
    List<Entry> conflictsWith(MigrationHistory files) {
        var pending = pendingOf(files);
        return entries.stream()
                .filter(it -> it.state != State.BASELINE)
                .filter(it ->
                        !files.entries.contains(it)
                                || pending.stream().anyMatch(next -> next.isUpTo(it)))
                .toList();
    }

    /** The files that this database has not run. */
    List<Entry> pendingOf(MigrationHistory files) {
        return files.entries.stream()
                .filter(file -> !entries.contains(file))
                .filter(file ->
                        entries.stream()
                                .noneMatch(it -> it.state == State.BASELINE && file.isUpTo(it)))
                .toList();
    }
}
