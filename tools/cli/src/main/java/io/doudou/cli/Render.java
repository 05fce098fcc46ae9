package io.doudou.cli;

import io.doudou.cli.finding.FindingList;
import io.doudou.cli.kube.Rendering;
import io.doudou.cli.project.Service;
import io.doudou.cli.project.SystemFolder;

import picocli.CommandLine.Command;

import java.util.concurrent.Callable;

/** The command {@code doudou svc render}: writes the Kubernetes files of an environment. */
@Command(
        name = "render",
        header = "Write the Kubernetes files of an environment, without a cluster.",
        description = {
            "",
            "Writes all objects into deploy/NAME, for Kustomize, and keeps their image. The"
                    + " settings are",
            "those of .env.example and of the profile that GDD_ENV names. No file has a secret.",
            "At the root of a system, it renders every service, in the form that was last pushed.",
            "",
            "  GDD_ENV=prod doudou svc render",
            ""
        })
final class Render implements Callable<Integer> {

    private final CommandContext context;

    Render(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        OneProcessBuild.refuseSingleService(context);
        SystemSettings.restore(context);
        var services = ProjectContracts.build(context.services(), context);
        var build = new SystemBuild(context, services);
        if (SystemFolder.isRoot(context.folder())) {
            build.system().ifPresent(it -> it.check(context.terminal()));
        }
        // Nothing is written unless the settings of all are right.
        if (OneProcessBuild.pushed(context).isPresent()) {
            var system = OneProcessBuild.of(context, services);
            write(system.gateway(), build.rendering(system));
        } else {
            var renderings = services.stream().map(build::rendering).toList();
            for (int i = 0; i < services.size(); i++) {
                write(services.get(i), renderings.get(i));
            }
        }
        var findings = new FindingList(context.terminal(), context.environment());
        services.forEach(findings::addPods);
        findings.print();
        return 0;
    }

    private void write(Service service, Rendering rendering) {
        SystemBuild.print(context, service.project().home(), rendering.write());
        rendering.imageWarning().ifPresent(context.terminal()::warning);
    }
}
