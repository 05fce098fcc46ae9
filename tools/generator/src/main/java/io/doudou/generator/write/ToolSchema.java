package io.doudou.generator.write;

import io.doudou.codec.tree.Json;

import java.math.BigDecimal;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Converts a schema of OpenAPI 3.1 to a self-contained one of JSON Schema 2020-12. A type that is
 * used once is written in its place, because models follow references badly; the others are in
 * {@code $defs}.
 *
 * <p>The schema of a result has no constraints. The server does not check them, but clients do:
 * they would report a failure for a call that has had its effect.
 */
final class ToolSchema {

    private static final List<String> BRANCHES = List.of("allOf", "anyOf", "oneOf");
    private static final List<String> CHILDREN = List.of("items", "additionalProperties");
    private static final List<String> OMITTED =
            List.of("$ref", "title", "xml", "discriminator", "readOnly", "writeOnly");

    private static final List<String> CONSTRAINTS =
            List.of(
                    "minimum",
                    "maximum",
                    "exclusiveMinimum",
                    "exclusiveMaximum",
                    "multipleOf",
                    "minLength",
                    "maxLength",
                    "pattern",
                    "format",
                    "minItems",
                    "maxItems",
                    "uniqueItems",
                    "minProperties",
                    "maxProperties");

    /** The largest whole number that JavaScript tells from its neighbours. */
    private static final BigDecimal SAFE_MAX = BigDecimal.valueOf((1L << 53) - 1);

    private final Json components;

    private final boolean isOutput;

    private final Map<String, Integer> uses = new TreeMap<>();

    private ToolSchema(Json components, boolean isOutput) {
        this.components = components;
        this.isOutput = isOutput;
    }

    static Json ofInput(Json schema, Json components) {
        return new ToolSchema(components, false).document(schema);
    }

    static Json ofOutput(Json schema, Json components) {
        return new ToolSchema(components, true).document(schema);
    }

    private Json document(Json schema) {
        var root = schema.has("$ref") ? components.at(referenced(schema)) : schema;
        count(root);
        var definitions = Json.object();
        for (var name : uses.keySet()) {
            if (!isInline(name)) {
                definitions.put(name, converted(components.at(name)));
            }
        }
        var document = converted(root);
        return definitions.isEmpty() ? document : document.put("$defs", definitions);
    }

    private static String referenced(Json schema) {
        var reference = schema.at("$ref").text();
        return reference.substring(reference.lastIndexOf('/') + 1);
    }

    private void count(Json schema) {
        if (schema.has("$ref") && uses.merge(referenced(schema), 1, Integer::sum) == 1) {
            count(components.at(referenced(schema)));
        }
        properties(schema).values().forEach(this::count);
        CHILDREN.stream().filter(schema::has).forEach(name -> count(schema.at(name)));
        BRANCHES.forEach(name -> schema.at(name).elements().forEach(this::count));
    }

    /** A type that contains itself is used at least twice. */
    private boolean isInline(String name) {
        return uses.getOrDefault(name, 0) == 1;
    }

    private Map<String, Json> properties(Json schema) {
        var properties = new LinkedHashMap<>(schema.at("properties").members());
        var absent = isOutput ? "writeOnly" : "readOnly";
        properties.values().removeIf(property -> property.at(absent).isTrue());
        return properties;
    }

    private Json.Members converted(Json schema) {
        var result = schema.copy();
        OMITTED.forEach(result::remove);
        if (schema.has("$ref")) {
            return withReference(referenced(schema), result);
        }
        if (schema.has("properties")) {
            putProperties(schema, result);
        }
        for (var name : CHILDREN) {
            if (schema.at(name) instanceof Json.Members child) {
                result.put(name, converted(child));
            }
        }
        for (var name : BRANCHES) {
            var branches = schema.at(name).elements().stream().map(this::converted);
            result.remove(name)
                    .putIfNotEmpty(name, branches.filter(each -> !each.isEmpty()).toList());
        }
        if (isOutput) {
            removeConstraints(result);
        }
        return mayExceedDouble(schema) ? orText(result) : result;
    }

    private static void removeConstraints(Json.Members schema) {
        CONSTRAINTS.forEach(schema::remove);
        if (types(schema).contains("boolean")) {
            schema.remove("enum");
        }
    }

    private Json.Members withReference(String name, Json.Members siblings) {
        if (!isInline(name)) {
            var fragment = URI.create("#/$defs/" + name).toASCIIString();
            return Json.object().put("$ref", fragment).putAll(siblings);
        }
        var type = converted(components.at(name));
        var both = siblings.at("description").text() + "\n" + type.at("description").text();
        return type.putAll(siblings).putIfNotEmpty("description", both.strip());
    }

    private void putProperties(Json schema, Json.Members result) {
        var properties = Json.object();
        properties(schema).forEach((name, property) -> properties.put(name, converted(property)));
        var required =
                schema.at("required").elements().stream()
                        .filter(name -> properties.has(name.text()));
        result.put("properties", properties)
                .remove("required")
                .putIfNotEmpty("required", required.toList());
    }

    /** Whether it is a {@code long} without narrow limits, a big integer or a decimal. */
    private boolean mayExceedDouble(Json schema) {
        var types = types(schema);
        var format = schema.at("format").text();
        if (types.contains("number")) {
            return format.isEmpty();
        }
        return types.contains("integer")
                && !format.equals("int32")
                && (isOutput || !isSafe(schema.at("minimum")) || !isSafe(schema.at("maximum")));
    }

    private static List<String> types(Json schema) {
        return schema.at("type") instanceof Json.Text single
                ? List.of(single.text())
                : schema.at("type").elements().stream().map(Json::text).toList();
    }

    private static boolean isSafe(Json bound) {
        return bound.isNumber() && new BigDecimal(bound.text()).abs().compareTo(SAFE_MAX) <= 0;
    }

    /**
     * Most clients round such numbers, so a value that a double cannot hold travels as a string.
     */
    private static Json.Members orText(Json.Members schema) {
        var types = new ArrayList<>(types(schema));
        var fraction = types.contains("number") ? "(\\.[0-9]+)?([eE][+-]?[0-9]+)?" : "";
        types.add(1, "string");
        return schema.remove("format")
                .put("type", Json.texts(types))
                .put("pattern", "^-?(0|[1-9][0-9]*)" + fraction + "$");
    }
}
