package io.doudou.http.server;

import io.doudou.http.Body;
import io.doudou.http.Response;
import io.doudou.http.inbound.HeldBytes;
import io.doudou.http.inbound.WritableProbe;
import io.doudou.http.loop.KeepAlive;
import io.doudou.http.loop.OpenSocket;
import io.doudou.http.wire.HeadWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.DuplexChannel;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.function.IntConsumer;

/** Writes to one HTTP/1 connection and limits its buffered bytes. Confined to its event loop. */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the channel; that is handled.
final class Http1Output {

    /** A chunk's size line and the two line ends around it. */
    private static final int CHUNK_FRAME_BYTES = 16;

    /** How many bytes of pipelined requests are buffered while one is being handled. */
    private static final int RECEIVED_BYTES_MAX = 8 << 10;

    /**
     * Watermarks for unsent small responses: above the high one, no further request is handled
     * until the unsent bytes fall below the low one.
     */
    private static final WriteBufferWaterMark WATER_MARKS =
            new WriteBufferWaterMark(4 << 10, 16 << 10);

    private static final byte[] CONTINUE =
            "HTTP/1.1 100 Continue\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    /** Every response begins with these bytes. */
    private static final byte[] VERSION = "HTTP/1.1 ".getBytes(StandardCharsets.US_ASCII);

    private static final byte[] NOTHING = new byte[0];

    private final Channel channel;
    private final Http1Encoder encoder;
    private final ChunkBuffer chunkBuffer;
    private final HeldBytes held;

    // Null with TLS.
    private @Nullable SocketChannel socket;
    private int receivedBytes;
    private boolean wasFull;
    private int headBytes;
    private boolean chunked;
    private boolean untilClose;

    /** Whether this response goes on as soon as the kernel has taken its last bytes. */
    private boolean fillsBuffer;

    /** Unsent bytes for which the streamed body has already reserved memory. */
    private int reservedBytes;

    /** How many bytes of the next response {@link #probe} has sent. */
    private int probedBytes;

    private boolean unflushed;
    private boolean isAwaitingWritable;

    Http1Output(Channel channel, ServerLoop serverLoop, HeldBytes held) {
        this.channel = channel;
        this.encoder = serverLoop.encoder();
        this.chunkBuffer = serverLoop.chunkBuffer();
        this.held = held;
    }

    boolean isWritable() {
        return channel.isWritable();
    }

    /** Lets handlers write to the socket themselves. Only for connections without TLS. */
    void allowDirect() {
        socket = channel instanceof OpenSocket open ? open.socket() : null;
    }

    /** Limits the unsent small responses of a client that keeps sending requests. */
    void limitUnsent(boolean on) {
        var marks = on ? WATER_MARKS : WriteBufferWaterMark.DEFAULT;
        channel.config().setWriteBufferWaterMark(marks);
    }

    /** Tells the client to send its body. */
    void sendContinue() {
        channel.writeAndFlush(withoutProbed(Unpooled.wrappedBuffer(CONTINUE)));
    }

    /**
     * Sends one byte of the next response ahead. The end of a connection waits behind its unread
     * bytes, so only writing shows that the client has left: its system resets the connection, and
     * the next write fails. An interim response would do too, but some proxies take it for the
     * final one.
     */
    void probe() {
        if (probedBytes < VERSION.length) {
            channel.writeAndFlush(Unpooled.wrappedBuffer(VERSION, probedBytes++, 1))
                    .addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
        }
    }

    private ByteBuf withoutProbed(ByteBuf response) {
        response.skipBytes(probedBytes);
        probedBytes = 0;
        return response;
    }

    /** Reserves memory for a whole response until it was sent; false if there is too little. */
    boolean reserveMemory(long bytes) {
        return held.tryHold(bytes);
    }

    /** Writes headers and body together; sent with the next {@link #flush}. */
    void writeWhole(Response response, boolean headOnly, Http1Encoder.After after) {
        var content = response.body() instanceof Body.Bytes bytes ? bytes.content() : NOTHING;
        var length = response.mayHaveBody() ? content.length : HeadWriter.NONE;
        var out = channel.alloc().directBuffer(encoder.headBytes() + content.length);
        encoder.head(out, response, length, after);
        if (!headOnly && response.mayHaveBody()) {
            out.writeBytes(content);
        }
        channel.write(withoutProbed(out), channel.voidPromise());
        unflushed = true;
    }

    /** Lets another thread send the response; null when earlier bytes still wait. */
    @Nullable DirectResponse direct(ServerLoop serverLoop, boolean isHeadOnly) {
        return socket == null || unflushed || OpenSocket.unsentBytes(channel) > 0
                ? null
                : new DirectResponse(socket, serverLoop, isHeadOnly);
    }

    /** Sends the rest of a response that another thread has begun to send. */
    void writeRest(ByteBuffer bytes) {
        if (bytes.hasRemaining()) {
            channel.write(Unpooled.wrappedBuffer(bytes), channel.voidPromise());
            unflushed = true;
        }
    }

