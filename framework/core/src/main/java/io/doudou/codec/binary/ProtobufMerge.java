package io.doudou.codec.binary;

import io.doudou.api.Internal;
import io.doudou.codec.JsonCodec;
import io.doudou.codec.MessageMerge;
import io.doudou.codec.MessageShape;
import io.doudou.codec.UnknownFields;
import io.doudou.fault.Malformed;
import io.doudou.fault.Problems;

/**
 * Merges by writing the record as protobuf, and reading it again.
 *
 * @param <T> the record
 */
@Internal
public final class ProtobufMerge<T> implements MessageMerge<T> {

    private final MessageShape shape;
    private final JsonCodec<T> codec;

    public ProtobufMerge(MessageShape shape, JsonCodec<T> codec) {
        this.shape = shape;
        this.codec = codec;
    }

    @Override
    public boolean knowsAnyOf(UnknownFields fields) {
        var scan = new ProtobufScan(fields.toByteArray());
        int all = scan.whole();
        try {
            return scan.fields(shape, all, all).latest() != ProtobufScan.NONE;
        } catch (Malformed broken) {
            throw invalid(broken);
        }
    }

    @Override
    public T merged(T record) {
        var protobuf = Encodings.protobuf();
        var problems = new Problems();
        try {
            var merged =
                    protobuf.read(
                            shape,
                            protobuf.write(shape, codec, record),
                            shape.name(),
                            codec,
                            problems);
            if (problems.count() > 0) {
                var first = problems.list().getFirst();
                throw new Malformed(first.name() + " " + first.detail());
            }
            return merged;
        } catch (Malformed broken) {
            throw invalid(broken);
        }
    }

    private static IllegalArgumentException invalid(Malformed cause) {
        return new IllegalArgumentException(
                "has invalid " + UnknownFields.MEMBER + ": " + cause.getMessage(), cause);
    }

    @Override
    public void warnOfUnknownMember() {
        LostFields.unknownMember(shape);
    }
}
