package io.doudou.cli;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Javac;
import io.doudou.cli.project.Project;
import io.doudou.cli.table.LocalDatabases;
import io.doudou.cli.table.ProjectTables;
import io.doudou.data.DatabaseOptions;
import io.doudou.option.Settings;
import io.doudou.option.SettingsFiles;

import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Optional;
import java.util.stream.Stream;

/** The option that chooses the settings with a database, and the code that opens it. */
final class DatabaseChoice implements AutoCloseable {

    @Option(
            names = "--env",
            paramLabel = "FILE",
            description = "The settings: .env, or .env.NAME, which overrides it. Default: .env")
    private String env = ".env";

    private Optional<LocalDatabases> databases = Optional.empty();

    <T> T read(CommandContext context, Project project, DdlOptions.ProjectReader<T> reader) {
        var code = new ProjectCode(context, project, Conventions.ofTables(project));
        var settings = open(context.downTo(project.home()), project.home());
        var libraries = code.runtimeLibraries();
        try (var javac = new Javac()) {
            return code.analyze(
                    javac,
                    code.sources(),
                    (analysis, compilation) ->
                            reader.of(
                                    project,
                                    analysis,
                                    ProjectTables.of(project, compilation, settings, libraries)));
        }
    }

    /** Whether the chosen file leaves a service with the database of its development. */
    boolean changesNothing(CommandContext context) {
        var usual = Settings.load(new String[0], context.environment(), context.folder());
        var chosen = Failure.ifInvalid(() -> settings(context));
        return Stream.of(DatabaseOptions.URL, DatabaseOptions.HOST, DatabaseOptions.SCHEMA)
                .allMatch(it -> usual.get(it).equals(chosen.get(it)));
    }

    /** The settings of a service. If they name the project's own PostgreSQL, that is started. */
    Settings open(CommandContext context, Path home) {
        var settings = Failure.ifInvalid(() -> settings(context));
        databases = databases.or(() -> Optional.of(context.localDatabases()));
        var _ = databases.orElseThrow().provide(home, settings);
        return settings;
    }

    private Settings settings(CommandContext context) {
        var environment = new HashMap<>(context.environment());
        if (!env.equals(".env")) {
            environment.put(Settings.ENVIRONMENT.key(), environmentName(context));
        }
        var settings = Settings.load(new String[0], environment, context.folder());
        new SettingsFiles(context.folder())
                .warnings(settings.get(Settings.ENVIRONMENT))
                .forEach(context.terminal()::warning);
        return settings;
    }

    private String environmentName(CommandContext context) {
        if (!env.startsWith(".env.") || env.length() == ".env.".length()) {
            throw Failure.usageError(
                    "--env is '" + env + "', but must be .env or .env.NAME, as in .env.test");
        }
        if (new SettingsFiles(context.folder()).named(env).isEmpty()) {
            throw Failure.usageError(
                    "--env is '"
                            + env
                            + "', but there is no such file for "
                            + context.folder().getFileName());
        }
        return env.substring(".env.".length());
    }

    /** Stops the project's own PostgreSQL, if it was started for the command. */
    @Override
    public void close() {
        databases.ifPresent(LocalDatabases::close);
    }
}
