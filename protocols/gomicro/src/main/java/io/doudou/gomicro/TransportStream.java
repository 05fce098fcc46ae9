package io.doudou.gomicro;

import io.doudou.broker.Message;
import io.doudou.call.HeaderList;
import io.doudou.fault.Fault;
import io.doudou.protocol.Outcome;
import io.doudou.protocol.Value;
import io.doudou.stream.Source;
import io.doudou.stream.progress.ResponseProgress;
import io.doudou.transport.Conversation;

import org.jspecify.annotations.Nullable;

import java.util.Map;

/** One streamed call over a bidirectional stream of a transport. Not thread-safe. */
final class TransportStream {

    private static final byte[] EMPTY = {};

    private final TransportCalls calls;
    private final HeaderList opening;
    private final Conversation caller;
    private final ResponseProgress progress = new ResponseProgress();

    // Null: the messages are bare JSON.
    private final @Nullable StreamMessageCodec codec;

    TransportStream(TransportCalls calls, Message opening, Conversation caller) {
        this.calls = calls;
        this.opening = MicroMessage.headers(opening);
        this.caller = caller;
        this.codec = calls.calls().stream(this.opening, calls.transport()).orElse(null);
    }

    /** Handles the call until it ends. */
    void run() throws Exception {
        progress.bind();
        try {
            respond();
        } finally {
            ResponseProgress.unbind();
        }
    }

    private void respond() throws Exception {
        var call = calls.call(opening, Value.json(EMPTY));
        var started = calls.streams().begin(opening, codec, call, new CallerValues());
        if (Thread.currentThread().isInterrupted()) {
            if (started.outcome() instanceof Outcome.Streaming unread) {
                unread.values().close();
            }
            fail(stopping());
            return;
        }
        try {
            switch (started.outcome()) {
                case null -> sendError(started.refusal());
                case Outcome.Done done -> sendValue(done.value().json());
                case Outcome.Streaming streaming -> sendAll(streaming.values());
                case Outcome.Failed failed -> fail(failed.fault());
            }
        } catch (Fault failure) {
            fail(failure);
        }
    }

    private void sendAll(Source<byte[]> values) {
        try (values) {
            for (var json = values.next(); json != null; json = values.next()) {
                if (!sendWatched(json)) {
                    return;
                }
            }
        }
    }

    /** A caller that reads nothing has no room for a fault, so its stream is just closed. */
    private boolean sendWatched(byte[] json) {
        progress.beginWait(() -> {}, _ -> Thread.ofVirtual().start(caller::close));
        try {
            return sendValue(json);
        } finally {
            progress.endWait();
        }
    }

    /** Sends a value; false if the caller accepts no more. */
    private boolean sendValue(byte[] json) {
        var body = codec == null ? json : codec.result(json);
        if (body.length > Message.BODY_BYTES_MAX) {
            throw new Fault(
                    413,
                    "item.too-large",
                    "An item must not exceed " + Message.BODY_BYTES_MAX + " bytes.");
        }
        var message = Message.of(body);
        return caller.send(
                codec != null && codec.hasOtherLayout()
                        ? message.with(Message.CONTENT_TYPE, codec.contentType())
                        : message);
    }

    /** An interrupt means that the caller is gone or the server is stopping. */
    private void fail(Fault failure) {
        var fault = Thread.interrupted() ? stopping() : failure;
        sendError(CallResult.failed(opening, fault));
    }

    private static Fault stopping() {
        return new Fault(503, "server.stopping", "The server is shutting down.");
    }

    /** Doudou clients read the whole fault in the body. */
    private void sendError(CallResult failure) {
        var body = codec == null ? failure.content() : codec.error(failure);
        caller.send(Message.of(Map.of(MicroHeaders.ERROR, failure.error()), body));
    }

    /** The values that the caller streams, as JSON. */
    private final class CallerValues implements Source<byte[]> {

        @Override
        public byte @Nullable [] next() {
            var next = caller.receive();
            if (next == null) {
                return null;
            }
            var error = next.header(MicroHeaders.ERROR).orElse("");
            if (error.equals(MicroHeaders.END_OF_STREAM)) {
                return null;
            }
            if (!error.isEmpty()) {
                throw new Fault(400, "stream.failed", "The caller gave up: " + error);
            }
            return codec == null ? next.body() : codec.decode(next.body());
        }

        @Override
        public void close() {
            // The stream ends when the call does.
        }
    }
}
