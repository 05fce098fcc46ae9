package io.doudou.interop.clients;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;

/** Makes random values for a schema, and returns only those that the validator accepts. */
final class RandomValues {

    /** Strings for JSON, queries, paths and forms. */
    static final List<String> TEXTS =
            List.of("tea", "a b+c&d=e/f?g#h%41", "Zoë \"茶\" \\ 🍵", "null", "007", "true");

    /** Strings that headers and cookies can hold. */
    static final List<String> TOKENS = List.of("tea", "ab/c+d==", "50%25", "007");

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final int ATTEMPTS = 30;

    /** Below this depth, objects have only their required members, and lists are short. */
    private static final int DEPTH_MAX = 6;

    /** After this many values in one attempt, too. */
    private static final int VALUES_MAX = 400;

    private static final List<String> INTEGERS = List.of("0", "1", "7", "-3", "25000000");
    private static final List<String> FRACTIONS = List.of("0.1", "-19.99", "0.00025");
    private static final String BEYOND_DOUBLE = "9007199254740993";

    private final ApiDocument document;
    private final Validator validator;
    private final Random random;
    private List<String> strings = TEXTS;
    private double density;
    private int made;

    RandomValues(ApiDocument document, Validator validator, Random random) {
        this.document = document;
        this.validator = validator;
        this.random = random;
    }

