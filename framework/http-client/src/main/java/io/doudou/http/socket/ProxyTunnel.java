package io.doudou.http.socket;

import io.doudou.outgoing.ForwardProxy;
import io.doudou.time.Ticker;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ByteProcessor;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Opens a {@code CONNECT} tunnel through a proxy (RFC 9110, 9.3.6), then removes itself from the
 * pipeline. Confined to the connection's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failure closes the channel.
final class ProxyTunnel extends ChannelInboundHandlerAdapter {

    private static final byte[] END_OF_HEAD = "\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final int HEAD_BYTES_MAX = 16 << 10;

    private final ForwardProxy proxy;
    private final String target;
    private final Runnable opened;
    private final Consumer<IOException> refused;
    private ByteBuf received = Unpooled.EMPTY_BUFFER;

    /**
     * A tunnel that is opened with its channel.
     *
     * @param target host and port of the node
     * @param opened adds the handlers that communicate with the node
     */
    ProxyTunnel(ForwardProxy proxy, String target, Runnable opened, Consumer<IOException> refused) {
        this.proxy = proxy;
        this.target = target;
        this.opened = opened;
        this.refused = refused;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        context.writeAndFlush(Unpooled.wrappedBuffer(request(proxy, target)));
    }

    private static byte[] request(ForwardProxy proxy, String target) {
        var login =
                proxy.authorization().isEmpty()
                        ? ""
                        : "Proxy-Authorization: " + proxy.authorization() + "\r\n";
        return "CONNECT %s HTTP/1.1\r\nHost: %s\r\n%s\r\n"
                .formatted(target, target, login)
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    /**
     * Opens a tunnel on a blocking socket.
     *
     * @param endNanos the deadline for the proxy's response
     * @throws IOException when the proxy opens no tunnel
     */
    static void open(Socket socket, ForwardProxy proxy, String target, long endNanos, Ticker ticker)
            throws IOException {
        socket.getOutputStream().write(request(proxy, target));
        var head = new StringBuilder();
        var end = new EndOfHead();
        // Byte by byte, because the bytes after the headers come from the node.
        for (var isMore = true; isMore; ) {
            var left = TimeUnit.NANOSECONDS.toMillis(endNanos - ticker.nanos());
            if (left <= 0) {
                throw new SocketTimeoutException("the proxy did not respond in time");
            }
            socket.setSoTimeout((int) Math.min(left, Integer.MAX_VALUE));
            var next = socket.getInputStream().read();
            if (next < 0) {
                throw new IOException("the proxy closed the connection");
            }
            head.append((char) next);
            if (head.length() > HEAD_BYTES_MAX) {
                throw refusal("an endless response");
            }
            isMore = end.process((byte) next);
        }
        var statusLine = statusLine(head);
        if (!isOpened(statusLine)) {
            throw refusal(statusLine);
        }
    }

    private static String statusLine(CharSequence head) {
        return head.toString().lines().findFirst().orElse("");
    }

    private static boolean isOpened(String statusLine) {
        return statusLine.matches("HTTP/1\\.\\d 2\\d\\d.*");
    }

    private static IOException refusal(String response) {
        return new IOException("the proxy refused the tunnel: " + response);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        received = Unpooled.wrappedBuffer(received, (ByteBuf) message);
        var end = received.forEachByte(new EndOfHead());
        if (end >= 0) {
            onResponse(context, received.readCharSequence(end + 1, StandardCharsets.ISO_8859_1));
        } else if (received.readableBytes() > HEAD_BYTES_MAX) {
            refuse(context, "an endless response");
        }
    }

    private void onResponse(ChannelHandlerContext context, CharSequence head) {
        var statusLine = statusLine(head);
        if (isOpened(statusLine)) {
            opened.run();
            context.pipeline().remove(this);
        } else {
            refuse(context, statusLine);
        }
    }

    private void refuse(ChannelHandlerContext context, String response) {
        refused.accept(refusal(response));
        context.close();
    }

    /** Passes on any bytes that the node has already sent. */
    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        if (received.isReadable()) {
            context.fireChannelRead(received);
            context.fireChannelReadComplete();
        } else {
            received.release();
        }
    }

    /** Finds the last byte of an empty line. */
    private static final class EndOfHead implements ByteProcessor {
        private int matched;

        @Override
        public boolean process(byte value) {
            if (value != END_OF_HEAD[matched]) {
                matched = value == END_OF_HEAD[0] ? 1 : 0;
            } else {
                matched++;
            }
            return matched < END_OF_HEAD.length;
        }
    }
}
