package io.doudou.gateway.forward;

import io.doudou.fault.Fault;
import io.doudou.http.socket.Relay;
import io.doudou.http.wire.GrowingReads;
import io.doudou.protocol.Reply;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/** The body and trailers of a gRPC response, passed on without being decoded. */
final class GrpcMessages implements Reply.Pieces {

    private static final Logger LOG = System.getLogger(GrpcMessages.class.getName());

    private final InputStream body;
    private final GrowingReads reads;
    private final Relay relay;
    private volatile @Nullable Fault broken;

    GrpcMessages(InputStream body, Relay relay) {
        this.body = body;
        this.reads = new GrowingReads(body);
        this.relay = relay;
    }

    /** A response that breaks off ends with a status that says so. */
    @Override
    public byte @Nullable [] next() throws InterruptedIOException {
        try {
            return reads.next();
        } catch (InterruptedIOException cancelled) {
            throw cancelled;
        } catch (IOException cut) {
            broken = reason(cut);
            return null;
        }
    }

    private static Fault reason(IOException cut) {
        if (cut.getCause() instanceof Fault ofGateway) {
            return ofGateway;
        }
        LOG.log(Level.WARNING, "a gRPC call ends as unavailable: {0}", cut.getMessage());
        return new Fault(502, "upstream.unknown", "The response of the service broke off.");
    }

    @Override
    public Reply.End end(@Nullable Fault reason) {
        var fault = reason != null ? reason : broken;
        return new Reply.End(
                new byte[0],
                fault != null
                        ? GrpcCall.status(fault)
                        : ServiceResponses.trailers(relay.trailers()));
    }

    @Override
    public void close() {
        try (relay) {
            body.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
