package io.doudou.openapi;

import io.doudou.codec.tree.Json;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Makes one schema of the several that a document has for one member. A schema that cannot be
 * merged stays attached as {@linkplain Node#overridden overridden}, so its constraints apply, and
 * {@link UnusedKeywords} reports the rest.
 */
final class MergedMembers {

    private static final int DEPTH_MAX = 8;

    private MergedMembers() {}

    /** The schema of a member that must fit both. */
    static Node both(Node inherited, Node repeated) {
        return both(inherited, repeated, 0);
    }

    private static Node both(Node inherited, Node repeated, int depth) {
        if (canMerge(List.of(inherited, repeated), depth)) {
            var first = Schema.of(inherited);
            var second = Schema.of(repeated);
            var merged = repeated.merging("allOf", List.of(inherited, repeated));
            if (isPlainRecord(first) && addsMembers(second, first)) {
                return described(merged, repeated).with("allOf", List.of(inherited, repeated));
            }
            if (hasItems(first) && hasItems(second)) {
                var items = both(first.node().at("items"), second.node().at("items"), depth + 1);
                return described(merged, repeated)
                        .with("items", items)
                        .overriding(inherited)
                        .overriding(repeated);
            }
        }
        return (Schema.definesType(repeated) ? repeated : annotated(inherited, repeated))
                .overriding(inherited);
    }

    private static boolean addsMembers(Schema repeated, Schema inherited) {
        boolean isObject =
                repeated.type().equals("object")
                        || repeated.isRecord()
                        || !repeated.required().isEmpty();
        return isObject
                && repeated.choices().isEmpty()
                && !repeated.node().at("discriminator").exists()
                && !repeated.includes(inherited);
    }

    /** A repeated property without a type of its own only adds to the inherited one. */
    private static Node annotated(Node inherited, Node repeated) {
        var annotated = inherited;
        for (var each : repeated.members().entrySet()) {
            annotated =
                    each.getValue().exists()
                            ? annotated.with(each.getKey(), each.getValue())
                            : annotated;
        }
        return annotated;
    }

    /**
     * Adds the members of alternatives to the common ones, each wide enough for all alternatives.
     */
    static void addAlternatives(Map<String, Node> common, List<Map<String, Node>> alternatives) {
        byName(alternatives)
                .forEach(
                        (name, all) -> common.merge(name, either(all, 0), MergedMembers::extended));
    }

    private static Map<String, List<Node>> byName(List<Map<String, Node>> objects) {
        var all = new LinkedHashMap<String, List<Node>>();
        for (var members : objects) {
            members.forEach(
                    (name, each) -> all.computeIfAbsent(name, _ -> new ArrayList<>()).add(each));
        }
        return all;
    }

    /** A common member holds all values already, unless it is a record that lacks members. */
    private static Node extended(Node common, Node ofAlternatives) {
        var both = List.of(common, ofAlternatives);
        return canMerge(both, 0) && hasRecords(common) && hasRecords(ofAlternatives)
                ? either(both, 0).overriding(common)
                : common;
    }

    private static boolean hasRecords(Node node) {
        var schema = Schema.of(node);
        return isPlainRecord(hasItems(schema) ? schema.items() : schema);
    }

    /** The schema of a member that must fit one of these. */
    private static Node either(List<Node> all, int depth) {
        var first = all.getFirst();
        if (!first.mergesSchemas() || areAlike(all)) {
            return first;
        }
        var schemas =
                all.stream().flatMap(each -> each.resolved().stream()).map(Schema::of).toList();
        var merged = withFlags(first.merging("anyOf", all), all);
        if (!canMerge(all, depth)) {
            return merged;
        }
        if (schemas.stream()
                .allMatch(each -> isPlainRecord(each) && each.otherMembers().isEmpty())) {
            return merged.with("properties", allMembers(merged, schemas, depth));
        }
        if (schemas.stream().allMatch(MergedMembers::hasItems)) {
            var items = schemas.stream().map(each -> each.node().at("items")).toList();
            return merged.with("items", either(items, depth + 1));
        }
        boolean hasCommonType =
                all.stream().allMatch(Schema::definesType)
                        && schemas.stream().noneMatch(Schema::isRecord);
        return hasCommonType ? merged.with("anyOf", all) : merged;
    }

    private static Node allMembers(Node owner, List<Schema> records, int depth) {
        var members = owner.merging("properties", List.of(owner));
        for (var each : byName(records.stream().map(Schema::properties).toList()).entrySet()) {
            members = members.with(each.getKey(), either(each.getValue(), depth + 1));
        }
        return members;
    }

    /** A member that one alternative hides is hidden. */
    private static Node withFlags(Node merged, List<Node> all) {
        var flagged = merged;
        for (var flag : List.of("nullable", "writeOnly", "readOnly")) {
            var set =
                    all.stream()
                            .filter(each ->
                                    SchemaUses.has(each, flag)
                                            || (flag.equals("nullable")
                                                    && each.resolved()
                                                            .map(Schema::of)
                                                            .filter(Schema::isNullable)
                                                            .isPresent()))
                            .count();
            if (flag.equals("readOnly") ? set == all.size() : set > 0) {
                flagged = flagged.with(flag, Json.Literal.TRUE);
            }
        }
        return flagged;
    }

    private static Node described(Node merged, Node source) {
        var described = merged.with("description", Schema.of(source).doc());
        return source.isTrue("nullable") || Schema.of(source).isNullable()
                ? described.with("nullable", Json.Literal.TRUE)
                : described;
    }

    private static boolean canMerge(List<Node> all, int depth) {
        return all.getFirst().mergesSchemas()
                && depth < DEPTH_MAX
                && !areAlike(all)
                && all.stream().allMatch(each -> each.resolved().isPresent())
                && all.stream().filter(MergedMembers::isRecursive).count() < 2;
    }

    /** Merging two schemas that both contain themselves would never end. */
    private static boolean isRecursive(Node member) {
        var seen = new HashSet<String>();
        var pending = new ArrayList<>(List.of(member));
        while (!pending.isEmpty()) {
            var node = pending.removeLast().resolved().filter(Node::isMap);
            if (node.isPresent() && seen.add(node.get().identity())) {
                var inner = subschemas(node.get());
                if (inner.stream().anyMatch(each -> each.identity().equals(member.identity()))) {
                    return true;
                }
                pending.addAll(inner);
            }
        }
        return false;
    }

    private static List<Node> subschemas(Node schema) {
        var all = new ArrayList<>(schema.at("properties").members().values());
        all.add(schema.at("items"));
        Stream.of("allOf", "oneOf", "anyOf").forEach(each -> all.addAll(schema.at(each).items()));
        return all;
    }

    private static boolean areAlike(List<Node> all) {
        return all.stream()
                        .map(each ->
                                List.of(
                                        each.file(),
                                        each.value()
                                                .copy()
                                                .remove("description")
                                                .remove("title")
                                                .remove("example")))
                        .distinct()
                        .count()
                == 1;
    }

    private static boolean isPlainRecord(Schema schema) {
        return schema.isRecord() && !schema.node().at("discriminator").exists();
    }

    private static boolean hasItems(Schema schema) {
        return schema.node().at("items").resolved().filter(Node::isMap).isPresent();
    }
}
