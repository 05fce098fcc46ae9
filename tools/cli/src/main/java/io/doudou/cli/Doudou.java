package io.doudou.cli;

import io.doudou.cli.project.BuildTool;
import io.doudou.cli.project.Failure;
import io.doudou.cli.shell.Shell.MissingProgram;
import io.doudou.cli.shell.Terminal;
import io.doudou.cli.upgrade.VersionNotice;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.UnmatchedArgumentException;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Set;

/**
 * The main class of the program {@code doudou}: parses the command line, runs the command, and
 * prints failures.
 */
@Command(
        name = "doudou",
        versionProvider = Version.Provider.class,
        header = "From a plain Java interface to a running, documented service.",
        synopsisSubcommandLabel = "[COMMAND]",
        description = {
            "",
            "@|bold Start here|@",
            "  doudou demo                  see it work: a project, a service, a call",
            "  doudou run Hello.java        run a single-file service",
            "  doudou svc init user-service create a project",
            "  cd user-service",
            "  doudou run                   start its services, and reload on every save",
            "",
            "  doudou                       run a seed node: an address that a cluster can join",
            ""
        },
        footerHeading = "%nExit codes%n",
        footer = {
            "  0  done",
            "  1  failed; --verbose adds the stack trace to the message",
            "  2  the command line is not valid",
            "  3  a tool is missing: JDK 25, Maven or kubectl"
        },
        optionListHeading = "Options%n",
        commandListHeading = "%nCommands%n")
public final class Doudou implements Runnable {

    /** The commands that build or change the project of the current folder. */
    private static final Set<Class<?>> ON_PROJECT =
            Set.of(
                    Add.class,
                    CopyRows.class,
                    Crud.class,
                    Ddl.class,
                    Http.class,
                    Migration.class,
                    OpenApiClientCommand.class,
                    Pack.class,
                    Proto.class,
                    Push.class,
                    Render.class,
                    Run.class,
                    SettingsCommand.class,
                    Update.class);

    private final CommandContext context;
    private final Terminal terminal;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help.")
    @SuppressWarnings("UnusedVariable") // picocli acts on it
    private boolean help;

    @Option(
            names = {"-v", "--version"},
            versionHelp = true,
            description = "Show the version.")
    @SuppressWarnings("UnusedVariable") // picocli acts on it
    private boolean version;

    @Option(
            names = "--verbose",
            scope = ScopeType.INHERIT,
            description = "Show the stack trace of a failure.")
    private boolean verbose;

    private Doudou(CommandContext context) {
        this.context = context;
        this.terminal = context.terminal();
    }

    /** Runs one command and ends the process with its status. */
    public static void main(String[] arguments) {
        System.exit(run(CommandContext.system(), arguments));
    }

    /**
     * Runs one command.
     *
     * @return the exit status
     */
    static int run(CommandContext context, String... arguments) {
        var typed = GoCommandLine.of(context.folder(), List.of(arguments));
        return execute(context.in(typed.folder()), typed.arguments().toArray(String[]::new));
    }

    private static int execute(CommandContext context, String... arguments) {
        var terminal = context.terminal();
        var root = new Doudou(context);
        var colours =
                CommandLine.Help.defaultColorScheme(terminal.isInteractive() ? Ansi.ON : Ansi.OFF);
        return commands(root, context)
                .setOut(terminal.out())
                .setErr(terminal.err())
                .setColorScheme(colours)
                .setUsageHelpAutoWidth(false)
                .setUsageHelpWidth(100)
                .setExecutionStrategy(root::execute)
                .setParameterExceptionHandler((misuse, args) -> misused(terminal, misuse))
                .setExecutionExceptionHandler((exception, _, _) -> root.failed(exception))
                .execute(arguments);
    }

