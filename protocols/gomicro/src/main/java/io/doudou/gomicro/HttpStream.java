package io.doudou.gomicro;

import io.doudou.call.HeaderList;
import io.doudou.fault.Fault;
import io.doudou.protocol.CallMetadata;
import io.doudou.protocol.Incoming;
import io.doudou.protocol.Outcome;
import io.doudou.protocol.Reply;
import io.doudou.protocol.Value;

import org.jspecify.annotations.Nullable;

/**
 * A streaming call on a dedicated HTTP/1.1 connection. Each value of the caller is a request, each
 * value of the procedure is a response, and neither waits for the other. Each side ends with a
 * message whose error is {@code EOS}, or the error of a failure.
 */
final class HttpStream implements Reply.Takeover {

    private static final byte[] EMPTY = {};

    private final StreamCalls streams;
    private final HeaderList opening;
    private final @Nullable StreamMessageCodec codec;
    private final boolean isLegacyFormat;
    private final int messageBytesMax;

    /**
     * @param opening the headers of the message that opened it
     */
    HttpStream(MicroCalls calls, StreamCalls streams, HeaderList opening, int messageBytesMax) {
        this.streams = streams;
        this.opening = opening;
        this.codec = calls.stream(opening, "http").orElse(null);
        this.isLegacyFormat = MicroHeaders.get(opening, MicroHeaders.STREAM) == null;
        this.messageBytesMax = messageBytesMax;
    }

    @Override
    public Reply.Pieces begin(Incoming connection) throws Exception {
        var values = new CallerValues(connection, codec, isLegacyFormat, messageBytesMax);
        var call = connection.call(Value.json(EMPTY)).with(opening);
        return new Responses(streams.begin(opening, codec, call, values));
    }

    @Override
    public byte[] refused(Fault reason) {
        return failed(reason);
    }

    private byte[] message(byte[] json) {
        return codec == null
                ? bytes(CallForm.JSON, null, json)
                : bytes(codec.contentType(), null, codec.result(json));
    }

    /** Doudou clients read the whole fault in the body. */
    private byte[] failed(Fault fault) {
        return last(CallResult.failed(opening, fault));
    }

    private byte[] last(CallResult failure) {
        return codec == null
                ? bytes(CallForm.JSON, failure.error(), failure.content())
                : bytes(codec.contentType(), failure.error(), codec.error(failure));
    }

    private byte[] bytes(String type, @Nullable String error, byte[] body) {
        var headers = HeaderList.of("Content-Type", type);
        if (error != null) {
            headers.add(MicroHeaders.ERROR, CallMetadata.encoded(error));
        }
        var stream = MicroHeaders.get(opening, MicroHeaders.STREAM);
        if (stream != null) {
            var id = MicroHeaders.get(opening, MicroHeaders.ID);
            headers.add(MicroHeaders.STREAM, stream);
            headers.add(MicroHeaders.ID, id == null ? stream : id);
        }
        return HttpMessages.bytes("HTTP/1.1 200 OK", headers, body);
    }

    /** The values of the procedure, as response messages. */
    private final class Responses implements Reply.Pieces {

        private final StreamCalls.StreamStart started;
        private boolean isSent;

        // An error is the last message; no EOS follows it.
        private volatile boolean isFailed;

        Responses(StreamCalls.StreamStart started) {
            this.started = started;
        }

        @Override
        public byte @Nullable [] next() {
            try {
                return isFailed ? null : nextMessage();
            } catch (Fault failure) {
                isFailed = true;
                return failed(failure);
            }
        }

        private byte @Nullable [] nextMessage() {
            return switch (started.outcome()) {
                case null -> {
                    isFailed = true;
                    yield last(started.refusal());
                }
                case Outcome.Done done -> {
                    var isFirst = !isSent;
                    isSent = true;
                    yield isFirst ? message(done.value().json()) : null;
                }
                case Outcome.Streaming streaming -> {
                    byte @Nullable [] json = streaming.values().next();
                    yield json == null ? null : message(json);
                }
                case Outcome.Failed refused -> throw refused.fault();
            };
        }

        @Override
        public Reply.End end(@Nullable Fault reason) {
            byte[] last =
                    isFailed
                            ? EMPTY
                            : reason == null
                                    ? last(CallResult.failed(MicroHeaders.END_OF_STREAM))
                                    : failed(reason);
            return new Reply.End(last, HeaderList.of());
        }

        @Override
        public void close() {
            if (started.outcome() instanceof Outcome.Streaming streaming) {
                streaming.values().close();
            }
        }
    }
}
