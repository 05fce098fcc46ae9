package io.doudou.interop.clients;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.dialect.Dialects;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/** Validates the requests or the responses of a document with networknt's JSON Schema validator. */
final class Validator {

    /** The name under which the validator finds the document in memory. */
    private static final int WRAPPERS_MAX = 4;

    private static final String NAME = "urn:document";

    private final ApiDocument document;
    private final String excluded;
    private final SchemaRegistry registry;
    private final Map<JsonNode, Schema> schemas = new IdentityHashMap<>();

    private Validator(ApiDocument document, String excluded) {
        this.document = document;
        this.excluded = excluded;
        var text = adapted(document.root(), "").toString();
        boolean is31 = document.root().path("openapi").asString("").startsWith("3.1");
        var config =
                SchemaRegistryConfig.builder()
                        .formatAssertionsEnabled(true)
                        .preloadSchema(false)
                        .locale(Locale.ENGLISH)
                        .build();
        registry =
                SchemaRegistry.withDefaultDialect(
                        is31 ? Dialects.getOpenApi31() : Dialects.getOpenApi30(),
                        builder ->
                                builder.schemas(Map.of(NAME, text)).schemaRegistryConfig(config));
    }

    static Validator ofRequests(ApiDocument document) {
        return new Validator(document, "readOnly");
    }

    static Validator ofResponses(ApiDocument document) {
        return new Validator(document, "writeOnly");
    }

    /** Whether a property occurs only in the other direction. */
    boolean excludes(JsonNode property) {
        return excludes(property, WRAPPERS_MAX);
    }

    private boolean excludes(JsonNode schema, int wrappers) {
        var target = document.resolved(schema);
        if (schema.path(excluded).asBoolean(false) || target.path(excluded).asBoolean(false)) {
            return true;
        }
        var alternatives =
                target.path(target.has("oneOf") ? "oneOf" : "anyOf")
                        .valueStream()
                        .filter(each -> !each.path("type").toString().equals("\"null\""))
                        .toList();
        Predicate<JsonNode> isExcluded = each -> wrappers > 0 && excludes(each, wrappers - 1);
        return target.path("allOf").valueStream().anyMatch(isExcluded)
                || (!alternatives.isEmpty() && alternatives.stream().allMatch(isExcluded));
    }

    List<String> errors(JsonNode schema, JsonNode value) {
        if (!schema.isObject()) {
            return List.of();
        }
        return schemas
                .computeIfAbsent(schema, _ -> registry.getSchema(adapted(schema, NAME)))
                .validate(value)
                .stream()
                .map(error -> error.getInstanceLocation() + ": " + error.getMessage())
                .toList();
    }

    /**
     * A copy with the two rules that the validator does not know, and with references into {@code
     * base}.
     */
    private JsonNode adapted(JsonNode original, String base) {
        var copy = original.deepCopy();
        adapt(copy, base);
        return copy;
    }

    private void adapt(JsonNode node, String base) {
        if (node instanceof ObjectNode object) {
            if (object.path("x-nullable").asBoolean(false)) {
                object.put("nullable", true);
            }
            if (object.path("required").isArray()) {
                object.withArrayProperty("required")
                        .removeIf(name ->
                                excludes(object.path("properties").path(name.asString(""))));
            }
            if (object.path("$ref").isString()) {
                object.put("$ref", base + object.get("$ref").asString());
            }
        }
        node.forEach(each -> adapt(each, base));
    }
}
