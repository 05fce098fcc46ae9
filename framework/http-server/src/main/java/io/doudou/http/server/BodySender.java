package io.doudou.http.server;

import io.doudou.fault.Fault;
import io.doudou.http.FieldList;
import io.doudou.http.items.ItemFormat;
import io.doudou.http.loop.SendBuffer;
import io.doudou.http.loop.Waiting;
import io.doudou.http.memory.MemoryBudget;
import io.doudou.http.protocol.PieceStream;
import io.doudou.protocol.Reply;
import io.doudou.stream.progress.ResponseProgress;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Transfers a response body from the handler's thread to the event loop, with backpressure: the
 * handler's thread reads the next chunk only when the client can accept it.
 */
final class BodySender {

    /*
     * Flow control
     *
     * Bytes that do not fit into the socket's send buffer stay in this process's memory until the
     * client reads, and there may be thousands of slow clients. So the handler's thread gets an
     * allowance: a number of bytes that the client can certainly accept. When it is used up, the
     * thread waits, without holding a buffer, until the connection is writable.
     *
     * A fast client gets a larger allowance next time, because large chunks are efficient. A slow
     * client gets a small one, so that its progress is visible within its timeout.
     */

    /** The allowance of slow clients, and of all clients while memory is short. */
    static final int ALLOWANCE_MIN = 8 << 10;

    /** The bytes that the kernel accepts at once when the send buffer is empty. */
    static final int ALLOWANCE_INITIAL = 32 << 10;

    /** The allowance of fast clients. */
    static final int ALLOWANCE_MAX = 128 << 10;

    /** A client that reads nothing for this long is slow, however busy the server is. */
    private static final long SLOW_NANOS = Duration.ofSeconds(1).toNanos();

    /** The smallest buffer that a body is read into. */
    private static final int READ_MIN = 1 << 10;

    /** The same for a proxy, which may have thousands of silent streams. */
    private static final int SMALL_READ_MIN = 256;

    private static final long NEVER = Long.MAX_VALUE;

    private static final FieldList NONE = FieldList.of();

    private final Executor onLoop;
    private final ExchangeConnection connection;
    private final MemoryBudget budget;
    private final @Nullable ItemFormat format;
    private final @Nullable PieceStream pieces;
    private final byte[] heartbeat;
    private final long size;
    private final SendBuffer buffer = new SendBuffer();
    private final Waiting writer = new Waiting();

    // The handler's thread hands over bytes up to a count, and the loop then grants the next
    // allowance.
    private volatile long grantAfterBytes = NEVER;
    private volatile int granted;
    private volatile boolean isAborted;
    private volatile @Nullable Thread copier;
    private volatile FieldList trailers = NONE;

    // Confined to the handler's thread.
    private int allowance;
    private int readBytes;
    private int readBytesMin = READ_MIN;
    private long handedBytes;
    private @Nullable ResponseProgress progress;
    private Consumer<Fault> endEarly = _ -> {};

    // Confined to the event loop.
    private long arrivedBytes;
    private long unwrittenBytes;
    private long lastWriteNanos;
    private long lastActiveNanos;
    private boolean isAwaitingGrant;
    private long grantRequestedNanos;
    private int lastAllowance;
    private int spareBytes;
    private boolean isLineOpen;

    /**
     * @param onLoop runs tasks on the event loop of {@code connection}
     * @param budget memory for chunks above the minimum size
     * @param format of a stream of values; null for other bodies
     * @param pieces the same body as frames of a protocol; null for other bodies
     * @param size how many bytes the body must have, or {@code RequestHead.UNKNOWN}
     */
    BodySender(
            Executor onLoop,
            ExchangeConnection connection,
            MemoryBudget budget,
            @Nullable ItemFormat format,
            @Nullable PieceStream pieces,
            long size) {
        this.onLoop = onLoop;
        this.connection = connection;
        this.budget = budget;
        this.format = format;
        this.pieces = pieces;
        this.heartbeat = format == null ? new byte[0] : format.keepAliveBytes();
        this.size = size;
        // A body of unknown length may be produced little by little for hours.
        grantUpTo(size < 0 ? ALLOWANCE_MIN : connection.initialAllowance());
        this.readBytes = granted;
    }

