package io.doudou.http.server;

import io.doudou.http.FieldList;
import io.doudou.http.Response;
import io.doudou.http.inbound.LoopClock;
import io.netty.channel.EventLoop;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.util.function.IntConsumer;

/**
 * The connection of one exchange: an HTTP/1 connection, which serves one request after another, or
 * a single stream of an HTTP/2 connection. All methods but {@link #loop} and {@link
 * #initialAllowance} are called on its event loop.
 */
interface ExchangeConnection {

    EventLoop loop();

    LoopClock clock();

    String remoteAddress();

    /** The client's certificate; null if it presented none. */
    default @Nullable X509Certificate clientCertificate() {
        return null;
    }

    /** How many bytes of a body may be sent before the client has shown how fast it reads. */
    default int initialAllowance() {
        return BodySender.ALLOWANCE_INITIAL;
    }

    /** Sends 100 Continue to a client that waits for it before it sends the body. */
    void sendContinue();

    /**
     * Reserves memory to buffer a response of this size until the client has read it; false if too
     * little is left. Called before {@link #sendWhole}.
     */
    default boolean reserveMemory(long bytes) {
        return true;
    }

    /** Sends a whole response and ends it. The body is empty or in memory. */
    void sendWhole(Response response);

    /**
     * Lets the handler's thread send the response to a request that has arrived completely; null
     * when only the loop may.
     */
    default @Nullable DirectResponse direct() {
        return null;
    }

    /**
     * The handler's thread has sent the whole response.
     *
     * @param rest the bytes that did not fit into the send buffer
     */
    default void sentDirectly(ByteBuffer rest) {
        throw new IllegalStateException("direct() allows no direct response");
    }

    /**
     * Begins a response whose body follows; sent with the next {@link #flush}.
     *
     * @param bytes length of the body, or {@code RequestHead.UNKNOWN}
     */
    void sendHeaders(Response response, long bytes);

    /**
     * Sends a chunk of the body, with the next {@link #flush}.
     *
     * @param count the number of bytes to send
     * @param sent called with {@code count} when they are written, or the connection is gone
     */
    void sendContent(byte[] bytes, int count, IntConsumer sent);

    /**
     * Calls {@code ready} with the number of bytes that can be written without buffering, once all
     * earlier bytes are sent. Calls it once, on the loop, and never if the connection ends first.
     */
    void whenWritable(IntConsumer ready);

    /**
     * Uses any room in the socket's buffer for this response, so that a slow client's progress
     * shows. The kernel reports room only when a third of the buffer is free, which may be a
     * megabyte.
     */
    default void sendWhatFits() {}

    /** Sends everything that was written so far. */
    void flush();

    /** Ends a response whose body was sent. */
    void sendEnd();

    /** Ends a response with trailers, if the protocol supports them. */
    default void sendEnd(FieldList trailers) {
        sendEnd();
    }

    /** Checks that the client is still there, while there is nothing to send. */
    default void ping() {}

    /** The same before the response begins, while the body of the request is not read. */
    default void probe() {}

    /** Called with 1 when the exchange ends before its handler, and with -1 when that has ended. */
    default void countAbandoned(int change) {}

    /** Aborts the response so that the client notices that it is incomplete. */
    void abort();

    /** Resumes reading the request body, because there is buffer space again. */
    void resume();
}
