package io.doudou.wiring;

import io.doudou.system.ServiceIdentities;
import io.doudou.wiring.SystemProgram.PublicRoute;
import io.doudou.wiring.SystemProgram.Trait;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The programs of a system, and how they depend on each other. {@link Wiring} turns them into
 * settings.
 *
 * @param programs sorted by name
 */
public record SystemModel(String name, List<SystemProgram> programs) {

    private static final Map<Trait, String> GAPS =
            new EnumMap<>(
                    Map.of(
                            Trait.UNKNOWN_ROUTES,
                                    "has routes that no contract of the system describes, so they"
                                            + " are not checked for conflicts, and all programs may"
                                            + " reach it",
                            Trait.UNKNOWN_CALLS,
                                    "computes the name of a service that it calls, so it may reach"
                                        + " all programs; to limit that, write \"never calls *\""
                                        + " and a line \"also calls NAME\" for each into its"
                                        + " doudou.contract",
                            Trait.UNKNOWN_QUEUES,
                                    "computes the name of a topic or queue, which therefore misses"
                                        + " the events before its first start; write \"never"
                                        + " receives *\" and a line \"also receives TOPIC QUEUE\""
                                        + " for each into its doudou.contract"));

    public SystemModel {
        programs = programs.stream().sorted(Comparator.comparing(SystemProgram::name)).toList();
    }

    public Optional<SystemProgram> program(String programName) {
        return programs.stream().filter(it -> it.name().equals(programName)).findFirst();
    }

    /** One sentence for each public route that two services have. */
    public List<String> conflicts() {
        var first = new HashMap<String, PublicRoute>();
        var conflicts = new LinkedHashSet<String>();
        for (var route : programs.stream().flatMap(it -> it.routes().stream()).toList()) {
            var other = first.computeIfAbsent(route.pattern(), _ -> route);
            if (!other.service().equals(route.service())) {
                conflicts.add(
                        "%s of %s and %s of %s both have the public route %s; change one path"
                                .formatted(
                                        other.method(),
                                        other.service(),
                                        route.method(),
                                        route.service(),
                                        route.pattern()));
            }
        }
        return List.copyOf(conflicts);
    }

    /** One sentence for each fact that cannot be derived. */
    public List<String> gaps() {
        var gaps = new ArrayList<String>();
        var names = programs.stream().map(SystemProgram::name).toList();
        for (var program : programs) {
            GAPS.keySet().stream()
                    .filter(program::has)
                    .forEach(trait -> gaps.add(program.name() + " " + GAPS.get(trait)));
            for (var admitted : new TreeSet<>(program.admits())) {
                if (!names.contains(admitted)) {
                    gaps.add(
                            "%s admits %s%s, but the programs of the system are %s"
                                    .formatted(
                                            program.name(),
                                            ServiceIdentities.ROLE,
                                            admitted,
                                            String.join(", ", names)));
                }
            }
        }
        return gaps;
    }

    /** The programs that may connect to the main port of one. */
    public List<SystemProgram> callersOf(SystemProgram callee) {
        return programs.stream().filter(it -> it.mayReach(callee)).toList();
    }

    /**
     * The other programs whose queues miss the events that this one publishes before they start.
     */
    public List<SystemProgram> unprotectedSubscribersOf(SystemProgram publisher) {
        return programs.stream()
                .filter(it -> !publisher.has(Trait.KEEPS_EVENTS) && !it.equals(publisher))
                .filter(it ->
                        it.events().queues().stream()
                                .anyMatch(queue ->
                                        publisher.events().published().contains(queue.topic())))
                .toList();
    }

    /**
     * The order of a deployment: a service before its callers, then a subscriber before a publisher
     * that cannot keep its events, and gateways last. A cycle is broken at the weaker reason.
     *
     * @param usual decides where nothing else does
     * @param earlier further programs that should come before one
     */
    public List<SystemProgram> inOrder(
            List<SystemProgram> usual, Function<SystemProgram, List<SystemProgram>> earlier) {
        var open = new ArrayList<>(usual);
        var ordered = new ArrayList<SystemProgram>();
        Predicate<SystemProgram> waitsForCallee =
                it -> open.stream().anyMatch(other -> !other.equals(it) && it.calls(other));
        Predicate<SystemProgram> waitsForOther =
                it ->
                        Stream.concat(
                                        earlier.apply(it).stream(),
                                        unprotectedSubscribersOf(it).stream())
                                .anyMatch(open::contains);
        var readiness =
                Comparator.comparing((SystemProgram it) -> it.has(Trait.GATEWAY))
                        .thenComparing(waitsForCallee::test)
                        .thenComparing(waitsForOther::test);
        while (!open.isEmpty()) {
            ordered.add(Collections.min(open, readiness));
            open.remove(ordered.getLast());
        }
        return ordered;
    }
}
