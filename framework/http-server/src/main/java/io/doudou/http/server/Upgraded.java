package io.doudou.http.server;

import io.doudou.http.Body;
import io.doudou.http.Response;
import io.doudou.http.loop.SwitchedConnection;

import org.jspecify.annotations.Nullable;

import java.io.InputStream;
import java.util.function.BooleanSupplier;

/** A marker body for the response with which a node has accepted an upgrade through a proxy. */
public final class Upgraded extends InputStream {

    private final SwitchedConnection node;
    private final TunnelProtocol protocol;
    private final BooleanSupplier hasLoginEnded;

    /**
     * @param hasLoginEnded asked on an event loop, so it must not block
     */
    public Upgraded(
            SwitchedConnection node, TunnelProtocol protocol, BooleanSupplier hasLoginEnded) {
        this.node = node;
        this.protocol = protocol;
        this.hasLoginEnded = hasLoginEnded;
    }

    /** The upgrade in a response; null if it is an ordinary response. */
    static @Nullable Upgraded of(Response response) {
        return response.body() instanceof Body.Stream stream
                        && stream.content() instanceof Upgraded upgraded
                ? upgraded
                : null;
    }

    SwitchedConnection node() {
        return node;
    }

    TunnelProtocol protocol() {
        return protocol;
    }

    boolean hasLoginEnded() {
        return hasLoginEnded.getAsBoolean();
    }

    @Override
    public int read() {
        return -1;
    }

    @Override
    public int read(byte[] into, int from, int length) {
        return -1;
    }

    /** Called when the response can no longer be sent. */
    @Override
    public void close() {
        node.close();
    }
}
