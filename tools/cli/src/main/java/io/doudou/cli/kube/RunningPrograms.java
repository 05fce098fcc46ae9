package io.doudou.cli.kube;

import io.doudou.codec.tree.Json;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.system.SystemOptions;
import io.doudou.wiring.WiredLinks;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The other programs of a system that run in a namespace. They may be of any commit, so the
 * deployer's clone need not have them.
 */
record RunningPrograms(List<KubeObject> workloads) {

    /** The lists that name other programs, whatever the code of their reader does. */
    private static final List<Option<String>> LISTS =
            List.of(SystemOptions.SERVICES, SystemOptions.TLS_NAMES);

    /** None for a workload that is in no system. */
    static RunningPrograms beside(KubeObject workload, Kubectl kubectl) {
        var system = systemOf(workload);
        if (system.isEmpty()) {
            return new RunningPrograms(List.of());
        }
        return new RunningPrograms(
                kubectl.workloads().stream()
                        .filter(it ->
                                !it.name().equals(workload.name()) && systemOf(it).equals(system))
                        .toList());
    }

    private static Optional<String> systemOf(KubeObject workload) {
        return SystemMember.of(List.of(workload)).map(SystemMember::system);
    }

    /** The names of those that call a service of this workload. */
    List<String> callersOf(KubeObject workload) {
        var services =
                links(workload).entries().stream()
                        .filter(it -> it.startsWith("serves="))
                        .map(it -> it.replaceFirst("serves=", "calls="))
                        .toList();
        return workloads.stream()
                .filter(it -> services.stream().anyMatch(links(it).entries()::contains))
                .map(KubeObject::name)
                .toList();
    }

    private static WiredLinks links(KubeObject workload) {
        var text = workload.variable(workload.name(), SystemOptions.WIRING.key());
        return WiredLinks.in(Settings.none().with(SystemOptions.WIRING, text));
    }

    /**
     * A wanted object whose lists keep the entries of programs that still run, so that neither a
     * hotfix from an earlier commit nor an undo cuts off a newer service.
     *
     * @param existing the objects of the cluster
     */
    static KubeObject keptIn(KubeObject wanted, List<KubeObject> existing, Kubectl kubectl) {
        var live = wanted.findIn(existing).orElse(wanted);
        var kept = wanted;
        for (var list : LISTS) {
            var present = entries(wanted, list);
            var lost = entries(live, list).stream().filter(it -> !present.contains(it)).toList();
            // Only a derived list refers to a variable.
            if (!lost.isEmpty() && present.stream().anyMatch(it -> it.contains("$("))) {
                var running = beside(wanted, kubectl);
                var all = Stream.concat(lost.stream().filter(running::hasName), present.stream());
                kept = with(kept, list, all.collect(Collectors.joining(",")));
            }
        }
        return kept;
    }

    private static List<String> entries(KubeObject workload, Option<String> list) {
        return List.of(workload.variable(workload.name(), list.key()).split(","));
    }

    /** Whether an entry is a service or a DNS name of one of the programs. */
    private boolean hasName(String entry) {
        return workloads.stream()
                .anyMatch(it ->
                        entry.equals(it.name())
                                || entry.startsWith(it.name() + ".$(")
                                || links(it).entries().contains("serves=" + entry));
    }

    private static KubeObject with(KubeObject workload, Option<String> list, String value) {
        var container = workload.container(workload.name());
        List<Json> variables =
                container.at("env").elements().stream()
                        .map(it ->
                                it.at("name").text().equals(list.key())
                                        ? it.copy().put("value", value)
                                        : it)
                        .toList();
        return workload.withContainer(workload.name(), container.copy().put("env", variables));
    }
}
