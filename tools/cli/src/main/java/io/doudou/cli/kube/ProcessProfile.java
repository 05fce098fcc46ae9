package io.doudou.cli.kube;

import io.doudou.cli.project.BuiltSystem;
import io.doudou.hosted.ProgramVariables;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The settings files of all programs of a system, for one process in one environment. */
public final class ProcessProfile {

    private final Environment front;
    private final Map<String, PodSettings> programs = new TreeMap<>();

    /**
     * @param front that of the gateway
     * @param homes the folders of all programs
     */
    public ProcessProfile(Environment front, List<Path> homes) {
        this(front, homes, Map.of());
    }

    /**
     * @param overrides the variables of the command, of which some may have a program's prefix
     */
    ProcessProfile(Environment front, List<Path> homes, Map<String, String> overrides) {
        this.front = front;
        for (var home : homes) {
            var name = BuiltSystem.nameOf(home);
            var own = ProgramVariables.over(ProgramVariables.own(name, overrides), overrides);
            programs.put(name, PodSettings.committed(home, front.profile(), own));
        }
    }

    JoinedNames names() {
        var values = new TreeMap<String, Map<String, String>>();
        programs.forEach((name, settings) -> values.put(name, settings.values()));
        return new JoinedNames(BuiltSystem.nameOf(front.home()), values);
    }

    /** One sentence for each setting that the programs cannot have in one process. */
    public List<String> contradictions() {
        return ProgramVariables.contradictions(names().kept());
    }

    /** A warning if the files describe a cluster, which may have programs of other systems. */
    public List<String> warnings() {
        boolean hasCluster =
                programs.values().stream()
                        .anyMatch(it ->
                                !it.remoteSeeds().isEmpty()
                                        || !it.value("GDD_REGISTRY").matches("|memory|gossip"));
        return hasCluster
                ? List.of(
                        "one process does without GDD_REGISTRY and GDD_MEM_SEED, so it calls other"
                                + " systems only at fixed addresses, and exchanges events with them"
                                + " only through a broker on a server")
                : List.of();
    }

    /** The settings of the pods, as far as the files alone tell them. */
    PodSettings ofPods() {
        return ofPods(programs);
    }

    /**
     * @param fitted the settings of each program, with the secrets that its code needs
     */
    PodSettings ofPods(Map<String, PodSettings> fitted) {
        return PodSettings.joined(names(), fitted);
    }
}
