package io.doudou.cli;

import io.doudou.cli.kube.DeployedService;
import io.doudou.cli.kube.RetiredKeys;
import io.doudou.cli.project.Failure;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;

/** The command {@code doudou svc deploy}: deploys the service to a Kubernetes cluster. */
@Command(
        name = "deploy",
        header = "Deploy the service to Kubernetes, and wait for the rollout.",
        description = {
            "",
            "Applies the files that doudou svc push or render has written, by kubectl, and creates"
                    + " the",
            "Secrets that are missing. If a node does not start, the reason is shown.",
            "At the root of a system, it deploys every service, each before its callers.",
            "",
            "  doudou svc deploy --dry-run  show what would change",
            "  doudou svc deploy",
            "  doudou svc deploy --undo     back to the last revision that worked",
            "  doudou svc deploy --replace-secret GDD_DB_URL",
            "  GDD_ENV=prod doudou svc deploy --context prod",
            ""
        })
final class Deploy implements Callable<Integer> {

    private final CommandContext context;

    @Mixin private final KubeOptions options = new KubeOptions();
    @Mixin private final DeployGuard guard = new DeployGuard();

    @Option(names = "--dry-run", description = "Show what would change, and change nothing.")
    private boolean dryRun;

    @Option(
            names = "--undo",
            description =
                    "Roll back to the last image and settings that worked; keys and live settings"
                            + " stay.")
    private boolean undo;

    @Option(
            names = "--replace-secret",
            split = ",",
            paramLabel = "NAME,...",
            hideParamSyntax = true,
            description =
                    "Give these keys of the Secret their values from the environment or the"
                            + " profile.")
    private List<String> replacedSecrets = List.of();

    @Option(
            names = "--take-over",
            description =
                    "Also change objects of others, of another environment, or that were switched"
                            + " by hand, and bring back a replaced image.")
    private boolean takeOver;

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
        checkOptions();
        SystemSettings.restore(context);
        if ((undo || !replacedSecrets.isEmpty()) && options.services(context).size() > 1) {
            throw Failure.usageError(
                    "--undo and --replace-secret are for one service; run the command in its"
                            + " folder");
        }
        if (undo) {
            undo(options.deployed(options.services(context).getFirst()));
            return 0;
        }
        for (var each :
                new Deployments(context, options, Set.copyOf(replacedSecrets), takeOver)
                        .checked()) {
            deploy(each);
        }
        return 0;
    }

    private void undo(DeployedService service) throws InterruptedException {
        announce(service);
        if (dryRun) {
            service.showUndo();
        } else {
            service.undo(context.ticker(), Duration.ofSeconds(timeoutSeconds));
        }
    }

    private void deploy(Deployments.Deployment deployment) throws InterruptedException {
        var service = deployment.service();
        var request = deployment.request();
        announce(service);
        request.system()
                .map(it -> it.warnings(service.kubectl(), deployment.later()))
                .ifPresent(it -> it.forEach(context.terminal()::warning));
        guard.check(deployment.home(), service.kubectl(), options.service(deployment.home()));
        if (dryRun) {
            service.showDifference(request);
        } else {
            service.deploy(request, context.ticker(), Duration.ofSeconds(timeoutSeconds));
        }
        deployment.retiredKeys().ifPresent(RetiredKeys::show);
    }

    private void announce(DeployedService service) {
        context.terminal().line(service.title() + " to " + service.kubectl().target().text());
    }

    private void checkOptions() {
        if (undo && (takeOver || !replacedSecrets.isEmpty())) {
            throw Failure.usageError(
                    "--undo takes neither --replace-secret nor --take-over; run them one after the"
                            + " other");
        }
        if (!replacedSecrets.stream().allMatch(name -> name.matches("[\\w.-]+"))) {
            throw Failure.usageError(
                    "--replace-secret takes only names; put the values into the environment or the"
                            + " profile");
        }
    }
}