    /**
     * Copies a stream, called by the handler's thread. Does not close it.
     *
     * @throws IOException when the stream fails or has another size, or when the client is gone;
     *     the body is incomplete then, even if the stream is too long
     */
    void copy(InputStream in) throws IOException {
        if (pieces != null) {
            copy(pieces);
            return;
        }
        if (size == 0) {
            requireEnd(in);
        }
        var left = size;
        var count = 0;
        while (left != 0 && count >= 0) {
            awaitAllowance();
            count = copyChunk(in, left);
            left -= left > 0 ? Math.max(0, count) : 0;
        }
        if (left > 0) {
            throw new IOException("the stream ended " + left + " bytes before its declared size");
        }
    }

    /** Sends each frame as a whole or not at all: clients could not decode a part. */
    private void copy(PieceStream from) throws IOException {
        for (var piece = from.next(); piece != null; piece = from.next()) {
            if (piece.length > 0) {
                awaitAllowance();
                write(piece, piece.length);
            }
        }
        var end = from.end(null);
        if (end.content().length > 0) {
            awaitAllowance();
            write(end.content(), end.content().length);
        }
        trailers = FieldList.from(end.trailers());
    }

    /** Uses the smallest buffers, for a body that may be silent for long. */
    void readSmall() {
        readBytesMin = SMALL_READ_MIN;
        readBytes = SMALL_READ_MIN;
    }

    /**
     * Called before it copies by a thread other than the handler's, which the exchange interrupts.
     */
    void interruptAtAbort() {
        copier = Thread.currentThread();
    }

    /**
     * Shows each wait for the client to the pools whose connections the response holds.
     *
     * @param end ends the exchange, on the loop
     */
    void reportWaits(@Nullable ResponseProgress to, Consumer<Fault> end) {
        progress = to;
        endEarly = end;
    }

    /** Sets the trailers. The frames of a protocol replace them with their own. */
    void setTrailers(FieldList headers) {
        trailers = headers;
    }

    /** The trailers, available once the whole body was handed over. */
    FieldList trailers() {
        return trailers;
    }

    /** A separate method, so that a thread that waits refers to no buffer. */
    private int copyChunk(InputStream in, long left) throws IOException {
        var maxBytes = Math.min(readBytes, Math.max(allowance, READ_MIN));
        var chunk = new byte[left > 0 ? (int) Math.min(maxBytes, left) : maxBytes];
        var count = in.read(chunk, 0, chunk.length);
        if (left > 0 && count == left) {
            requireEnd(in);
        }
        if (count > 0) { // An empty chunk would end the body.
            write(chunk, count);
            readBytes = Math.clamp(2L * count, readBytesMin, ALLOWANCE_MAX);
        }
        return count;
    }

    /** Checked before the last piece is sent, which would make the response look complete. */
    private static void requireEnd(InputStream in) throws IOException {
        if (in.read() >= 0) {
            throw new IOException("the stream is longer than its declared size");
        }
    }

    /** The client is gone or the response was ended: the handler's thread gets an exception. */
    void abort() {
        isAborted = true;
        releaseSpare();
        writer.wake();
        var thread = copier;
        if (thread != null) {
            thread.interrupt();
        }
    }

    /** On the loop: nothing more is sent. */
    void end() {
        releaseSpare();
    }

    private void write(byte[] bytes, int count) {
        handedBytes += count;
        allowance -= count;
        if (allowance <= 0) {
            grantAfterBytes = handedBytes;
        }
        if (buffer.add(bytes, count)) {
            onLoop.execute(this::sendBuffered);
        }
    }

