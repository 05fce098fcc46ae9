package io.doudou.http.loop;

import io.netty.channel.Channel;
import io.netty.channel.nio.AbstractNioChannel;

import java.nio.channels.SocketChannel;

/** A Netty channel that exposes its socket for direct use. */
public interface OpenSocket {

    /**
     * The socket, in non-blocking mode. Code that writes to it must first make sure that the
     * channel has no {@link #unsentBytes}.
     */
    SocketChannel socket();

    /** On the loop: offers the unsent bytes again, although the socket is not reported writable. */
    static void retryWrites(Channel channel) {
        if (channel.isActive() && channel.unsafe() instanceof AbstractNioChannel.NioUnsafe socket) {
            socket.forceFlush();
        }
    }

    /** The bytes written to a channel that the operating system has not taken yet. */
    static long unsentBytes(Channel channel) {
        var buffer = channel.unsafe().outboundBuffer();
        return buffer == null ? 0 : buffer.totalPendingWriteBytes();
    }
}
