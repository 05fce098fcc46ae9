package io.doudou.openapi;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Tells whether a client sends a schema, receives it, or both. */
final class SchemaUses {

    private static final List<String> KEYWORDS =
            List.of("schema", "itemSchema", "contentSchema", "items", "additionalProperties");

    private static final List<String> LIST_KEYWORDS = List.of("allOf", "oneOf", "anyOf");

    private final Choices choices;

    /** The schemas that are the type of a body, a property or an element. */
    private final Set<String> alone = new HashSet<>();

    private final Set<String> inBodies;
    private final Set<String> inParameters;
    private final Set<String> inResponses;

    /** The schemas that may get members of another alternative of an {@code anyOf}. */
    private final Set<String> overlapping;

    /**
     * Follows all operations of a document.
     *
     * @param overlapping the records of each {@code anyOf} of which several may fit one object
     */
    SchemaUses(Node root, Choices choices, List<Node> overlapping) {
        this.choices = choices;
        var bodies = new ArrayList<Node>();
        var parameters = new ArrayList<Node>();
        var responses = new ArrayList<Node>();
        for (var path : root.at("paths").resolvedMembers().toList()) {
            parameters.addAll(path.at("parameters").items());
            for (var operation : path.resolvedMembers().toList()) {
                parameters.addAll(operation.at("parameters").items());
                bodies.add(operation.at("requestBody"));
                responses.addAll(operation.at("responses").members().values());
            }
        }
        parameters.stream().filter(SchemaUses::isBody).forEach(bodies::add);
        parameters.removeIf(SchemaUses::isBody);
        this.inBodies = reachable(bodies, "readOnly");
        this.inParameters = reachable(parameters, "readOnly");
        this.inResponses = reachable(responses, "writeOnly");
        this.overlapping = reachable(overlapping, "writeOnly");
    }

    /** Whether a property is marked {@code readOnly} or {@code writeOnly}. */
    static boolean has(Node property, String mark) {
        return holds(property, each -> each.isTrue(mark));
    }

    /**
     * Whether a condition holds for a schema, for a part of its {@code allOf}, or for all its
     * alternatives other than null.
     */
    static boolean holds(Node schema, Predicate<Node> condition) {
        return holds(schema, condition, new HashMap<>());
    }

    private static boolean holds(Node node, Predicate<Node> condition, Map<String, Boolean> known) {
        if (condition.test(node)
                || (node.mergesSchemas()
                        && node.overridden().stream()
                                .anyMatch(each -> holds(each, condition, known)))) {
            return true;
        }
        if (node.resolved().isEmpty()) {
            return false;
        }
        var schema = Schema.of(node);
        var identity = schema.node().identity();
        var earlier = known.putIfAbsent(identity, false);
        if (earlier != null) {
            return earlier;
        }
        var alternatives = schema.choices();
        boolean holds =
                condition.test(schema.node())
                        || schema.parts().stream().anyMatch(each -> holds(each, condition, known))
                        || (!alternatives.isEmpty()
                                && alternatives.stream()
                                        .allMatch(each -> holds(each, condition, known)));
        known.put(identity, holds);
        return holds;
    }

    /** A schema that was not found in any operation counts as both sent and received. */
    boolean isSent(Schema schema) {
        var identity = schema.node().identity();
        return inBodies.contains(identity)
                || inParameters.contains(identity)
                || !inResponses.contains(identity);
    }

    boolean isReceived(Schema schema) {
        var identity = schema.node().identity();
        return inResponses.contains(identity)
                || !(inBodies.contains(identity) || inParameters.contains(identity));
    }

    /** Whether it occurs by itself, and not only as an alternative or a part of another. */
    boolean isUsedAlone(Schema schema) {
        return alone.contains(schema.node().identity());
    }

    /** Whether it may be sent in a query, which has no null. */
    boolean isParameter(Schema schema) {
        return inParameters.contains(schema.node().identity());
    }

    /** Whether its record must keep what its components cannot hold. */
    boolean needsRemainder(Schema schema) {
        var identity = schema.node().identity();
        return isReceived(schema)
                ? isSent(schema) || overlapping.contains(identity)
                : isParameter(schema) && inBodies.contains(identity);
    }

    /** In Swagger 2 the body is a parameter. */
    private static boolean isBody(Node parameter) {
        return parameter.resolved().filter(each -> each.text("in").equals("body")).isPresent();
    }

    private Set<String> reachable(List<Node> starts, String skippedMark) {
        var seen = new HashSet<String>();
        var pending = new ArrayDeque<>(starts);
        while (!pending.isEmpty()) {
            var node = pending.remove().resolved().filter(Node::isMap);
            if (node.isPresent() && seen.add(node.get().identity())) {
                pending.addAll(parts(node.get(), skippedMark));
            }
        }
        return seen;
    }

    private List<Node> parts(Node node, String skippedMark) {
        var parts = new ArrayList<Node>(node.at("content").members().values());
        KEYWORDS.forEach(each -> parts.add(node.at(each)));
        Stream.concat(parts.stream(), node.at("properties").members().values().stream())
                .filter(Node::isMap)
                .flatMap(each -> SchemaValues.of(each).layers().stream())
                .forEach(each -> alone.add(each.identity()));
        LIST_KEYWORDS.forEach(each -> parts.addAll(node.at(each).items()));
        node.at("properties").members().values().stream()
                .filter(each -> !has(each, skippedMark))
                .forEach(parts::add);
        if (node.mergesSchemas()
                && LIST_KEYWORDS.stream().anyMatch(each -> node.at(each).exists())) {
            Schema.of(node).fields().values().stream()
                    .filter(each -> each.isMerged() && !has(each, skippedMark))
                    .forEach(parts::add);
        }
        if (node.at("discriminator").exists()) {
            parts.addAll(choices.records(Schema.of(node)));
        }
        return parts;
    }
}
