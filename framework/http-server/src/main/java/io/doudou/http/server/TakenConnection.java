package io.doudou.http.server;

import io.doudou.http.Body;
import io.doudou.http.Response;
import io.doudou.http.inbound.LoopClock;
import io.netty.channel.EventLoop;

import org.jspecify.annotations.Nullable;

import java.security.cert.X509Certificate;
import java.util.function.IntConsumer;

/**
 * An HTTP/1 connection that one call has taken over: its exchange reads all input and writes raw
 * bytes, without headers or chunks. Confined to the connection's event loop.
 */
record TakenConnection(Http1Responder responder, Http1Lifecycle lifecycle, Http1Output output)
        implements ExchangeConnection {

    @Override
    public EventLoop loop() {
        return responder.loop();
    }

    @Override
    public LoopClock clock() {
        return responder.clock();
    }

    @Override
    public String remoteAddress() {
        return responder.remoteAddress();
    }

    @Override
    public @Nullable X509Certificate clientCertificate() {
        return responder.clientCertificate();
    }

    @Override
    public void sendContinue() {}

    @Override
    public void sendWhole(Response response) {
        if (response.body() instanceof Body.Bytes bytes && bytes.content().length > 0) {
            sendContent(bytes.content(), bytes.content().length, sent -> {});
        }
        sendEnd();
    }

    @Override
    public void sendHeaders(Response response, long bytes) {}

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
        responder.whenWritable(ready);
    }

    @Override
    public void flush() {
        output.flush();
    }

    @Override
    public void sendEnd() {
        lifecycle.endTakeover();
    }

    @Override
    public void abort() {
        responder.abort();
    }

    @Override
    public void resume() {
        responder.resume();
    }
}
