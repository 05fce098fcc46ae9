package io.doudou.openapi;

import io.doudou.codec.tree.Json;

import java.util.ArrayList;
import java.util.Locale;
import java.util.Set;

/** Rewrites other spellings of a keyword to the one that the readers of a document know. */
final class Spellings {

    private static final Set<String> FLAGS =
            Set.of(
                    "required",
                    "readOnly",
                    "writeOnly",
                    "nullable",
                    "x-nullable",
                    "explode",
                    "allowReserved",
                    "uniqueItems",
                    "exclusiveMinimum",
                    "exclusiveMaximum",
                    "additionalProperties",
                    "unevaluatedProperties",
                    "deprecated",
                    "wrapped",
                    "attribute");

    private Spellings() {}

    static Json normalized(Json file) {
        return normalized("", file);
    }

    private static Json normalized(String key, Json value) {
        return switch (value) {
            case Json.Members members -> object(key, members);
            case Json.Elements(var items) ->
                    new Json.Elements(items.stream().map(Spellings::normalized).toList());
            default -> FLAGS.contains(key) ? flag(value) : value;
        };
    }

    private static Json object(String key, Json.Members object) {
        boolean hasNames = Choices.NAME_MAPS.contains(key) || key.equals("responses");
        var copy = Json.object();
        object.members()
                .forEach((name, each) -> {
                    boolean isData = !hasNames && Choices.VALUE_KEYWORDS.contains(name);
                    copy.put(name, isData ? each : normalized(hasNames ? "" : name, each));
                });
        boolean extendsReference =
                copy.at("$ref") instanceof Json.Text && !copy.at("properties").members().isEmpty();
        return extendsReference ? asAllOf(copy) : copy;
    }

    /** A reference applies together with the properties beside it. */
    private static Json asAllOf(Json.Members schema) {
        var parts = new ArrayList<Json>(schema.at("allOf").elements());
        parts.add(Json.object().put("$ref", schema.at("$ref")));
        return schema.remove("$ref").put("allOf", new Json.Elements(parts));
    }

    /** Booleans in quotes, and those of YAML 1.1. */
    private static Json flag(Json value) {
        return switch (value.text().toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on" -> Json.Literal.TRUE;
            case "false", "no", "off" -> Json.Literal.FALSE;
            default -> value;
        };
    }
}
