package io.doudou.cli.change;

import io.doudou.cli.events.ManagementClient;
import io.doudou.codec.tree.Json;
import io.doudou.comparison.Break;
import io.doudou.contract.Section;
import io.doudou.contract.Use;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Compares a program with the running ones: its callers, the services that it calls, and the nodes
 * that it replaces.
 */
public final class ClusterCheck {
    static final String UNSEEN =
            "programs that cannot be seen (browsers, other languages, stopped ones)";

    private static final String PAGE = "/api/contracts";

    private final Candidate candidate;
    private final Report report;
    private final List<RunningProgram> programs;
    private final List<RunningProgram> replaced;

    private ClusterCheck(Candidate candidate, Json answer) {
        this.candidate = candidate;
        this.report =
                new Report(
                        Report.count(answer.at("nodes").elements().size(), "running node"),
                        candidate.accepted());
        this.programs = RunningCluster.programs(answer, report);
        this.replaced = programs.stream().filter(candidate::replaces).toList();
    }

    /** Asks a node, which asks all others. */
    public static Report run(Candidate candidate, ManagementClient node) {
        var query = List.of(Map.entry("main", candidate.mainClass()));
        var first = node.send("GET", PAGE, query);
        // At its first question a node derives a key and loads classes, so it may be late once.
        var isLate = ManagementClient.hasLateNode(first);
        return new ClusterCheck(candidate, isLate ? node.send("GET", PAGE, query) : first).report();
    }

    private Report report() {
        if (replaced.isEmpty() || candidate.sections().isEmpty()) {
            report.unknown(
                    "this program", "has no running node with a contract to compare it with");
        }
        report.notSeen("programs outside the registry");
        report.notSeen("scheduled tasks, dead letters and the names of jobs");
        replaced.forEach(this::checkReplaced);
        programs.forEach(this::checkCaller);
        candidate.clients().forEach(this::checkCalled);
        new EventCheck(candidate, programs, replaced, report).run();
        return report;
    }

    private void checkReplaced(RunningProgram old) {
        if (old.sections().isEmpty() || (old.served().isEmpty() && !candidate.served().isEmpty())) {
            report.unknown(old.title(), "was built without a contract");
        }
        for (var broken : Sections.breaks(old.served(), candidate.served(), old.isHttpOnly())) {
            checkServed(old, broken);
        }
        if (!Stream.concat(old.served().stream(), candidate.served().stream())
                .allMatch(Section::hasRules)) {
            report.notSeen("changes of the access rules of " + old.title());
        }
        Sections.breaks(tables(old.sections()), tables(candidate.sections()))
                .forEach(it -> report.addIfFails(Verdict.BREAKS, old.title(), "stores", it));
    }

    private static List<Section> tables(List<Section> all) {
        return Sections.ofKind(all, Section.Kind.TABLE);
    }

    private void checkServed(RunningProgram old, Break broken) {
        switch (broken.effect()) {
            case WEAKER_RULE -> report.addWeaker(broken);
            case STRICTER_RULE -> checkRights(old, broken);
            case HIDDEN ->
                    report.add(Verdict.UNKNOWN, "callers of the gateway", "may need", broken);
            default -> {
                if (broken.result() == Break.Result.HARMFUL) {
                    report.addIfFails(Verdict.UNKNOWN, UNSEEN, "may use", broken);
                }
            }
        }
    }

    /** No node tells which rights it has. */
    private void checkRights(RunningProgram old, Break stricter) {
        report.add(Verdict.UNKNOWN, UNSEEN, "may be refused by", stricter);
        var service = stricter.uses().getFirst().service();
        for (var caller : programs) {
            if (!replaced.contains(caller)
                    && caller.called().stream()
                            .anyMatch(name ->
                                    name.equals(service)
                                            || (old.served().size() == 1
                                                    && old.names().contains(name)))) {
                report.add(Verdict.BREAKS, caller.title(), "may be refused by", stricter);
            }
        }
    }

