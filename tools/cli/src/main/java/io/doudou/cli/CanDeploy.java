package io.doudou.cli;

import io.doudou.cli.change.Candidate;
import io.doudou.cli.change.ClusterCheck;
import io.doudou.cli.change.RevisionCheck;
import io.doudou.cli.project.Failure;
import io.doudou.cli.shell.Terminal;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * The command {@code doudou svc can-deploy}: says whom a deployment of the working tree would
 * break.
 */
@Command(
        name = "can-deploy",
        header = "Say whom a deployment would break.",
        description = {
            "",
            "Builds the service, and compares its contract with those of the running nodes, or"
                    + " with",
            "a git revision. Exit status: 0 nothing breaks, 4 something breaks, 5 unknown.",
            "",
            "  doudou svc can-deploy --node http://10.0.0.5:6061",
            "  doudou svc can-deploy --against v1.4 --json",
            ""
        })
final class CanDeploy implements Callable<Integer> {
    private final CommandContext context;

    @Mixin private final NodeOptions options = new NodeOptions();

    @Option(
            names = "--against",
            paramLabel = "REVISION",
            description = "Compare with this git revision, and ask no node.")
    private Optional<String> revision = Optional.empty();

    @Option(
            names = "--despite",
            arity = "1..*",
            paramLabel = "NAME",
            description = "Waive the findings with these names.")
    private List<String> waived = List.of();

    CanDeploy(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        if (revision.isPresent() && options.namesNode()) {
            throw Failure.usageError("choose one of --against and --node");
        }
        var service = new ServiceBuild(options.isJson() ? withoutOutput() : context).run();
        var report =
                revision.isPresent()
                        ? new RevisionCheck(service, context.shell(), revision.get()).run()
                        : ClusterCheck.run(
                                Candidate.of(service),
                                options.client(context.in(service.project().home())));
        report.despite(waived);
        options.print(context.terminal(), report.json(), () -> report.print(context.terminal()));
        return report.verdict().status();
    }

    /** The progress of the build goes to standard error. */
    private CommandContext withoutOutput() {
        var errors = context.terminal().err();
        var terminal = new Terminal(errors, errors, false, false, context.ticker()::now);
        return new CommandContext(
                terminal,
                context.shell(),
                context.folder(),
                context.environment(),
                context.ticker());
    }
}
