package io.doudou.mcp;

import io.doudou.codec.tree.Json;
import io.doudou.fault.Problems;
import io.doudou.http.tool.ToolEntry;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/**
 * Refuses the arguments that a route would tolerate, but read differently than the model meant:
 * unknown names, wrong types, a null, an empty string or an empty list in place of a value, rounded
 * numbers, broken Unicode. The route itself checks the constraints. Not thread-safe.
 */
final class ToolArguments {

    private static final int NAME_CHARS_MAX = 200;

    private final Problems problems = new Problems();

    private ToolArguments() {}

    /**
     * Returns the arguments as the route reads them.
     *
     * @throws Fault 400 with all problems
     */
    static Json checked(ToolEntry tool, Json given) {
        var check = new ToolArguments();
        var schema = Schema.of(tool.definition().at("inputSchema"), given);
        var arguments = check.object("", schema, withoutNulls(schema, given));
        arguments
                .members()
                .forEach((name, value) -> check.checkNotEmpty(tool, schema, name, value));
        check.problems.throwIfAny();
        return arguments;
    }

    /** The elements of a list, or the single value; none for null. */
    static List<Json> values(Json value) {
        return value instanceof Json.Elements || value.isNull() ? value.elements() : List.of(value);
    }

    /** A parameter cannot tell null from absent, unless it has a default. */
    private static Json withoutNulls(Schema schema, Json given) {
        var arguments = given.copy();
        for (var property : schema.keywords().at("properties").members().entrySet()) {
            if (given.at(property.getKey()).isNull() && !property.getValue().has("default")) {
                arguments.remove(property.getKey());
            }
        }
        return arguments;
    }

    /** Outside of a JSON body, routes take an empty string or list for an absent one. */
    private void checkNotEmpty(ToolEntry tool, Schema schema, String name, Json value) {
        if (tool.place(name).equals("body")) {
            return;
        }
        boolean isEmptyText =
                !tool.takesEmptyText(name) && values(value).contains(new Json.Text(""));
        boolean isEmptyList =
                value instanceof Json.Elements
                        && value.elements().isEmpty()
                        && schema.member(name, value).keywords().has("minItems");
        if (isEmptyText || isEmptyList) {
            refuse(name, "must not be empty");
        }
    }

    private Json value(String name, Schema schema, Json value) {
        if (!schema.allowsTypeOf(value)) {
            return refuse(
                    name,
                    value.isNull()
                            ? "must not be null"
                            : "must have the type " + schema.types().getFirst());
        }
        if (!schema.allowsConstant(value)) {
            return refuse(name, "must be one of " + schema.keywords().at("enum").compact());
        }
        return switch (value) {
            case Json.Members _ -> object(name + ".", schema, value);
            case Json.Elements _ -> array(name, schema, value.elements());
            case Json.Literal _ -> value.isNumber() ? number(name, schema, value) : value;
            case Json.Text _ -> text(name, schema, value);
        };
    }

    private Json object(String prefix, Schema schema, Json value) {
        var checked = Json.object();
        for (var member : value.members().entrySet()) {
            var name = member.getKey();
            if (!isWellFormed(name)) {
                refuse(prefix + name, "must be named by a valid Unicode string");
            } else if (schema.hasMember(name)) {
                checked.put(
                        name,
                        value(
                                prefix + name,
                                schema.member(name, member.getValue()),
                                member.getValue()));
            } else {
                refuse(
                        prefix + name,
                        "is not known; the names here are "
                                + schema.keywords().at("properties").members().keySet());
            }
        }
        schema.missing(value).forEach(name -> refuse(prefix + name, "is required"));
        return checked;
    }

    private Json array(String name, Schema schema, List<Json> elements) {
        var checked = new ArrayList<Json>();
        for (var each : elements) {
            checked.add(value(name + "[" + checked.size() + "]", schema.element(each), each));
        }
        return new Json.Elements(checked);
    }

    private Json text(String name, Schema schema, Json value) {
        if (!LargeNumbers.areAllowed(schema)) {
            return isWellFormed(value.text())
                    ? value
                    : refuse(name, "must be a valid Unicode string");
        }
        return LargeNumbers.isNumber(value.text())
                ? wholeIfRequired(name, schema, new Json.Literal(value.text()))
                : refuse(name, "must be a number");
    }

    /** UTF-8 has no bytes for half of a surrogate pair, and Java would send a question mark. */
    private static boolean isWellFormed(String text) {
        return text.codePoints().noneMatch(each -> Character.getType(each) == Character.SURROGATE);
    }

    private Json number(String name, Schema schema, Json value) {
        return LargeNumbers.areAllowed(schema) && LargeNumbers.isLarge(value.text())
                ? refuse(
                        name,
                        "has so many digits that it may have been rounded; send it as a string")
                : wholeIfRequired(name, schema, value);
    }

    /** For JSON Schema, 5.0 is an integer. A tolerant route would truncate 5.5. */
    private Json wholeIfRequired(String name, Schema schema, Json value) {
        if (!schema.types().contains("integer")) {
            return value;
        }
        if (!LargeNumbers.isNumber(value.text())) {
            return refuse(name, "has too many digits");
        }
        var number = new BigDecimal(value.text()).stripTrailingZeros();
        if (number.scale() > 0) {
            return refuse(name, "must be a whole number");
        }
        return LargeNumbers.isLarge(value.text())
                ? value
                : new Json.Literal(number.toPlainString());
    }

    private Json refuse(String name, String rule) {
        problems.add(
                name.length() > NAME_CHARS_MAX ? name.substring(0, NAME_CHARS_MAX) + "..." : name,
                rule);
        return Json.Literal.NULL;
    }
}