    private void checkCaller(RunningProgram caller) {
        if (!caller.isRecording()) {
            report.unknown(caller.title(), "does not record what it calls and publishes");
        }
        var served =
                Stream.concat(
                                candidate.served().stream(),
                                replaced.stream().flatMap(it -> it.served().stream()))
                        .toList();
        for (var name : caller.called()) {
            var meant = served.stream().filter(it -> isCalledBy(name, it)).toList();
            if (!meant.isEmpty() && !replaced.contains(caller)) {
                checkClient(caller, name, meant);
            } else if (!meant.isEmpty()) {
                checkOwnClient(caller, meant);
            }
        }
    }

    /**
     * An old node may call a new one. {@link #checkServed} reports all harm to it, except the loss
     * of a deprecated value.
     */
    private void checkOwnClient(RunningProgram old, List<Section> meant) {
        var builtWith = Sections.matching(old.sections(), meant);
        harmsToCaller(builtWith, candidate.served(), old.isHttpOnly()).stream()
                .filter(it -> it.isAnnounced() && it.effect() == Break.Effect.DROPPED)
                .forEach(it -> report.add(Verdict.BREAKS, old.title(), "uses", it));
    }

    /** {@code GDD_SERVICE_NAME} registers a single service under another name. */
    private boolean isCalledBy(String name, Section service) {
        return service.name().equals(name)
                || replaced.stream()
                        .anyMatch(it ->
                                it.names().contains(name) && it.served().equals(List.of(service)));
    }

    private void checkClient(RunningProgram caller, String name, List<Section> meant) {
        var builtWith = Sections.matching(caller.sections(), meant);
        // A gateway only forwards, and checkServed reports the harm to its callers.
        if (builtWith.isEmpty() && !caller.isGateway()) {
            report.unknown(caller.title(), "calls " + name + " without its contract");
        }
        var present =
                replaced.stream()
                        .map(old -> harmsToCaller(builtWith, old.served(), old.isHttpOnly()))
                        .toList();
        boolean isHttpOnly =
                !replaced.isEmpty() && replaced.stream().allMatch(RunningProgram::isHttpOnly);
        for (var broken : harmsToCaller(builtWith, candidate.served(), isHttpOnly)) {
            var isRead =
                    broken.uses().stream()
                            .anyMatch(use ->
                                    use.role() == Use.Role.RESPONSE
                                            && broken.concernsOld(use)
                                            && broken.fails(use));
            if (!present.isEmpty() && present.stream().allMatch(each -> has(each, broken))) {
                report.warn(
                        "%s differs from the running %s in %s already"
                                .formatted(caller.title(), name, broken.name()));
            } else {
                report.add(Verdict.BREAKS, caller.title(), isRead ? "reads" : "uses", broken);
            }
        }
    }

    private static boolean has(List<Break> breaks, Break wanted) {
        return breaks.stream()
                .anyMatch(it ->
                        it.name().equals(wanted.name()) && it.change().equals(wanted.change()));
    }

    private void checkCalled(Section service) {
        if (candidate.served().contains(service)) {
            return;
        }
        var called = List.of(Sections.only(service, method -> candidate.calls(service, method)));
        var servers =
                programs.stream()
                        .filter(it -> !Sections.matching(it.served(), called).isEmpty())
                        .toList();
        if (servers.isEmpty()) {
            report.unknown(
                    "this program",
                    "calls " + service.name() + ", of which no node tells a contract");
        }
        for (var server : servers) {
            for (var broken : harmsToCaller(called, server.served(), server.isHttpOnly())) {
                report.breaks(
                        "this program",
                        "uses %s, which %s lacks or declares differently"
                                .formatted(broken.name(), server.title()),
                        broken.name(),
                        "Deploy %s first, or build against the interface that it serves"
                                .formatted(service.name()));
            }
        }
    }

    private static List<Break> harmsToCaller(
            List<Section> builtWith, List<Section> served, boolean isHttpOnly) {
        return Sections.breaks(builtWith, served, isHttpOnly).stream()
                .filter(Break::failsOld)
                .toList();
    }
}
