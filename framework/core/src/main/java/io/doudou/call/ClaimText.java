package io.doudou.call;

import io.doudou.codec.tree.Json;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/** Writes the value of any claim as a string. */
final class ClaimText {

    private ClaimText() {}

    static String of(Object value) {
        try {
            return switch (value) {
                // Issuers and JSON parsers differ in whether an id is 3, 3.0 or 3E0.
                case Double _, Float _, BigDecimal _ ->
                        new BigDecimal(value.toString()).stripTrailingZeros().toPlainString();
                case List<?> _, Map<?, ?> _ -> Json.of(value).compact();
                default -> value.toString();
            };
        } catch (IllegalArgumentException notJson) {
            return value.toString();
        }
    }
}
