package io.doudou.cli;

import io.doudou.cli.project.Failure;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;

/** Removes the service from a Kubernetes cluster, after asking for confirmation. */
@Command(
        name = "shutdown",
        header = "Remove the service from Kubernetes.",
        description = {
            "",
            "Shows the cluster and what would be removed, and asks first.",
            "",
            "  doudou svc shutdown",
            "  doudou svc shutdown --context test --yes",
            ""
        })
final class Shutdown implements Callable<Integer> {

    private final CommandContext context;

    @Mixin private final KubeOptions options = new KubeOptions();

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask.")
    private boolean yes;

    Shutdown(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        var terminal = context.terminal();
        var service = options.deployed(context);
        var names = service.names();
        terminal.line(terminal.bold(service.kubectl().target().text()));
        if (names.isEmpty()) {
            terminal.line("The service has no objects in this cluster.");
            return 0;
        }
        names.forEach(name -> terminal.line("  " + name));
        if (!yes && !isConfirmed()) {
            terminal.line("Nothing was removed.");
            return Failure.FAILED;
        }
        service.remove();
        return 0;
    }

    private static boolean isConfirmed() {
        var console = Optional.ofNullable(System.console()).filter(it -> it.isTerminal());
        if (console.isEmpty()) {
            throw Failure.usageError(
                    "there is no terminal to ask for confirmation; add --yes to remove all of"
                            + " this");
        }
        var answer = console.get().readLine("Remove all of this? [y/N] ");
        return answer != null && answer.strip().toLowerCase(Locale.ROOT).matches("y|yes");
    }
}
