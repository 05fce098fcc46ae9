package io.doudou.cli.upgrade;

import io.doudou.cli.project.Project;
import io.doudou.cli.shell.Terminal;
import io.doudou.cli.upgrade.UpgradeStep.Harm;
import io.doudou.release.StricterRule;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The steps and stricter rules that concern one project, each with its lines. */
public final class Findings {

    /** For each step, except those of security, which name every place. */
    private static final int PLACES_MAX = 5;

    private record Finding(
            Harm harm, Optional<StricterRule> rule, String advice, List<Place> places) {}

    private final ProjectText project;
    private final List<Finding> findings = new ArrayList<>();
    private final boolean hasSearched;

    /** Searches the project, whose build files must still be unchanged. */
    public static Findings of(UpgradePlan plan, String version) {
        return new Findings(plan, version, UpgradeStep.all());
    }

    Findings(UpgradePlan plan, String version, List<UpgradeStep> table) {
        project = ProjectText.read(plan.root());
        var ahead = table.stream().filter(step -> isAhead(step, plan, version)).toList();
        ahead.forEach(step -> search(step, Optional.empty()));
        for (var rule : plan.rules()) {
            var steps = table.stream().filter(step -> step.cause().equals(rule.name())).toList();
            steps.forEach(step -> search(step, Optional.of(rule)));
            if (steps.isEmpty()) {
                var advice = "Check by hand: " + rule.summary() + ".";
                findings.add(new Finding(Harm.FAILURE, Optional.of(rule), advice, List.of()));
            }
        }
        hasSearched = !ahead.isEmpty() || !plan.rules().isEmpty();
    }

    private static boolean isAhead(UpgradeStep step, UpgradePlan plan, String version) {
        return plan.versions().stream()
                .anyMatch(from -> Versions.passes(step.cause(), from, version));
    }

    private void search(UpgradeStep step, Optional<StricterRule> rule) {
        var places = step.detector().find(project).distinct().toList();
        if (!places.isEmpty()) {
            findings.add(new Finding(step.harm(), rule, step.advice(), places));
        }
    }

    /** Prints what changes now, then what waits for the defaults, and the limits of the search. */
    public void print(Terminal terminal, boolean keepsDefaults) {
        var waiting =
                findings.stream().filter(it -> keepsDefaults && it.rule().isPresent()).toList();
        printByHarm(findings.stream().filter(it -> !waiting.contains(it)).toList(), ":", terminal);
        printByHarm(waiting, ", once you raise the defaults:", terminal);
        if (hasSearched) {
            terminal.blank();
            notes(keepsDefaults).forEach(terminal::line);
        }
    }

    private void printByHarm(List<Finding> some, String headingEnd, Terminal terminal) {
        for (var harm : Harm.values()) {
            var group = some.stream().filter(finding -> finding.harm() == harm).toList();
            if (!group.isEmpty()) {
                terminal.blank();
                terminal.line(terminal.bold(harm.heading + headingEnd));
                group.forEach(finding -> print(finding, terminal));
            }
        }
    }

    private void print(Finding finding, Terminal terminal) {
        var mark = finding.rule().map(rule -> "[defaults " + rule.since() + "] ").orElse("");
        terminal.line("  - " + mark + finding.advice());
        var places = finding.places();
        int limit = finding.harm() == Harm.SECURITY ? places.size() : PLACES_MAX;
        places.stream()
                .limit(limit)
                .forEach(place ->
                        terminal.line("      " + terminal.cyan(place.text(project.root()))));
        if (places.size() > limit) {
            terminal.line("      and " + (places.size() - limit) + " more");
        }
    }

    private List<String> notes(boolean keepsDefaults) {
        var notes = new ArrayList<String>();
        if (findings.isEmpty()) {
            notes.add("The project's files show nothing that you must adapt.");
        } else if (findings.stream().anyMatch(finding -> finding.rule().isPresent())) {
            notes.add(
                    keepsDefaults
                            ? "Changes marked [defaults] wait until you upgrade without"
                                    + " --keep-defaults."
                            : "Changes marked [defaults] come with doudou.defaults; --keep-defaults"
                                    + " puts them off.");
        }
        notes.add(
                "Not searched: settings outside the project (environment, cluster), databases,"
                        + " jars, tests and other programs.");
        project.unread().stream()
                .map(file ->
                        "Unreadable or too large: " + Project.relativePath(project.root(), file))
                .forEach(notes::add);
        return notes;
    }
}
