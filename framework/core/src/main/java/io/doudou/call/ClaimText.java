package io.doudou.call;

import io.doudou.codec.tree.Json;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/** Writes the value of any claim as a string. */
final class ClaimText {

    /** From here on, different integers are the same {@code double}. */
    private static final double ROUNDED_MIN = 0x1p53;

    private ClaimText() {}

    static String of(String name, Object value) {
        if (value instanceof Double number && Math.abs(number) >= ROUNDED_MIN) {
            throw new IllegalStateException(
                    "the claim "
                            + name
                            + " is a number too large to read exactly; let the issuer send it as a"
                            + " string");
        }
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
