package io.doudou.cli;

import io.doudou.cli.kube.DeployedService;
import io.doudou.cli.kube.DeployedSystem;
import io.doudou.cli.kube.Manifests;
import io.doudou.cli.project.BuildTool;
import io.doudou.cli.project.BuiltSystem;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.SystemFolder;
import io.doudou.cli.upgrade.BuildDefaults;
import io.doudou.release.StricterRule;
import io.doudou.system.SystemProgram;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;

/** The command {@code doudou svc deploy}: deploys the service to a Kubernetes cluster. */
@Command(
        name = "deploy",
        header = "Deploy the service to Kubernetes, and wait for the rollout.",
        description = {
            "",
            "Applies the file that doudou svc push has written, by kubectl. Passwords and keys of"
                    + " .env become",
            "a Secret if there is none. If a node does not start, the reason is shown.",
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

    @Option(names = "--undo", description = "Roll back to the last image and settings that worked.")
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
            description = "Also change objects of the same name that others have created.")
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
        var services = options.services(context);
        if (services.size() > 1) {
            refuseValuesOfOneService();
        }
        services.forEach(options::file); // Nothing is deployed unless all were pushed.
        var system = undo ? Optional.<BuiltSystem>empty() : builtSystem();
        var ordered =
                system.filter(_ -> services.size() > 1)
                        .map(it -> it.deploymentOrder().stream().map(context::in).toList())
                        .orElse(services);
        for (int i = 0; i < ordered.size(); i++) {
            var home = ordered.get(i);
            var later = ordered.subList(i + 1, ordered.size());
            deploy(home, system.flatMap(it -> place(it, home, later)));
        }
        return 0;
    }

    /** The settings of each service follow from the classes of all. */
    private Optional<BuiltSystem> builtSystem() {
        var system = context.builtSystem();
        if (system.isPresent()) {
            var root = context.in(system.get().root());
            var _ = ProjectContracts.build(root.services(), root);
            system.get().check(context.terminal());
        } else if (SystemFolder.around(context.folder()).isPresent()) {
            context.terminal()
                    .warning(
                            "with doudou.defaults 0.5.0, the services get one console, a trusted"
                                    + " gateway, their queues and identities");
        }
        return system;
    }

    private Optional<DeployedSystem> place(
            BuiltSystem system, CommandContext home, List<CommandContext> later) {
        var model = system.model();
        Function<CommandContext, Optional<SystemProgram>> programIn =
                it -> model.program(BuiltSystem.nameOf(options.project(it)));
        var placed =
                programIn
                        .apply(home)
                        .map(
                                it ->
                                        new DeployedSystem(
                                                model,
                                                it,
                                                other ->
                                                        Manifests.serviceName(
                                                                system.homeOf(other))));
        var following = later.stream().flatMap(it -> programIn.apply(it).stream()).toList();
        placed.ifPresent(
                it ->
                        it.warnings(options.deployed(home).kubectl(), following)
                                .forEach(context.terminal()::warning));
        return placed;
    }

    private void refuseValuesOfOneService() {
        if (undo || !replacedSecrets.isEmpty()) {
            throw Failure.usageError(
                    "--undo and --replace-secret are for one service; run the command in its"
                            + " folder");
        }
        if (!context.environment().getOrDefault("GDD_DB_URL", "").isEmpty()) {
            throw Failure.usageError(
                    "GDD_DB_URL in the environment would give all services one database; put it"
                            + " into each service's .env.prod, and set GDD_ENV=prod");
        }
    }

    private void deploy(CommandContext home, Optional<DeployedSystem> system)
            throws InterruptedException {
        var request = request(home, system);
        var file = options.file(home);
        var service = options.deployed(home);
        context.terminal().line(file.getFileName() + " to " + service.kubectl().target().text());
        var timeout = Duration.ofSeconds(timeoutSeconds);
        if (!undo) {
            guard.check(home, service.kubectl(), options.service(home));
        }
        if (undo && dryRun) {
            service.showUndo();
        } else if (undo) {
            service.undo(context.ticker(), timeout);
        } else if (dryRun) {
            service.showDifference(request);
        } else {
            service.deploy(request, context.ticker(), timeout);
        }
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

    private DeployedService.Request request(CommandContext home, Optional<DeployedSystem> system) {
        return new DeployedService.Request(
                options.project(home),
                context.environment(),
                Set.copyOf(replacedSecrets),
                takeOver,
                !takeOver && hasEarlierDefaults(),
                system);
    }

    private boolean hasEarlierDefaults() {
        return BuildTool.isBuild(context.folder())
                && !BuildDefaults.binds(StricterRule.DEPLOY_REMOVES_EDITS, context.folder());
    }
}
