package io.doudou.cli;

import io.doudou.cli.change.Candidate;
import io.doudou.cli.change.ClusterCheck;
import io.doudou.cli.change.Report;
import io.doudou.cli.change.Verdict;
import io.doudou.cli.kube.Kubectl;
import io.doudou.cli.kube.PodTunnel;
import io.doudou.cli.project.BuildTool;
import io.doudou.cli.project.Failure;
import io.doudou.cli.shell.Shell;
import io.doudou.contract.Contract;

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
            description = "Deploy although it breaks running programs or waiting events.")
    private boolean despiteBreaks;

    /**
     * Checks a project that has a contract file. An unknown result is only a warning, because a
     * deployment may be what mends the cluster.
     *
     * @throws Failure when something breaks
     */
    void check(CommandContext context, Kubectl kubectl, String service) {

        var report = ask(context, kubectl, service);
        report.ifPresent(it -> it.print(context.terminal()));
        if (!despiteBreaks && report.filter(it -> it.verdict() == Verdict.BREAKS).isPresent()) {
            throw new Failure(
                    Verdict.BREAKS.status(),
                    "nothing was deployed; --despite-breaks deploys all the same",
                    List.of());
        }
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
            var candidate = Candidate.of(new ServiceBuild(context).run());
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
