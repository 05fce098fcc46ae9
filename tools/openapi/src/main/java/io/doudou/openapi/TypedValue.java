package io.doudou.openapi;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/**
 * A value of a document with the Java type that it got. Decides whether that type does what a
 * keyword says; the answer for a keyword that it does not know is no.
 *
 * @param schema the one among the value's schemas that the type was made of
 * @param isValidated whether a service receives the value, and so has to check it
 */
record TypedValue(Schema schema, Kind kind, boolean isValidated, Choices choices) {

    /** What a schema has become. */
    enum Kind {
        RECORD,
        CHOICE,
        FORM,
        ENUM,
        LIST,
        MAP,
        SCALAR,
        ANY
    }

    /** They describe a value, or have readers that report by themselves. */
    private static final Set<String> WITHOUT_RULE =
            Set.of(
                    "$ref",
                    "allOf",
                    "default",
                    "format",
                    "xml",
                    "contentEncoding",
                    "contentMediaType",
                    "contentSchema",
                    "$schema",
                    "$id",
                    "id",
                    "$anchor",
                    "$defs",
                    "definitions");

    /** They only forbid values, which is the task of the receiver of a request. */
    private static final Set<String> ASSERTIONS =
            Set.of(
                    "type",
                    "enum",
                    "const",
                    "required",
                    "minimum",
                    "maximum",
                    "exclusiveMinimum",
                    "exclusiveMaximum",
                    "multipleOf",
                    "minLength",
                    "maxLength",
                    "pattern",
                    "minItems",
                    "maxItems",
                    "uniqueItems",
                    "contains",
                    "minContains",
                    "maxContains",
                    "minProperties",
                    "maxProperties",
                    "propertyNames",
                    "dependentRequired",
                    "not");

    /** Whether the keyword of one of the value's schemas is followed, or needs nothing. */
    boolean follows(Node layer, String keyword) {
        if (WITHOUT_RULE.contains(keyword) || (!isValidated && ASSERTIONS.contains(keyword))) {
            return true;
        }
        var value = layer.at(keyword);
        return switch (keyword) {
            case "nullable", "readOnly", "writeOnly" -> UnusedKeywords.isFlag(value);
            case "uniqueItems", "exclusiveMinimum", "exclusiveMaximum" ->
                    value.text().equals("false");
            case "minLength" ->
                    value.text().equals("0")
                            || allConstants(value, (length, limit) -> length >= limit);
            case "maxLength" -> allConstants(value, (length, limit) -> length <= limit);
            case "minItems", "minProperties" -> value.text().equals("0");
            case "type" -> kind != Kind.ANY;
            case "enum" -> hasOnly(value.items());
            case "const" -> hasOnly(List.of(value));
            case "properties" ->
                    holdsAnything()
                            || schema.type().matches("string|number|integer|boolean")
                            || (kind == Kind.RECORD && isOwn(layer))
                            || hasMembers(value.members().keySet());
            case "required" -> requires(value);
            case "items" ->
                    holdsAnything()
                            || (kind == Kind.LIST && isPartOf(value, schema.node().at("items")));
            case "additionalProperties", "unevaluatedProperties" -> followsOthers(value);
            case "oneOf" -> followsAlternatives(layer);
            case "anyOf" -> !layer.at("oneOf").exists() && followsAlternatives(layer);
            case "discriminator" ->
                    kind == Kind.CHOICE
                            || holdsAnything()
                            || !isOwn(layer)
                            || !value.at("mapping").exists();
            default -> false;
        };
    }

    private boolean holdsAnything() {
        return !isValidated && (kind == Kind.ANY || kind == Kind.MAP);
    }

    private boolean isOwn(Node layer) {
        return layer.identity().equals(schema.node().identity());
    }

    private boolean hasOnly(List<Node> allowed) {
        var texts = allowed.stream().map(Node::text).collect(Collectors.toSet());
        return kind == Kind.ENUM
                ? schema.constants().stream().allMatch(each -> texts.contains(each.text()))
                : schema.type().equals("boolean") && texts.containsAll(Set.of("true", "false"));
    }

    private boolean allConstants(Node limit, BiPredicate<Integer, Integer> fits) {
        return kind == Kind.ENUM
                && limit.text().matches("\\d{1,9}")
                && schema.constants().stream()
                        .allMatch(each ->
                                fits.test(each.text().length(), Integer.parseInt(limit.text())));
    }

    private List<Schema> records() {
        return kind == Kind.CHOICE
                ? choices.records(schema).stream().map(Schema::of).toList()
                : List.of(schema);
    }

    private boolean hasMembers(Collection<String> names) {
        boolean hasAny = kind == Kind.RECORD || kind == Kind.CHOICE || kind == Kind.FORM;
        return names.isEmpty()
                || (hasAny
                        && records().stream()
                                .allMatch(each -> each.fields().keySet().containsAll(names)));
    }

    private boolean requires(Node value) {
        var names = value.items().stream().map(Node::text).toList();
        return value.text().matches("|false")
                && hasMembers(names)
                && records().stream().allMatch(each -> each.required().containsAll(names));
    }

    private static boolean isPartOf(Node part, Node whole) {
        return part.isMap()
                && (part.members().isEmpty()
                        || whole.isMerged()
                        || Schema.layers(whole).stream()
                                .anyMatch(each -> each.value().equals(part.value())));
    }

    private boolean followsOthers(Node value) {
        if (value.text().equals("false")) {
            return !isValidated
                    || ((kind == Kind.RECORD || kind == Kind.CHOICE)
                            && records().stream().allMatch(Schema::isClosed));
        }
        return value.value().isTrue()
                || holdsAnything()
                || records().stream()
                        .allMatch(each -> isPartOf(value, each.otherMembers().orElse(each.node())));
    }

    private boolean followsAlternatives(Node layer) {
        if (layer.at("$ref").exists()) {
            return false;
        }
        var union = Schema.of(layer);
        boolean isParent =
                !isOwn(layer) && union.types().stream().anyMatch(each -> isOwn(each.target()));
        if (union.choices().size() == 1 || isParent) {
            return true;
        }
        return switch (kind) {
            case CHOICE, ENUM -> isOwn(layer) || (!isValidated && union.types().isEmpty());
            case RECORD -> !isValidated && union.types().isEmpty();
            case FORM, LIST, MAP, SCALAR, ANY -> !isValidated;
        };
    }
}
