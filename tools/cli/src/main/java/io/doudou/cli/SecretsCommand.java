package io.doudou.cli;

import io.doudou.cli.kube.DeployedService;
import io.doudou.cli.kube.RetiredKeys;
import io.doudou.cli.project.SystemFolder;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;

/** The command {@code doudou svc secrets}: writes the Secrets that the Kubernetes files name. */
@Command(
        name = "secrets",
        header = "Create the Secrets of an environment in Kubernetes, or rotate a key.",
        description = {
            "",
            "Creates those that the cluster lacks, as doudou svc deploy does, so that another tool"
                    + " can",
            "apply the files. At the root of a system, it does so for every service.",
            "",
            "  GDD_ENV=prod doudou svc secrets",
            "  GDD_ENV=prod doudou svc secrets --rotate",
            ""
        })
final class SecretsCommand implements Callable<Integer> {

    private final CommandContext context;

    @Mixin private final KubeOptions options = new KubeOptions();

    @Option(
            names = "--rotate",
            description =
                    "Replace the key with which this service signs its calls, without a failed"
                            + " call. At the root: the keys of gateway and console.")
    private boolean rotate;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "The timeout for each rollout of a rotation. Default: ${DEFAULT-VALUE}.")
    private int timeoutSeconds = 600;

    SecretsCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        SystemSettings.restore(context);
        var timeout = Duration.ofSeconds(timeoutSeconds);
        if (rotate && SystemFolder.isRoot(context.folder())) {
            announced(options.deployed(options.services(context).getFirst()))
                    .rotateSharedKeys(context.ticker(), timeout);
        } else if (rotate) {
            announced(options.deployed(context)).rotateIdentity(context.ticker(), timeout);
        } else {
            for (var each : new Deployments(context, options, Set.of(), false).checked()) {
                announced(each.service()).createSecrets(each.request());
                each.retiredKeys().ifPresent(RetiredKeys::show);
            }
        }
        return 0;
    }

    private DeployedService announced(DeployedService service) {
        context.terminal().line(service.title() + " in " + service.kubectl().target().text());
        return service;
    }
}
