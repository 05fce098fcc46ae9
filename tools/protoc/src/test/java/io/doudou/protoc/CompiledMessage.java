package io.doudou.protoc;

import io.doudou.codec.Codec;
import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import io.doudou.codec.MessageShape;
import io.doudou.codec.ServiceShapes;
import io.doudou.codec.binary.Encodings;
import io.doudou.fault.Problems;

import java.util.Locale;

/** The generated descriptor and codec of one message. */
record CompiledMessage(MessageShape shape, JsonCodec<Object> codec) {

    @SuppressWarnings("unchecked") // The codec gets only records that it has read.
    static CompiledMessage of(ClassLoader classes, String service, String name) throws Exception {
        var shapes = classes.loadClass(service + "Shapes").getDeclaredMethod("shapes");
        var codec =
                classes.loadClass(service + "Json").getDeclaredField(name.toUpperCase(Locale.ROOT));
        shapes.setAccessible(true);
        codec.setAccessible(true);
        return new CompiledMessage(
                ((ServiceShapes) shapes.invoke(null)).message(name),
                (JsonCodec<Object>) codec.get(null));
    }

    Object read(Codec encoding, byte[] message) {
        var problems = new Problems();
        var record = encoding.read(shape, message, "message", codec, problems);
        problems.throwIfAny();
        return record;
    }

    Object read(byte[] protobuf) {
        return read(Encodings.protobuf(), protobuf);
    }

    byte[] write(Object record) {
        return Encodings.protobuf().write(shape, codec, record);
    }

    Object readJson(byte[] json) {
        var problems = new Problems();
        var record = JsonReader.read(json, "message", codec, problems);
        problems.throwIfAny();
        return record;
    }

    byte[] json(Object record) {
        return JsonWriter.write(codec, record);
    }

    /** Reads and writes as a stream does, by way of JSON. */
    byte[] streamed(byte[] protobuf) {
        var record = readJson(Encodings.protobuf().toJson(shape, protobuf));
        return Encodings.protobuf().fromJson(shape, json(record));
    }
}
