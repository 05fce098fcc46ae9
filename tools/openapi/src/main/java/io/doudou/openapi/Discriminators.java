package io.doudou.openapi;

import io.doudou.codec.tree.Json;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds, for a client, the members that tell the records of a choice apart: the one that a {@code
 * discriminator} names, and the constants of each record. They belong to the record, because it has
 * them wherever it is used.
 */
final class Discriminators {

    private static final int WRAPPERS_MAX = 8;

    private final Choices choices;

    /** By the identity of the record, and then by member. */
    private final Map<String, Map<String, Mark>> marks = new HashMap<>();

    /**
     * The values of one member of a record.
     *
     * @param isPresent whether every object has the member
     * @param isAssumed whether the value is only the name of the schema
     */
    record Mark(String member, List<Json> values, boolean isPresent, boolean isAssumed) {

        /** Whether the record needs no component for it. */
        boolean isFixed() {
            return isPresent && !isAssumed && values.size() == 1;
        }

        Method.Annotation annotation() {
            var code =
                    "member = "
                            + SourceFile.quoted(member)
                            + attribute("value", true)
                            + attribute("literal", false)
                            + (isAssumed ? ", assumed = true" : "");
            return Method.Annotation.ofCode("Discriminator", code);
        }

        private String attribute(String name, boolean isText) {
            var quoted =
                    values.stream()
                            .filter(each -> each instanceof Json.Text == isText)
                            .map(each -> SourceFile.quoted(each.text()))
                            .toList();
            var joined = String.join(", ", quoted);
            return quoted.isEmpty()
                    ? ""
                    : ", " + name + " = " + (quoted.size() == 1 ? joined : "{" + joined + "}");
        }

        private boolean isTag() {
            return isPresent
                    && values.stream()
                            .allMatch(each -> each instanceof Json.Text && !each.text().isEmpty());
        }

        /** Two choices may name one record differently; an assumed name gives way. */
        private Mark merged(Mark other) {
            if (isAssumed || other.isAssumed) {
                return isAssumed ? other : this;
            }
            var all = Stream.concat(values.stream(), other.values.stream()).distinct().toList();
            return new Mark(member, all, true, false);
        }
    }

    Discriminators(Choices choices) {
        this.choices = choices;
        choices.all().stream()
                .filter(each -> !each.discriminator().isEmpty())
                .forEach(this::markNamed);
        choices.all().forEach(this::markConstants);
    }

    /** The marks of a record, by member. */
    Map<String, Mark> of(Schema record) {
        return marks.getOrDefault(record.node().identity(), Map.of());
    }

    /** The member whose string alone identifies each record; empty if there is none. */
    String member(Schema choice) {
        var records = leaves(choice);
        var candidates =
                Stream.concat(
                        Stream.of(choice.discriminator()),
                        records.stream().limit(1).flatMap(each -> of(each).keySet().stream()));
        return candidates.filter(each -> identifies(each, records)).findFirst().orElse("");
    }

    /** Whether one object may be valid for several records of a choice. */
    boolean mayOverlap(Schema choice) {
        var node = choice.node();
        if (!node.at("anyOf").exists() || node.at("oneOf").exists() || !member(choice).isEmpty()) {
            return false;
        }
        var records = leaves(choice);
        for (int i = 0; i < records.size(); i++) {
            var first = records.get(i);
            if (records.stream().skip(i + 1L).anyMatch(each -> !excludes(first, each))) {
                return true;
            }
        }
        return false;
    }

    /** The records of all choices that {@link #mayOverlap}. */
    List<Node> overlapping() {
        return choices.all().stream()
                .filter(this::mayOverlap)
                .flatMap(each -> choices.records(each).stream())
                .toList();
    }

    private boolean excludes(Schema record, Schema other) {
        for (var mark : of(record).values()) {
            var same = of(other).get(mark.member());
            if (same != null
                    && (mark.isPresent() || same.isPresent())
                    && Collections.disjoint(mark.values(), same.values())) {
                return true;
            }
        }
        return false;
    }

    private boolean identifies(String member, List<Schema> records) {
        var taken = new HashSet<Json>();
        return records.stream()
                .map(each -> of(each).get(member))
                .allMatch(mark ->
                        mark != null
                                && mark.isTag()
                                && mark.values().stream().allMatch(taken::add));
    }

    /** The records of a choice, including those of choices within it. */
    private List<Schema> leaves(Schema choice) {
        var leaves = new ArrayList<Schema>();
        addLeaves(choice, new HashSet<>(), leaves);
        return leaves;
    }

    private void addLeaves(Schema choice, Set<String> seen, List<Schema> leaves) {
        for (var each : choices.records(choice)) {
            var record = Schema.of(each);
            if (!seen.add(record.node().identity())) {
                continue;
            }
            if (choices.isChoice(record)) {
                addLeaves(record, seen, leaves);
            } else {
                leaves.add(record);
            }
        }
    }

    private void markNamed(Schema choice) {
        var member = choice.discriminator();
        var records = leaves(choice);
        for (var record : records) {
            var values = mapped(choice, record, member);
            var mark =
                    values.isEmpty()
                            ? unmapped(choice, record, records.size() == 1)
                            : Optional.of(new Mark(member, values, true, false));
            mark.ifPresent(each -> marksOf(record).merge(member, each, Mark::merged));
        }
    }

