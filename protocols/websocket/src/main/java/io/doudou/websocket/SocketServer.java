package io.doudou.websocket;

import io.doudou.fault.Fault;
import io.doudou.protocol.Head;
import io.doudou.protocol.Incoming;
import io.doudou.protocol.Procedure;
import io.doudou.protocol.Protocol;
import io.doudou.protocol.Reply;
import io.doudou.protocol.Served;
import io.doudou.time.Breakpoints;

import org.jspecify.annotations.Nullable;

import java.time.Duration;

/**
 * Accepts WebSocket connections at the paths of methods that stream. Everything else at these paths
 * stays with HTTP. Thread-safe.
 */
final class SocketServer implements Protocol.Server {

    private static final String EXTENSIONS = "Sec-WebSocket-Extensions";

    private final Served application;
    private final Duration ping;
    private final boolean isCompressing;

    SocketServer(Served application) {
        this.application = application;
        this.ping = Breakpoints.outlast(application.settings().get(WebSocketOptions.PING));
        this.isCompressing = application.settings().get(WebSocketOptions.COMPRESSION);
    }

    @Override
    public Protocol.@Nullable Admission admit(Head head) {
        return Handshake.isUpgradeRequest(head) && procedure(head) != null
                ? Protocol.Admission.WHOLE
                : null;
    }

    @Override
    public boolean isByPath() {
        return true;
    }

    private @Nullable Procedure procedure(Head head) {
        try {
            return application.streamAt(head.target());
        } catch (Fault malformed) {
            return null;
        }
    }

    @Override
    public Reply answer(Incoming request) throws Exception {
        var headers = request.head().headers();
        if (!Handshake.isSupportedVersion(headers)) {
            return Handshake.unsupportedVersion(request.head());
        }
        Handshake.check(headers);
        var admitted = BearerProtocol.asAuthorization(application.fromPage(headers));
        var procedure = procedure(request.head());
        if (procedure == null) {
            throw new Fault(404, "route.unknown", "No route matches this path any more.");
        }
        var bytesMax = application.messageBytesMax();
        var compression = isCompressing ? Compression.of(headers.all(EXTENSIONS), bytesMax) : null;
        var limits = new SocketCall.Limits(bytesMax, ping);
        return new SocketCall(procedure, headers, compression, limits, application.ticker())
                .begin(request, admitted);
    }
}
