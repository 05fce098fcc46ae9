package io.doudou.cli;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Installation;
import io.doudou.cli.scaffold.LoginMark;
import io.doudou.cli.shell.Terminal;
import io.doudou.cli.upgrade.Findings;
import io.doudou.cli.upgrade.UpgradePlan;
import io.doudou.release.ReleaseNumber;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** The command {@code doudou upgrade}: moves a project to the release of this command. */
@Command(
        name = "upgrade",
        header = "Move a project to this release of Doudou.",
        description = {
            "",
            "Writes this command's version into the POMs or Gradle files of the project, lists the",
            "changes that concern it, raises the property doudou.defaults, and says what you",
            "must still do. It changes no source, setting or table, and never goes back to an",
            "older release. It exits with 1 while an earlier version is left that you must change.",
            "It compiles a project that has no contract file, and records its contract.",
            ""
        })
final class Upgrade implements Callable<Integer> {

    /** The upgrade guides, in the folder of a release as in the source tree. */
    private static final String GUIDES = "docs/upgrade";

    private final CommandContext context;
    private final Terminal terminal;
    private final String version = Version.number();

    @Parameters(
            paramLabel = "DIR",
            arity = "0..1",
            description = "A folder of the project. Default: the current one.")
    private String folder = ".";

    @Option(names = "--check", description = "Only list the changes; exit with 1 if there are any.")
    private boolean isCheck;

    @Option(
            names = "--keep-defaults",
            description = "Leave doudou.defaults as it is, so that stricter rules only warn.")
    private boolean keepsDefaults;

    Upgrade(CommandContext context) {
        this.context = context;
        this.terminal = context.terminal();
    }

    @Override
    public Integer call() throws IOException {
        var plan = UpgradePlan.of(context.resolve(folder), version, !keepsDefaults);
        var findings = Findings.of(plan, version);
        if (!isCheck) {
            checkWritable(plan);
            Installation.addLibraries();
        }
        var lacksMark = LoginMark.upgrade(plan.root(), isCheck, terminal);
        if (plan.files().isEmpty()) {
            var status = reportUnchanged(plan, findings);
            return lacksMark ? Failure.FAILED : status;
        }
        if (!isCheck) {
            for (var result : plan.outdated()) {
                FileTree.delete(result);
            }
        }
        listChanges(plan);
        for (var file : plan.files().entrySet()) {
            if (!isCheck) {
                Files.write(file.getKey(), file.getValue().bytes());
            }
            var word = isCheck ? "  would change " : "  changed ";
            terminal.line(terminal.green(word) + plan.root().relativize(file.getKey()));
        }
        var contractSteps = recordContract(plan);
        findings.print(terminal, keepsDefaults);
        listSteps(Stream.concat(steps(plan).stream(), contractSteps.stream()).toList());
        return isCheck || !plan.leftovers().isEmpty() ? Failure.FAILED : 0;
    }

    private int reportUnchanged(UpgradePlan plan, Findings findings) throws IOException {
        var name = plan.root().getFileName();
        terminal.line(
                plan.leftovers().isEmpty()
                        ? "%s has Doudou %s already.".formatted(name, version)
                        : "%s still names an earlier release than %s.".formatted(name, version));
        var contractSteps = recordContract(plan);
        findings.print(terminal, keepsDefaults);
        listSteps(
                Stream.of(plan.leftovers(), plan.steps(), contractSteps)
                        .flatMap(List::stream)
                        .toList());
        return plan.leftovers().isEmpty() ? 0 : Failure.FAILED;
    }

    /**
     * Creates the contract files of a project that has none; returns the step if that is left to
     * do.
     */
    private List<String> recordContract(UpgradePlan plan) throws IOException {
        if (!plan.lacksContract()) {
            return List.of();
        }
        var step =
                "Record what callers and stored data depend on, before you change it: doudou svc"
                        + " contract";
        if (isCheck || keepsDefaults || !plan.leftovers().isEmpty()) {
            return List.of(step);
        }
        try {
            ProjectContracts.compile(context.in(plan.root())).update(List.of());
            return List.of();
        } catch (Failure failure) {
            terminal.warning("the contract was not recorded: " + failure.message());
            return List.of(step);
        }
    }

    /** A project in which only some files were changed would have two releases. */
    private static void checkWritable(UpgradePlan plan) {
        for (var file : plan.files().keySet()) {
            if (!Files.isWritable(file)) {
                throw new Failure("cannot write " + file + ", so nothing was changed");
            }
        }
    }

    private void listChanges(UpgradePlan plan) {
        var from = String.join(" and ", plan.versions());
        var change = isNewVersion(plan) ? "Doudou " + from + " to " + version : "Doudou " + version;
        terminal.line(terminal.bold(plan.root().getFileName() + ": " + change));
        plan.removedRepositories()
                .forEach(url -> terminal.line("The repository " + url + " is no longer needed."));
    }

    private boolean isNewVersion(UpgradePlan plan) {
        return !plan.versions().equals(List.of(version));
    }

    private List<String> steps(UpgradePlan plan) {
        var steps = new ArrayList<>(plan.leftovers());
        steps.addAll(plan.steps());
        if (isNewVersion(plan)) {
            steps.addFirst(guidesStep(plan.versions().getFirst()));
            steps.add(
                    "Install %s on each machine that builds the project, or publish it in your team's repository."
                            .formatted(version));
        }
        steps.add("Build and test: " + plan.buildCommand());
        return steps;
    }

    private static String guidesStep(String oldest) {
        var folder =
                Installation.current()
                        .map(release -> release.home().resolve(GUIDES).toString())
                        .orElse(GUIDES);
        var release = ReleaseNumber.of(oldest).orElseThrow();
        if (release.equals(ReleaseNumber.FIRST)) {
            return "Read the guides in %s. Three releases were called 0.1.0, and two of them could lose data: 0.1.0.md says how to tell yours, and what to check."
                    .formatted(folder);
        }
        var isBeforeRelease = oldest.contains("-alpha-") || oldest.endsWith("-SNAPSHOT");
        return "Read in %s which faults may have harmed you: the guides %s."
                .formatted(
                        folder, isBeforeRelease ? "from " + release + " on" : "after " + release);
    }

    private void listSteps(List<String> steps) {
        if (!steps.isEmpty()) {
            terminal.blank();
            terminal.line(terminal.bold("Still to do:"));
        }
        for (int i = 0; i < steps.size(); i++) {
            terminal.line("  " + (i + 1) + ". " + steps.get(i));
        }
    }
}
