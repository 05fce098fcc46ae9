package io.doudou.http.server;

import io.doudou.fault.Fault;
import io.doudou.http.FieldList;
import io.doudou.http.Response;
import io.doudou.http.inbound.HeldBytes;
import io.doudou.http.inbound.RequestHead;
import io.doudou.http.memory.MemoryBudget;
import io.doudou.http.protocol.TakenOver;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.function.Supplier;

/**
 * Reads the requests of one HTTP/1 connection, and passes them to exchanges one after another.
 * Confined to its event loop.
 *
 * <p>{@link Http1Input} decodes the bytes, {@link Http1Responder} writes the responses, and {@link
 * Http1Lifecycle} has the state of the connection and decides when it closes.
 */
final class Http1Connection extends ChannelInboundHandlerAdapter {

    private static final Logger LOG = System.getLogger(Http1Connection.class.getName());

    private final Supplier<ServerParts> source;
    private final ServerLoop serverLoop;
    private final Channel channel;
    private final Http1Input input;
    private final Http1Output output;
    private final Http1Lifecycle lifecycle;
    private final Http1Responder responder;

    // Guards against reentrant calls: an exchange can end while its request is being decoded.
    private boolean isDecoding;

    /**
     * @param source the parts of the server, fetched for each request; the first ones set the
     *     connection's limits
     */
    Http1Connection(Supplier<ServerParts> source, ServerLoop serverLoop, Channel channel) {
        var parts = source.get();
        var persistence = new Http1Persistence(serverLoop, parts.limits().ageNanos());
        this.source = source;
        this.serverLoop = serverLoop;
        this.channel = channel;
        this.input = new Http1Input(parts.limits());
        this.output = new Http1Output(channel, serverLoop, new HeldBytes(parts.budget()));
        this.lifecycle =
                new Http1Lifecycle(
                        parts, serverLoop, channel.eventLoop(), input, output, persistence);
        this.responder =
                new Http1Responder(this, serverLoop, channel, output, lifecycle, persistence);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        output.limitUnsent(true);
        if (context.pipeline().get(SslHandler.class) == null) {
            output.allowDirect();
        }
        lifecycle.register();
    }

    /** Also called when the connection turns out to use HTTP/2. */
    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        lifecycle.deregister();
        output.limitUnsent(false);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        var bytes = (ByteBuf) message;
        if (lifecycle.discardsInput()) {
            bytes.release();
            return;
        }
        input.add(bytes);
        lifecycle.finishIfSentDirectly();
        decode();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        decode();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        lifecycle.closed();
    }

    /** Clients can cause these failures; the server's own are caught where they arise. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.log(Level.DEBUG, "connection from " + responder.remoteAddress() + " failed", cause);
        output.close();
    }

    /** Whether bytes have arrived that are not decoded yet. */
    boolean hasInput() {
        return input.hasBytes();
    }

    /** Replaces the current exchange by a call that has exclusive use of the connection. */
    void takeOver(RequestHead head, TakenOver takeover) {
        var parts = source.get();
        var taken = new TakenConnection(responder, lifecycle, output);
        var exclusive = new ServerExchange(parts, taken, head);
        lifecycle.takeOver(exclusive);
        output.keepAlive();
        exclusive.beginTakeover(takeover.call(head, parts.threads().watch("connections")));
        decode();
    }

    /** Sends the response that accepts an upgrade, and leaves the connection to a tunnel. */
    void tunnel(Response accepted, Upgraded upgraded) {
        output.flush();
        // Counted before the exchange ends, so that a draining server waits for it.
        var tunnel = new Tunnel(source.get(), serverLoop, channel, upgraded);
        var early = input.takeAll();
        lifecycle.leave();
        channel.pipeline().replace(this, null, tunnel);
        tunnel.begin(FieldList.of(accepted.headers()), early);
    }

    /** Decodes buffered input. A reentrant call leaves the work to the outermost one. */
    void decode() {
        if (isDecoding) {
            return;
        }
        isDecoding = true;
        try {
            decodeAll();
        } catch (RuntimeException | Error defect) {
            var client = responder.remoteAddress();
            LOG.log(
                    Level.ERROR,
                    "connection from " + client + " is closed, because the server failed",
                    defect);
            output.close();
        } finally {
            isDecoding = false;
            output.flush();
            output.received(input.bytes());
        }
    }

    private void decodeAll() {
        try {
            var more = true;
            while (more && !input.isRefused() && lifecycle.acceptsInput()) {
                more = lifecycle.isTakenOver() ? input.passRaw(lifecycle.exchange()) : step();
            }
        } catch (Fault refusal) {
            input.refuse();
            lifecycle.refuse(refusal);
        }
    }

    /** Makes one step; false when nothing more can be done now. */
    private boolean step() {
        var hadBytes = input.hasBytes();
        switch (input.next()) {
            case HEAD -> begin(input.head());
            case CONTENT -> input.passContent(lifecycle.exchange());
            case END -> end();
            case MORE -> {
                awaitMore();
                return hadBytes;
            }
        }
        return true;
    }

    private void begin(RequestHead head) {
        reserveHeaderMemory();
        var exchange = new ServerExchange(source.get(), responder, head);
        lifecycle.begin(exchange);
        exchange.begin();
    }

    private void end() {
        var exchange = lifecycle.exchange();
        if (exchange != null) {
            exchange.end();
        }
    }

    private void awaitMore() {
        if (!input.isBetweenRequests()) {
            lifecycle.requestArriving();
        }
        if (lifecycle.isReadingHead()) {
            reserveHeaderMemory();
        }
    }

    private void reserveHeaderMemory() {
        if (!output.reserveHeaderMemory(input.headBytes())) {
            throw MemoryBudget.exhausted();
        }
    }
}
