package io.doudou.http.server;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.DuplexChannel;
import io.netty.util.ReferenceCountUtil;

import java.util.function.LongSupplier;

/**
 * Ends the output of a drained connection, and discards its input. A client sends window updates
 * while it reads; after a close, the kernel would respond with a reset, and drop the rest of the
 * last response. Confined to its event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // The connection is closed either way.
final class Http2Linger extends ChannelInboundHandlerAdapter {

    private static final long SILENCE_NANOS = 1_000_000_000L;

    private final LongSupplier clock;
    private long heardNanos;

    Http2Linger(LongSupplier clock) {
        this.clock = clock;
        this.heardNanos = clock.getAsLong();
    }

    /** Whether the client neither closes nor sends. */
    boolean isOver(long nowNanos) {
        return nowNanos - heardNanos > SILENCE_NANOS;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        if (context.channel() instanceof DuplexChannel socket) {
            socket.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(_ -> socket.shutdownOutput());
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        ReferenceCountUtil.release(bytes);
        heardNanos = clock.getAsLong();
    }
}
