package io.doudou.gomicro;

import io.doudou.call.HeaderList;
import io.doudou.fault.Fault;
import io.doudou.protocol.Call;
import io.doudou.protocol.CallMetadata;
import io.doudou.protocol.Outcome;
import io.doudou.protocol.Procedure;
import io.doudou.protocol.Value;
import io.doudou.stream.Source;

import org.jspecify.annotations.Nullable;

/**
 * Starts streaming calls over HTTP or any transport; messages are JSON here. Thread-safe.
 *
 * <p>A procedure that takes no stream gets the first message as its argument, which go-micro's
 * generated code sends after the message that opens the stream.
 */
final class StreamCalls {

    private final MicroCalls calls;

    StreamCalls(MicroCalls calls) {
        this.calls = calls;
    }

    /** The start of a stream: the outcome of its call, or an error that ends it at once. */
    record StreamStart(CallResult refusal, @Nullable Outcome outcome) {}

    /**
     * Makes the call that a message opens.
     *
     * @param codec null if the messages are bare JSON
     * @param call without an argument
     * @param values the values that the caller streams
     */
    StreamStart begin(
            HeaderList opening,
            @Nullable StreamMessageCodec codec,
            Call call,
            Source<byte[]> values)
            throws Exception {
        return switch (CallForm.of(opening).call(opening, CallForm.EMPTY_OBJECT, calls.codecs())) {
            case CallForm.DecodedCall called -> begin(opening, codec, called, call, values);
            case CallForm.Refused refused -> refused(refused);
        };
    }

    private static StreamStart refused(CallForm.Refused refused) {
        var error = refused.response().headers().get(MicroHeaders.ERROR);
        var text = error == null ? "" : CallMetadata.decoded(error);
        return new StreamStart(new CallResult(text, refused.response().content()), null);
    }

    private StreamStart begin(
            HeaderList opening,
            @Nullable StreamMessageCodec codec,
            CallForm.DecodedCall called,
            Call call,
            Source<byte[]> values)
            throws Exception {
        var procedure = calls.procedure(called.procedure());
        if (procedure == null) {
            return new StreamStart(CallResult.failed(calls.unknown(called.procedure())), null);
        }
        // Only JSON can be decoded without descriptors.
        if (!called.form().isJson() && procedure.shape().isEmpty()) {
            return refused(CallForm.unsupported(called.form().contentType()));
        }
        try {
            if (codec != null) {
                codec.agreeOnLayout();
            }

            var withMetadata = call.with(CallMetadata.of(opening));
            var outcome = procedure.call(withArgument(procedure, withMetadata, values));
            return new StreamStart(CallResult.done(CallForm.EMPTY_OBJECT), outcome);
        } catch (Fault refusal) {
            return new StreamStart(CallResult.failed(procedure.service(), refusal), null);
        }
    }

    private static Call withArgument(Procedure procedure, Call call, Source<byte[]> values) {
        if (procedure.takesStream()) {
            return call.with(values);
        }
        // Closed after the first value: further ones are not needed.
        try (values) {
            var first = values.next();
            return call.with(Value.json(first == null ? CallForm.EMPTY_OBJECT : first));
        }
    }
}
