package io.doudou.gomicro;

import io.doudou.call.HeaderList;
import io.doudou.codec.Codec;
import io.doudou.codec.Codecs;
import io.doudou.codec.MessageShape;
import io.doudou.codec.ProcedureShape;
import io.doudou.fault.Fault;
import io.doudou.fault.Malformed;
import io.doudou.protobuf.MessageForm;

import java.util.Optional;

/**
 * Encodes and decodes the messages of a streaming call, unless they are plain JSON: in another
 * encoding, or in the envelopes that go-micro uses for nodes that announce no protocol.
 */
final class StreamMessageCodec {

    private final CallForm form;
    private final HeaderList opening;
    private final Codecs codecs;
    private final Codec jsonMapping;
    private final Optional<ProcedureShape> shape;
    private final boolean usesProtobufJson;

    // Responses echo its id. Over a transport, another thread sends them.
    private volatile CallForm.DecodedCall last;

    // Present if the caller has another layout.
    private volatile Optional<MessageShape> callersRequest = Optional.empty();

    /**
     * @param called the call in the message that opened the stream
     * @param shape may be empty when the messages are JSON
     */
    StreamMessageCodec(
            CallForm form,
            HeaderList opening,
            Codecs codecs,
            Codec jsonMapping,
            CallForm.DecodedCall called,
            Optional<ProcedureShape> shape) {
        this.form = form;
        this.opening = opening;
        this.codecs = codecs;
        this.jsonMapping = jsonMapping;
        this.last = called;
        this.shape = shape;
        this.usesProtobufJson = !called.form().isJson();
    }

    /**
     * Compares the caller's layout with the procedure's, before the first message.
     *
     * @throws Fault 412 if the caller's messages cannot be read
     */
    void agreeOnLayout() {
        callersRequest = shape.flatMap(own -> MicroCalls.callersRequest(opening, last, own, false));
    }

    boolean hasOtherLayout() {
        return callersRequest.isPresent();
    }

    /** The content type of its responses. */
    String contentType() {
        return form.contentType(hasOtherLayout() ? last.inOwnJson() : last);
    }

    /**
     * Decodes a message of the caller to JSON.
     *
     * @throws Fault 400 if it is malformed
     */
    byte[] decode(byte[] message) {
        return switch (form.call(opening, message, codecs)) {
            case CallForm.DecodedCall called -> {
                last = usesProtobufJson ? called.withJson(jsonMapping) : called;
                yield json(last);
            }
            case CallForm.Refused refused ->
                    throw new Fault(400, "body.malformed", "The message is not a valid envelope.");
        };
    }

    private byte[] json(CallForm.DecodedCall called) {
        if (called.form().isJson()) {
            return called.message().length == 0 ? CallForm.EMPTY_OBJECT : called.message();
        }
        try {
            return called.form()
                    .toJson(callersRequest.orElse(shape.orElseThrow().request()), called.message());
        } catch (Malformed broken) {
            throw MessageForm.malformed(broken);
        }
    }

    /**
     * Encodes a value as a message.
     *
     * @throws Fault 500 if the value cannot be encoded
     */
    byte[] result(byte[] json) {
        return enveloped(
                CallResult.done(last.form().isJson() || hasOtherLayout() ? json : encoded(json)));
    }

    private byte[] encoded(byte[] json) {
        try {
            return last.form().fromJson(shape.orElseThrow().response(), json);
        } catch (IllegalArgumentException unencodable) {
            throw MessageForm.unencodable(unencodable);
        }
    }

    /** Encodes the error message that ends the stream. */
    byte[] error(CallResult failure) {
        return enveloped(form == CallForm.HEADERS ? failure : CallResult.failed(failure.error()));
    }

    private byte[] enveloped(CallResult outcome) {
        return form.encodeResponse(last, outcome).content();
    }
}
