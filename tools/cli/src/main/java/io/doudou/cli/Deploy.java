package io.doudou.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.time.Duration;
import java.util.concurrent.Callable;

/** The command {@code doudou svc deploy}: deploys the service to a Kubernetes cluster. */
@Command(
        name = "deploy",
        header = "Deploy the service to Kubernetes, and wait for the rollout.",
        description = {
            "",
            "Applies the file that doudou svc push has written, by kubectl. Passwords and keys of"
                    + " .env become",
            "a Secret if there is none. If a node does not start, the reason is shown.",
            "",
            "  doudou svc deploy --dry-run  show what would change",
            "  doudou svc deploy",
            "  doudou svc deploy --undo     back to the version before",
            "  GDD_ENV=prod doudou svc deploy --context prod",
            ""
        })
final class Deploy implements Callable<Integer> {

    private final CommandContext context;

    @Mixin private final KubeOptions options = new KubeOptions();
    @Mixin private final DeployGuard guard = new DeployGuard();

    @Option(names = "--dry-run", description = "Show what would change, and change nothing.")
    private boolean dryRun;

    @Option(names = "--undo", description = "Roll back to the previous image and pod template.")
    private boolean undo;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "The timeout for the whole rollout. Default: ${DEFAULT-VALUE}.")
    private int timeoutSeconds = 600;

    Deploy(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        var file = options.file(context);
        var kubectl = options.kubectl(context);
        var service = options.deployed(context, kubectl);
        context.terminal().line(file.getFileName() + " to " + kubectl.target().text());
        var timeout = Duration.ofSeconds(timeoutSeconds);
        if (!undo) {
            guard.check(context, kubectl, options.service(context));
        }
        if (dryRun) {
            service.showDifference(options.project(context), context.environment());
        } else if (undo) {
            service.undo(context.ticker(), timeout);
        } else {
            service.deploy(
                    options.project(context), context.environment(), context.ticker(), timeout);
        }
        return 0;
    }
}
