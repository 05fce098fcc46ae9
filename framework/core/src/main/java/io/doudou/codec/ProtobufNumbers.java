package io.doudou.codec;

import io.doudou.api.Internal;

import org.jspecify.annotations.Nullable;

/** The numbers of protobuf's JSON mapping: any may be in quotes, and three are not finite. */
@Internal
public final class ProtobufNumbers {

    private ProtobufNumbers() {}

    /** A codec that reads them beside the numbers of JSON. */
    public static <T extends @Nullable Object> JsonCodec<T> accepted(JsonCodec<T> codec) {
        JsonCodec<T> accepting =
                JsonCodec.of(
                        in -> {
                            if (in instanceof JsonTextReader text) {
                                text.cursor().takeProtobufNumbers();
                            }
                            return codec.read(in);
                        },
                        codec::write);
        return NonFinite.allowedIn(codec.isTolerant() ? JsonCodec.tolerant(accepting) : accepting);
    }
}
