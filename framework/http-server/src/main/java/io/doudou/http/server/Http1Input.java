package io.doudou.http.server;

import io.doudou.http.FieldList;
import io.doudou.http.inbound.Http1Decoder;
import io.doudou.http.inbound.HttpLimits;
import io.doudou.http.inbound.RequestHead;
import io.doudou.http.wire.Step;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.List;

/**
 * Keeps the bytes that an HTTP/1 connection has received, and decodes them step by step. Confined
 * to its event loop.
 */
final class Http1Input {

    private final Http1Decoder decoder;
    private final ArrayDeque<ByteBuf> buffers = new ArrayDeque<>(2);
    private int bytes;
    private boolean isRefused;

    Http1Input(HttpLimits limits) {
        this.decoder = new Http1Decoder(limits, FieldList::new);
    }

    /** Adds received bytes, and releases their buffer when they are used up. */
    void add(ByteBuf received) {
        buffers.add(received);
        bytes += received.readableBytes();
    }

    /** How many bytes wait to be decoded. */
    int bytes() {
        return bytes;
    }

    boolean hasBytes() {
        return bytes > 0;
    }

    /**
     * Decodes until there is something to report, or one buffer is used up.
     *
     * @throws io.doudou.fault.Fault when the bytes are no valid request
     */
    Step next() {
        var in = current();
        var before = in.readableBytes();
        var step = decoder.next(in);
        bytes -= before - in.readableBytes();
        return step;
    }

    /** The head that {@link Step#HEAD} announced. */
    RequestHead head() {
        return decoder.head();
    }

    /** How many bytes of the current head have arrived. */
    int headBytes() {
        return decoder.headBytes();
    }

    /** Passes on the bytes that {@link Step#CONTENT} announced; skips them without an exchange. */
    void passContent(@Nullable ServerExchange exchange) {
        pass(current(), decoder.contentBytes(), exchange);
    }

    /** Passes on one buffer without decoding it; false if there was none. */
    boolean passRaw(@Nullable ServerExchange exchange) {
        var in = current();
        if (!in.isReadable()) {
            return false;
        }
        pass(in, in.readableBytes(), exchange);
        return true;
    }

    private void pass(ByteBuf in, int count, @Nullable ServerExchange exchange) {
        bytes -= count;
        if (exchange == null) {
            in.skipBytes(count);
        } else {
            exchange.content(in, count);
        }
    }

    /** The buffer to decode; an empty one when all are used up. */
    private ByteBuf current() {
        while (!buffers.isEmpty()) {
            var first = buffers.getFirst();
            if (first.isReadable()) {
                return first;
            }
            buffers.removeFirst().release();
        }
        return Unpooled.EMPTY_BUFFER;
    }

    /** Whether the decoder has seen the end of a request, and nothing of the next. */
    boolean isBetweenRequests() {
        return decoder.isIdle();
    }

    /** Whether all received bytes belonged to complete requests. */
    boolean isAllRead() {
        return isBetweenRequests() && bytes == 0 && !isRefused;
    }

    /** Notes that decoding has failed: the start of the next request cannot be found any more. */
    void refuse() {
        isRefused = true;
    }

    boolean isRefused() {
        return isRefused;
    }

    /** Removes the bytes that were not decoded; the caller releases them. */
    List<ByteBuf> takeAll() {
        var all = List.copyOf(buffers);
        buffers.clear();
        bytes = 0;
        return all;
    }

    /** Releases the bytes that were not decoded. */
    void discard() {
        buffers.forEach(ByteBuf::release);
        buffers.clear();
        bytes = 0;
    }
}
