package io.doudou.bson;

import io.doudou.codec.Codec;
import io.doudou.codec.MessageShape;
import io.doudou.codec.WellKnownShapes;

import java.util.List;

/**
 * BSON with the same members as JSON, but with bytes instead of base64. A message that is not an
 * object, such as a list, is a document with the member {@code value}.
 *
 * @param isForGo whether to write like Go structs: capitalized names, and enums as numbers. Both
 *     forms are always accepted when reading.
 */
record Bson(String name, List<String> contentTypes, boolean isForGo) implements Codec {

    static final String VALUE = "value";

    /** For callers that name BSON as their encoding. */
    static final Bson PLAIN =
            new Bson("bson", List.of("application/bson", "application/x-bson"), false);

    /** For go-micro's codec of that name. The protocol adds its envelope. */
    static final Bson RPC =
            new Bson("bsonrpc", List.of("application/bsonrpc", "application/bson-rpc"), true);

    @Override
    public byte[] toJson(MessageShape shape, byte[] message) {
        return DocumentReader.json(shape, message);
    }

    @Override
    public byte[] fromJson(MessageShape shape, byte[] json) {
        return DocumentWriter.message(shape, json, isForGo);
    }

    /** Whether a message is a document by itself. */
    static boolean isDocument(MessageShape shape) {
        return switch (shape.form()) {
            case RECORD, CHOICE, ONEOF -> !WellKnownShapes.isValue(shape);
            case VALUE, TIMESTAMP, DURATION -> false;
        };
    }
}
