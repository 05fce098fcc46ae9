package io.doudou.cli.table;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Module;
import io.doudou.cli.project.Project;
import io.doudou.cli.project.Service;
import io.doudou.cli.shell.Terminal;
import io.doudou.cli.table.MigrationFolder.Differences;
import io.doudou.cli.upgrade.BuildDefaults;
import io.doudou.data.DatabaseAddress;
import io.doudou.data.DatabaseOptions;
import io.doudou.data.schema.RecordDescription;
import io.doudou.option.Settings;
import io.doudou.option.SettingsFiles;
import io.doudou.release.StricterRule;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that the migrations of a built service create the tables and columns of its records. They
 * are replayed in a scratch database of the development settings, never on another machine.
 *
 * @param classes the folders of the project's classes, first that of the service's module
 */
public record ShippedMigrations(
        Path home,
        List<Path> classes,
        List<Path> jars,
        LocalDatabases servers,
        Map<String, String> environment,
        Terminal terminal) {

    private static final String REMEDY = "; run: doudou ddl migration NAME";

    private static final Pattern ON_THIS_MACHINE =
            Pattern.compile(
                    "jdbc:(h2|sqlite):.*|jdbc:\\w+://(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d+)?/.*");

    /** In a class file: a call of Tables.update, or one that opens a further database. */
    private static final Pattern OTHER_TABLES =
            Pattern.compile(
                    "io/doudou/data/schema/Tables|(String|DataSource);\\)Lio/doudou/data/Database;");

    /**
     * No database would run such a statement: wrong syntax, an unknown column, or a second table or
     * column of one name. An unknown table may be older than the migrations.
     */
    private static final Set<String> INVALID =
            Set.of("42601", "42000", "42001", "42703", "42S22", "42701", "42S21", "42P07", "42S01");

    /** The same for SQLite, which has no states, and for the unknown types of H2. */
    private static final Pattern INVALID_TEXT =
            Pattern.compile(
                    "SQLITE_ERROR.*(syntax error|incomplete input|unrecognized token|no such"
                            + " column|duplicate column)|^Unknown data type");

    public ShippedMigrations(
            Service service,
            LocalDatabases servers,
            Map<String, String> environment,
            Terminal terminal) {
        this(
                service.project().home(),
                service.ownClasses(),
                service.jars(),
                servers,
                environment,
                terminal);
    }

    /**
     * Only warns where the tables may come from somewhere else.
     *
     * @throws Failure if a column is missing or unfit, or a migration is no valid SQL
     */
    public void check() {
        try {
            var settings = developmentSettings();
            boolean migrates = Failure.ifInvalid(() -> settings.get(DatabaseOptions.MIGRATE));
            var code = code();
            if (folders().isEmpty() && !DevelopmentDatabases.haveMigrations(jars)) {
                withoutMigrations(settings, code).ifPresent(this::refuse);
                return;
            }
            if (!migrates && folders().isEmpty()) {
                return;
            }
            var problem = problem(settings, records(code));
            problem.ifPresent(
                    migrates && areOnlySourceOfTables(code) ? this::refuse : terminal::warning);
        } catch (IOException broken) {
            throw new Failure("cannot read the migrations and records: " + broken, broken);
        }
    }

    private void refuse(String problem) {
        if (BuildDefaults.binds(StricterRule.SCHEMA_AGREEMENT, home)) {
            throw new Failure(problem);
        }
        terminal.warning(problem);
    }

    /** What is wrong if the service has no migration at all. */
    private Optional<String> withoutMigrations(Settings settings, Map<Path, String> code)
            throws IOException {
        var tables = records(code).stream().map(RecordDescription::name).sorted().toList();
        var key = DatabaseOptions.MIGRATE.key();
        if (tables.isEmpty() || environment.containsKey("FLYWAY_LOCATIONS")) {
            return Optional.empty();
        }
        if (settings.get(DatabaseOptions.MIGRATE)) {
            return Optional.of(
                    "%s has no migration, so with %s=true it would not start%s"
                            .formatted(home.getFileName(), key, REMEDY));
        }
        if (settings.text(key).isPresent() || !areOnlySourceOfTables(code)) {
            return Optional.empty();
        }
        return Optional.of(
                "no migration of %s creates %s; run: doudou add flyway, and: doudou ddl migration NAME; if another tool makes the tables, write %s=false into .env and .env.example"
                        .formatted(home.getFileName(), String.join(", ", tables), key));
    }

    /**
     * The warnings for a run with these settings. The service itself reports a failed migration.
     */
    List<String> warnings(Settings settings) throws IOException {
        var code = code();
        var records = records(code);
        if (records.isEmpty() || !areOnlySourceOfTables(code)) {
            return List.of();
        }
        var found = differences(settings, records);
        return Stream.concat(fault(found).stream(), doubts(found)).toList();
    }

    private List<Path> folders() {
        return classes.stream()
                .filter(it -> Files.isDirectory(it.resolve("db/migration")))
                .toList();
    }

    /** Without the environment and its profile, which name production while a release is made. */
    private Settings developmentSettings() {
        var example = home.resolve(".env.example");
        boolean isClone = !Files.exists(home.resolve(".env")) && Files.exists(example);
        return Settings.read(
                new String[0], isClone ? SettingsFiles.variables(example) : Map.of(), home);
    }

    private Optional<String> problem(Settings settings, List<RecordDescription> records)
            throws IOException {
        if (records.isEmpty()) {
            return Optional.empty();
        }
        try {
            var found = differences(settings, records);
            doubts(found).forEach(terminal::warning);
            return fault(found);
        } catch (Failure failure) {
            if (isInvalidSql(failure)) {
                return Optional.of(failure.message());
            }
            terminal.warning(
                    "the migrations of %s were not compared with its records, as doudou ddl migration NAME does: %s"
                            .formatted(home.getFileName(), failure.message()));
            return Optional.empty();
        }
    }

    private Differences differences(Settings settings, List<RecordDescription> records)
            throws IOException {
        var _ = servers.provide(home, settings);
        var address = Failure.ifInvalid(() -> DatabaseAddress.of(settings, home));
        if (!ON_THIS_MACHINE.matcher(address.url()).matches()) {
            throw new Failure(address + " is on another machine");
        }
        return new MigrationFolder(
                        folders().stream().findFirst().orElse(classes.getFirst()), environment)
                .differences(new ProjectTables(records, address, jars));
    }

    private Optional<String> fault(Differences found) {
        var parts = new ArrayList<String>();
        if (!found.missing().isEmpty()) {
            parts.add(
                    "no migration of %s creates %s"
                            .formatted(home.getFileName(), String.join(", ", found.missing())));
        }
        if (!found.unfit().isEmpty()) {
            parts.add(afterMigrations(found.unfit()));
        }
        return parts.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", parts) + REMEDY);
    }

    private Stream<String> doubts(Differences found) {
        return Stream.concat(doubt(found).stream(), found.uncopied().stream());
    }

    private Optional<String> doubt(Differences found) {
        return found.doubtful().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        afterMigrations(found.doubtful())
                                + "; unless that is intended, run: doudou ddl migration NAME");
    }

    private String afterMigrations(List<String> findings) {
        return "after the migrations of %s, %s"
                .formatted(home.getFileName(), String.join("; ", findings));
    }

    private static boolean isInvalidSql(Failure failure) {
        return failure.getCause() instanceof SQLException refused
                && (INVALID.contains(String.valueOf(refused.getSQLState()))
                        || INVALID_TEXT.matcher(String.valueOf(refused.getMessage())).find())
                && failure.message().startsWith(Replay.FAILURE)
                && !failure.message().contains("${");
    }

    private boolean areOnlySourceOfTables(Map<Path, String> code) throws IOException {
        return folders().size() <= 1
                && !DevelopmentDatabases.haveMigrations(jars)
                && code.values().stream()
                        .noneMatch(it ->
                                it.contains("org/flywaydb/") || OTHER_TABLES.matcher(it).find());
    }

    /** The records of the service's module, and those of other modules whose DAO it uses. */
    private List<RecordDescription> records(Map<Path, String> code) {
        var descriptions = new ArrayList<byte[]>();
        for (var root : classes) {
            for (var file : Module.files(root, RecordDescription.SUFFIX)) {
                var dao = Project.relativePath(root, file).replace(RecordDescription.SUFFIX, "Dao");
                if (root.equals(classes.getFirst())
                        || code.entrySet().stream()
                                .anyMatch(it ->
                                        !it.getKey().startsWith(root)
                                                && it.getValue().contains(dao))) {
                    descriptions.add(FileTree.read(file));
                }
            }
        }
        return Failure.ifInvalid(() -> RecordDescription.parseAll(descriptions));
    }

    /** The class files as text, in which the names of the types that they use can be found. */
    private Map<Path, String> code() {
        return classes.stream()
                .distinct()
                .flatMap(it -> Module.files(it, ".class").stream())
                .collect(
                        Collectors.toMap(
                                it -> it,
                                it -> new String(FileTree.read(it), StandardCharsets.ISO_8859_1)));
    }
}