    /**
     * A valid value other than null; empty if none was found.
     *
     * @param density the share of optional members that are present, which falls with each attempt
     */
    Optional<JsonNode> valid(JsonNode schema, double density, List<String> strings) {
        this.strings = strings;
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            this.density =
                    attempt < ATTEMPTS / 2 ? density * Math.pow(0.9, attempt) : random.nextDouble();
            made = 0;
            var value = value(List.of(schema), 0);
            if (!value.isNull() && validator.errors(schema, value).isEmpty()) {
                return Optional.of(value);
            }
        }
        return Optional.empty();
    }

    /** A value for all of these schemas. */
    private JsonNode value(List<JsonNode> schemas, int depth) {
        made++;
        var parts = new Parts();
        schemas.forEach(parts::add);
        boolean isNull = depth > 0 && parts.invitesNull() && random.nextInt(3) == 0;
        if (depth > 4 * DEPTH_MAX || (isNull && fits(schemas, NODES.nullNode()))) {
            return NODES.nullNode();
        }
        if (!parts.get("const").isMissingNode()) {
            return parts.get("const");
        }
        if (!parts.get("enum").isEmpty()) {
            return pick(parts.get("enum").valueStream().toList());
        }
        return switch (parts.type()) {
            case "object" -> object(parts, depth);
            case "array" -> array(parts, depth);
            case "boolean" -> NODES.booleanNode(random.nextBoolean());
            case "integer", "number" -> number(parts);
            case "null" -> NODES.nullNode();
            default -> string(parts);
        };
    }

    private boolean fits(List<JsonNode> schemas, JsonNode value) {
        return schemas.stream().allMatch(schema -> validator.errors(schema, value).isEmpty());
    }

    private boolean wantsMore(int depth) {
        return depth < DEPTH_MAX && made < VALUES_MAX && random.nextDouble() < density;
    }

    private JsonNode object(Parts parts, int depth) {
        var tag = parts.tag();
        var object = NODES.objectNode();
        var required = parts.required();
        var properties = parts.properties();
        required.forEach(name -> properties.putIfAbsent(name, List.of()));
        properties.forEach((name, schemas) -> {
            boolean isRequired = required.contains(name);
            if (schemas.stream().noneMatch(validator::excludes)
                    && (isRequired || wantsMore(depth))) {
                var value = value(schemas, depth + 1);
                if (isRequired || fits(schemas, value)) {
                    object.set(name, value);
                }
            }
        });
        var others = parts.get("additionalProperties");
        boolean isOpen = others.isMissingNode() ? properties.isEmpty() : others.asBoolean(true);
        if (isOpen && wantsMore(depth)) {
            object.set("x-" + pick(strings), value(List.of(others), depth + 1));
        }
        tag.forEach(object::put);
        return object;
    }

    private JsonNode array(Parts parts, int depth) {
        int wanted = wantsMore(depth) ? 1 + random.nextInt(2) : 0;
        int size =
                Math.clamp(
                        wanted, parts.get("minItems").asInt(0), parts.get("maxItems").asInt(1000));
        var array = NODES.arrayNode();
        for (int i = 0; i < size; i++) {
            array.add(value(List.of(parts.get("items")), depth + 1));
        }
        return array;
    }

    private JsonNode number(Parts parts) {
        var format = parts.get("format").asString("");
        var candidates = new ArrayList<>(INTEGERS);
        if (parts.type().equals("number")) {
            candidates.addAll(FRACTIONS);
        } else if (format.endsWith("int64")) {
            candidates.add(BEYOND_DOUBLE);
        }
        var number = new BigDecimal(pick(candidates));
        if (parts.get("minimum").isNumber()) {
            number = number.max(parts.get("minimum").decimalValue());
        }
        if (parts.get("maximum").isNumber()) {
            number = number.min(parts.get("maximum").decimalValue());
        }
        return Trees.JSON.readTree(number.stripTrailingZeros().toPlainString());
    }

    private JsonNode string(Parts parts) {
        var text =
                switch (parts.get("format").asString("")) {
                    case "date-time" ->
                            pick(
                                    List.of(
                                            "2026-03-01T09:30:00Z",
                                            "1999-12-31T23:59:59.123456-08:00"));
                    case "date" -> pick(List.of("2026-03-01", "1960-02-29"));
                    case "uuid" -> new UUID(random.nextLong(), random.nextLong()).toString();
                    case "byte" -> pick(List.of("+/8A", "dGVhcw=="));
                    case "email" -> "ada+shop@example.com";
                    case "uri", "uri-reference" -> "https://example.com/a%20b?c=d";
                    default -> sized(parts);
                };
        // No strings are derived from patterns: the example or a plain word often matches.
        return parts.get("pattern").isString()
                ? NODES.stringNode(
                        pick(List.of(parts.get("example").asString("7"), "tea", "f".repeat(64))))
                : NODES.stringNode(text);
    }

    private String sized(Parts parts) {
        var text = pick(strings);
        text +=
                "x"
                        .repeat(
                                Math.max(
                                        0,
                                        parts.get("minLength").asInt(0)
                                                - text.codePointCount(0, text.length())));
        var kept =
                text.codePoints().limit(parts.get("maxLength").asInt(Integer.MAX_VALUE)).toArray();
        return new String(kept, 0, kept.length);
    }

    private <T> T pick(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    /** The schemas that apply to one value, after references were followed and choices made. */
    private final class Parts {

        private final List<JsonNode> all = new ArrayList<>();
        private final List<String> references = new ArrayList<>();

        void add(JsonNode schema) {
            if (schema.path("$ref").isString()) {
                follow(schema.get("$ref").asString());
                return;
            }
            all.add(schema);
            schema.path("allOf").forEach(this::add);
            for (var keyword : List.of("oneOf", "anyOf")) {
                if (!schema.path(keyword).isEmpty()) {
                    add(pick(schema.get(keyword).valueStream().toList()));
                }
            }
            if (!schema.path("anyOf").isEmpty()
                    && !schema.has("discriminator")
                    && random.nextInt(3) == 0) {
                var second = pick(schema.get("anyOf").valueStream().toList());
                if (!properties().isEmpty() && document.resolved(second).has("properties")) {
                    add(second);
                }
            }
        }

        private void follow(String reference) {
            if (!references.contains(reference)) {
                references.add(reference);
                add(document.target(reference));
            }
        }

        /** The discriminator with its value. For a parent schema, this adds one of its children. */
        Map<String, String> tag() {
            var discriminator = get("discriminator");
            var mapping = List.copyOf(discriminator.path("mapping").properties());
            if (mapping.isEmpty()) {
                return Map.of();
            }
            var chosen =
                    mapping.stream()
                            .filter(each -> references.contains(each.getValue().asString()))
                            .findFirst()
                            .orElseGet(() -> pick(mapping));
            follow(chosen.getValue().asString());
            return Map.of(discriminator.get("propertyName").asString(), chosen.getKey());
        }

        JsonNode get(String keyword) {
            return all.stream()
                    .filter(each -> each.has(keyword))
                    .map(each -> each.get(keyword))
                    .findFirst()
                    .orElse(MissingNode.getInstance());
        }

        /**
         * Whether null is meant to be allowed. A schema that has properties or items but no type
         * allows it by accident, as it does a number.
         */
        boolean invitesNull() {
            return get("nullable").asBoolean(false)
                    || get("x-nullable").asBoolean(false)
                    || Trees.strings(get("type")).contains("null")
                    || (get("type").isMissingNode() && type().equals("string"));
        }

        String type() {
            var type = get("type");
            if (type.isArray()) {
                return Trees.strings(type).stream()
                        .filter(each -> !each.equals("null"))
                        .findFirst()
                        .orElse("null");
            }
            if (type.isString()) {
                return type.asString();
            }
            if (get("properties").isObject() || get("additionalProperties").isObject()) {
                return "object";
            }
            return get("items").isObject() ? "array" : "string";
        }

        List<String> required() {
            return all.stream()
                    .flatMap(each -> Trees.strings(each.path("required")).stream())
                    .toList();
        }

        Map<String, List<JsonNode>> properties() {
            var properties = new LinkedHashMap<String, List<JsonNode>>();
            for (var each : all) {
                each.path("properties")
                        .forEachEntry((name, schema) ->
                                properties
                                        .computeIfAbsent(name, _ -> new ArrayList<>())
                                        .add(schema));
            }
            return properties;
        }
    }
}
