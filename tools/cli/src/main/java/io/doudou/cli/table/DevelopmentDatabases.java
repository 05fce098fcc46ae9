package io.doudou.cli.table;

import io.doudou.cli.cluster.Printable;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Libraries;
import io.doudou.cli.project.SystemFolder;
import io.doudou.cli.shell.Terminal;
import io.doudou.cli.upgrade.BuildDefaults;
import io.doudou.data.DatabaseAddress;
import io.doudou.data.DatabaseOptions;
import io.doudou.option.Settings;
import io.doudou.release.StricterRule;
import io.doudou.wiring.local.LocalPostgres;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Decides whether the project owns the database of a service, and when that must follow the
 * migration files. A save that changes no migration opens no connection. Not thread-safe.
 */
public final class DevelopmentDatabases {

    /** Other variables may change which files Flyway runs, and where it notes them. */
    static final Pattern FLYWAY_LAYOUT =
            Pattern.compile("FLYWAY_(?!PLACEHOLDER|BASELINE_|CONNECT_|LOCK_).*");

    private final LocalDatabases servers;
    private final Terminal terminal;
    private final Map<String, String> environment;
    private final Map<Path, Seen> seen = new HashMap<>();
    private final SavedRecords records = new SavedRecords();

    /**
     * @param changedAt of the folder, which tells of a reset by another command
     */
    private record Seen(MigrationHistory files, Path folder, long changedAt) {
        Seen(MigrationHistory files, Path folder) {
            this(files, folder, folder.toFile().lastModified());
        }
    }

    /**
     * The ways to stop a service before its database is touched.
     *
     * @param code lets its requests wait
     * @param processes is for code that has not closed the database
     */
    public record Stop(Runnable code, Runnable processes) {

        /** For a service that does not run yet. */
        public static final Stop NONE = new Stop(() -> {}, () -> {});
    }

    public DevelopmentDatabases(
            LocalDatabases servers, Terminal terminal, Map<String, String> environment) {
        this.servers = servers;
        this.terminal = terminal;
        this.environment = environment;
    }

    /** Prepares the database of a service for a start with these classes. */
    public void prepare(
            Path home, Settings settings, List<Path> classes, List<Path> jars, Stop stop) {
        var owned = owned(home, settings, jars);
        if (owned.isEmpty()) {
            return;
        }
        var rewind = rewind(home, owned.get());
        try {
            if (!Failure.ifInvalid(() -> settings.get(DatabaseOptions.MIGRATE))) {
                seen.remove(home);
                rewind.forgetAttempt();
                return;
            }
            rewind.reportEdited(classes);
            var files = MigrationHistory.ofFiles(classes);
            if (!new Seen(files, owned.get().folder()).equals(seen.get(home))) {
                stop.code().run();
                if (owned.get().isLocked()) {
                    stop.processes().run();
                }
                if (BuildDefaults.binds(StricterRule.SCHEMA_AGREEMENT, home)) {
                    rewind.noteStatements(classes);
                }
                if (rewind.agreesWith(files)) {
                    rewind.forgetAttempt();
                } else {
                    follow(home, rewind, files, obstacle(home, settings, files, jars));
                }
                seen.put(home, new Seen(files, owned.get().folder()));
            }
        } catch (IOException | SQLException | IllegalArgumentException failure) {
            terminal.warning(
                    "cannot compare or copy the database of %s: %s"
                            .formatted(rewind.service(), failure.getMessage()));
        }
    }

    /**
     * Warns of records that the migrations do not fit. It takes a while after a change of either,
     * so call it when the service has its code.
     *
     * @param output a folder among the results of the service's build
     */
    public void compareRecords(
            Path home,
            Supplier<Settings> settings,
            List<Path> classes,
            List<Path> jars,
            Path output) {
        records.compare(
                new ShippedMigrations(home, classes, jars, servers, environment, terminal),
                settings,
                output.resolve("records"));
    }

    private void follow(
            Path home, DatabaseRewind rewind, MigrationHistory files, Optional<String> obstacle)
            throws IOException, SQLException {
        if (obstacle.isPresent()) {
            rewind.forgetAttempt();
            terminal.warning(
                    "edited migrations of %s are not taken back, because %s; for an empty database: doudou db reset"
                            .formatted(rewind.service(), obstacle.get()));
        } else if (BuildDefaults.binds(StricterRule.SCHEMA_AGREEMENT, home)) {
            rewind.follow(files);
        } else {
            rewind.report(files);
        }
    }

    /** Why the files of this service may not be all that its database has to run. */
    private Optional<String> obstacle(
            Path home, Settings settings, MigrationHistory files, List<Path> jars)
            throws IOException {
        if (files.has(MigrationHistory.State.UNCLEAR)) {
            return Optional.of("one has shouldExecute");
        }
        if (haveMigrations(jars)) {
            return Optional.of("a library has migrations too");
        }
        return environment.keySet().stream()
                .filter(FLYWAY_LAYOUT.asMatchPredicate())
                .findFirst()
                .map(it -> it + " is set")
                .or(() ->
                        sharer(home, settings)
                                .map(it -> it.getFileName() + " has the same database"));
    }

    static boolean haveMigrations(List<Path> jars) throws IOException {
        try (var libraries = Libraries.loader(jars)) {
            return libraries.findResource("db/migration") != null;
        }
    }

    private Optional<Path> sharer(Path home, Settings settings) {
        var name = localName(settings);
        return SystemFolder.around(home).filter(_ -> name.isPresent()).stream()
                .flatMap(it -> it.modules().stream())
                .filter(it -> !it.equals(home) && Files.exists(it.resolve(".env")))
                .filter(it -> name.equals(localName(Settings.read(new String[0], environment, it))))
                .findFirst();
    }

    private static Optional<String> localName(Settings settings) {
        return LocalPostgres.database(settings.get(DatabaseOptions.URL).strip());
    }

    /**
     * Empties the database of a service, or gives it the content of a copy.
     *
     * @throws Failure if the project does not own it
     */
    public void reset(Path home, Settings settings, List<Path> jars, Optional<Integer> copy) {
        var database =
                owned(home, settings, jars)
                        .orElseThrow(() -> notOwned(DatabaseAddress.of(settings, home)));
        try {
            rewind(home, database).reset(copy);
        } catch (IOException | SQLException | IllegalArgumentException failure) {
            throw new Failure("cannot reset the database: " + failure.getMessage(), failure);
        }
    }

    private static Failure notOwned(DatabaseAddress address) {
        return new Failure(
                address
                        + " is not the project's own database, so nothing was changed; "
                        + (address.url().startsWith("jdbc:sqlite:")
                                ? "stop the service, and delete that file with its -wal and -shm"
                                : "drop and create it with the tools of that database"));
    }

    private DatabaseRewind rewind(Path home, OwnedDatabase database) {
        return new DatabaseRewind(
                database, Printable.of(String.valueOf(home.getFileName())), terminal);
    }

    private Optional<OwnedDatabase> owned(Path home, Settings settings, List<Path> jars) {
        return Failure.ifInvalid(() ->
                settings.get(DatabaseOptions.URL).isBlank()
                        && settings.get(DatabaseOptions.HOST).isBlank())
                ? Optional.of(new OwnedH2(home, DatabaseAddress.of(settings, home), jars))
                : servers.owned(home, settings);
    }
}
