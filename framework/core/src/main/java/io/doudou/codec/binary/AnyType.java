package io.doudou.codec.binary;

import io.doudou.api.Api;
import io.doudou.codec.JsonCodec;
import io.doudou.codec.MessageShape;
import io.doudou.fault.Malformed;
import io.doudou.fault.Problems;
import io.doudou.wellknown.Any;
import io.doudou.wellknown.Packed;

import java.util.Optional;

/**
 * Puts the messages of one type into an {@link Any}, and takes them out; see {@link Packed}.
 * Thread-safe.
 *
 * @param <T> the record of the message
 */
@Api
public final class AnyType<T> {

    private final String name;
    private final MessageShape shape;
    private final JsonCodec<T> codec;

    /** For generated code. */
    public AnyType(String name, MessageShape shape, JsonCodec<T> codec) {
        this.name = name;
        this.shape = shape;
        this.codec = codec;
    }

    public Any pack(T message) {
        return new Any(
                "type.googleapis.com/" + name, Encodings.protobuf().write(shape, codec, message));
    }

    /**
     * The message; empty if the {@code Any} holds another type.
     *
     * @throws io.doudou.fault.Fault 400 when its bytes are no valid message of this type
     */
    public Optional<T> unpack(Any any) {
        if (!any.typeName().equals(name)) {
            return Optional.empty();
        }
        var problems = new Problems();
        var message = Optional.<T>empty();
        try {
            message =
                    Optional.ofNullable(
                            Encodings.protobuf().read(shape, any.value(), name, codec, problems));
        } catch (Malformed broken) {
            problems.add(name, "cannot be unpacked: " + broken.getMessage());
        }
        problems.throwIfAny();
        return message;
    }
}
