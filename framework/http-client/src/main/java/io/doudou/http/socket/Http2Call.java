package io.doudou.http.socket;

import static io.doudou.http.socket.ResponseDecoder.malformed;

import io.doudou.call.HeaderList;
import io.doudou.fault.Fault;
import io.doudou.http.loop.Http2Causes;
import io.doudou.http.wire.Http2HeaderCodec;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.DefaultHttp2ResetFrame;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2GoAwayFrame;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2ResetFrame;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/**
 * One exchange on a stream of an HTTP/2 client connection (RFC 9113, 8.1). Confined to its loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write resets the stream; that is handled.
final class Http2Call extends ChannelInboundHandlerAdapter implements ExchangeConnection {

    private static final Logger LOG = System.getLogger(Http2Call.class.getName());

    /** So many bytes arrive without a pause only if the reader keeps up. */
    private static final int KEPT_UP_BYTES = 2 * ResponseStream.WINDOW_BYTES;

    private final Exchange exchange;
    private final Http2ClientConnection connection;
    private @Nullable Http2StreamChannel channel;
    private boolean hasResponseHeaders;
    private boolean over;
    private boolean isResetByCodec;
    private int interims;
    private int unpausedBytes;

    /** Frames that waited during a pause may be older than the last PING. */
    private boolean mayBeBacklog;

    Http2Call(Exchange exchange, Http2ClientConnection connection) {
        this.exchange = exchange;
        this.connection = connection;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        channel = (Http2StreamChannel) context.channel();
    }

    private Http2StreamChannel channel() {
        if (channel == null) {
            throw new IllegalStateException("the stream is not open");
        }
        return channel;
    }

    /** Sends the headers, and the body if it is available. */
    void begin() {
        var body = exchange.request().body();
        var isBare = body.length == 0 && !exchange.request().isUpload();
        exchange.attach(this);
        channel()
                .write(new DefaultHttp2HeadersFrame(requestHeaders(), isBare))
                .addListener(this::headersWritten);
        if (body.length > 0) {
            channel().write(new DefaultHttp2DataFrame(Unpooled.wrappedBuffer(body), true));
        }
        connection.flushSoon();
    }

    private Http2Headers requestHeaders() {
        var request = exchange.request();
        var address = request.address();
        var headers =
                new DefaultHttp2Headers(false)
                        .method(request.method())
                        .scheme(address.secure() ? "https" : "http")
                        .authority(request.authority())
                        .path(request.target());
        Http2HeaderCodec.write(request.headers(), headers);
        if (request.bodyBytes() >= 0) {
            headers.add("content-length", Long.toString(request.bodyBytes()));
        }
        return headers;
    }

    /** The node has not seen a stream that could not be opened. */
    private void headersWritten(Future<? super Void> written) {
        if (written.isSuccess()) {
            exchange.opened();
        } else {
            over = true;
            exchange.refused(written.cause());
            channel().close();
        }
    }

    @Override
    public void sendContent(byte[] bytes, boolean isLast, Runnable sent) {
        channel()
                .writeAndFlush(new DefaultHttp2DataFrame(Unpooled.wrappedBuffer(bytes), isLast))
                .addListener(written -> {
                    if (written.isSuccess()) {
                        sent.run();
                    }
                });
    }

    /** While nothing is read, the window stays closed (RFC 9113, 5.2). */
    @Override
    public void read(boolean on) {
        unpausedBytes = 0;
        mayBeBacklog = true;
        channel().config().setAutoRead(on);
        mayBeBacklog = !channel().config().isAutoRead();
    }

    @Override
    public void reset() {
        if (!isResetByCodec) {
            reset(Http2Error.CANCEL);
        }
    }

    private void reset(Http2Error error) {
        over = true;
        channel()
                .writeAndFlush(new DefaultHttp2ResetFrame(error))
                .addListener(done -> channel().close());
    }

    // Inbound events.

    @Override
    public void channelRead(ChannelHandlerContext context, Object frame) {
        try {
            if (!over) {
                read(frame);
            }
        } catch (Fault malformed) {
            exchange.malformed(malformed);
        } finally {
            ReferenceCountUtil.release(frame);
        }
    }

    private void read(Object frame) {
        if (!mayBeBacklog) {
            connection.streamFrameArrived();
        }
        switch (frame) {
            case Http2HeadersFrame headers -> headers(headers);
            case Http2DataFrame data -> data(data);
            default -> {}
        }
    }

    /** The second block of headers is the trailers: they end the body. */
    private void headers(Http2HeadersFrame frame) {
        if (!hasResponseHeaders) {
            var status = status(frame.headers());
            if (status < 200) {
                interim(frame.isEndStream());
                return;
            }
            hasResponseHeaders = true;
            exchange.onHeaders(status, toHeaderList(frame));
        } else {
            exchange.trailers(toHeaderList(frame));
        }
        if (frame.isEndStream()) {
            end();
        }
    }

    private static HeaderList toHeaderList(Http2HeadersFrame frame) {
        var headers = new HeaderList();
        Http2HeaderCodec.read(frame.headers(), headers, ResponseDecoder.HEADER_COUNT_MAX);
        return headers;
    }

    private void interim(boolean isEnd) {
        interims++;
        if (isEnd || interims > ResponseDecoder.INTERIM_MAX) {
            throw malformed("Only interim responses were received.");
        }
    }

    private static int status(Http2Headers headers) {
        var text = headers.status() == null ? "" : headers.status().toString();
        if (!text.matches("[1-5][0-9][0-9]")) {
            throw malformed("Its status is \"" + text + "\".");
        }
        return Integer.parseInt(text);
    }

    private void data(Http2DataFrame frame) {
        if (!hasResponseHeaders) {
            throw malformed("It has a body but no headers.");
        }
        var in = frame.content();
        if (in.isReadable()) {
            widenIfKeptUp(in.readableBytes());
            exchange.content(in, in.readableBytes());
        }
        if (frame.isEndStream() && !over) {
            end();
        }
    }

    /** A gateway keeps the small window, because its memory budget does not count that. */
    private void widenIfKeptUp(int bytes) {
        unpausedBytes += bytes;
        if (unpausedBytes > KEPT_UP_BYTES) {
            unpausedBytes = 0;
            if (exchange.request().relay() == null) {
                connection.widenWindow(channel().stream().id());
            }
        }
    }

    private void end() {
        over = true;
        exchange.end(true);
    }

    /** Handles resets and the end of the connection, which arrive even while reading is paused. */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        try {
            if (!over) {
                onEvent(event);
            }
        } finally {
            ReferenceCountUtil.release(event);
        }
    }

    private void onEvent(Object event) {
        switch (event) {
            case Http2ResetFrame reset -> resetBy(reset.errorCode());
            case Http2GoAwayFrame unseen -> onGoAway();
            default -> {}
        }
    }

    /** REFUSED_STREAM means that the node has done nothing for the request (RFC 9113, 8.7). */
    private void resetBy(long error) {
        over = true;
        var cause = new IOException("the node reset the stream with error " + error);
        if (error == Http2Error.REFUSED_STREAM.code()) {
            exchange.refused(cause);
        } else {
            exchange.reset(cause);
        }
    }

    /** The node is closing, and did not process this stream (RFC 9113, 6.8). */
    private void onGoAway() {
        over = true;
        exchange.refused(new IOException("the node is going away"));
        channel().close();
    }

    /** The codec resets the stream of a node that broke the protocol, with the right code. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (Http2Causes.isPeer(cause)) {
            isResetByCodec = true;
        } else {
            LOG.log(Level.ERROR, "a call over HTTP/2 failed", cause);
            reset(Http2Error.INTERNAL_ERROR);
        }
        over = true;
        exchange.broken(cause);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (!over) {
            over = true;
            exchange.broken(connection.endCause());
        }
        connection.streamClosed(channel().stream().id());
    }
}
