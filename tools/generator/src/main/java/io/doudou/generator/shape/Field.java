package io.doudou.generator.shape;

import io.doudou.codec.Cardinality;
import io.doudou.codec.FieldKind;
import io.doudou.generator.model.Origin;

import java.util.Locale;

/**
 * One field of a message.
 *
 * @param name the JSON name
 * @param type the message or enum name; empty for other kinds
 * @param isFixed whether the number comes from a {@code .proto} file instead of the position
 */
public record Field(
        int number,
        String name,
        Cardinality cardinality,
        FieldKind kind,
        String type,
        boolean isFixed,
        boolean hasDefault,
        String keyType,
        String doc,
        Origin origin) {

    /** A field without {@code @Default}. */
    Field(
            int number,
            String name,
            Cardinality cardinality,
            FieldKind kind,
            String type,
            boolean isFixed,
            String doc,
            Origin origin) {
        this(number, name, cardinality, kind, type, isFixed, false, "string", doc, origin);
    }

    /** Whether the field has one of protobuf's well-known types. */
    public boolean isWellKnown() {
        return type.startsWith(Shapes.WELL_KNOWN);
    }

    /** A copy with another cardinality. */
    Field with(Cardinality other) {
        return new Field(
                number, name, other, kind, type, isFixed, hasDefault, keyType, doc, origin);
    }

    /** A copy with or without {@code @Default}. */
    Field withDefault(boolean other) {
        return new Field(
                number, name, cardinality, kind, type, isFixed, other, keyType, doc, origin);
    }

    /** A copy of a map with another protobuf type for its keys. */
    Field keyedBy(String other) {
        return new Field(
                number, name, cardinality, kind, type, isFixed, hasDefault, other, doc, origin);
    }

    /** Whether it is a map whose keys are numbers or booleans in protobuf. */
    public boolean isKeyed() {
        return !keyType.equals("string");
    }

    /** A copy with another field number. */
    Field withNumber(int other) {
        return new Field(
                other, name, cardinality, kind, type, isFixed, hasDefault, keyType, doc, origin);
    }

    /** A copy with another message or enum name as its type. */
    Field withType(String otherType) {
        return new Field(
                number,
                name,
                cardinality,
                kind,
                otherType,
                isFixed,
                hasDefault,
                keyType,
                doc,
                origin);
    }

    /**
     * The type in {@code .proto} syntax, without {@code optional}, which does not affect the bytes.
     */
    public String wireType() {
        var one =
                switch (kind) {
                    case ENUM, MESSAGE -> type;
                    case TEXT, DECIMAL -> "string";
                    default -> kind.name().toLowerCase(Locale.ROOT);
                };
        return switch (cardinality) {
            case ONE, OPTIONAL -> one;
            case MANY, OPTIONAL_MANY -> "repeated " + one;
            case MAP, OPTIONAL_MAP -> "map<" + keyType + ", " + one + ">";
        };
    }
}