    /**
     * Writes the headers of a streamed response; sent with the next {@link #flush}.
     *
     * @param length of the body, {@link HeadWriter#CHUNKED} or {@link HeadWriter#NONE}
     */
    void writeHeaders(Response response, long length, Http1Encoder.After after) {
        fillsBuffer = false;
        chunked = length == HeadWriter.CHUNKED;
        untilClose = length == HeadWriter.NONE;
        reservedBytes = BodySender.ALLOWANCE_MIN;
        var out = channel.alloc().directBuffer(encoder.headBytes());
        encoder.head(out, response, length, after);
        channel.write(withoutProbed(out), channel.voidPromise());
        unflushed = true;
    }

    /**
     * Writes a piece of the body, sent with the next {@link #flush}. Calls {@code sent} when it was
     * sent or never will be.
     */
    void writeContent(byte[] bytes, int count, IntConsumer sent) {
        var out = chunkBuffer.take(count + CHUNK_FRAME_BYTES, channel.alloc());
        if (chunked) {
            out.writeBytes(HeadWriter.chunkSizeLine(count));
        }
        out.writeBytes(bytes, 0, count);
        if (chunked) {
            out.writeBytes(HeadWriter.chunkEnd());
        }
        channel.write(out).addListener(done -> sent.accept(count));
        unflushed = true;
    }

    /** The body is complete. */
    void end() {
        reservedBytes = 0;
        if (chunked) {
            chunked = false;
            channel.writeAndFlush(Unpooled.wrappedBuffer(HeadWriter.lastChunk()));
        }
    }

    void flush() {
        if (unflushed) {
            unflushed = false;
            channel.flush();
            if (held.holdsAny()) {
                reportMemory();
            }
        }
    }

    /** Reports the memory that the connection uses to the server's budget. */
    void reportMemory() {
        held.adjust(heldBytes());
    }

    /** Parsed headers take twice their size on the wire. */
    private long heldBytes() {
        var waiting = Math.max(0, OpenSocket.unsentBytes(channel) - reservedBytes);
        return waiting + receivedBytes + 2L * headBytes;
    }

    /** Reserves memory for request headers of this size; pass 0 when the request is done. */
    boolean reserveHeaderMemory(int bytes) {
        headBytes = bytes;
        return held.tryHold(heldBytes());
    }

    /**
     * Flushes, and when everything was sent and the socket is writable again, calls {@code ready}
     * with the number of bytes that may be written.
     */
    void whenWritable(IntConsumer ready) {
        if (socket == null) {
            // The wait below flushes the socket, but not the TLS handler in front of it.
            channel.flush();
        }
        unflushed = false;
        isAwaitingWritable = true;
        WritableProbe.await(
                channel,
                fillsBuffer,
                () -> {
                    isAwaitingWritable = false;
                    ready.accept(writableBytes());
                });
    }

    /** Only a full buffer makes each accepted byte a proof that the client has read one. */
    void sendWhatFits() {
        fillsBuffer = true;
        OpenSocket.retryWrites(channel);
    }

    /** Unsent bytes, plus 1 while {@link #whenWritable} waits, so that the write timeout runs. */
    long waitingBytes() {
        return OpenSocket.unsentBytes(channel) + (isAwaitingWritable ? 1 : 0);
    }

    /**
     * Linux reports a socket as writable when a third of its send buffer is free. Java reports half
     * of the real size, so half of that number, a quarter of the buffer, is sure to fit.
     */
    private int writableBytes() {
        var buffer = channel.config().getOption(ChannelOption.SO_SNDBUF);
        return buffer == null
                ? BodySender.ALLOWANCE_MIN
                : Math.max(BodySender.ALLOWANCE_MIN, buffer / 2);
    }

    /** Called when the connection is closed: releases its memory in the budget. */
    void release() {
        held.adjust(0);
    }

    /**
     * Continues or pauses reading; meanwhile the kernel keeps what the client sends.
     *
     * @param waitingBytes bytes that were received and not decoded yet
     */
    void received(int waitingBytes) {
        receivedBytes = waitingBytes;
        var isFull = waitingBytes > RECEIVED_BYTES_MAX;
        if (isFull != wasFull) {
            wasFull = isFull;
            channel.config().setAutoRead(!isFull);
        }
        if (isFull) {
            reportMemory();
        }
    }

    /** Lets the kernel check whether a silent client is still there. */
    void keepAlive() {
        KeepAlive.of(channel);
    }

    void close() {
        channel.close();
    }

    /**
     * Aborts in the middle of a body, so that the client cannot mistake it for complete: a
     * close-delimited response ends with a reset, and TLS sends no closing alert.
     */
    void abort() {
        if (untilClose) {
            channel.config().setOption(ChannelOption.SO_LINGER, 0);
        }
        channel.pipeline().firstContext().close();
    }

    /** Closes both directions when everything was sent. */
    void closeWhenWritten() {
        unflushed = false;
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }

    /** Shuts down output when everything was sent; the client may still send. */
    void endWhenWritten() {
        unflushed = false;
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(done -> end(channel));
    }

    private static void end(Channel channel) {
        if (channel instanceof DuplexChannel duplex) {
            duplex.shutdownOutput();
        }
    }
}