    private void awaitAllowance() throws IOException {
        try {
            if (allowance <= 0) {
                awaitGrant();
                allowance = granted;
                granted = 0;
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while a response is sent");
        }
        if (isAborted) {
            throw new IOException("the client is gone");
        }
    }

    private void awaitGrant() throws InterruptedException {
        var reported = progress;
        if (reported != null) {
            var end = endEarly;
            reported.beginWait(
                    () -> onLoop.execute(this::sendWhatFits),
                    reason -> onLoop.execute(() -> end.accept(reason)));
        }
        try {
            writer.until(() -> granted > 0 || isAborted);
        } finally {
            if (reported != null) {
                reported.endWait();
            }
        }
    }

    /** On the loop. */
    private void sendWhatFits() {
        if (isAwaitingGrant && !isAborted) {
            connection.sendWhatFits();
        }
    }

    /** On the loop. */
    void sendBuffered() {
        for (var piece : buffer.take()) {
            arrivedBytes += piece.count();
            send(piece.bytes(), piece.count());
        }
        if (arrivedBytes >= grantAfterBytes && !isAborted) {
            grantAfterBytes = NEVER;
            isAwaitingGrant = true;
            grantRequestedNanos = connection.clock().nanos();
            connection.whenWritable(this::grant);
        }
        connection.flush();
    }

    /** On the loop: grants the next allowance. */
    private void grant(int bytes) {
        isAwaitingGrant = false;
        if (isAborted) {
            return;
        }
        var isSlow = connection.clock().nanos() - grantRequestedNanos > SLOW_NANOS;
        grantUpTo(
                Math.min(
                        bytes,
                        isSlow ? ALLOWANCE_MIN : Math.min(4 * lastAllowance, ALLOWANCE_MAX)));
        writer.wake();
    }

    private void grantUpTo(int bytes) {
        releaseSpare();
        var hasSpare = bytes > ALLOWANCE_MIN && budget.tryTakeSpare(bytes);
        spareBytes = hasSpare ? bytes : 0;
        lastAllowance = hasSpare ? bytes : Math.min(bytes, ALLOWANCE_MIN);
        granted = lastAllowance;
    }

    private void releaseSpare() {
        if (spareBytes > 0) {
            budget.giveBack(spareBytes);
            spareBytes = 0;
        }
    }

    /**
     * On the loop. Bytes that were handed over before the body broke off must not be sent either:
     * on a connection that stays open, they would precede the next response.
     */
    private void send(byte[] bytes, int count) {
        if (!isAborted) {
            unwrittenBytes += count;
            lastWriteNanos = connection.clock().nanos();
            isLineOpen = bytes[count - 1] != '\n';
            connection.sendContent(bytes, count, this::onWritten);
        }
    }

    private void onWritten(int count) {
        unwrittenBytes -= count;
        if (unwrittenBytes == 0 && isAwaitingGrant) {
            releaseSpare();
        }
    }

    /** On the loop: the response headers are being sent. */
    void begin() {
        lastWriteNanos = connection.clock().nanos();
        lastActiveNanos = lastWriteNanos;
    }

    /** On the loop: when the body was last written, or last seen to wait for a slow client. */
    long lastActiveNanos(long nowNanos) {
        if (unwrittenBytes > 0 || isAwaitingGrant) {
            lastActiveNanos = nowNanos;
        }
        return lastActiveNanos - lastWriteNanos > 0 ? lastActiveNanos : lastWriteNanos;
    }

    /**
     * On the loop: sends a heartbeat if nothing was sent since {@code nanos}. A client with unread
     * bytes gets none, because it would hide that the client has stalled.
     */
    void sendHeartbeat(long nanos) {
        var isAllWritten = unwrittenBytes == 0;
        if (pieces != null && lastWriteNanos - nanos < 0 && isAllWritten) {
            lastWriteNanos = connection.clock().nanos();
            connection.ping();
        }
        if (heartbeat.length > 0 && !isLineOpen && lastWriteNanos - nanos < 0 && isAllWritten) {
            send(heartbeat, heartbeat.length);
            connection.flush();
        }
    }

    /**
     * On the loop: the final bytes that tell the client why a stream ends early; null if the stream
     * can only be aborted.
     */
    Reply.@Nullable End errorEnding(Fault reason, byte[] problem) {
        if (pieces != null) {
            return pieces.end(reason);
        }
        var last = format == null || isLineOpen ? new byte[0] : format.fault(problem);
        return last.length == 0 ? null : new Reply.End(last, NONE);
    }
}