    private static CommandLine commands(Doudou root, CommandContext context) {
        var http =
                new CommandLine(new Http(context)).addSubcommand(new OpenApiClientCommand(context));
        var run = new CommandLine(new Run(context)).setUnmatchedOptionsArePositionalParams(true);
        var runFile =
                new CommandLine(new RunFile(context)).setUnmatchedOptionsArePositionalParams(true);
        var svc =
                new CommandLine(new Svc())
                        .addSubcommand(new Init(context))
                        .addSubcommand(new Update(context))
                        .addSubcommand(http)
                        .addSubcommand(new Crud(context))
                        .addSubcommand(new Proto(context))
                        .addSubcommand(new ContractCommand(context))
                        .addSubcommand(new SystemDocument(context))
                        .addSubcommand(run)
                        .addSubcommand(new Pack(context))
                        .addSubcommand(new SettingsCommand(context))
                        .addSubcommand(new Push(context))
                        .addSubcommand(new Render(context))
                        .addSubcommand(new CanDeploy(context))
                        .addSubcommand(new Deploy(context))
                        .addSubcommand(new SecretsCommand(context))
                        .addSubcommand(new Status(context))
                        .addSubcommand(new Logs(context))
                        .addSubcommand(new Monitoring(context))
                        .addSubcommand(new Shutdown(context));
        var cluster =
                new CommandLine(new Cluster())
                        .addSubcommand(new Members(context))
                        .addSubcommand(new Ping(context))
                        .addSubcommand(new Watch(context));
        var ddl =
                new CommandLine(new Ddl(context))
                        .addSubcommand(new Migration(context))
                        .addSubcommand(new CopyRows(context));
        var node = new NodeOptions();
        var events =
                new CommandLine(new Events(context, node))
                        .addSubcommand(new DeadLetterCommands.Listing(context, node))
                        .addSubcommand(new DeadLetterCommands.Show(context, node))
                        .addSubcommand(new DeadLetterCommands.Replay(context, node))
                        .addSubcommand(new DeadLetterCommands.Delete(context, node))
                        .addSubcommand(new DeadLetterCommands.Forget(context, node))
                        .addSubcommand(new DeadLetterCommands.Adopt(context, node));
        return new CommandLine(root)
                .addSubcommand(runFile)
                .addSubcommand(svc)
                .addSubcommand(
                        new CommandLine(new GatewayCommand(context))
                                .setUnmatchedOptionsArePositionalParams(true))
                .addSubcommand(new Add(context))
                .addSubcommand(new Upgrade(context))
                .addSubcommand(cluster)
                .addSubcommand(events)
                .addSubcommand(new Trace(context))
                .addSubcommand(new Threads(context))
                .addSubcommand(new Profile(context))
                .addSubcommand(ddl)
                .addSubcommand(new CommandLine(new Db(context)).addSubcommand(new DbReset(context)))
                .addSubcommand(new Name(context))
                .addSubcommand(new Demo(context))
                .addSubcommand(new Completion(context))
                .addSubcommand(new InstallLibraries(context))
                .addSubcommand(new Version(context));
    }

    private int execute(ParseResult parsed) {
        var commands = parsed.asCommandLineList();
        if (ON_PROJECT.contains(commands.getLast().getCommand().getClass())
                && commands.stream().noneMatch(CommandLine::isUsageHelpRequested)
                && BuildTool.isBuild(context.folder())) {
            VersionNotice.print(context.folder(), Version.number(), terminal);
        }
        return new CommandLine.RunLast().execute(parsed);
    }

    @Override
    public void run() {
        new SeedNode(context).run();
    }

    private static int misused(Terminal terminal, ParameterException misuse) {
        var command = misuse.getCommandLine();
        terminal.failure(message(misuse));
        UnmatchedArgumentException.printSuggestions(misuse, terminal.err());
        terminal.detail("Try '" + command.getCommandSpec().qualifiedName() + " --help'.");
        return Failure.USAGE_ERROR;
    }

    private static String message(ParameterException misuse) {
        if (!(misuse instanceof UnmatchedArgumentException unmatched)) {
            return String.valueOf(misuse.getMessage());
        }
        var word = unmatched.getUnmatched().getFirst();
        if (word.startsWith("-")) {
            return "there is no option '" + word + "'";
        }
        return misuse.getCommandLine().getSubcommands().isEmpty()
                ? "'" + word + "' is an unexpected argument"
                : "there is no command '" + word + "'";
    }

    private int failed(Exception exception) {
        var status =
                switch (exception) {
                    case Failure failure -> {
                        failure.print(terminal);
                        yield failure.status();
                    }
                    case MissingProgram missing -> {
                        terminal.failure(String.valueOf(missing.getMessage()));
                        yield Failure.TOOL_MISSING;
                    }
                    default -> {
                        terminal.failure(exception + (verbose ? "" : " (--verbose shows where)"));
                        yield Failure.FAILED;
                    }
                };
        if (verbose) {
            terminal.detail(trace(exception));
        }
        return status;
    }

    private static String trace(Throwable exception) {
        var text = new StringWriter();
        exception.printStackTrace(new PrintWriter(text));
        return text.toString();
    }
}
