package io.doudou.cli;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Libraries;
import io.doudou.cli.project.Module;
import io.doudou.cli.project.Project;
import io.doudou.cli.table.ProjectTables;
import io.doudou.cli.table.RowCopy;
import io.doudou.data.DatabaseAddress;
import io.doudou.data.DatabaseOptions;
import io.doudou.data.ProjectMigrations;
import io.doudou.data.StatementRefused;
import io.doudou.data.schema.Catalog;
import io.doudou.data.schema.Planner;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

/** The command {@code doudou ddl copy}: fills the tables that a service has taken over. */
@Command(
        name = "copy",
        header = "Copy the rows of tables that came from another service.",
        description = {
            "",
            "For a service that is split from another. Creates this service's tables as its"
                    + " startup",
            "would, and fills each one that the other service's database has too. The tables must"
                    + " be",
            "empty, and get all rows or none. The other database is only read. Rows that are"
                    + " written",
            "there later are not copied, so stop those writes first.",
            "",
            "  doudou ddl copy kitchen",
            "  doudou ddl copy kitchen --env .env.prod",
            ""
        })
final class CopyRows implements Callable<Integer> {

    private static final Logger FLYWAY = Logger.getLogger("org.flywaydb");

    private final CommandContext context;

    @Parameters(paramLabel = "SERVICE", description = "The service that had the tables.")
    private String origin = "";

    @Mixin private final DatabaseChoice databases = new DatabaseChoice();

    CopyRows(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        var project = DdlOptions.project(context);
        var home = project.home().resolveSibling(origin).normalize();
        if (!Files.isRegularFile(home.resolve("pom.xml")) || home.equals(project.home())) {
            throw Failure.usageError(
                    "'%s' is not another service beside %s; run the command in the folder of the service that gets the rows"
                            .formatted(origin, project.home()));
        }
        if (databases.changesNothing(context.in(home))
                && !databases.changesNothing(context.downTo(project.home()))) {
            throw new Failure(
                    "the file of --env names no database for %s, so the rows would be those of development"
                            .formatted(origin));
        }
        try (databases) {
            var target = databases.read(context, project, (_, _, tables) -> tables);
            target.requireRecords();
            var source =
                    new ProjectTables(
                            target.records(),
                            DatabaseAddress.of(databases.open(context.in(home), home), home),
                            target.libraries());
            RowCopy.requireTwoOfAKind(source.address(), target.address());
            createTables(project, target);
            var copied =
                    source.withConnection(from ->
                            target.withConnection(to ->
                                    new RowCopy(from, to, context.terminal())
                                            .run(target.records())));
            context.terminal()
                    .done(
                            "%s, from %s to %s"
                                    .formatted(
                                            copied == 1 ? "1 row" : copied + " rows",
                                            source.address(),
                                            target.address()));
        }
        return 0;
    }

    private void createTables(Project project, ProjectTables target) {
        if (databases
                .open(context.downTo(project.home()), project.home())
                .get(DatabaseOptions.MIGRATE)) {
            migrate(project, target);
        } else {
            // Other differences are for doudou ddl.
            target.withConnection(connection -> {
                var missing =
                        target.records().stream()
                                .filter(it -> !RowCopy.hasTable(connection, it.name()))
                                .toList();
                for (var step :
                        new Planner(Catalog.of(connection), new Planner.Terms(false, Map.of()))
                                .propose(missing)
                                .steps()) {
                    step.apply(connection, _ -> {});
                }
                return missing;
            });
        }
    }

    private static void migrate(Project project, ProjectTables target) {
        var path =
                Stream.concat(
                                project.modules().stream().map(Module::resources),
                                target.libraries().stream())
                        .toList();
        FLYWAY.setLevel(Level.WARNING);
        try (var libraries = Libraries.loader(path)) {
            ProjectMigrations.apply(target.address(), libraries);
        } catch (IOException | IllegalArgumentException | StatementRefused failure) {
            throw new Failure("nothing was copied: " + failure.getMessage(), failure);
        }
    }
}
