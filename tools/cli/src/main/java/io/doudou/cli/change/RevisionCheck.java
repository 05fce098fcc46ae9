package io.doudou.cli.change;

import io.doudou.cli.project.ModuleContract;
import io.doudou.cli.project.Service;
import io.doudou.cli.project.SystemFolder;
import io.doudou.cli.shell.Shell;
import io.doudou.comparison.Break;
import io.doudou.comparison.MovedRoute;
import io.doudou.comparison.NameComparison;
import io.doudou.contract.Contract;
import io.doudou.contract.Section;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Compares a built project with the contract files of a git revision. */
public record RevisionCheck(Service service, Shell shell, String revision) {

    public Report run() throws IOException {
        var project = service.project();
        var git = new GitRevision(shell, project.root(), revision);
        var files = new TreeMap<Path, Contract>();
        git.files().stream().filter(this::isOwn).forEach(it -> files.put(it, git.contract(it)));
        var before = List.copyOf(files.values());
        var modules = ModuleContract.of(project);
        var report = new Report(revision, Candidate.accepted(project));
        report.notSeen("what runs, and in which order you deploy");
        if (before.stream().allMatch(Contract::isEmpty)) {
            report.unknown(revision, "has no released contract; doudou svc contract records one");
        } else if (before.stream().anyMatch(it -> it.format() == Contract.FIRST_FORMAT)) {
            report.notSeen("the access rules, queues and jobs of " + revision);
        }
        var moves = movesSince(before, modules);
        for (var broken : breaks(files, modules, Candidate.of(service))) {
            moves.stream()
                    .filter(it -> broken.isRemoval() && it.name().equals(broken.name()))
                    .findFirst()
                    .ifPresentOrElse(
                            it ->
                                    report.warn(
                                            it.summary()
                                                    + ". Deploy that first, and then the services"
                                                    + " that call it."),
                            () -> judge(broken, report));
        }
        NameComparison.between(
                        before.stream().flatMap(it -> it.names().stream()).toList(),
                        modules.stream().flatMap(it -> it.names().stream()).toList())
                .forEach(it -> judge(it, report));
        return report;
    }

    /** The service's folder also covers modules that were renamed or removed since. */
    private boolean isOwn(Path file) {
        var project = service.project();
        return file.startsWith(project.home())
                || project.modules().stream().anyMatch(it -> file.startsWith(it.resources()));
    }

    private static List<MovedRoute> movesSince(
            List<Contract> before, List<ModuleContract> modules) {
        var earlier = before.stream().flatMap(it -> MovedRoute.notedIn(it).stream()).toList();
        return modules.stream()
                .flatMap(it -> MovedRoute.notedIn(it.released()).stream())
                .filter(it -> !earlier.contains(it))
                .toList();
    }

    private List<Break> breaks(
            Map<Path, Contract> before, List<ModuleContract> modules, Candidate program) {
        var old =
                before.entrySet().stream()
                        .flatMap(it -> relevant(it.getKey(), it.getValue(), program))
                        .toList();
        var now =
                modules.stream().flatMap(it -> relevant(it.file(), it.current(), program)).toList();
        boolean isHttpOnly =
                modules.stream()
                        .filter(it ->
                                !Sections.ofKind(it.current().sections(), Section.Kind.SERVICE)
                                        .isEmpty())
                        .allMatch(it -> it.released().isHttpOnly());
        return Sections.breaks(old, now, isHttpOnly);
    }

    /** Of another service's interface, only the methods that this program calls concern it. */
    private Stream<Section> relevant(Path file, Contract contract, Candidate program) {
        if (!isOfAnotherService(file)) {
            return contract.sections().stream();
        }
        return contract.sections().stream()
                .flatMap(it ->
                        it.kind() != Section.Kind.SERVICE
                                        || !Sections.matching(List.of(it), program.served())
                                                .isEmpty()
                                ? Stream.of(it)
                                : calledPart(it, program));
    }

    private static Stream<Section> calledPart(Section other, Candidate program) {
        return Stream.of(Sections.only(other, method -> program.calls(other, method)))
                .filter(it -> !it.operations().isEmpty());
    }

    private boolean isOfAnotherService(Path file) {
        var home = service.project().home();
        return SystemFolder.around(home).stream()
                .flatMap(it -> it.modules().stream())
                .anyMatch(it -> !it.equals(home) && file.startsWith(SystemFolder.apiOf(it)));
    }

    private void judge(Break broken, Report report) {
        var who = "programs and data of " + revision;
        if (broken.result() == Break.Result.HARMLESS) {
            return;
        }
        switch (broken.effect()) {
            case WEAKER_RULE -> report.addWeaker(broken);
            case STRICTER_RULE ->
                    report.add(Verdict.UNKNOWN, "callers", "may be refused by", broken);
            case HIDDEN -> report.add(Verdict.BREAKS, "callers of the gateway", "need", broken);
            default -> {
                if (broken.result() == Break.Result.NEEDS_ORDER) {
                    report.warn(broken.summary() + ". " + String.join(" ", broken.order()));
                } else {
                    report.addIfFails(Verdict.BREAKS, who, "use", broken);
                }
            }
        }
    }
}
