package io.doudou.gomicro;

import io.doudou.call.CallScope;
import io.doudou.codec.ProcedureShape;
import io.doudou.fault.Cancelled;
import io.doudou.fault.ServiceException;
import io.doudou.protobuf.MessageForm;
import io.doudou.protobuf.MicroError;
import io.doudou.protocol.CallMetadata;
import io.doudou.protocol.NodeCall;
import io.doudou.stream.Source;
import io.doudou.time.pace.Backoff;

import org.jspecify.annotations.Nullable;

import java.io.IOException;

/**
 * The client side of a streaming call: the JSON of each response message. A separate virtual thread
 * sends the caller's values. Read by one thread, closed by any.
 */
final class NodeStream implements Source<byte[]> {

    /** The error of go-micro handlers that return the EOF from reading their input. */
    private static final String EOF_ERROR = "EOF";

    /** The interface in {@link MicroHeaders#NO_PROCEDURE}, which refusals name. */
    private static final String REFUSED = MicroHeaders.NO_PROCEDURE.split("\\.", 2)[0];

    /** This many consecutive refusals, with no value between them, mean the end. */
    private static final int REFUSALS = 2;

    /** The first and the longest interval between probes for the end of the stream. */
    private static final Backoff PROBES = Backoff.ofMillis(20, 5_000);

    private final NodeMessages messages;
    private final NodeCall call;
    private final MessageForm form;
    private final @Nullable ProcedureShape shape;
    private @Nullable Thread sender;

    /** Whether this side has finished sending. */
    private volatile boolean isSendDone;

    /** Whether the node has finished sending. */
    private volatile boolean isReceiveDone;

    /** The exception from the source of the values to send. */
    private volatile @Nullable Throwable sourceFailure;

    /**
     * Creates a stream that has sent nothing yet.
     *
     * @param shape of the messages; null: they are JSON
     */
    NodeStream(
            NodeMessages messages,
            NodeCall call,
            MessageForm form,
            @Nullable ProcedureShape shape) {
        this.messages = messages;
        this.call = call;
        this.form = form;
        this.shape = shape;
    }

    /** Opens the stream, and sends the argument or starts sending the values. */
    void begin() throws IOException {
        var isJson = form.contentType().equals("application/json");
        messages.sendOpening(isJson ? CallForm.EMPTY_OBJECT : new byte[0]);
        if (call.isSending()) {
            var scope = CallScope.current();
            var values = call.values();
            sender =
                    Thread.ofVirtual()
                            .name("doudou-items")
                            .start(() -> scope.call(() -> pump(values)));
        } else {
            sendValue(call.argument().json());
        }
    }

    /** Sends a value; false if the node accepts no more. */
    private boolean sendValue(byte[] json) throws IOException {
        return messages.send(shape == null ? json : form.fromJson(shape.request(), json));
    }

    private boolean pump(Source<byte[]> values) {
        var isProducing = true;
        try (values) {
            for (var json = values.next(); json != null; json = values.next()) {
                isProducing = false;
                if (!sendValue(json)) {
                    return false;
                }
                isProducing = true;
            }
            isProducing = false;
            isSendDone = true;
            messages.sendEnd();
        } catch (IOException | RuntimeException | Error failure) {
            // The reader sees that the connection is closed.
            sourceFailure = isProducing ? failure : null;
            messages.close();
            return false;
        }
        awaitEnd();
        return true;
    }

    private void awaitEnd() {
        try {
            long probes = 0;
            do {
                Thread.sleep(PROBES.after(++probes));
            } while (!isReceiveDone && messages.sendEndProbe());
        } catch (InterruptedException | IOException over) {
            // The reader sees how the stream ended.
        }
    }

    /**
     * The next response; null at the end of the stream.
     *
     * @throws ServiceException if the node sends an error or the connection fails
     */
    @Override
    public byte @Nullable [] next() {
        var received = received();
        // Pending values may arrive after the first refusal, but not after a later one.
        for (int refusals = 0; isRefusedEnd(received); received = received()) {
            refusals++;
            if (refusals == REFUSALS) {
                isReceiveDone = true;
                return null;
            }
        }
        var error = received.headers().get(MicroHeaders.ERROR);
        if (error == null || error.isEmpty()) {
            return shape == null || MicroHeaders.isOwnJsonResponse(received.headers())
                    ? received.body()
                    : form.toJson(shape.response(), received.body());
        }
        if (error.equals(MicroHeaders.END_OF_STREAM) || (isSendDone && error.equals(EOF_ERROR))) {
            isReceiveDone = true;
            return null;
        }
        isReceiveDone = true;
        throw MicroError.parse(CallMetadata.decoded(error)).fault(received.body());
    }

    private boolean isRefusedEnd(NodeMessages.Received received) {
        var error = received.headers().get(MicroHeaders.ERROR);
        return isSendDone && error != null && error.contains(REFUSED);
    }

    private NodeMessages.Received received() {
        try {
            return messages.receive();
        } catch (ServiceException closed) {
            var cause = sourceFailure;
            throw cause == null
                    ? closed
                    : new Cancelled(
                            call.label() + ": the source of the values to send threw an exception",
                            cause);
        }
    }

    /** Ends the stream on both sides. */
    @Override
    public void close() {
        messages.close();
        var sending = sender;
        if (sending != null) {
            sending.interrupt();
        }
    }
}
