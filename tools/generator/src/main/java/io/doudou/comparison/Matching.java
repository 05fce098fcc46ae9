package io.doudou.comparison;

import io.doudou.contract.Attribute;
import io.doudou.contract.Block;
import io.doudou.contract.Contract;
import io.doudou.contract.Section;
import io.doudou.contract.TypeNames;
import io.doudou.contract.Use;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Finds the counterparts in two contracts: operations by their route, topic or table, and types by
 * where they are used, so that Java names do not matter. A type may have several counterparts.
 */
final class Matching {

    private final List<Match> matches = new ArrayList<>();
    private final Map<List<String>, Match> types = new HashMap<>();
    private final List<Operation> removed = new ArrayList<>();
    private final List<Operation> added;
    private final Map<List<String>, Block> earlierByName = new HashMap<>();

    /** An operation with its section. */
    record Operation(Section section, Block block) {

        /** The ways to recognize it in another version, the surest first. */
        private List<List<String>> keys() {
            var kind = block.kind().name();
            var address =
                    block.kind() == Block.Kind.METHOD ? RoutePatterns.of(block) : block.name();
            return List.of(
                    List.of("both", kind, section.javaName(), address),
                    List.of("wire", kind, section.name(), block.get(Attribute.VERSION), address),
                    List.of(
                            "java",
                            kind,
                            section.javaName(),
                            block.kind() == Block.Kind.ROW ? "" : block.name()));
        }

        Location location() {
            return new Location(section.javaName(), block.name(), "");
        }
    }

    Matching(Contract before, Contract after) {
        var later = operations(after);
        var byKey = new HashMap<List<String>, Operation>();
        later.forEach(each -> each.keys().forEach(key -> byKey.putIfAbsent(key, each)));
        var earlier = operations(before);
        earlier.forEach(old ->
                earlierByName.put(
                        List.of(old.section().javaName(), old.block().name()), old.block()));
        earlier.forEach(old -> match(old, byKey));
        var matched = matches.stream().map(each -> each.location("")).collect(Collectors.toSet());
        added = later.stream().filter(each -> !matched.contains(each.location())).toList();
        added.stream()
                .filter(each -> each.block().kind() == Block.Kind.TOPIC)
                .forEach(topic -> matchRedeclared(topic, earlier));
        // The list grows meanwhile, until all types are reached.
        for (int i = 0; i < matches.size(); i++) {
            matchTypesOf(matches.get(i));
        }
    }

    static List<Operation> operations(Contract contract) {
        return contract.sections().stream()
                .flatMap(section ->
                        section.operations().stream().map(each -> new Operation(section, each)))
                .toList();
    }

    private void match(Operation old, Map<List<String>, Operation> byKey) {
        for (var key : old.keys()) {
            var found = byKey.get(key);
            if (found != null) {
                matches.add(new Match(old.section(), old.block(), found.section(), found.block()));
                return;
            }
        }
        removed.add(old);
    }

    /** All interfaces that declare a topic read each other's events. */
    private void matchRedeclared(Operation topic, List<Operation> earlier) {
        for (var old : earlier) {
            if (old.block().kind() == Block.Kind.TOPIC
                    && old.block().name().equals(topic.block().name())) {
                matches.add(new Match(old.section(), old.block(), topic.section(), topic.block()));
            }
        }
    }

    private void matchTypesOf(Match owner) {
        for (var pair : MemberPairs.of(owner).pairs()) {
            var oldParts = TypeNames.parts(pair.before().type());
            var newParts = TypeNames.parts(pair.after().type());
            for (int i = 0; i < Math.min(oldParts.size(), newParts.size()); i++) {
                var before = owner.oldSection.type(oldParts.get(i));
                var after = owner.newSection.type(newParts.get(i));
                if (before.isPresent()
                        && after.isPresent()
                        && before.get().kind() == after.get().kind()) {
                    typeMatch(owner, before.get(), after.get()).addReference(owner, pair.before());
                }
            }
        }
    }

    private Match typeMatch(Match owner, Block before, Block after) {
        var key =
                List.of(
                        owner.oldSection.javaName(),
                        before.name(),
                        owner.newSection.javaName(),
                        after.name());
        return types.computeIfAbsent(
                key,
                _ -> {
                    matches.add(new Match(owner.oldSection, before, owner.newSection, after));
                    return matches.getLast();
                });
    }

    /** The operations, then the types. */
    List<Match> matches() {
        return matches;
    }

    /** The uses of a type in all interfaces of its service. */
    List<Use> usesInService(Match type) {
        return matches.stream()
                .filter(each ->
                        each.before.isType() && each.before.name().equals(type.before.name()))
                .filter(each -> each.oldSection.name().equals(type.oldSection.name()))
                .flatMap(each -> each.uses().stream())
                .toList();
    }

    /** The earlier version of the operation of a use. */
    Block earlier(Use use) {
        return Objects.requireNonNull(earlierByName.get(List.of(use.javaName(), use.operation())));
    }

    List<Operation> removed() {
        return removed;
    }

    List<Operation> added() {
        return added;
    }
}
