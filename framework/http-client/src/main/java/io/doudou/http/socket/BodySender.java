package io.doudou.http.socket;

import io.doudou.http.loop.Waiting;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

/**
 * Sends a request body in pieces, after the headers. A producer thread reads the body and may block
 * in that; the event loop writes the pieces. The producer stays at most {@link #WINDOW_BYTES} ahead
 * of the network. This class is the loop's side, and each subclass is a producer.
 */
abstract sealed class BodySender permits UploadSender, ItemSender, RelaySender {

    /** How far the body has come. It moves only forward, and only on the loop. */
    enum State {
        /** The headers have not been sent, and the body must not be read yet. */
        WAITING,
        /** The connection takes pieces. An exchange that is broken off stays here. */
        SENDING,
        /** The connection has got the last piece. */
        ENDED
    }

    /** How many bytes may wait for the network before the producer pauses. */
    private static final int WINDOW_BYTES = 256 << 10;

    final Exchange exchange;
    final ClientLoop loop;

    /** Woken when the state has left {@code WAITING}, and when the network has taken a piece. */
    final Waiting producer;

    private final Ticker ticker;

    // Written by the loop, and read by the producer too.
    private volatile State state = State.WAITING;
    private volatile long sentBytes;

    // Confined to the loop.
    private @Nullable ExchangeConnection connection;
    private long endedNanos;

    BodySender(Exchange exchange, ClientLoop loop, Waiting producer, Ticker ticker) {
        this.exchange = exchange;
        this.loop = loop;
        this.producer = producer;
        this.ticker = ticker;
    }

    /** On the calling thread: produces the body, or starts a thread that does. */
    abstract void start() throws InterruptedException;

    /** On the loop: the exchange has been released. May come before {@link #start}. */
    abstract void stop();

    final State state() {
        return state;
    }

    /** Whether the producer may go on, after it has handed over that many bytes in all. */
    final boolean isWithinWindow(long producedBytes) {
        return unsentBytes(producedBytes) <= WINDOW_BYTES;
    }

    /** How many of the bytes that the producer has handed over wait for the network. */
    final long unsentBytes(long producedBytes) {
        return producedBytes - sentBytes;
    }

    // Called on the loop.

    /** When the state became {@code ENDED}. */
    final long endedNanos() {
        return endedNanos;
    }

    /** The headers are being sent, so that the body can follow. */
    final void attach(ExchangeConnection to) {
        connection = to;
        state = State.SENDING;
        producer.wake();
    }

    /** Writes a piece, unless the exchange has been released. */
    final void write(byte[] piece, boolean isLast) {
        if (exchange.isReleased() || connection == null) {
            return;
        }
        if (isLast) {
            state = State.ENDED;
            endedNanos = ticker.nanos();
        }
        connection.sendContent(piece, isLast, () -> sent(piece.length));
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // Only the loop writes.
    private void sent(int bytes) {
        sentBytes += bytes;
        producer.wake();
    }
}
