package io.doudou.cli;

import io.doudou.cli.finding.FindingList;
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
            "At the root of a system, it renders every service.",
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
        SystemSettings.restore(context);
        var services = ProjectContracts.build(context.services(), context);
        var build = new SystemBuild(context, services);
        if (SystemFolder.isRoot(context.folder())) {
            build.system().ifPresent(it -> it.check(context.terminal()));
        }
        // Nothing is written unless the settings of all are right.
        var renderings = services.stream().map(build::rendering).toList();
        for (int i = 0; i < services.size(); i++) {
            SystemBuild.print(context, services.get(i).project().home(), renderings.get(i).write());
            renderings.get(i).imageWarning().ifPresent(context.terminal()::warning);
        }
        var findings = new FindingList(context.terminal(), context.environment());
        services.forEach(findings::addPods);
        findings.print();
        return 0;
    }
}
