package io.doudou.mcp;

import io.doudou.codec.tree.Json;

import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The JSON Schema that applies to one value: references are followed, and of several alternatives
 * the closest is chosen. Knows only the keywords that the generator writes.
 *
 * @param root the document with the {@code $defs}
 * @param keywords without references and alternatives
 */
record Schema(Json root, Json keywords) {

    /** How much more a wrong type or tag counts than a missing or unknown member. */
    private static final int DECISIVE = 1 << 20;

    static Schema of(Json root, Json value) {
        return new Schema(root, root).nested(root, value);
    }

    /** Whether an object may have a member of that name. */
    boolean hasMember(String name) {
        return !keywords.has("type")
                || keywords.at("properties").has(name)
                || keywords.at("additionalProperties") instanceof Json.Members;
    }

    Schema member(String name, Json value) {
        var properties = keywords.at("properties");
        return nested(
                properties.has(name) ? properties.at(name) : keywords.at("additionalProperties"),
                value);
    }

    Schema element(Json value) {
        return nested(keywords.at("items"), value);
    }

    /** The required members that an object lacks. */
    List<String> missing(Json value) {
        return keywords.at("required").elements().stream()
                .map(Json::text)
                .filter(name -> !value.has(name))
                .toList();
    }

    /** Empty if any value is allowed. */
    List<String> types() {
        return ToolArguments.values(keywords.at("type")).stream().map(Json::text).toList();
    }

    boolean allowsTypeOf(Json value) {
        var types = types();
        return types.isEmpty()
                || types.contains(typeOf(value))
                || (value.isNumber() && types.contains("integer"));
    }

    /** Whether the value is one of the constants, if there are any. */
    boolean allowsConstant(Json value) {
        return !keywords.has("enum") || keywords.at("enum").elements().contains(value);
    }

    private static String typeOf(Json value) {
        return switch (value) {
            case Json.Members _ -> "object";
            case Json.Elements _ -> "array";
            case Json.Text _ -> "string";
            case Json.Literal _ ->
                    value.isNull() ? "null" : value.isNumber() ? "number" : "boolean";
        };
    }

    private Schema nested(Json schema, Json value) {
        var parts = new ArrayList<Json>(schema.at("allOf").elements());
        if (schema.has("$ref")) {
            var pointer = URI.create(schema.at("$ref").text()).getFragment();
            parts.add(root.at("$defs", pointer.substring(pointer.lastIndexOf('/') + 1)));
        }
        var merged = schema;
        for (var part : parts) {
            merged = merged(merged, nested(part, value).keywords);
        }
        var closest =
                schema.at(schema.has("oneOf") ? "oneOf" : "anyOf").elements().stream()
                        .map(branch -> nested(branch, value))
                        .min(Comparator.comparingLong(branch -> branch.distance(value)));
        return new Schema(
                root, closest.isEmpty() ? merged : merged(merged, closest.get().keywords));
    }

    private static Json merged(Json first, Json second) {
        var required = new ArrayList<>(first.at("required").elements());
        required.addAll(second.at("required").elements());
        return second.copy()
                .putAll(first)
                .put("properties", second.at("properties").copy().putAll(first.at("properties")))
                .put("required", required);
    }

    /** Looks one level deep only, so that nested alternatives take linear time. */
    private long distance(Json value) {
        if (!allowsTypeOf(value)) {
            return Long.MAX_VALUE;
        }
        long distance = missing(value).size();
        for (var member : value.members().entrySet()) {
            var property = new Schema(root, keywords.at("properties", member.getKey()));
            distance +=
                    hasMember(member.getKey()) && property.allowsTypeOf(member.getValue()) ? 0 : 1;
            distance += property.allowsConstant(member.getValue()) ? 0 : DECISIVE;
        }
        return distance;
    }
}
