package io.doudou.http.socket;

import io.doudou.fault.Fault;
import io.doudou.http.loop.OpenSocket;
import io.doudou.http.loop.SwitchedConnection;
import io.doudou.http.wire.HeadWriter;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslCloseCompletionEvent;

import org.jspecify.annotations.Nullable;

import java.io.EOFException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.channels.ClosedChannelException;

/**
 * An HTTP/1.1 connection of a client: serves one exchange after another. Confined to its event
 * loop, except as {@link ClientConnection} says.
 *
 * <p>Bytes that arrive while no request is open, or after the end of a response, end the
 * connection: the next caller would take them for the beginning of its response.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the channel; that is handled.
final class Http1ClientConnection extends ChannelInboundHandlerAdapter
        implements ClientConnection, ExchangeConnection {

    /** Bytes that frame a chunk and end the last one. */
    private static final int CHUNK_FRAME_BYTES = 20;

    private static final Logger LOG = System.getLogger(Http1ClientConnection.class.getName());

    private final ClientLoop loop;
    private final Channel channel;
    private final boolean isSecure;
    private final DirectRequests direct;
    private final ResponseDecoder decoder = new ResponseDecoder();
    private @Nullable Exchange exchange;
    private @Nullable Throwable cause;
    private boolean hasCloseNotify;
    private boolean isChunked;

    Http1ClientConnection(ClientLoop loop, Channel channel, boolean isSecure) {
        this.loop = loop;
        this.channel = channel;
        this.isSecure = isSecure;
        this.direct = new DirectRequests(channel, isSecure);
    }

    @Override
    public ClientLoop loop() {
        return loop;
    }

    @Override
    public int capacity() {
        return 1;
    }

    @Override
    public boolean trySend(Exchange next) {
        return direct.send(next);
    }

    @Override
    public void start(Exchange next) {
        if (!channel.isActive()) {
            next.unreadByNode(new ClosedChannelException());
            return;
        }
        direct.takeOver();
        begin(next);
        var request = next.request();
        var out = channel.alloc().directBuffer(loop.encoder().headBytes() + request.body().length);
        loop.encoder().head(out, request);
        out.writeBytes(request.body());
        channel.writeAndFlush(out, channel.voidPromise());
    }

    private void begin(Exchange next) {
        exchange = next;
        isChunked = next.request().bodyBytes() == HeadWriter.CHUNKED;
        decoder.begin(next.request().method(), next.request().isUpgrade());
        next.attach(this);
    }

    /** The running exchange, including one whose caller has sent the request by itself. */
    private @Nullable Exchange current() {
        var sent = exchange == null ? direct.takeOver() : null;
        if (sent != null) {
            begin(sent);
        }
        return exchange;
    }

    @Override
    public void onUnusable(Runnable callback) {
        channel.closeFuture().addListener(closed -> callback.run());
    }

    @Override
    public boolean isOpen() {
        return channel.isActive();
    }

    @Override
    public void close() {
        channel.close();
    }

    // Called by the exchange.

    @Override
    public void sendContent(byte[] bytes, boolean isLast, Runnable sent) {
        var out = channel.alloc().directBuffer(bytes.length + CHUNK_FRAME_BYTES);
        if (isChunked) {
            RequestEncoder.chunk(out, bytes, isLast);
        } else {
            out.writeBytes(bytes);
        }
        channel.writeAndFlush(out)
                .addListener(written -> {
                    if (written.isSuccess()) {
                        sent.run();
                    }
                });
    }

    @Override
    public void read(boolean on) {
        channel.config().setAutoRead(on);
    }

    /** Closes the connection, because HTTP/1.1 has no other way to cancel a request. */
    @Override
    public void reset() {
        exchange = null;
        channel.close();
    }

    // Inbound events.

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        var in = (ByteBuf) message;
        try {
            decode(in);
        } catch (Fault malformed) {
            malformed(malformed);
        } catch (RuntimeException defect) {
            LOG.log(Level.ERROR, "reading a response failed unexpectedly", defect);
            cause = defect;
            channel.close();
        } finally {
            in.release();
        }
    }

    private void decode(ByteBuf in) {
        var current = current();
        while (current != null && current == exchange) {
            switch (decoder.next(in)) {
                case HEAD -> head(current, in);
                case CONTENT -> current.content(in, decoder.contentBytes());
                case END -> ended(current, !in.isReadable() && decoder.keepsConnection());
                case MORE -> {
                    if (decoder.isContinued()) {
                        current.continued();
                    }
                    return;
                }
            }
        }
        if (in.isReadable()) {
            channel.close();
        }
    }

    private void head(Exchange current, ByteBuf in) {
        if (decoder.status() != 101) {
            current.onHeaders(decoder.status(), decoder.headers());
            return;
        }
        exchange = null;
        var switched = new SwitchedConnection(channel);
        switched.keep(in);
        channel.pipeline().replace(this, null, switched);
        current.switched(decoder.headers(), switched);
        decoder.end();
    }

    private void ended(Exchange current, boolean isReusable) {
        exchange = null;
        channel.config().setAutoRead(true);
        if (isReusable && OpenSocket.unsentBytes(channel) == 0) {
            direct.allow();
        }
        current.end(isReusable);
    }

    private void malformed(Fault malformed) {
        var current = exchange;
        exchange = null;
        channel.close();
        if (current != null) {
            current.malformed(malformed);
        }
    }

    /** Records the TLS closing alert; without it the response may be truncated. */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        hasCloseNotify |= event instanceof SslCloseCompletionEvent end && end.isSuccess();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        cause = failure;
        channel.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        var current = current();
        exchange = null;
        if (current == null) {
            return;
        }
        if (cause != null) {
            current.broken(cause);
        } else if (!decoder.endsWithConnection()) {
            current.broken(new ClosedChannelException());
        } else if (isSecure && !hasCloseNotify) {
            current.broken(new EOFException("the connection was lost"));
        } else {
            current.end(false);
        }
    }
}
