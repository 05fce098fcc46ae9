package io.doudou.cli.kube;

import io.doudou.hosted.ProgramVariables;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The names under which one process gets the settings of its programs.
 *
 * @param front the gateway
 * @param programs the values of each program, by its name
 */
record JoinedNames(String front, Map<String, Map<String, String>> programs) {

    /** One process joins no cluster. */
    private static final Pattern OF_CLUSTER =
            Pattern.compile("GDD_(MODE|MEM_.*|REGISTRY)|MICRO_REGISTRY");

    /** Only the gateway has ports, and the process gives these to no other program. */
    private static final Pattern OF_PORTS =
            Pattern.compile("GDD_(HOST|PORT|MANAGE_PORT|STOP_DELAY|HTTP_(ADVERTISE|TLS_.*))");

    /** The gateway's console is that of the process, and its stop limits that of all. */
    private static final Pattern OF_FRONT_FOR_ALL =
            Pattern.compile("GDD_MANAGE_.*|GDD_GRACE_TIMEOUT");

    /** The name of the variable for a program's setting; empty if the process has no use for it. */
    Optional<String> of(String program, String name) {
        if (OF_CLUSTER.matcher(name).matches() && !isAlone(name)) {
            return Optional.empty();
        }
        if (OF_PORTS.matcher(name).matches()) {
            return Optional.of(name).filter(_ -> program.equals(front));
        }
        boolean isShared =
                ProgramVariables.isOfProcess(name)
                        || isCommon(name)
                        || (program.equals(front) && OF_FRONT_FOR_ALL.matcher(name).matches());
        return Optional.of(isShared ? name : ProgramVariables.prefix(program) + name);
    }

    private boolean isAlone(String name) {
        return name.equals("GDD_REGISTRY")
                && programs.values().stream().allMatch(it -> "memory".equals(it.get(name)));
    }

    private boolean isCommon(String name) {
        return !ProgramVariables.isOfOneProgram(name)
                && programs.values().stream()
                                .map(it -> it.getOrDefault(name, ""))
                                .distinct()
                                .count()
                        == 1;
    }

    /** All variables of the process. */
    Map<String, String> variables() {
        var variables = new TreeMap<String, String>();
        programs.forEach((program, own) ->
                own.forEach((name, value) ->
                        of(program, name).ifPresent(it -> variables.put(it, value))));
        return variables;
    }

    /** The values of each program that the process gets in some form. */
    Map<String, Map<String, String>> kept() {
        var kept = new TreeMap<String, Map<String, String>>();
        programs.forEach((program, own) -> {
            var copy = new TreeMap<>(own);
            copy.keySet().removeIf(name -> of(program, name).isEmpty());
            kept.put(program, copy);
        });
        return kept;
    }
}
