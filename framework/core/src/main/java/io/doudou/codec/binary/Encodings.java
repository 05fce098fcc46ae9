package io.doudou.codec.binary;

import io.doudou.api.Api;
import io.doudou.codec.Codec;
import io.doudou.codec.Codecs;
import io.doudou.codec.JsonCodec;
import io.doudou.codec.MessageMerge;
import io.doudou.codec.MessageShape;

import java.util.List;

/** The built-in codecs. */
@Api
public final class Encodings {

    private static final Codec PROTOBUF = new Protobuf();
    private static final Codec FRAMED_PROTOBUF = new FramedProtobuf(new Protobuf());
    private static final Codec RAW = new RawBytes();
    private static final Codec PROTOBUF_JSON = new ProtobufJson(false, OmittedValue.ZERO);
    private static final Codec EXACT_PROTOBUF_JSON = new ProtobufJson(true, OmittedValue.ZERO);
    private static final List<Codec> ALL =
            List.of(PROTOBUF, MessagePack.PLAIN, MessagePack.RPC, RAW);
    private static final Codecs STANDARD = Codecs.of(ALL);

    private Encodings() {}

    /** Protocol Buffers, version 3: {@code application/protobuf}. */
    public static Codec protobuf() {
        return PROTOBUF;
    }

    /** Protobuf with the five bytes that gRPC puts in front of each message. For protocols. */
    public static Codec framedProtobuf() {
        return FRAMED_PROTOBUF;
    }

    /** MessagePack: {@code application/msgpack}. */
    public static Codec messagePack() {
        return MessagePack.PLAIN;
    }

    /** Raw bytes, for messages with a single bytes field: {@code application/octet-stream}. */
    public static Codec rawBytes() {
        return RAW;
    }

    /**
     * JSON as other languages write and read it: protobuf's JSON mapping, and that of Go structs.
     * Not in {@link #all}, because it has the content type of JSON.
     */
    public static Codec protobufJson() {
        return PROTOBUF_JSON;
    }

    /**
     * Like {@link #protobufJson()}, for a writer that may mean something else by leaving a value
     * out.
     */
    public static Codec protobufJson(OmittedValue omitted) {
        return new ProtobufJson(false, omitted);
    }

    /**
     * Protobuf's JSON mapping as its own libraries read it: {@code application/protobuf+json}. Not
     * in {@link #all}: callers of routes choose it by media type, {@code GDD_RPC_CODEC} cannot.
     */
    public static Codec exactProtobufJson() {
        return EXACT_PROTOBUF_JSON;
    }

    /** The encoding that callers of most JSON routes may select by its media type. */
    public static Codec ofRoutes() {
        return EXACT_PROTOBUF_JSON;
    }

    /** The encoding that routes of a service from a {@code .proto} file take besides JSON. */
    public static Codec binaryOfRoutes() {
        return PROTOBUF;
    }

    /** The codecs of every application besides JSON, as {@code GDD_RPC_CODEC} names them. */
    public static List<Codec> all() {
        return ALL;
    }

    /** The codecs of {@link #all}, indexed by media type. */
    public static Codecs standard() {
        return STANDARD;
    }

    /** Returns the merge for the unknown fields of a message. */
    public static <T> MessageMerge<T> merge(MessageShape shape, JsonCodec<T> codec) {
        return new ProtobufMerge<>(shape, codec);
    }
}
