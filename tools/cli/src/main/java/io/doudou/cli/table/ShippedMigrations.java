package io.doudou.cli.table;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Module;
import io.doudou.cli.project.Project;
import io.doudou.cli.project.Service;
import io.doudou.cli.shell.Terminal;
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

/**
 * Checks that the migrations of a built service create the tables and columns of its records. They
 * are replayed in a scratch database of the development settings, never on another machine.
 */
public record ShippedMigrations(
        Service service,
        LocalDatabases servers,
        Map<String, String> environment,
        Terminal terminal) {

    private static final Pattern ON_THIS_MACHINE =
            Pattern.compile(
                    "jdbc:(h2|sqlite):.*|jdbc:\\w+://(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d+)?/.*");

    /** In a class file: a call of Tables.update, or one that opens a further database. */
    private static final Pattern OTHER_TABLES =
            Pattern.compile(
                    "io/doudou/data/schema/Tables|(String|DataSource);\\)Lio/doudou/data/Database;");

    /** Of PostgreSQL, of MySQL and of H2. */
    private static final Set<String> SYNTAX_ERRORS = Set.of("42601", "42000", "42001");

    /**
     * Only warns where the tables may come from somewhere else.
     *
     * @throws Failure if a table or column is missing, or a migration is no valid SQL
     */
    public void check() {
        try {
            var settings = developmentSettings();
            var folders =
                    service.ownClasses().stream()
                            .filter(it -> Files.isDirectory(it.resolve("db/migration")))
                            .toList();
            boolean migrates = Failure.ifInvalid(() -> settings.get(DatabaseOptions.MIGRATE));
            if (!migrates && folders.isEmpty()) {
                return;
            }
            var code = code();
            var records = records(code);
            var problem =
                    records.isEmpty()
                            ? Optional.<String>empty()
                            : problem(
                                    settings,
                                    records,
                                    folders.isEmpty()
                                            ? service.module().classes()
                                            : folders.getFirst());
            if (problem.isPresent()
                    && migrates
                    && areOnlySourceOfTables(folders, code)
                    && BuildDefaults.binds(StricterRule.SCHEMA_AGREEMENT, home())) {
                throw new Failure(problem.get());
            }
            problem.ifPresent(terminal::warning);
        } catch (IOException broken) {
            throw new Failure("cannot read the migrations and records: " + broken, broken);
        }
    }

    /** Without the environment and its profile, which name production while a release is made. */
    private Settings developmentSettings() {
        var example = home().resolve(".env.example");
        boolean isClone = !Files.exists(home().resolve(".env")) && Files.exists(example);
        return Settings.read(
                new String[0], isClone ? SettingsFiles.variables(example) : Map.of(), home());
    }

    private Optional<String> problem(
            Settings settings, List<RecordDescription> records, Path resources) throws IOException {
        try {
            var _ = servers.provide(home(), settings);
            var address = Failure.ifInvalid(() -> DatabaseAddress.of(settings, home()));
            if (!ON_THIS_MACHINE.matcher(address.url()).matches()) {
                throw new Failure(address + " is on another machine");
            }
            var missing =
                    new MigrationFolder(resources, environment)
                            .missing(new ProjectTables(records, address, service.jars()));
            return missing.isEmpty()
                    ? Optional.empty()
                    : Optional.of(
                            "no migration of %s creates %s; run: doudou ddl migration NAME"
                                    .formatted(home().getFileName(), String.join(", ", missing)));
        } catch (Failure failure) {
            if (failure.getCause() instanceof SQLException refused
                    && SYNTAX_ERRORS.contains(String.valueOf(refused.getSQLState()))
                    && failure.message().startsWith(Replay.FAILURE)
                    && !failure.message().contains("${")) {
                return Optional.of(failure.message());
            }
            terminal.warning(
                    "the migrations of %s were not compared with its records, as doudou ddl migration NAME does: %s"
                            .formatted(home().getFileName(), failure.message()));
            return Optional.empty();
        }
    }

    private boolean areOnlySourceOfTables(List<Path> folders, Map<Path, String> code)
            throws IOException {
        return folders.size() <= 1
                && !DevelopmentDatabases.haveMigrations(service.jars())
                && code.values().stream()
                        .noneMatch(
                                it ->
                                        it.contains("org/flywaydb/")
                                                || OTHER_TABLES.matcher(it).find());
    }

    /** The records of the service's module, and those of other modules whose DAO it uses. */
    private List<RecordDescription> records(Map<Path, String> code) {
        var descriptions = new ArrayList<byte[]>();
        for (var root : service.ownClasses()) {
            for (var file : Module.files(root, RecordDescription.SUFFIX)) {
                var dao = Project.relativePath(root, file).replace(RecordDescription.SUFFIX, "Dao");
                if (root.equals(service.module().classes())
                        || code.entrySet().stream()
                                .anyMatch(
                                        it ->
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
        return service.ownClasses().stream()
                .distinct()
                .flatMap(it -> Module.files(it, ".class").stream())
                .collect(
                        Collectors.toMap(
                                it -> it,
                                it -> new String(FileTree.read(it), StandardCharsets.ISO_8859_1)));
    }

    private Path home() {
        return service.project().home();
    }
}
