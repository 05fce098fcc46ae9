package io.doudou.http.server;

import io.doudou.fault.Fault;
import io.doudou.http.Body;
import io.doudou.http.FieldList;
import io.doudou.http.Response;
import io.doudou.http.inbound.Http2Memory;
import io.doudou.http.inbound.LoopClock;
import io.doudou.http.inbound.RequestHead;
import io.doudou.http.inbound.UploadWindow;
import io.doudou.http.inbound.WriteWatch;
import io.doudou.http.loop.Http2Causes;
import io.doudou.http.loop.OpenSocket;
import io.doudou.http.memory.MemoryBudget;
import io.doudou.http.wire.Http2HeaderCodec;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.DefaultHttp2PingFrame;
import io.netty.handler.codec.http2.DefaultHttp2ResetFrame;
import io.netty.handler.codec.http2.DefaultHttp2WindowUpdateFrame;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2ResetFrame;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.netty.handler.codec.http2.Http2StreamChannelOption;
import io.netty.handler.codec.http2.Http2StreamFrame;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.GenericFutureListener;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.cert.X509Certificate;
import java.util.function.IntConsumer;

/**
 * One stream of an HTTP/2 connection, which serves one exchange (RFC 9113, 8.1). Netty handles
 * frames and flow control. Confined to its event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write resets the stream; that is handled.
final class Http2Stream extends ChannelInboundHandlerAdapter
        implements ExchangeConnection, ServerLoop.Member {

    private static final long LINGER_NANOS = 1_000_000_000L;

    private static final Logger LOG = System.getLogger(Http2Stream.class.getName());

    private final ServerParts parts;
    private final ServerLoop serverLoop;
    private final Http2Lifecycle connection;
    private final Http2StreamChannel channel;
    private final WriteWatch writes;
    private final Http2Memory memory;
    private final GenericFutureListener<Future<Void>> written = this::written;
    private @Nullable ServerExchange exchange;
    private boolean hasBegun;
    private boolean hasFailed;
    private final UploadWindow window;
    private int unread;
    private int unsent;
    private @Nullable IntConsumer whenWritable;
    private boolean isLingering;
    private long respondedNanos;

    Http2Stream(
            ServerParts parts,
            ServerLoop serverLoop,
            Http2Lifecycle connection,
            Http2StreamChannel channel) {
        this.parts = parts;
        this.serverLoop = serverLoop;
        this.connection = connection;
        this.channel = channel;
        this.writes = new WriteWatch(this::waiting, connection.readers());
        this.memory = new Http2Memory(parts.budget());
        this.window = connection.sendWindow().upload(channel.stream().id(), parts.budget());
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        serverLoop.add(this);
        connection.opened();
        connection.sendWindow().whenChanged(channel.stream().id(), this::notifyIfWritable);
        channel.config().setOption(Http2StreamChannelOption.AUTO_STREAM_FLOW_CONTROL, false);
    }

    // Inbound events.

    @Override
    public void channelRead(ChannelHandlerContext context, Object frame) {
        try {
            switch (frame) {
                case Http2HeadersFrame headers -> headers(headers);
                case Http2DataFrame data -> data(data);
                default -> {}
            }
        } finally {
            ReferenceCountUtil.release(frame);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        serverLoop.remove(this);
        connection.closed();
        memory.release();
        window.release();
        clientGone();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof Http2ResetFrame) {
            connection.limits().countReset();
        }
        context.fireUserEventTriggered(event);
    }

    /** The codec resets the stream of a client that broke the protocol, with the right code. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (!Http2Causes.isPeer(cause)) {
            failed(cause);
        }
    }

    /**
     * Resets the stream because of a defect; otherwise its client would wait for the rest. Further
     * failures follow from the first.
     */
    private void failed(Throwable cause) {
        if (!hasFailed) {
            hasFailed = true;
            LOG.log(Level.ERROR, "a response to " + remoteAddress() + " failed", cause);
            reset(Http2Error.INTERNAL_ERROR);
        }
    }

    /** A second block of headers holds the trailers: they end the body, and are not used. */
    private void headers(Http2HeadersFrame frame) {
        if (!hasBegun) {
            hasBegun = true;
            if (!connection.admitsCall() || !memory.tryBegin(frame.headers())) {
                reset(Http2Error.REFUSED_STREAM); // Clients retry the request elsewhere.
                return;
            }
            begin(frame.headers(), frame.isEndStream());
        }
        if (frame.isEndStream()) {
            end();
        }
    }

    private void begin(Http2Headers headers, boolean isEnd) {
        RequestHead head;
        Fault refusal = null;
        try {
            head = Http2Head.of(headers, isEnd, parts.limits());
        } catch (Fault malformed) {
            refusal = malformed;
            head = Http2Head.unreadable();
        }
        var begun = new ServerExchange(parts, this, head);
        exchange = begun;
        serverLoop.started();
        if (refusal == null) {
            begun.begin();
        } else {
            begun.bodyMalformed(refusal);
        }
    }

    private void data(Http2DataFrame frame) {
        var in = frame.content();
        unread += frame.initialFlowControlledBytes();
        failIfNoMemory();
        if (exchange != null && in.isReadable()) {
            exchange.content(in, in.readableBytes());
        }
        if (frame.isEndStream()) {
            end();
        }
        openWindow();
    }

    /** Fails a body that the handler does not read, when there is no memory to keep it. */
    private void failIfNoMemory() {
        if (exchange != null && isBodyPaused() && !parts.bodies().tryTake(0)) {
            exchange.bodyMalformed(MemoryBudget.exhausted());
        }
    }

    private void end() {
        if (exchange != null) {
            exchange.end();
        }
    }

    private void clientGone() {
        if (exchange != null) {
            exchange.clientGone();
            clearExchange();
        }
    }

    /** The client's window stays closed until the handler reads more (RFC 9113, 5.2). */
    private void openWindow() {
        if (unread > 0 && !isBodyPaused()) {
            window.read(unread);
            channel.writeAndFlush(new DefaultHttp2WindowUpdateFrame(unread));
            unread = 0;
        }
    }

    private boolean isBodyPaused() {
        return exchange != null && !exchange.isBodyEnded() && !exchange.acceptsBody();
    }

    // Output of the exchange.

    @Override
    public EventLoop loop() {
        return channel.eventLoop();
    }

    @Override
    public LoopClock clock() {
        return serverLoop.clock();
    }

    @Override
    public String remoteAddress() {
        return connection.remoteAddress();
    }

    @Override
    public @Nullable X509Certificate clientCertificate() {
        return connection.clientCertificate();
    }

    /** All streams share the initial window, and a stalled one keeps its part. */
    @Override
    public int initialAllowance() {
        return BodySender.ALLOWANCE_MIN;
    }

    @Override
    public void sendContinue() {
        write(new DefaultHttp2HeadersFrame(Http2Head.interim(100), false));
        channel.flush();
    }

    @Override
    public boolean reserveMemory(long bytes) {
        return memory.tryHold(bytes);
    }

    @Override
    public void sendWhole(Response response) {
        if (exchange == null) {
            return;
        }
        var content = response.body() instanceof Body.Bytes bytes ? bytes.content() : new byte[0];
        if (response.trailers().count() > 0) {
            write(new DefaultHttp2HeadersFrame(toHeaders(response, RequestHead.UNKNOWN), false));
            write(content, content.length, false, sent -> {});
            sendEnd(response.trailers());
            return;
        }
        var length = response.mayHaveBody() ? content.length : RequestHead.UNKNOWN;
        var hasNoBody = exchange.isHead() || content.length == 0 || !response.mayHaveBody();
        write(new DefaultHttp2HeadersFrame(toHeaders(response, length), hasNoBody));
        if (!hasNoBody) {
            write(content, content.length, true, sent -> {});
        }
        finish();
    }

    private Http2Headers toHeaders(Response response, long bytes) {
        return Http2Head.of(response, bytes, clock());
    }

    @Override
    public void sendEnd(FieldList trailers) {
        if (exchange == null || trailers.count() == 0) {
            sendEnd();
            return;
        }
        var headers = new DefaultHttp2Headers(false);
        Http2HeaderCodec.write(trailers, headers);
        write(new DefaultHttp2HeadersFrame(headers, true));
        finish();
    }

    /** A client that is gone does not respond, which breaks the connection. */
    @Override
    public void ping() {
        channel.parent().writeAndFlush(new DefaultHttp2PingFrame(clock().nanos()));
    }

    @Override
    public void sendHeaders(Response response, long bytes) {
        if (exchange != null) {
            write(new DefaultHttp2HeadersFrame(toHeaders(response, bytes), exchange.isHead()));
        }
    }

    @Override
    public void sendContent(byte[] bytes, int count, IntConsumer sent) {
        write(bytes, count, false, sent);
    }

    @Override
    public void sendWhatFits() {
        OpenSocket.retryWrites(channel.parent());
    }

    @Override
    public void whenWritable(IntConsumer ready) {
        whenWritable = ready;
        notifyIfWritable();
    }

    private void notifyIfWritable() {
        var ready = whenWritable;
        if (ready != null && unsent == 0) {
            var bytes = connection.sendWindow().bytes(channel.stream().id());
            if (bytes > 0) {
                whenWritable = null;
                writes.progressed();
                ready.accept(bytes);
            }
        }
    }

    /** The bytes that the client must read before the stream can continue. */
    private long waiting() {
        return whenWritable == null ? unsent : unsent + 1;
    }

    @Override
    public void flush() {
        channel.flush();
    }

    @Override
    public void sendEnd() {
        if (exchange != null) {
            if (!exchange.isHead()) {
                write(new DefaultHttp2DataFrame(Unpooled.EMPTY_BUFFER, true));
            }
            finish();
        }
    }

    @Override
    public void abort() {
        if (exchange != null) {
            clearExchange();
            reset(Http2Error.INTERNAL_ERROR);
        }
    }

    @Override
    public void countAbandoned(int change) {
        connection.limits().countAbandoned(change);
    }

    @Override
    public void resume() {
        openWindow();
    }

    private void write(byte[] bytes, int count, boolean isEnd, IntConsumer sent) {
        unsent += count;
        memory.adjust(unsent);
        var content = Unpooled.wrappedBuffer(bytes, 0, count);
        write(new DefaultHttp2DataFrame(content, isEnd))
                .addListener(done -> {
                    unsent -= count;
                    memory.adjust(unsent);
                    sent.accept(count);
                    notifyIfWritable();
                });
    }

    private ChannelFuture write(Http2StreamFrame frame) {
        return channel.write(frame).addListener(written);
    }

    /** A failed write is normal after the stream has ended; before that, a frame was lost. */
    private void written(Future<? super Void> frame) {
        if (!frame.isSuccess() && !Http2Causes.hasEnded(channel)) {
            failed(frame.cause());
        }
    }

    /**
     * A client that still sends may go on for a while, and is then told to stop (RFC 9113, 8.1):
     * not all clients read a response that is followed by a reset.
     */
    private void finish() {
        isLingering = exchange != null && !exchange.isBodyEnded();
        respondedNanos = serverLoop.clock().nanos();
        connection.flushSoon();
        clearExchange();
    }

    private void clearExchange() {
        exchange = null;
        whenWritable = null;
        serverLoop.ended();
    }

    private void reset(Http2Error error) {
        channel.writeAndFlush(new DefaultHttp2ResetFrame(error))
                .addListener(done -> channel.close());
    }

    // Timeouts.

    @Override
    public void check(long nowNanos) {
        if (writes.isStuck(nowNanos)) {
            reset(Http2Error.CANCEL);
        } else if (isLingering && unsent == 0 && nowNanos - respondedNanos > LINGER_NANOS) {
            isLingering = false;
            reset(Http2Error.NO_ERROR);
        } else if (exchange != null) {
            exchange.check(nowNanos);
        }
    }

    /** Nothing to do: the connection drains as a whole. */
    @Override
    public void drain() {}

    @Override
    public void cancel() {
        if (exchange != null) {
            exchange.cancel();
        }
        // Closing drops the frames of a response whose flush is still deferred.
        channel.parent().flush();
    }

    @Override
    public void close() {
        channel.close();
    }
}