    /** The keys of {@code mapping} that lead to a record, else the value in Azure's extension. */
    private static List<Json> mapped(Schema choice, Schema record, String member) {
        var keys = new ArrayList<String>();
        for (var each : choice.node().at("discriminator").at("mapping").members().entrySet()) {
            var name = each.getValue().text().replaceFirst(".*/", "");
            if (record.node().name().equals(name)
                    || record.node().name().equals(name.replaceFirst("\\.(json|ya?ml)$", ""))) {
                keys.add(each.getKey());
            }
        }
        var extension = record.node().at("x-ms-discriminator-value");
        if (keys.isEmpty() && extension.exists()) {
            keys.add(extension.text());
        }
        return keys.stream().map(each -> typed(each, record, member)).toList();
    }

    /** The keys of a mapping are strings, also if the member is a number or a boolean. */
    private static Json typed(String key, Schema record, String member) {
        var type = property(record, member).map(each -> Schema.of(each).type()).orElse("");
        boolean isLiteral =
                (type.matches("integer|number") && key.matches("-?(0|[1-9]\\d{0,17})"))
                        || (type.equals("boolean") && key.matches("true|false"));
        return constants(record, member).stream()
                .filter(each -> each.text().equals(key))
                .findFirst()
                .orElse(isLiteral ? new Json.Literal(key) : new Json.Text(key));
    }

    /**
     * The record's own constants, else its name. An enum that the record shares with the others has
     * the values of all of them.
     */
    private static Optional<Mark> unmapped(Schema choice, Schema record, boolean isAlone) {
        var member = choice.discriminator();
        var values = constants(record, member);
        var name = record.node().name();
        boolean isOwn =
                record.node().at("properties").at(member).at("enum").exists()
                        || values.size() == 1
                        || isAlone;
        var same = values.stream().filter(each -> isSameName(each.text(), name)).limit(1).toList();
        if (!same.isEmpty() || (isOwn && !values.isEmpty())) {
            return Optional.of(new Mark(member, same.isEmpty() ? values : same, true, false));
        }
        // A document with a mapping leaves out only the names that are right by default.
        boolean isAssumed = choice.node().at("discriminator").at("mapping").members().isEmpty();
        // An inline alternative has only an index for a name.
        return name.matches("\\d+")
                ? Optional.empty()
                : Optional.of(new Mark(member, List.of(new Json.Text(name)), true, isAssumed));
    }

    private static boolean isSameName(String value, String name) {
        return value.replaceAll("[-_ ]", "").equalsIgnoreCase(name.replaceAll("[-_ ]", ""));
    }

    private void markConstants(Schema choice) {
        var records = leaves(choice);
        var all = records.stream().map(Discriminators::constants).toList();
        for (int i = 0; i < records.size(); i++) {
            var record = records.get(i);
            for (var each : all.get(i).entrySet()) {
                var member = each.getKey();
                var mark = new Mark(member, each.getValue(), isPresent(record, member), false);
                if (mark.isFixed() || all.stream().anyMatch(other -> differs(mark, other))) {
                    marksOf(record).putIfAbsent(member, mark);
                }
            }
        }
    }

    /** Enums of strings that share a value are states rather than names, and tend to grow. */
    private static boolean differs(Mark mark, Map<String, List<Json>> other) {
        var values = other.get(mark.member());
        if (values == null) {
            return false;
        }
        return (mark.values().size() > 1 && mark.values().getFirst() instanceof Json.Text)
                ? Collections.disjoint(mark.values(), values)
                : !Set.copyOf(mark.values()).equals(Set.copyOf(values));
    }

    private static boolean isPresent(Schema record, String member) {
        return record.required().contains(member)
                && property(record, member)
                        .filter(each -> !each.isTrue("nullable") && !Schema.of(each).isNullable())
                        .filter(each -> !SchemaUses.has(each, "writeOnly"))
                        .isPresent();
    }

    private Map<String, Mark> marksOf(Schema record) {
        return marks.computeIfAbsent(record.node().identity(), _ -> new LinkedHashMap<>());
    }

    private static Optional<Node> property(Schema record, String member) {
        return Optional.ofNullable(record.properties().get(member))
                .filter(each -> each.resolved().isPresent());
    }

    /** The allowed values of each member that lists them. */
    private static Map<String, List<Json>> constants(Schema record) {
        var all = new LinkedHashMap<String, List<Json>>();
        record.properties().forEach((member, each) -> all.put(member, constants(each, 0)));
        all.values().removeIf(List::isEmpty);
        return all;
    }

    private static List<Json> constants(Schema record, String member) {
        return property(record, member).map(each -> constants(each, 0)).orElse(List.of());
    }

    /** The strings, numbers and booleans that a schema allows; empty if it allows others. */
    private static List<Json> constants(Node node, int depth) {
        var listed =
                node.at("const").exists() ? List.of(node.at("const")) : node.at("enum").items();
        if (!listed.isEmpty()) {
            var values = listed.stream().filter(Node::exists).map(Node::value).distinct().toList();
            return values.stream().allMatch(Discriminators::isScalar) ? values : List.of();
        }
        if (depth == WRAPPERS_MAX || node.resolved().isEmpty()) {
            return List.of();
        }
        if (node.at("$ref").exists()) {
            return constants(node.target(), depth + 1);
        }
        var schema = Schema.of(node);
        var parts = schema.aliasTarget().map(List::of).orElse(schema.choices());
        var values = parts.stream().map(each -> constants(each, depth + 1)).toList();
        return values.contains(List.<Json>of())
                ? List.of()
                : values.stream().flatMap(List::stream).distinct().toList();
    }

    private static boolean isScalar(Json value) {
        return value instanceof Json.Text
                || value.text().matches("true|false|-?\\d{1,100}(\\.\\d{1,100})?");
    }
}
