package io.doudou.cli;

import io.doudou.cli.change.Candidate;
import io.doudou.cli.change.ClusterCheck;
import io.doudou.cli.change.Report;
import io.doudou.cli.change.Verdict;
import io.doudou.cli.kube.Environment;
import io.doudou.cli.kube.Kubectl;
import io.doudou.cli.kube.PodTunnel;
import io.doudou.cli.kube.Rendering;
import io.doudou.cli.project.BuildTool;
import io.doudou.cli.project.Failure;
import io.doudou.cli.shell.Shell;
import io.doudou.cli.upgrade.BuildDefaults;
import io.doudou.contract.Contract;
import io.doudou.release.StricterRule;

import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;

/**
 * Asks the running nodes before {@code svc deploy} whether the working tree would break something.
 */
final class DeployGuard {
    @Option(
            names = "--despite-breaks",
            description = "Waive all breaks; only with doudou.defaults before 0.4.0.")
    private boolean despiteBreaks;

    @Option(
            names = "--despite",
            arity = "1..*",
            paramLabel = "NAME",
            description = "Deploy although these break running programs or waiting events.")
    private List<String> waived = List.of();

    /**
     * Checks a project that has a contract file. An unknown result is only a warning, because a
     * deployment may be what mends the cluster.
     *
     * @throws Failure when something breaks
     */
    void check(CommandContext context, Kubectl kubectl, String service) {

        var report = ask(context, kubectl, service);
        report.ifPresent(it -> it.despite(waived));
        report.ifPresent(it -> it.print(context.terminal()));
        report.filter(it -> it.verdict() == Verdict.BREAKS).ifPresent(it -> refuse(context, it));
    }

    private void refuse(CommandContext context, Report report) {
        if (despiteBreaks && !BuildDefaults.binds(StricterRule.CONTRACT_RULES, context.folder())) {
            context.terminal()
                    .warning(
                            "from doudou.defaults 0.4.0 on, a waiver names its breaks: "
                                    + report.waiver());
            return;
        }
        throw new Failure(
                Verdict.BREAKS.status(),
                "nothing was deployed; to deploy all the same, add " + report.waiver(),
                List.of());
    }

    private static boolean hasContract(CommandContext context) {
        return BuildTool.isBuild(context.folder())
                && context.buildTool().project().modules().stream()
                        .anyMatch(it -> Files.exists(it.resources().resolve(Contract.FILE)));
    }

    private static Optional<Report> ask(CommandContext context, Kubectl kubectl, String service) {
        try {
            if (!hasContract(context)) {
                return Optional.empty();
            }
            var pod = PodTunnel.runningPod(kubectl, service);
            if (pod.isEmpty()) {
                return Optional.empty();
            }
            var built = new ServiceBuild(context).run();
            var environment = Environment.of(built.project().home(), context.environment());
            if (Rendering.hasOtherContracts(environment, built)) {
                context.terminal()
                        .warning(
                                "the image of %s has other contracts than this tree, so the check for breaks may miss some; deploy from the commit that was pushed"
                                        .formatted(service));
            }
            var candidate = Candidate.of(built);
            try (var tunnel = PodTunnel.open(context.shell(), kubectl, service, pod.get())) {
                return Optional.of(
                        ClusterCheck.run(
                                candidate,
                                tunnel.client(
                                        context.environment().getOrDefault("DOUDOU_TOKEN", ""))));
            }
        } catch (Failure | IOException | Shell.MissingProgram failure) {
            context.terminal()
                    .warning(
                            "it is unknown whether this deployment breaks running programs: "
                                    + failure.getMessage());
            return Optional.empty();
        }
    }
}
