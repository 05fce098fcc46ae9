package io.doudou.codec.binary;

import io.doudou.codec.MessageShape;
import io.doudou.codec.WellKnownShapes;

import java.util.function.Function;

/** The rules for an {@code Any} in protobuf's JSON mapping, which shows the message in it. */
final class AnyJson {

    static final String TYPE = "@type";
    static final String TYPE_URL = "typeUrl";
    static final String VALUE = "value";

    /** How many may be within each other. Each converts all that it holds once more. */
    static final int DEPTH_MAX = 8;

    private static final int SHOWN_CHARS_MAX = 200;

    private AnyJson() {}

    static boolean isAny(MessageShape shape) {
        return shape.name().equals(WellKnownShapes.ANY);
    }

    /** Whether the message is in the member {@code value}, instead of beside its type. */
    static boolean isWrapped(MessageShape packed) {
        return packed.form() != MessageShape.Form.RECORD || isAny(packed);
    }

    /** The type of the message in an {@code Any} that is within {@code depth} others. */
    static MessageShape packed(
            MessageShape any,
            String typeUrl,
            int depth,
            Function<String, RuntimeException> refusal) {
        if (depth >= DEPTH_MAX) {
            throw refusal.apply("the message has an Any nested deeper than " + DEPTH_MAX);
        }
        return WellKnownShapes.packedIn(any, typeUrl)
                .orElseThrow(() ->
                        refusal.apply(
                                "the service does not know the type "
                                        + typeUrl.substring(
                                                0, Math.min(typeUrl.length(), SHOWN_CHARS_MAX))
                                        + " in an Any: use binary protobuf, or"
                                        + " application/json with typeUrl and value"));
    }
}
