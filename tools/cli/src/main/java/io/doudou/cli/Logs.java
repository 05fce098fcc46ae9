package io.doudou.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** Prints the logs of all nodes of the service in a Kubernetes cluster. */
@Command(
        name = "logs",
        header = "Print the logs of the service in Kubernetes.",
        description = {"", "  doudou svc logs -f", ""})
final class Logs implements Callable<Integer> {

    /** kubectl follows at most five pods by default. */
    private static final int NODES_MAX = 100;

    private final CommandContext context;

    @Mixin private final KubeOptions options = new KubeOptions();

    @Option(
            names = {"-f", "--follow"},
            description = "Follow the logs until Ctrl-C.")
    private boolean follow;

    @Option(
            names = "--tail",
            paramLabel = "LINES",
            description = "The number of lines for each node. Default: ${DEFAULT-VALUE}.")
    private int lines = 100;

    Logs(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        var arguments = new ArrayList<>(List.of("logs", "--prefix", "--tail=" + lines));
        var service = options.deployed(context);
        var kubectl = service.kubectl();
        arguments.add("--selector=" + service.selector());
        arguments.add("--max-log-requests=" + NODES_MAX);
        if (follow) {
            arguments.add("--follow");
        }
        var program = kubectl.program(arguments.toArray(String[]::new));
        return ShutdownHook.await(context.shell().start(program), () -> {});
    }
}
