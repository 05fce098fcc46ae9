package io.doudou.cli;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Javac.Analysis;
import io.doudou.cli.project.Project;
import io.doudou.cli.table.ProjectTables;
import io.doudou.data.schema.Planner;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Options of the commands that compare records with tables, and the code that reads the project for
 * them.
 */
final class DdlOptions implements AutoCloseable {

    @Option(
            names = "--allow-drop",
            description = "Also drop or narrow tables and columns that may hold data.")
    private boolean allowDrop;

    @Option(
            names = "--rename",
            paramLabel = "OLD:NEW",
            description = {
                "A table that has a new name, or a column:",
                "--rename t_book:book, --rename book.name:title"
            })
    private List<String> renames = List.of();

    @Mixin private final DatabaseChoice databases = new DatabaseChoice();

    /**
     * The records of the current project and its database.
     *
     * @throws Failure also when no record has a table
     */
    ProjectTables tables(CommandContext context) {
        return tables(context, project(context));
    }

    /** As above, for the {@link #project} that was read already. */
    ProjectTables tables(CommandContext context, Project project) {
        return read(
                context,
                project,
                (_, _, tables) -> {
                    tables.requireRecords();
                    return tables;
                });
    }

    /**
     * Computes a result from a compiled project; the compiler's elements are valid only during the
     * call.
     */
    @FunctionalInterface
    interface ProjectReader<T> {
        T of(Project project, Analysis analysis, ProjectTables tables);
    }

    /** Compiles the current project and passes it to {@code reader}. */
    <T> T read(CommandContext context, ProjectReader<T> reader) {
        return read(context, project(context), reader);
    }

    static Project project(CommandContext context) {
        SystemSettings.restore(context);
        return context.buildTool().project().serviceOrAll(context.folder());
    }

    boolean hasChoicesOfOneService() {
        return allowDrop || !renames.isEmpty();
    }

    <T> T read(CommandContext context, Project project, ProjectReader<T> reader) {
        return databases.read(context, project, reader);
    }

    /** Stops the project's own PostgreSQL, if it was started for the command. */
    @Override
    public void close() {
        databases.close();
    }

    /** The options as the planner takes them. */
    Planner.Terms plannerTerms() {
        var names = new HashMap<String, String>();
        for (var rename : renames) {
            var parts = rename.split(":", 2);
            if (parts.length < 2 || parts[0].isBlank() || parts[1].isBlank()) {
                throw Failure.usageError(
                        "--rename is '" + rename + "', but must be OLD:NEW, as in book.name:title");
            }
            if (names.put(parts[0].strip(), parts[1].strip()) != null) {
                throw Failure.usageError("--rename names " + parts[0].strip() + " twice");
            }
        }
        return new Planner.Terms(allowDrop, Map.copyOf(names));
    }
}
