package io.doudou.cli;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Maven;
import io.doudou.cli.project.Project;
import io.doudou.cli.project.SystemFolder;
import io.doudou.cli.shell.Terminal;
import io.doudou.cli.table.CommittedMigrations;
import io.doudou.cli.table.MigrationFolder;
import io.doudou.data.schema.Planner;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;

/**
 * The command {@code doudou ddl migration}: writes the differences between the records and the
 * result of the earlier migrations as the next Flyway migration.
 */
@Command(
        name = "migration",
        header = "Write the difference as a migration for Flyway.",
        description = {
            "",
            "Replays the earlier migrations in a scratch database, and compares the records with",
            "the result; your tables are neither read nor changed. The file is the next version",
            "in src/main/resources/db/migration. Review it, edit it if needed, and",
            "check it in: with GDD_DB_MIGRATE=true and Flyway among the libraries, the service",
            "applies it when it starts. At the root of a system, each service gets its own.",
            "",
            "  doudou ddl migration add_price",
            ""
        })
final class Migration implements Callable<Integer> {

    private final CommandContext context;
    private final Terminal terminal;

    @Parameters(paramLabel = "NAME", description = "What it does, in a few words: add_price")
    @SuppressWarnings("NullAway.Init") // picocli sets it before it runs anything
    private String name;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it before it runs anything
    private CommandSpec spec;

    @Mixin private final DdlOptions options = new DdlOptions();

    Migration(CommandContext context) {
        this.context = context;
        this.terminal = context.terminal();
    }

    @Override
    public Integer call() throws IOException {
        var misplaced = spec.parent().commandLine().getParseResult().matchedOptions();
        if (!misplaced.isEmpty()) {
            throw Failure.usageError(
                    misplaced.getFirst().longestName()
                            + " has no effect before 'migration': write the options of a migration"
                            + " after its name");
        }
        var words = words();
        var terms = options.plannerTerms();
        try (options) {
            var projects = projects();
            new Maven(context.shell()).resolveTogether(projects, terminal);
            for (var project : projects) {
                migrate(project, words, terms);
            }
        }
        return 0;
    }

    /** At the root of a system, each service with tables. */
    private List<Project> projects() {
        if (!SystemFolder.isRoot(context.folder())) {
            return List.of(DdlOptions.project(context));
        }
        SystemSettings.restore(context);
        var all = Project.containing(context.folder()).servicesWithTables();
        if (all.isEmpty()) {
            throw new Failure(
                    "no service of the system has tables; run in its folder: doudou add data");
        }
        if (all.size() > 1 && options.hasChoicesOfOneService()) {
            throw Failure.usageError(
                    "--rename and --allow-drop are for one service; run the command in its folder");
        }
        return all;
    }

    private void migrate(Project project, String words, Planner.Terms terms) throws IOException {
        var isOneOfSeveral = SystemFolder.isRoot(context.folder());
        var tables =
                isOneOfSeveral
                        ? options.read(context, project, (_, _, all) -> all)
                        : options.tables(context, project);
        if (isOneOfSeveral) {
            terminal.line(terminal.bold(project.relativePath(project.home())));
        }
        if (tables.records().isEmpty()) {
            terminal.line("No record has @Table.");
            return;
        }
        warnOfJavaMigrations(project);
        var migrations = migrationsOf(project);
        var proposal = migrations.propose(tables, terms);
        for (var file : migrations.write(words, proposal)) {
            terminal.line(terminal.green("  wrote ") + project.relativePath(file));
        }
        var report = new DdlReport(terminal, proposal);
        report.locks();
        if (terms.allowDrop()) {
            report.drops();
        }
        report.remarks();
        if (proposal.matches()) {
            terminal.line(
                    "The earlier migrations match the records, so there is nothing to migrate.");
        }
        report.requireNoObstacles(
                proposal.steps().isEmpty()
                        ? "nothing was written"
                        : "the migration omits some tables");
    }

    /** Only warns of a removed file, because nothing here knows whether it was deployed. */
    private MigrationFolder migrationsOf(Project project) throws IOException {
        var resources = project.mainModule().resources();
        var commits = CommittedMigrations.of(project.root(), resources, context.shell());
        var migrations = new MigrationFolder(resources, context.environment(), commits.keySet());
        for (var file : migrations.removed()) {
            terminal.warning(
                    "%s was committed and is gone, so its version is skipped. A database that has run it refuses later migrations without it. If it was deployed, delete any file that this command writes, and run it again after: git restore --source %s %s"
                            .formatted(
                                    file.getFileName(),
                                    commits.get(file),
                                    Project.relativePath(context.folder(), file)));
        }
        return migrations;
    }

    private void warnOfJavaMigrations(Project project) {
        var folder = project.mainModule().sources().resolve("db/migration");
        if (Files.isDirectory(folder)) {
            terminal.warning(
                    "the Java migrations in %s are not replayed: check the result and its version"
                            .formatted(project.relativePath(folder)));
        }
    }

    private String words() {
        var description = name.strip().toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]+", "_");
        if (description.replace("_", "").isEmpty()) {
            throw new Failure(
                    "'" + name + "' is not a usable name: describe what the migration does");
        }
        return description;
    }
}
