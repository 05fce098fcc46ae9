package io.doudou.gomicro;

import io.doudou.fault.Cancelled;
import io.doudou.fault.Fault;
import io.doudou.fault.Unknown;
import io.doudou.protocol.Incoming;
import io.doudou.stream.Source;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InterruptedIOException;

/**
 * The values that a client streams over HTTP/1.1, as JSON. Each value is a separate request, and a
 * message with the error {@code EOS} ends the stream. Read by one thread, closed by any.
 */
final class CallerValues implements Source<byte[]> {

    private final Incoming connection;
    private final HttpMessages messages;
    private final @Nullable StreamMessageCodec codec;
    private final boolean isLegacyFormat;
    private boolean isEnded;

    /**
     * @param codec null: the messages are bare JSON
     * @param isLegacyFormat whether the client uses the format of 2016, which does not mark stream
     *     messages
     */
    CallerValues(
            Incoming connection,
            @Nullable StreamMessageCodec codec,
            boolean isLegacyFormat,
            int messageBytesMax) {
        this.connection = connection;
        this.messages = new HttpMessages(connection.stream(), messageBytesMax, connection::keep);
        this.codec = codec;
        this.isLegacyFormat = isLegacyFormat;
    }

    @Override
    public byte @Nullable [] next() {
        if (isEnded) {
            return null;
        }
        try {
            var message = messages.next();
            if (message == null || isEnd(message)) {
                isEnded = true;
                close();
                return null;
            }
            return codec == null
                    ? message.body().length == 0 ? CallForm.EMPTY_OBJECT : message.body()
                    : codec.decode(message.body());
        } catch (InterruptedIOException interrupted) {
            throw new Cancelled("interrupted while messages are read", interrupted);
        } catch (IOException broken) {
            throw new Unknown("the caller's messages were cut off: " + broken.getMessage(), broken);
        }
    }

    private boolean isEnd(HttpMessages.Message message) {
        var isStreamMessage =
                message.start().startsWith("POST / HTTP/1.")
                        && (isLegacyFormat
                                || MicroHeaders.get(message.headers(), MicroHeaders.STREAM)
                                        != null);
        if (!isStreamMessage) {
            throw new Fault(400, "stream.foreign", "Only stream messages are allowed here.");
        }
        var error = MicroHeaders.get(message.headers(), MicroHeaders.ERROR);
        if (error == null || error.isEmpty()) {
            return false;
        }
        if (!error.equals(MicroHeaders.END_OF_STREAM)) {
            throw new Fault(400, "stream.failed", "The caller gave up: " + error);
        }
        return true;
    }

    @Override
    public void close() {
        try {
            connection.stream().close();
        } catch (IOException alreadyBroken) {
            // The rest is not needed.
        }
    }
}
