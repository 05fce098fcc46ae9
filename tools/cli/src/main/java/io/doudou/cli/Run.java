package io.doudou.cli;

import io.doudou.cli.run.SingleService;
import io.doudou.cli.shell.Terminal;
import io.doudou.cli.table.DevelopmentDatabases;
import io.doudou.option.Settings;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.util.List;
import java.util.concurrent.Callable;

/** The command {@code doudou svc run}: rebuilds outdated classes and starts the service. */
@Command(
        name = "run",
        header = "Build and start the service.",
        description = {
            "",
            "Settings come from --option value, the environment and .env, in this order.",
            "",
            "  doudou svc run",
            "  doudou svc run -w            rebuild and replace the code on every change",
            "  doudou svc run -w --debug    also open a debugger port; timeouts wait for"
                    + " breakpoints",
            "  doudou svc run --port 6061",
            "",
            "Ctrl-C stops it: it deregisters and finishes the requests in progress.",
            ""
        })
final class Run implements Callable<Integer> {

    private static final String DEBUG = "--debug";

    private final CommandContext context;
    private final Terminal terminal;

    @Option(
            names = {"-w", "--watch"},
            description = {
                "Rebuild when a source is created, changed or removed. While it does not compile,"
                        + " the old code serves; requests in between wait for the new code."
            })
    private boolean watch;

    @Parameters(
            paramLabel = "ARGUMENT",
            description = "Settings of the service, such as --port 6061.")
    private List<String> arguments = List.of();

    @Spec private CommandSpec command = CommandSpec.create();

    Run(CommandContext context) {
        this.context = context;
        this.terminal = context.terminal();
    }

    @Override
    public Integer call() throws Exception {
        ShippedProfile.check(context, arguments);
        SystemSettings.restore(context);
        if (watch) {
            return watch();
        }
        var service = new ServiceBuild(context).run();
        try (var databases = context.localDatabases()) {
            var home = service.project().home();
            var settings =
                    Settings.read(arguments.toArray(String[]::new), context.environment(), home);
            new DevelopmentDatabases(databases, terminal, context.environment())
                    .prepare(
                            home,
                            settings,
                            service.ownClasses(),
                            service.jars(),
                            DevelopmentDatabases.Stop.NONE);
            var process = context.shell().start(service.program(arguments));
            return ShutdownHook.await(process, databases::close);
        }
    }

    private int watch() {
        try (var _ = ShutdownHook.ofThisThread()) {
            new SingleService(
                            context.shell(),
                            terminal,
                            arguments,
                            wantsDebugger(),
                            context.environment())
                    .run(context.folder(), Version.number());
        } catch (InterruptedException stopped) {
            terminal.line(terminal.dim("doudou: stopped"));
        }
        return 0;
    }

    /**
     * With a value or after {@code --}, as without {@code -w}, the flag is the service's own
     * setting.
     */
    private boolean wantsDebugger() {
        var typed = command.commandLine().getParseResult().expandedArgs();
        int next = arguments.indexOf(DEBUG) + 1;
        return typed.stream().takeWhile(word -> !word.equals("--")).anyMatch(DEBUG::equals)
                && (next == arguments.size() || arguments.get(next).startsWith("-"));
    }
}
