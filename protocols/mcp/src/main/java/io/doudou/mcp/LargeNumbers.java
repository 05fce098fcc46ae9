package io.doudou.mcp;

import io.doudou.codec.tree.Json;

import java.math.BigDecimal;
import java.util.regex.Pattern;

/**
 * Keeps numbers exact that a double cannot hold. Clients in JavaScript round them without a word,
 * so they travel as strings, in both directions.
 */
final class LargeNumbers {

    private static final BigDecimal WHOLE_MAX = BigDecimal.valueOf((1L << 53) - 1);
    private static final int DIGITS_MAX = 15;
    private static final int SCALE_MAX = 290;
    private static final Pattern NUMBER =
            Pattern.compile("-?(0|[1-9][0-9]{0,499})(\\.[0-9]{1,490})?([eE][+-]?[0-9]{1,6})?");

    private LargeNumbers() {}

    /** Whether the schema is that of a number which may also be a string. */
    static boolean areAllowed(Schema schema) {
        var types = schema.types();
        return types.contains("string") && (types.contains("integer") || types.contains("number"));
    }

    static boolean isNumber(String text) {
        return NUMBER.matcher(text).matches();
    }

    /** Whether a client may have rounded this number, or would round it. */
    static boolean isLarge(String token) {
        if (!isNumber(token)) {
            return true;
        }
        var number = new BigDecimal(token).stripTrailingZeros();
        return number.scale() <= 0
                ? number.abs().compareTo(WHOLE_MAX) > 0
                : number.precision() > DIGITS_MAX || number.scale() > SCALE_MAX;
    }

    /** Returns a result with its large numbers as strings. */
    static Json quoted(Json outputSchema, Json result) {
        return contains(result) ? quoted(Schema.of(outputSchema, result), result) : result;
    }

    private static boolean contains(Json value) {
        return value.isNumber()
                ? isLarge(value.text())
                : value.elements().stream().anyMatch(LargeNumbers::contains)
                        || value.members().values().stream().anyMatch(LargeNumbers::contains);
    }

    private static Json quoted(Schema schema, Json value) {
        return switch (value) {
            case Json.Members object -> {
                var copy = Json.object();
                object.members()
                        .forEach((name, member) ->
                                copy.put(name, quoted(schema.member(name, member), member)));
                yield copy;
            }
            case Json.Elements array ->
                    new Json.Elements(
                            array.elements().stream()
                                    .map(each -> quoted(schema.element(each), each))
                                    .toList());
            case Json.Literal _, Json.Text _ ->
                    value.isNumber() && areAllowed(schema) && isLarge(value.text())
                            ? new Json.Text(value.text())
                            : value;
        };
    }
}
