package io.doudou.openapi;

import io.doudou.codec.tree.Json;

import java.util.Optional;
import java.util.stream.Stream;

/** Finds the values of an example that a mock cannot return. Alternatives are not examined. */
final class ExampleFit {

    private ExampleFit() {}

    /** The first value that its schema forbids, or the place of a required one that is missing. */
    static Optional<Node> firstMisfit(Node example, Node schema) {
        return misfits(example, schema).findFirst();
    }

    private static Stream<Node> misfits(Node value, Node declared) {
        var values = SchemaValues.of(declared);
        var found = values.layers().getLast().resolved().filter(Node::isMap).map(Schema::of);
        if (found.isEmpty() || !value.exists() || !found.get().choices().isEmpty()) {
            return Stream.empty();
        }
        var schema = found.get();
        if (schema.isRecord() || schema.type().equals("object")) {
            return value.isMap() ? members(value, schema) : Stream.of(value);
        }
        if (schema.type().equals("array")) {
            return value.value() instanceof Json.Elements
                    ? value.items().stream()
                            .flatMap(each -> misfits(each, schema.node().at("items")))
                    : Stream.of(value);
        }
        return scalarType(schema).stream()
                .filter(type ->
                        values.scalar(value, type)
                                .filter(text -> values.allows(text, type))
                                .isEmpty())
                .map(_ -> value);
    }

    private static Stream<Node> members(Node object, Schema schema) {
        var properties = schema.properties();
        var others = schema.node().at("additionalProperties");
        var missing =
                schema.required().stream()
                        .sorted()
                        .filter(name ->
                                properties.containsKey(name) && needsValue(properties.get(name)))
                        .map(object::at)
                        .filter(each -> !each.exists());
        var present =
                object.members().entrySet().stream()
                        .flatMap(each ->
                                misfits(
                                        each.getValue(),
                                        properties.getOrDefault(each.getKey(), others)));
        return Stream.concat(present, missing);
    }

    private static boolean needsValue(Node property) {
        return !SchemaUses.has(property, "writeOnly")
                && !property.isTrue("nullable")
                && property.resolved()
                        .map(Schema::of)
                        .filter(each -> !each.isNullable())
                        .isPresent();
    }

    /** The type whose rules apply; empty for any JSON. */
    private static Optional<JavaType> scalarType(Schema schema) {
        var name =
                switch (schema.type()) {
                    case "string" ->
                            switch (schema.format()) {
                                case "date-time" -> "Instant";
                                case "date" -> "LocalDate";
                                case "uuid" -> "UUID";
                                case "byte" -> "byte[]";
                                default -> "String";
                            };
                    case "integer" -> schema.format().equals("int32") ? "int" : "BigInteger";
                    case "number" -> "double";
                    case "boolean" -> "boolean";
                    default -> "";
                };
        return name.isEmpty() ? Optional.empty() : Optional.of(JavaType.of(name));
    }
}
