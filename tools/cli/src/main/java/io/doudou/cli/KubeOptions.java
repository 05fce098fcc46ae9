package io.doudou.cli;

import io.doudou.cli.kube.DeployedService;
import io.doudou.cli.kube.Environment;
import io.doudou.cli.kube.Kubectl;
import io.doudou.cli.kube.Manifests;
import io.doudou.cli.project.BuildTool;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.SystemFolder;

import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The options shared by the Kubernetes commands, which select the service and the cluster. */
final class KubeOptions {

    @Option(
            names = {"-k", "--k8sfile"},
            paramLabel = "FILE",
            description = {
                "The file or folder that describes the service. Default: the folder in deploy that"
                        + " GDD_ENV names, else its _statefulset.yaml or _deployment.yaml."
            })
    private Optional<String> file = Optional.empty();

    @Option(
            names = "--context",
            paramLabel = "NAME",
            description =
                    "The context of kubectl, which names a cluster and a login. Default: the"
                            + " current one.")
    private Optional<String> kubeContext = Optional.empty();

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAME",
            description = "The namespace. Default: that of the file, else of the context.")
    private Optional<String> namespace = Optional.empty();

    /** Kept, because the build tool may have to run for it. */
    private final Map<Path, Path> homes = new HashMap<>();

    /** The folder with the service's {@code .env}. */
    Path project(CommandContext context) {
        return homes.computeIfAbsent(
                context.folder(),
                folder -> BuildTool.isBuild(folder) ? context.buildTool().home() : folder);
    }

    /** The {@link CommandContext#services}, unless a file names one, or they are one process. */
    List<CommandContext> services(CommandContext context) {
        if (file.isPresent()) {
            return List.of(context);
        }
        return OneProcessBuild.pushed(context)
                .filter(_ -> SystemFolder.isRoot(context.folder()))
                .map(process -> List.of(context.in(process.home())))
                .orElseGet(context::services);
    }

    String service(CommandContext context) {
        return Manifests.serviceName(project(context));
    }

    /** The rendered file of an environment, or a single manifest. */
    Path file(CommandContext context) {
        var chosen = file.map(context::resolve);
        if (chosen.isPresent()) {
            return Environment.at(chosen.get())
                    .map(Environment::rendered)
                    .orElseGet(() -> FileTree.require(chosen.get()));
        }
        var home = project(context);
        var environment = Environment.of(home, context.environment());
        if (environment.exists()) {
            return environment.rendered();
        }
        var others = Environment.all(home);
        if (others.isEmpty()
                || Manifests.existing(home, service(context), context.environment()).isPresent()) {
            return Manifests.chosen(home, service(context), context.environment());
        }
        throw new Failure(
                "%s has no environment %s; set GDD_ENV to %s, or push a new one"
                        .formatted(
                                service(context),
                                environment.name(),
                                String.join(
                                        " or ", others.stream().map(Environment::name).toList())));
    }

    /** The service that the manifest describes, in the selected cluster. */
    DeployedService deployed(CommandContext context) {
        var chosen = file(context);
        var kubectl = Kubectl.of(context.shell(), context.folder(), kubeContext);
        return new DeployedService(
                chosen, service(context), namespace, kubectl, context.terminal());
    }
}
