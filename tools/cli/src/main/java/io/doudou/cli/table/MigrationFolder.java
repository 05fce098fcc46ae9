package io.doudou.cli.table;

import static java.util.stream.Collectors.joining;

import io.doudou.cli.project.Failure;
import io.doudou.data.Dialect;
import io.doudou.data.RequiredColumns;
import io.doudou.data.schema.Catalog;
import io.doudou.data.schema.Planner;
import io.doudou.data.schema.Proposal;
import io.doudou.data.schema.RecordDescription;
import io.doudou.data.schema.Step;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The Flyway migrations of a project: plans the next one from their result, and writes it.
 *
 * @param resources the folder that contains {@code db/migration}
 * @param environment has the values of placeholders, as for Flyway
 * @param committed the files of {@link CommittedMigrations}, whose versions are taken
 */
public record MigrationFolder(
        Path resources, Map<String, String> environment, Set<Path> committed) {

    /** Creates the tables that are older than the first migration; Flyway does not read it. */
    static final String BASELINE = "db/baseline.sql";

    private static final Pattern VERSIONED =
            Pattern.compile("V(\\d+(?:[._]\\d+)*)(__.*)?\\.(?i:sql)");
    private static final Pattern VERSION = Pattern.compile("(?i)^(?:v[_.-]*)?(\\d+(?:[._]\\d+)*)");
    private static final Pattern REPEATABLE = Pattern.compile("R__.*\\.(?i:sql)");
    private static final Pattern MEANT_AS_MIGRATION =
            Pattern.compile("(?i)(v[_.-]*\\d|r\\d*_|\\d).*\\.sql");

    public MigrationFolder(Path resources, Map<String, String> environment) {
        this(resources, environment, Set.of());
    }

    /** Replays the migrations in a scratch database, and compares that with the records. */
    public Proposal propose(ProjectTables tables, Planner.Terms terms) throws IOException {
        refuseMisnamed();
        var scripts = scripts();
        return new ScratchDatabase(tables)
                .use(scratch -> {
                    replay(scripts, scratch);
                    var catalog = Catalog.of(scratch);
                    var uncopied = uncopied(scripts, scratch, catalog.dialect());
                    var proposal =
                            new Planner(catalog, terms)
                                    .tryMigration(tables.records(), step -> tryOut(step, scratch));
                    return new TimeNotes(
                                    catalog.dialect(), scripts.stream().map(Script::text).toList())
                            .addTo(
                                    withWarnings(proposal, uncopied),
                                    tables.records(),
                                    terms.allowDrop());
                });
    }

    private static Proposal withWarnings(Proposal proposal, List<String> more) {
        return new Proposal(
                proposal.steps(),
                proposal.left(),
                proposal.obstacles(),
                Stream.concat(proposal.warnings().stream(), more.stream()).toList(),
                proposal.kept());
    }

    /** A warning for each column whose copy into a new table was never written. */
    private static List<String> uncopied(List<Script> scripts, Connection replayed, Dialect dialect)
            throws SQLException {
        var texts = scripts.stream().map(Script::text).toList();
        var warnings = new ArrayList<String>();
        for (var script : scripts) {
            for (var copy : PendingCopy.in(script.text()).toList()) {
                if (copy.isOpen(texts, replayed, dialect)) {
                    warnings.add(copy.warning(script.name()));
                }
            }
        }
        return warnings;
    }

    /**
     * Where the result of the migrations differs from the records.
     *
     * @param missing the tables and columns that no migration creates
     * @param unfit the columns that cannot hold the values of their record
     * @param doubtful the differences that may be intended
     * @param uncopied a sentence for each {@link PendingCopy} that is still open
     */
    record Differences(
            List<String> missing,
            List<String> unfit,
            List<String> doubtful,
            List<String> uncopied) {}

    Differences differences(ProjectTables tables) throws IOException {
        var scripts = scripts();
        var found =
                new Differences(
                        new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        return new ScratchDatabase(tables)
                .use(scratch -> {
                    replay(scripts, scratch);
                    for (var table : tables.records()) {
                        compare(table, scratch, isGenerated(table, scripts), found);
                    }
                    found.uncopied()
                            .addAll(uncopied(scripts, scratch, Catalog.of(scratch).dialect()));
                    return found;
                });
    }

    /** By the comment with which {@link #write} begins each step. */
    private static boolean isGenerated(RecordDescription table, List<Script> scripts) {
        var comment = "-- create the table " + table.name();
        return scripts.stream()
                .flatMap(it -> it.text().replace("\uFEFF", "").lines())
                .anyMatch(comment::equals);
    }

    private static void compare(
            RecordDescription table, Connection scratch, boolean isGenerated, Differences found)
            throws SQLException {
        var catalog = Catalog.of(scratch);
        var names = table.columns().stream().map(RecordDescription.Column::name).toList();
        found.missing()
                .addAll(
                        new RequiredColumns(table.name(), names)
                                .missingIn(scratch, catalog.dialect()));
        try {
            var columns =
                    new Planner(catalog, new Planner.Terms(false, Map.of()))
                            .compareColumns(table, isGenerated);
            found.unfit().addAll(columns.obstacles());
            found.doubtful().addAll(columns.warnings());
        } catch (SQLException refused) {
            found.doubtful()
                    .add(
                            "the types of %s cannot be compared: %s"
                                    .formatted(table.name(), ProjectTables.reason(refused)));
        }
    }

    private record Script(String name, String text) {}

    private List<Script> scripts() throws IOException {
        var scripts = new ArrayList<Script>();
        for (var file : inOrder()) {
            scripts.add(
                    new Script(
                            name(file),
                            new String(Files.readAllBytes(file), StandardCharsets.UTF_8)));
        }
        return scripts;
    }

    private void replay(List<Script> scripts, Connection scratch) throws SQLException {
        var replay = new Replay(scratch);
        var placeholders = new Placeholders(scratch, environment);
        for (var script : scripts) {
            replay.run(script.name(), placeholders.replace(script.name(), script.text()));
        }
    }

    private static void tryOut(Step step, Connection scratch) {
        try {
            step.apply(scratch, _ -> {});
        } catch (SQLException refused) {
            throw new Failure(
                    "nothing was written, because the database refuses to %s: %s"
                            .formatted(step.change().words(), ProjectTables.reason(refused)),
                    refused);
        }
    }

    /** A file with the version of a migration belongs to it, as does a script that undoes it. */
    private void refuseMisnamed() throws IOException {
        var versions = files(VERSIONED).stream().map(file -> List.of(version(file))).toList();
        var misnamed =
                files(MEANT_AS_MIGRATION).stream()
                        .filter(file -> !versions.contains(List.of(version(file))))
                        .map(MigrationFolder::name)
                        .filter(
                                VERSIONED
                                        .asMatchPredicate()
                                        .or(REPEATABLE.asMatchPredicate())
                                        .negate())
                        .sorted()
                        .toList();
        if (!misnamed.isEmpty()) {
            throw new Failure(
                    "Flyway would never run %s: move a script for manual use to another folder; name a migration like V2__add_price.sql or R__views.sql, with two underscores"
                            .formatted(String.join(", ", misnamed)));
        }
    }

    /**
     * Writes the steps as the next version. Those that must run outside a transaction get a version
     * of their own, with the file that tells Flyway so. The first ends with a comment for each
     * {@link PendingCopy}.
     *
     * @return the new files
     */
    public List<Path> write(String name, Proposal proposal) throws IOException {
        var steps = proposal.steps();
        var comments =
                PendingCopy.among(proposal.warnings()).stream()
                        .map(it -> "\n" + it.comment())
                        .collect(joining());
        var written = new ArrayList<Path>();
        for (boolean online : List.of(false, true)) {
            var part = steps.stream().filter(step -> step.online() == online).toList();
            if (!part.isEmpty()) {
                var suffix = written.isEmpty() ? "" : "_online";
                written.addAll(
                        writeFile(
                                "V%s__%s%s.sql".formatted(nextVersion(), name, suffix),
                                part.stream().map(MigrationFolder::sql).collect(joining("\n"))
                                        + (written.isEmpty() ? comments : ""),
                                online));
            }
        }
        return written;
    }

    private List<Path> writeFile(String name, String sql, boolean online) throws IOException {
        var settings =
                (online ? "executeInTransaction=false\n" : "")
                        + (sql.contains("${") ? "placeholderReplacement=false\n" : "");
        var file = Files.writeString(Files.createDirectories(folder()).resolve(name), sql);
        return settings.isEmpty()
                ? List.of(file)
                : List.of(file, Files.writeString(folder().resolve(name + ".conf"), settings));
    }

    private static String sql(Step step) {
        var comment =
                step.change().words()
                        + (step.warning().isEmpty() ? "" : "\nwarning: " + step.warning());
        return Stream.concat(
                        comment.lines().map(line -> "-- " + line + "\n"),
                        step.change().sql().stream().map(sql -> sql + ";\n"))
                .collect(joining());
    }

    /** Versions may have any length: many projects use timestamps. */
    private BigInteger nextVersion() throws IOException {
        return removed().stream()
                .map(file -> version(file)[0])
                .reduce(lastVersion(), BigInteger::max)
                .add(BigInteger.ONE);
    }

    /** The committed migrations that are gone, and whose versions would come next. */
    public List<Path> removed() throws IOException {
        var last = lastVersion();
        return committed.stream()
                .filter(file -> VERSIONED.matcher(name(file)).matches())
                .filter(file -> version(file)[0].compareTo(last) > 0)
                .sorted()
                .toList();
    }

    private BigInteger lastVersion() throws IOException {
        return files(VERSIONED).stream()
                .map(file -> version(file)[0])
                .reduce(baselineVersion(), BigInteger::max);
    }

    /** Flyway takes the migrations up to this version for done on a database that has tables. */
    private BigInteger baselineVersion() {
        if (!Files.exists(resources.resolve(BASELINE))) {
            return BigInteger.ZERO;
        }
        var major =
                environment
                        .getOrDefault("FLYWAY_BASELINE_VERSION", "")
                        .strip()
                        .replaceFirst("(?s)\\D.*", "");
        return new BigInteger("0" + major).max(BigInteger.ONE);
    }

    /** As Flyway applies them to an empty database. */
    private List<Path> inOrder() throws IOException {
        var all = new ArrayList<Path>();
        Stream.of(resources.resolve(BASELINE)).filter(Files::exists).forEach(all::add);
        files(VERSIONED).stream()
                .sorted(Comparator.comparing(MigrationFolder::version, Arrays::compare))
                .forEach(all::add);
        files(REPEATABLE).stream()
                .sorted(Comparator.comparing(MigrationFolder::name))
                .forEach(all::add);
        return all;
    }

    private List<Path> files(Pattern names) throws IOException {
        if (!Files.isDirectory(folder())) {
            return List.of();
        }
        try (var files = Files.walk(folder())) {
            return files.filter(file -> names.matcher(name(file)).matches()).toList();
        }
    }

    private Path folder() {
        return resources.resolve("db/migration");
    }

    private static BigInteger[] version(Path file) {
        return VERSION.matcher(name(file))
                .results()
                .flatMap(version -> Stream.of(version.group(1).split("[._]")))
                .map(BigInteger::new)
                .toArray(BigInteger[]::new);
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }
}
