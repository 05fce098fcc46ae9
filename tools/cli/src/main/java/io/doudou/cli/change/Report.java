package io.doudou.cli.change;

import io.doudou.cli.cluster.Printable;
import io.doudou.cli.shell.Terminal;
import io.doudou.codec.tree.Json;
import io.doudou.comparison.Break;
import io.doudou.comparison.Location;
import io.doudou.contract.Use;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The findings of one comparison, for people and for programs. Not thread-safe. */
public final class Report {
    private final String comparedWith;
    private final Set<Finding> findings = new LinkedHashSet<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private final Set<String> notSeen = new LinkedHashSet<>(List.of("changes of meaning"));

    /** The lines of the contract files that list accepted breaks. */
    private final List<String> accepted;

    /**
     * @param who a program, a queue or a group of callers
     * @param what continues the sentence that {@code who} begins
     */
    private record Finding(Verdict verdict, String who, String what, String name, String remedy) {
        Json json() {
            return Json.object()
                    .put("verdict", verdict.word())
                    .put("who", who)
                    .put("message", who + " " + what)
                    .putIfNotEmpty("name", name)
                    .putIfNotEmpty("remedy", remedy);
        }
    }

    Report(String comparedWith, List<String> accepted) {
        this.accepted = accepted;
        this.comparedWith = comparedWith;
    }

    /** Adds a finding such as "billing reads Order.cents, which was removed". */
    void add(Verdict verdict, String who, String verb, Break broken) {
        var what = "%s %s, which %s".formatted(verb, broken.name(), broken.change());
        findings.add(new Finding(verdict, who, what, broken.name(), broken.remedy()));
    }

    /** Adds a finding if something fails; else a warning, unless the change was announced. */
    void addIfFails(Verdict verdict, String who, String verb, Break broken) {
        if (broken.failsOld() && !isTableLeftBehind(broken)) {
            add(verdict, who, verb, broken);
        } else if (!broken.isAnnounced()) {
            warn("%s %s %s, which %s".formatted(who, verb, broken.name(), broken.change()));
        }
    }

    /** A table without a successor keeps its rows, as after a rollback. */
    private static boolean isTableLeftBehind(Break broken) {
        return broken.effect().isOfValue()
                && broken.location().equals(Location.NONE)
                && broken.uses().stream().allMatch(use -> use.role() == Use.Role.STORED);
    }

    /** Only its author can say that a weaker rule is meant, by accepting it. */
    void addWeaker(Break broken) {
        if (accepted.contains(broken.summary())) {
            warn(broken.summary() + ", as was accepted");
        } else {
            var remedy =
                    "If that is meant, accept it with doudou svc contract, or waive it with"
                            + " --despite";
            breaks("the rule", broken.summary(), broken.name(), remedy);
        }
    }

    /** Names something that the verdict does not cover. */
    void notSeen(String what) {
        notSeen.add(what);
    }

    /** Turns the findings with these names into warnings, and warns of a name that none has. */
    public void despite(List<String> names) {
        names.stream()
                .filter(name -> findings.stream().noneMatch(it -> it.name().equals(name)))
                .map(name ->
                        "--despite %s waives nothing: no finding has that name".formatted(name))
                .forEach(this::warn);
        for (var finding : List.copyOf(findings)) {
            if (!finding.name().isEmpty() && names.contains(finding.name())) {
                findings.remove(finding);
                warn("waived: " + finding.who() + " " + finding.what());
            }
        }
    }

    /** The option that waives what breaks. */
    public String waiver() {
        return findings.stream()
                .filter(it -> it.verdict() == Verdict.BREAKS)
                .map(it -> Break.asArgument(it.name()))
                .distinct()
                .collect(Collectors.joining(" ", "--despite ", ""));
    }

    void breaks(String who, String what, String name, String remedy) {
        findings.add(new Finding(Verdict.BREAKS, who, what, name, remedy));
    }

    void unknown(String who, String what) {
        findings.add(new Finding(Verdict.UNKNOWN, who, what, "", ""));
    }

    /** Adds a problem that the cluster has already, and that does not change the verdict. */
    void warn(String text) {
        warnings.add(text);
    }

    /** The worst of the findings. */
    public Verdict verdict() {
        return findings.stream()
                .map(Finding::verdict)
                .max(Comparator.naturalOrder())
                .orElse(Verdict.SAFE);
    }

    public Json json() {
        return Json.object()
                .put("verdict", verdict().word())
                .put("comparedWith", comparedWith)
                .put("findings", worstFirst().map(Finding::json).toList())
                .put("warnings", Json.texts(List.copyOf(warnings)))
                .put("notSeen", Json.texts(List.copyOf(notSeen)));
    }

    public void print(Terminal terminal) {
        warnings.forEach(text -> terminal.warning(Printable.of(text)));
        worstFirst()
                .map(it -> "%-8s %s %s".formatted(it.verdict().word(), it.who(), it.what()))
                .map(Printable::of)
                .forEach(terminal::line);
        worstFirst()
                .filter(it -> !it.remedy().isEmpty())
                .map(it -> Printable.of("remedy   " + it.name() + ": " + it.remedy()))
                .distinct()
                .forEach(terminal::line);
        terminal.line(Printable.of("not seen " + String.join("; ", notSeen)));
        var answer =
                switch (verdict()) {
                    case SAFE -> "Yes: nothing breaks";
                    case UNKNOWN -> "Unknown: not all that may break can be seen";
                    case BREAKS -> "No: this deployment breaks something";
                };
        terminal.line(answer + ", compared with " + comparedWith + ".");
    }

    private Stream<Finding> worstFirst() {
        return findings.stream().sorted(Comparator.comparing(Finding::verdict).reversed());
    }

    static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
