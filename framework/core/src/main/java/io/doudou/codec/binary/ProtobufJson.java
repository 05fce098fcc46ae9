package io.doudou.codec.binary;

import io.doudou.codec.Codec;
import io.doudou.codec.MessageShape;

import java.util.List;

/**
 * Protobuf's JSON mapping, in which 64-bit numbers may be strings, zeros are omitted and the fields
 * of a {@code oneof} appear among the others.
 *
 * <p>It also reads this framework's JSON and that of Go structs, where an empty list is {@code
 * null}. Its output differs from these only where the mapping requires it, so that structs without
 * a {@code .proto} file can still read it.
 *
 * @param isExact whether to write exactly what protobuf libraries such as Go's {@code protojson}
 *     require: they reject unknown members
 */
record ProtobufJson(boolean isExact, OmittedValue omitted) implements Codec {

    private static final List<String> CONTENT_TYPES = List.of("application/json");
    private static final List<String> EXACT_TYPES = List.of("application/protobuf+json");

    @Override
    public String name() {
        return isExact ? "protobuf+json" : "json";
    }

    @Override
    public List<String> contentTypes() {
        return isExact ? EXACT_TYPES : CONTENT_TYPES;
    }

    /** Returns invalid JSON unchanged: its reader reports where it breaks. */
    @Override
    public byte[] toJson(MessageShape shape, byte[] message) {
        return FromProtobufJson.json(shape, message, omitted, isExact);
    }

    @Override
    public byte[] fromJson(MessageShape shape, byte[] json) {
        return isExact
                        || ToProtobufJson.isNeeded(shape)
                        || ToProtobufJson.hasUnknownFields(shape, json)
                ? ToProtobufJson.message(shape, json, isExact)
                : json;
    }
}
