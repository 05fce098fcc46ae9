package io.doudou.cli;

import static io.doudou.cli.DdlReport.indented;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Javac.Analysis;
import io.doudou.cli.project.Project;
import io.doudou.cli.shell.Terminal;
import io.doudou.cli.table.ProjectTables;
import io.doudou.data.schema.Step;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Compares the records of a project with the tables of its database, prints the statements that
 * update the tables, and executes them with {@code --apply}.
 */
@Command(
        name = "ddl",
        header = "Update the database schema from Java records, or the reverse.",
        synopsisSubcommandLabel = "[COMMAND]",
        description = {
            "",
            "Compares the records that have @Table with the tables of the database that the .env",
            "file names, and prints the differences and their SQL. Nothing changes without",
            "--apply, and no table or column with data is dropped without --allow-drop.",
            "",
            "  doudou ddl                       show what would be done",
            "  doudou ddl --apply               do it",
            "  doudou ddl --rename book.name:title --apply",
            "  doudou ddl migration add_price   write it as a migration for Flyway",
            "  doudou ddl --reverse --pre biz_  write records from tables",
            ""
        })
final class Ddl implements Callable<Integer> {

    private final CommandContext context;
    private final Terminal terminal;

    @Option(names = "--apply", description = "Execute the statements.")
    private boolean apply;

    @Option(
            names = {"-r", "--reverse"},
            description = "Write records from the existing tables.")
    private boolean reverse;

    @Option(
            names = "--pre",
            paramLabel = "PREFIX",
            description = "With --reverse: read only tables with this prefix, such as biz_")
    private String prefix = "";

    @Option(
            names = "--table",
            paramLabel = "NAME",
            split = ",",
            description = "With --reverse: read only these tables, such as owners,pets")
    private List<String> selected = new ArrayList<>();

    @Option(
            names = "--domain",
            paramLabel = "PACKAGE",
            description =
                    "With --reverse: the package of new records. A name without a dot is ignored"
                            + " if records exist. Default: domain")
    private String domain = "domain";

    @Option(
            names = {"-d", "--dao"},
            description = "Ignored (go-doudou's flag): the compiler generates the DAOs.")
    private boolean dao;

    @Option(names = "--df", paramLabel = "NAME", hidden = true)
    private String daoFolder = "";

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it before it runs anything
    private CommandSpec spec;

    @Mixin private final DdlOptions options = new DdlOptions();

    Ddl(CommandContext context) {
        this.context = context;
        this.terminal = context.terminal();
    }

    @Override
    public Integer call() {
        try (options) {
            return run();
        }
    }

    private int run() {
        if (dao || !daoFolder.isEmpty()) {
            terminal.line("The compiler writes the data access objects now: BookDao beside Book.");
        }
        if (reverse) {
            refuse("with --reverse", "--apply", "--allow-drop", "--rename");
            return options.read(context, this::reverse);
        }
        checkFlagsOfReverse();
        var terms = options.plannerTerms();
        var tables = options.tables(context);
        var proposal = tables.propose(terms);
        var report = new DdlReport(terminal, proposal);
        terminal.line(terminal.dim(tables.address().toString()));
        report.steps();
        report.remarks();
        if (proposal.matches()) {
            terminal.line("The tables match the records.");
        }
        if (apply) {
            tables.withConnection(connection -> apply(connection, proposal.steps()));
        } else if (!proposal.steps().isEmpty()) {
            terminal.blank();
            terminal.line("Nothing was changed yet: doudou ddl --apply");
        }
        report.requireNoObstacles(
                proposal.steps().isEmpty()
                        ? "nothing was changed"
                        : "some tables stay as they are");
        return 0;
    }

    /** go-doudou also takes a prefix and a folder when it creates tables. */
    private void checkFlagsOfReverse() {
        refuse("without --reverse", "--table");
        refuse("without --reverse; put the prefix into each record's @Table(name = ...)", "--pre");
        if (spec.commandLine().getParseResult().hasMatchedOption("--domain")) {
            terminal.line("--domain is not needed: the records with @Table of all packages count.");
        }
    }

    private void refuse(String when, String... flags) {
        for (var flag : flags) {
            if (spec.commandLine().getParseResult().hasMatchedOption(flag)) {
                throw Failure.usageError(flag + " has no effect " + when);
            }
        }
    }

    private int reverse(Project project, Analysis analysis, ProjectTables tables) {
        new Reverse(terminal, project, tables, prefix, domain).only(selected).write(analysis);
        return 0;
    }

    private Void apply(Connection connection, List<Step> steps) {
        var done = new ArrayList<String>();
        for (var step : steps) {
            apply(connection, step, done);
            done.add(step.change().words());
        }
        if (!done.isEmpty()) {
            terminal.blank();
            terminal.done(done.size() == 1 ? "1 change" : done.size() + " changes");
        }
        return null;
    }

    private static void apply(Connection connection, Step step, List<String> done) {
        var running = new AtomicReference<>("");
        try {
            step.apply(connection, running::set);
        } catch (SQLException refused) {
            var head = "cannot " + step.change().words() + ": " + ProjectTables.reason(refused);
            throw new Failure(
                    String.join(
                            "\n",
                            head,
                            indented(String.valueOf(running.get())),
                            appliedSummary(done)),
                    refused);
        }
    }

    private static String appliedSummary(List<String> done) {
        return done.isEmpty()
                ? "No change was completed."
                : "These changes were applied; run it again for the rest:\n"
                        + indented(String.join("\n", done));
    }
}
