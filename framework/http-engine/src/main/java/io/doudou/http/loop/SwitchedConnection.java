package io.doudou.http.loop;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * A connection to a node that has switched to another protocol. It reads nothing until it has a
 * receiver, and keeps what has arrived before. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Nothing depends on the end of a close.
public final class SwitchedConnection extends ChannelInboundHandlerAdapter {

    /** Gets the input of the connection, on its event loop. */
    public interface Receiver {

        /** Takes bytes, and releases their buffer. */
        void received(ByteBuf bytes);

        /** Nothing more will arrive. */
        void closed();
    }

    private final Channel channel;

    // Confined to the event loop.
    private final List<byte[]> early = new ArrayList<>(0);
    private @Nullable Receiver receiver;
    private boolean isClosed;

    /** Called on the event loop of the channel, whose last handler this is about to become. */
    public SwitchedConnection(Channel channel) {
        this.channel = channel;
        channel.config().setAutoRead(false);
        KeepAlive.of(channel);
    }

    public Channel channel() {
        return channel;
    }

    /** Passes all input to a receiver from now on. */
    public void receive(Receiver by) {
        channel.eventLoop().execute(() -> begin(by));
    }

    private void begin(Receiver by) {
        receiver = by;
        channel.config().setAutoRead(true);
        early.forEach(bytes -> by.received(Unpooled.wrappedBuffer(bytes)));
        early.clear();
        if (isClosed) {
            by.closed();
        }
    }

    /** On the event loop: keeps the rest of {@code in} for the receiver. */
    public void keep(ByteBuf in) {
        if (in.isReadable()) {
            var bytes = new byte[in.readableBytes()];
            in.readBytes(bytes);
            early.add(bytes);
        }
    }

    public void close() {
        channel.close();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        var in = (ByteBuf) message;
        if (receiver != null) {
            receiver.received(in);
        } else {
            keep(in);
            in.release();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        isClosed = true;
        if (receiver != null) {
            receiver.closed();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        close();
    }
}
