package io.doudou.generator.shape;

import io.doudou.generator.model.Origin;
import io.doudou.generator.model.Problem;
import io.doudou.generator.shape.NumberLock.Line;
import io.doudou.generator.shape.NumberLock.Numbered;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Numbers the interfaces of one package together. A type that several of them use moves
 * permanently, with its numbers, from their field-number files to the package's. Not thread-safe.
 */
public final class PackageNumbers {

    private static final Pattern WORD = Pattern.compile("\\w+");

    private final Map<String, Map<String, Line>> lines = new TreeMap<>();
    private final List<ProtoInterface> moved = new ArrayList<>();
    private final Map<String, List<Problem>> problems = new LinkedHashMap<>();

    private PackageNumbers() {}

    /**
     * The numbered interfaces.
     *
     * @param contracts by interface name
     * @param shared the package's field-number file; empty if nothing is shared
     * @param names the types in the package's file, if there is one
     */
    public record Numbers(Map<String, Numbered> contracts, NumberLock shared, Set<String> names) {}

    /**
     * Numbers the interfaces.
     *
     * @param shared the package's existing field-number file
     */
    public static Numbers of(List<ProtoInterface> contracts, NumberLock shared) {
        return new PackageNumbers().number(contracts, shared);
    }

    private Numbers number(List<ProtoInterface> contracts, NumberLock shared) {
        var names = new PackageNames(contracts, shared);
        shared.lines().forEach((name, entries) -> lines.put(name, new HashMap<>(entries)));
        var sharedTypes = sharedTypes(contracts, names, shared);
        sharedTypes.forEach(name -> lines.computeIfAbsent(name, _ -> new HashMap<>()));
        contracts.forEach(each -> move(each, names.of(each), sharedTypes));
        var all = new LinkedHashMap<String, Numbered>();
        var lock = new NumberLock(lines, Map.of());
        for (var each : moved) {
            var numbered = each.lock().number(each.shapes(), lock);
            lock = numbered.shared();
            var errors = new ArrayList<>(problems.getOrDefault(each.name(), List.of()));
            errors.addAll(numbered.problems());
            all.put(each.name(), numbered.with(errors));
        }
        return new Numbers(all, lock, sharedTypes);
    }

    /** The types that several interfaces use, or once used. */
    private static Set<String> sharedTypes(
            List<ProtoInterface> contracts, PackageNames names, NumberLock shared) {
        var uses = new TreeMap<String, Integer>();
        for (var each : contracts) {
            var protoNames = names.of(each);
            for (var name : each.fingerprints().keySet()) {
                uses.merge(protoNames.getOrDefault(name, name), 1, Integer::sum);
            }
        }
        return uses.entrySet().stream()
                .filter(use -> use.getValue() > 1 || shared.contains(use.getKey()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Moves the lines of shared types out of an interface's field-number file. */
    private void move(
            ProtoInterface contract, Map<String, String> protoNames, Set<String> sharedTypes) {
        var own = new TreeMap<>(contract.lock().lines());
        var used = contract.fingerprints().keySet();
        for (var message : contract.lock().lines().entrySet()) {
            var name = message.getKey();
            var shared = protoNames.getOrDefault(name, name);
            if (used.contains(name) && sharedTypes.contains(shared)) {
                own.remove(name);
                message.getValue()
                        .values()
                        .forEach(line -> move(contract, shared, line, protoNames));
            }
        }
        moved.add(
                new ProtoInterface(
                        contract.name(),
                        contract.shapes(),
                        contract.file(),
                        new NumberLock(own, protoNames)));
    }

    private void move(
            ProtoInterface contract, String message, Line line, Map<String, String> protoNames) {
        var type = line.type();
        var named =
                WORD.matcher(type)
                        .replaceAll(it -> protoNames.getOrDefault(it.group(), it.group()));
        var sharedLines = lines.computeIfAbsent(message, _ -> new HashMap<>());
        var moved = line.withType(type.equals(NumberLock.CONSTANT) ? type : named);
        for (var other : sharedLines.values()) {
            boolean isSame = other.name().equals(moved.name());
            if (isSame != (other.number() == moved.number())
                    || (isSame && !other.type().equals(moved.type()))) {
                var conflict =
                        new Problem(Origin.NONE, conflictMessage(contract, message, moved, other));
                problems.computeIfAbsent(contract.name(), _ -> new ArrayList<>()).add(conflict);
                return;
            }
        }
        var known = sharedLines.get(moved.name());
        if (known == null || known.isRemoved()) {
            sharedLines.put(moved.name(), moved);
        }
    }

    private static String conflictMessage(
            ProtoInterface contract, String message, Line line, Line other) {
        return ("%s.%s is %s with number %s in the lock of %s, but another interface of the package"
                        + " says that %s is %s with number %s; delete the line that no client"
                        + " uses")
                .formatted(
                        message,
                        line.name(),
                        line.type(),
                        line.number(),
                        contract.name(),
                        other.name(),
                        other.type(),
                        other.number());
    }
}
