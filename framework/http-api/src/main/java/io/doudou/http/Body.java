package io.doudou.http;

import io.doudou.api.Api;
import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonReader;
import io.doudou.fault.Fault;
import io.doudou.fault.Malformed;
import io.doudou.fault.Problems;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import java.util.OptionalLong;

/** The content of a request or a response: nothing, bytes in memory, or a stream read once. */
@Api
public sealed interface Body {

    /** No content. */
    record None() implements Body {}

    /**
     * Content in memory. It may wrap a message in another encoding, which is converted to JSON only
     * if the bytes are requested. Not thread-safe.
     */
    final class Bytes implements Body {

        private final @Nullable EncodedMessage message;
        private final @Nullable Fault refusal;
        private byte @Nullable [] content;

        /** Wraps the array without copying it; the caller must not change it afterwards. */
        public Bytes(byte[] content) {
            this.message = null;
            this.refusal = null;
            this.content = content;
        }

        /** Wraps a message, which is converted to JSON on demand. */
        public Bytes(EncodedMessage message) {
            this.message = message;
            this.refusal = null;
        }

        /** Stands for content that cannot be read. */
        Bytes(Fault refusal) {
            this.message = null;
            this.refusal = refusal;
        }

        /**
         * Returns the bytes; for a wrapped message, its JSON.
         *
         * @throws Fault 400 when the message is invalid
         */
        public byte[] content() {
            var cached = content;
            if (cached == null) {
                if (refusal != null) {
                    throw refusal;
                }
                cached = json(Objects.requireNonNull(message));
                content = cached;
            }
            return cached;
        }

        private static byte[] json(EncodedMessage message) {
            try {
                return message.json();
            } catch (Malformed broken) {
                throw unreadable(broken);
            }
        }

        /** The wrapped message; null if the content is plain bytes. */
        public @Nullable EncodedMessage message() {
            return message;
        }

        /** Whether there are no bytes; never for a wrapped message, which always has JSON. */
        public boolean isEmpty() {
            return message == null && refusal == null && content().length == 0;
        }

        /** The length as it was received. */
        int length() {
            return (message == null ? content() : message.bytes()).length;
        }

        /** Decodes the content. */
        <T extends @Nullable Object> T read(String name, JsonCodec<T> codec, Problems problems) {
            if (message == null) {
                return JsonReader.read(content(), name, codec, problems);
            }
            try {
                return message.read(name, codec, problems);
            } catch (Malformed broken) {
                throw unreadable(broken);
            }
        }

        static Fault unreadable(Malformed broken) {
            return new Fault(400, "body.malformed", String.valueOf(broken.getMessage()));
        }
    }

    /**
     * Content that is streamed, with back-pressure.
     *
     * @param size length in bytes, empty when not known before the end
     */
    record Stream(OptionalLong size, InputStream content) implements Body, AutoCloseable {

        /** The same content, which runs the action once when it is closed. */
        public Stream beforeClose(Runnable action) {
            return new Stream(size, new ObservedClose(content, action));
        }

        @Override
        public void close() throws IOException {
            content.close();
        }
    }
}
