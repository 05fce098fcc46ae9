package io.doudou.codec.binary;

import io.doudou.api.Internal;
import io.doudou.codec.FieldKind;
import io.doudou.codec.FieldShape;
import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonReader;
import io.doudou.codec.MessageShape;
import io.doudou.codec.NonFinite;
import io.doudou.codec.ProtobufNumbers;
import io.doudou.codec.Scalar;
import io.doudou.codec.WellKnownShapes;
import io.doudou.fault.Problems;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.Set;

/**
 * Reads a message of a {@code .proto} file from this framework's JSON, from protobuf's JSON
 * mapping, or from a mixture. Only a message that the generated codec refuses is converted, or one
 * that may exceed an unsigned field, so the others cost little more. Immutable.
 */
@Internal
public final class EitherJson {

    private final MessageShape shape;

    /** Whether a {@code null} may set a field or choose a case, which the codec would skip. */
    private final boolean hasNullCase;

    /** Whether a field has a smaller range than the {@code long} that the codec reads. */
    private final boolean hasUnsigned32;

    private EitherJson(MessageShape shape) {
        this.shape = shape;
        this.hasNullCase = hasNullCase(shape, new HashSet<>());
        this.hasUnsigned32 = Unsigned32.isIn(shape, new HashSet<>());
    }

    public static EitherJson of(MessageShape shape) {
        return shape.derived(EitherJson.class, EitherJson::new);
    }

    private static boolean hasNullCase(MessageShape message, Set<MessageShape> seen) {
        return seen.add(message)
                && message.fields().stream()
                        .anyMatch(field ->
                                takesNull(message, field)
                                        || (field.kind() == FieldKind.MESSAGE
                                                && hasNullCase(field.message(), seen)));
    }

    private static boolean takesNull(MessageShape message, FieldShape field) {
        // The codec of a Value reads its own null.
        return WellKnownShapes.isNull(field)
                ? !WellKnownShapes.isValue(message)
                : message.form() == MessageShape.Form.ONEOF && WellKnownShapes.isOneValue(field);
    }

    /**
     * Like {@link JsonReader#read}.
     *
     * @throws io.doudou.fault.Malformed for an {@code Any} that cannot be packed, and for a number
     *     outside the range of a {@code uint32}
     */
    public <T extends @Nullable Object> T read(
            byte[] json, String name, JsonCodec<T> codec, Problems problems) {
        var accepting = ProtobufNumbers.accepted(codec);
        if (hasNullCase || (hasUnsigned32 && Unsigned32.mayBeExceededIn(json))) {
            return converted(json, name, accepting, problems);
        }
        try {
            return unconverted(json, name, accepting);
        } catch (Refused otherForm) {
            return converted(json, name, accepting, problems);
        }
    }

    /** Throws while the reader runs, which then returns its memory to the budget. */
    private static <T extends @Nullable Object> T unconverted(
            byte[] json, String name, JsonCodec<T> codec) {
        var found = new Problems();
        JsonCodec<T> refusing = JsonCodec.of(in -> valid(codec.read(in), found), codec::write);
        var reading = codec.isTolerant() ? JsonCodec.tolerant(refusing) : refusing;
        return valid(JsonReader.read(json, name, reading, found), found);
    }

    private static <T extends @Nullable Object> T valid(T value, Problems found) {
        if (found.count() > 0) {
            throw new Refused();
        }
        return value;
    }

    private <T extends @Nullable Object> T converted(
            byte[] json, String name, JsonCodec<T> codec, Problems problems) {
        return JsonReader.read(FromProtobufJson.besideOwn(shape, json), name, codec, problems);
    }

    /**
     * Parses the value of a field in a query, in either form.
     *
     * @throws IllegalArgumentException when it has neither
     */
    public static <T> T parse(Scalar<T> scalar, String text) {
        var nonFinite = NonFinite.parse(scalar, text);
        if (nonFinite != null) {
            return nonFinite;
        }
        if (scalar == Scalar.DURATION && FromProtobufJson.SECONDS.matcher(text).matches()) {
            return scalar.parse("PT" + text);
        }
        return scalar.parse(scalar == Scalar.BYTES ? FromProtobufJson.base64(text) : text);
    }

    /** The message is not valid as it stands. */
    private static final class Refused extends RuntimeException {
        private static final long serialVersionUID = 1;

        Refused() {
            super(null, null, false, false);
        }
    }
}
