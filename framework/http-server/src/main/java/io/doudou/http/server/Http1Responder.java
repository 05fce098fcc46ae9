package io.doudou.http.server;

import io.doudou.http.Response;
import io.doudou.http.inbound.ClientCertificate;
import io.doudou.http.inbound.LoopClock;
import io.doudou.http.inbound.RemoteAddress;
import io.doudou.http.protocol.TakenOver;
import io.doudou.http.wire.HeadWriter;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.util.function.IntConsumer;

/**
 * An HTTP/1 connection as its exchanges see it: chooses the framing of each response and writes it.
 * A response that comes after the connection has closed is dropped. Confined to its event loop.
 */
final class Http1Responder implements ExchangeConnection {

    private final Http1Connection connection;
    private final ServerLoop serverLoop;
    private final EventLoop loop;
    private final String remoteAddress;
    private final @Nullable X509Certificate clientCertificate;
    private final Http1Output output;
    private final Http1Lifecycle lifecycle;
    private final Http1Persistence persistence;

    Http1Responder(
            Http1Connection connection,
            ServerLoop serverLoop,
            Channel channel,
            Http1Output output,
            Http1Lifecycle lifecycle,
            Http1Persistence persistence) {
        this.connection = connection;
        this.serverLoop = serverLoop;
        this.loop = channel.eventLoop();
        this.remoteAddress = RemoteAddress.text(channel);
        this.clientCertificate = ClientCertificate.of(channel);
        this.output = output;
        this.lifecycle = lifecycle;
        this.persistence = persistence;
    }

    @Override
    public EventLoop loop() {
        return loop;
    }

    @Override
    public LoopClock clock() {
        return serverLoop.clock();
    }

    @Override
    public String remoteAddress() {
        return remoteAddress;
    }

    @Override
    public @Nullable X509Certificate clientCertificate() {
        return clientCertificate;
    }

    @Override
    public void sendContinue() {
        output.sendContinue();
    }

    @Override
    public void probe() {
        output.probe();
    }

    @Override
    public void resume() {
        connection.decode();
    }

    // Whole responses.

    @Override
    public boolean reserveMemory(long bytes) {
        return output.reserveMemory(bytes);
    }

    @Override
    public void sendWhole(Response response) {
        var exchange = lifecycle.exchange();
        if (exchange == null) {
            return;
        }
        var taken = TakenOver.of(response);
        if (taken != null) {
            connection.takeOver(exchange.head(), taken);
            return;
        }
        var upgraded = Upgraded.of(response);
        if (upgraded != null) {
            connection.tunnel(response, upgraded);
            return;
        }
        closeIfBodyUnread(exchange);
        output.writeWhole(response, exchange.isHead(), persistence.announce(exchange));
        finish();
    }

    @Override
    public @Nullable DirectResponse direct() {
        var exchange = lifecycle.exchange();
        return exchange != null && !connection.hasInput() && persistence.needsNoHeader(exchange)
                ? output.direct(serverLoop, exchange.isHead())
                : null;
    }

    @Override
    public void sentDirectly(ByteBuffer rest) {
        if (lifecycle.exchange() != null) {
            output.writeRest(rest);
            finish();
        }
    }

    // Streamed responses.

    @Override
    public void sendHeaders(Response response, long bytes) {
        var exchange = lifecycle.exchange();
        if (exchange == null) {
            return;
        }
        long length;
        if (bytes >= 0) {
            length = bytes;
        } else if (exchange.isHead()) {
            length = HeadWriter.NONE;
        } else if (exchange.head().isHttp10()) {
            // HTTP/1.0 has no chunks, so the end of the connection marks the end of the body.
            length = HeadWriter.NONE;
            persistence.closeAfterResponse();
        } else {
            length = HeadWriter.CHUNKED;
        }
        output.writeHeaders(response, length, persistence.announce(exchange));
    }

    @Override
    public void sendContent(byte[] bytes, int count, IntConsumer sent) {
        output.writeContent(bytes, count, sent);
    }

    @Override
    public void sendWhatFits() {
        output.sendWhatFits();
    }

    @Override
    public void whenWritable(IntConsumer ready) {
        output.whenWritable(bytes -> {
            lifecycle.writeProgressed();
            ready.accept(bytes);
        });
    }

    @Override
    public void flush() {
        output.flush();
    }

    @Override
    public void sendEnd() {
        var exchange = lifecycle.exchange();
        if (exchange != null) {
            closeIfBodyUnread(exchange);
            output.end();
            finish();
        }
    }

    @Override
    public void abort() {
        lifecycle.abort();
    }

    /** The rest of the body would be mistaken for the next request. */
    private void closeIfBodyUnread(ServerExchange exchange) {
        if (!exchange.isBodyEnded()) {
            persistence.closeAfterResponse();
        }
    }

    private void finish() {
        if (lifecycle.endExchange()) {
            connection.decode();
        }
    }
}
