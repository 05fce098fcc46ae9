package io.doudou.openapi;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the schemas that are a choice between records, and their discriminators. Not thread-safe.
 */
final class Choices {

    /** Members that hold values, which may look like schemas and references. */
    static final Set<String> VALUE_KEYWORDS =
            Set.of("example", "examples", "default", "enum", "const");

    /** Objects whose keys the document chose, so a key {@code default} may name a schema. */
    static final Set<String> NAME_MAPS = Set.of("properties", "schemas", "definitions");

    private final Omissions omissions;
    private final Side side;
    private final List<Schema> all = new ArrayList<>();
    private final Map<String, List<Node>> children;
    private final Map<String, Tag> tags = new HashMap<>();

    /** The discriminator member, and its value for one record. */
    record Tag(String member, String value) {}

    /** The choices of a document with these named schemas. */
    Choices(Node root, Collection<Node> named, Omissions omissions, Side side) {
        this.omissions = omissions;
        this.side = side;
        this.children = children(named);
        tagAll(root, new HashSet<>());
    }

    /** All choices of the document. */
    List<Schema> all() {
        return List.copyOf(all);
    }

    boolean isChoice(Schema schema) {
        var records = records(schema);
        return (schema.node().at("discriminator").exists()
                        ? !records.isEmpty()
                        : records.size() > 1)
                && records.stream().allMatch(each -> Schema.of(each).isRecord());
    }

    /** The discriminator of a record; empty if no choice gives it one. */
    Optional<Tag> tagOf(Schema record) {
        return Optional.ofNullable(tags.get(record.node().identity()));
    }

    /** The records of a choice, without those that repeat a discriminator value. */
    List<Node> distinct(Schema schema) {
        var distinct = new LinkedHashMap<String, Node>();
        for (var record : records(schema)) {
            var identity = record.target().identity();
            var tag = tags.get(identity);
            var other = distinct.putIfAbsent(tag == null ? identity : tag.value(), record);
            if (other != null && tag != null) {
                omissions.add(
                        schema.node(),
                        "has %s and %s, which are both called %s; only the first is known"
                                .formatted(
                                        other.target().name(),
                                        record.target().name(),
                                        tag.value()));
            }
        }
        return List.copyOf(distinct.values());
    }

    /** The discriminator member; empty if the records are distinguished by their properties. */
    String discriminator(Schema schema, List<Node> records) {
        var members =
                records.stream()
                        .map(each -> tags.get(each.target().identity()))
                        .map(tag -> tag == null ? "" : tag.member())
                        .distinct()
                        .toList();
        if (members.size() > 1 && !schema.node().at("discriminator").exists()) {
            omissions.add(
                    schema.node(),
                    "has no discriminator, but some of its alternatives have one elsewhere: here"
                            + " they are read and written without that member; add a discriminator"
                            + " to keep it");
            return "";
        }
        return members.getFirst();
    }

    /** The schemas that extend another with {@code allOf}, by the identity of their parent. */
    private static Map<String, List<Node>> children(Iterable<Node> schemas) {
        var children = new LinkedHashMap<String, List<Node>>();
        for (var schema : schemas) {
            for (var part : schema.at("allOf").items()) {
                var parent =
                        part.resolved().filter(_ -> part.at("$ref").exists()).map(Node::identity);
                parent.ifPresent(
                        each -> children.computeIfAbsent(each, _ -> new ArrayList<>()).add(schema));
            }
        }
        return children;
    }

    /** Finds all discriminators in the document before any of their records is generated. */
    private void tagAll(Node node, Set<String> seen) {
        if (!seen.add(node.identity())) {
            return;
        }
        if (node.at("$ref").exists()) {
            node.resolved().ifPresent(each -> tagAll(each, seen));
            return;
        }
        for (var keyword : List.of("allOf", "oneOf", "anyOf")) {
            node.at(keyword).items().forEach(each -> each.resolved(omissions));
        }
        if (Stream.of("discriminator", "oneOf", "anyOf").anyMatch(each -> node.at(each).exists())
                && isChoice(Schema.of(node))) {
            all.add(Schema.of(node));
        }
        // A client has its own rules in Discriminators.
        if (side == Side.SERVER && node.at("discriminator").exists()) {
            tag(node);
        }
        boolean hasNames = NAME_MAPS.contains(node.name());
        for (var member : node.members().entrySet()) {
            if (hasNames || !VALUE_KEYWORDS.contains(member.getKey())) {
                tagAll(member.getValue(), seen);
            }
        }
        node.items().forEach(each -> tagAll(each, seen));
    }

    /** The records of a choice: its alternatives, or all schemas that extend it. */
    List<Node> records(Schema schema) {
        if (!schema.choices().isEmpty()) {
            var seen = new HashSet<String>();
            return schema.choices().stream()
                    .map(Choices::unwrapped)
                    .filter(each -> seen.add(each.target().identity()))
                    .toList();
        }
        return schema.node().at("discriminator").exists()
                ? descendants(schema.node(), new HashSet<>())
                : List.of();
    }

    /** The reference in an alternative that only annotates it. */
    private static Node unwrapped(Node alternative) {
        return alternative.at("$ref").exists()
                ? alternative
                : Schema.of(alternative).aliasTarget().orElse(alternative);
    }

    /** The schemas that extend one, also through others; a further discriminator has its own. */
    private List<Node> descendants(Node parent, Set<String> seen) {
        var all = new ArrayList<Node>();
        for (var child : children.getOrDefault(parent.identity(), List.of())) {
            if (seen.add(child.identity())) {
                all.add(child);
                if (!child.at("discriminator").exists()) {
                    all.addAll(descendants(child, seen));
                }
            }
        }
        return all;
    }

    /** Stores the discriminator value of each record of a choice. */
    private void tag(Node node) {
        var schema = Schema.of(node);
        if (!isChoice(schema)) {
            return;
        }
        var discriminator = schema.node().at("discriminator");
        var member = schema.discriminator();
        var values = new HashMap<String, String>();
        for (var each : discriminator.at("mapping").members().entrySet()) {
            var reference = each.getValue().text();
            values.putIfAbsent(reference.substring(reference.lastIndexOf('/') + 1), each.getKey());
        }
        for (var record : records(schema)) {
            var target = record.target();
            var value = values.getOrDefault(target.name(), ownTag(record, member));
            var tag = new Tag(member, value);
            var other = tags.putIfAbsent(target.identity(), tag);
            if (other != null && !other.equals(tag)) {
                omissions.add(
                        node,
                        "has %s, which another discriminator calls %s; only that one is known"
                                .formatted(target.name(), other.value()));
            }
        }
    }

    /** The value in Azure's extension, else the only one that the record allows, else its name. */
    private static String ownTag(Node record, String member) {
        var extension = record.target().at("x-ms-discriminator-value");
        if (extension.exists()) {
            return extension.text();
        }
        var property = Schema.of(record).properties().get(member);
        var constants =
                Optional.ofNullable(property)
                        .flatMap(Node::resolved)
                        .map(each -> Schema.of(each).constants())
                        .orElse(List.of());
        return constants.size() == 1 ? constants.getFirst().text() : record.target().name();
    }
}
