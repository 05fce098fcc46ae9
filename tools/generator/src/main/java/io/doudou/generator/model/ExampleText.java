package io.doudou.generator.model;

import io.doudou.codec.tree.Json;
import io.doudou.codec.tree.MalformedJsonException;
import io.doudou.codec.tree.TreeParser;

import java.math.BigDecimal;
import java.util.Optional;

/** The value of {@code @Example}: plain text for scalars and enums, and JSON for other types. */
public final class ExampleText {

    private ExampleText() {}

    /** The value that the example is for: without {@code Change} and {@code Optional}. */
    public static TypeUse subject(TypeUse use) {
        return (use.type() instanceof Type.ChangeOf change ? change.value() : use).value();
    }

    /** Whether examples of this type are written as JSON. */
    public static boolean isJson(Type type) {
        return !(type instanceof Type.Scalar || type instanceof Type.EnumRef);
    }

    /** Spells a number such as {@code +5}, {@code 007} or {@code .5} as JSON does. */
    public static String canonical(String text, TypeUse use) {
        return subject(use).type() instanceof Type.Scalar scalar
                        && scalar.kind().isNumber()
                        && json(text).isEmpty()
                ? new BigDecimal(text).toString()
                : text;
    }

    /** The JSON of an example; empty if the text is not JSON. */
    public static Optional<Json> json(String text) {
        try {
            return Optional.of(TreeParser.strict(TreeParser.DEPTH_DEFAULT).parse(text));
        } catch (MalformedJsonException malformed) {
            return Optional.empty();
        }
    }
}
