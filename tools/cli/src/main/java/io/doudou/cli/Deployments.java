package io.doudou.cli;

import io.doudou.cli.kube.DeployedService;
import io.doudou.cli.kube.DeployedSystem;
import io.doudou.cli.kube.RetiredKeys;
import io.doudou.cli.project.BuildTool;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Service;
import io.doudou.cli.project.SystemFolder;
import io.doudou.cli.shell.Shell;
import io.doudou.cli.upgrade.BuildDefaults;
import io.doudou.release.StricterRule;
import io.doudou.wiring.SystemProgram;

import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** The services that a command deploys, in their order, with files that were checked. */
final class Deployments {

    /**
     * One service.
     *
     * @param later the programs of its system that follow it
     */
    record Deployment(
            CommandContext home,
            DeployedService service,
            DeployedService.Request request,
            List<SystemProgram> later) {

        /** Empty outside a system, and until the last of its programs has its turn. */
        Optional<RetiredKeys> retiredKeys() {
            return request.system()
                    .filter(_ -> later.isEmpty())
                    .map(it -> new RetiredKeys(it.model(), service.kubectl(), home.terminal()));
        }
    }

    private final CommandContext context;
    private final KubeOptions options;
    private final Set<String> replacedSecrets;
    private final boolean takesOver;

    Deployments(
            CommandContext context,
            KubeOptions options,
            Set<String> replacedSecrets,
            boolean takesOver) {
        this.context = context;
        this.options = options;
        this.replacedSecrets = replacedSecrets;
        this.takesOver = takesOver;
    }

    /**
     * @throws Failure before anything is deployed, unless all have files with the right values
     */
    List<Deployment> checked() {
        var services = options.services(context);
        var process = OneProcessBuild.pushed(context);
        if (process.filter(it -> !it.home().equals(options.project(services.getFirst())))
                .isPresent()) {
            OneProcessBuild.refuseSingleService(context);
        }
        if ((services.size() > 1 || process.isPresent())
                && !context.environment().getOrDefault("GDD_DB_URL", "").isEmpty()) {
            throw Failure.usageError(
                    "GDD_DB_URL in the environment would give all services one database; put it"
                            + " into each service's .env.prod, and set GDD_ENV=prod");
        }
        services.forEach(options::file);
        var build = new SystemBuild(context, List.of());
        if (build.system().isEmpty() && SystemFolder.around(context.folder()).isPresent()) {
            context.terminal()
                    .warning(
                            "with doudou.defaults 0.5.0, the services get one console, a trusted"
                                    + " gateway, their queues and identities");
        }
        var ordered =
                build.system()
                        .filter(_ -> services.size() > 1)
                        .map(it -> it.deploymentOrder().stream().map(context::in).toList())
                        .orElse(services);
        return IntStream.range(0, ordered.size())
                .mapToObj(
                        i -> checked(ordered.get(i), ordered.subList(i + 1, ordered.size()), build))
                .toList();
    }

    private Deployment checked(CommandContext home, List<CommandContext> later, SystemBuild build) {
        var service = options.deployed(home);
        var project = options.project(home);
        var request =
                new DeployedService.Request(
                        project,
                        context.environment(),
                        replacedSecrets,
                        takesOver,
                        !takesOver && hasDefaultsBefore(StricterRule.DEPLOY_REMOVES_EDITS),
                        !hasDefaultsBefore(StricterRule.RENDERED_DEPLOYMENT),
                        build.place(project).filter(_ -> OneProcessBuild.pushed(context).isEmpty()),
                        () -> build.service(project).or(() -> built(home)));
        service.check(request);
        var programs =
                later.stream()
                        .flatMap(it -> build.place(options.project(it)).stream())
                        .map(DeployedSystem::program);
        return new Deployment(home, service, request, programs.toList());
    }

    /** A machine that only deploys may be unable to build, and a deployment may be urgent. */
    private Optional<Service> built(CommandContext home) {
        try {
            return BuildTool.isBuild(home.folder())
                            && home.buildTool().project().modules().stream()
                                    .anyMatch(it -> Files.isDirectory(it.sources()))
                    ? Optional.of(ServiceBuild.withoutContractWarnings(home).run())
                    : Optional.empty();
        } catch (Failure | Shell.MissingProgram failure) {
            context.terminal()
                    .warning("the values of the settings are not checked: " + failure.getMessage());
            return Optional.empty();
        }
    }

    private boolean hasDefaultsBefore(StricterRule rule) {
        return BuildTool.isBuild(context.folder()) && !BuildDefaults.binds(rule, context.folder());
    }
}
