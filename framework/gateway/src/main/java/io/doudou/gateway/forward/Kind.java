package io.doudou.gateway.forward;

import io.doudou.call.HeaderList;
import io.doudou.fault.Fault;
import io.doudou.http.socket.NodeResponse;
import io.doudou.http.socket.RelayedProtocol;
import io.doudou.http.text.HeaderNames;
import io.doudou.protocol.Head;

import org.jspecify.annotations.Nullable;

/** The protocol of a request, told apart as the server of a service does. */
public enum Kind implements RelayedProtocol {
    HTTP,
    WEBSOCKET,
    GRPC;

    static final String GRPC_TYPE = "application/grpc";

    private static final String GRPC_STATUS = "grpc-status";
    private static final String GRPC_UNAVAILABLE = "14";

    public static Kind of(Head head) {
        var headers = head.headers();
        if (head.isHttp2()) {
            return head.method().equals("POST") && isGrpc(headers.get(HeaderNames.CONTENT_TYPE))
                    ? GRPC
                    : HTTP;
        }
        var isUpgrade =
                head.method().equals("GET")
                        && lists(headers, "Upgrade", "websocket")
                        && lists(headers, HeaderNames.CONNECTION, "upgrade");
        return isUpgrade ? WEBSOCKET : HTTP;
    }

    @Override
    public boolean isUpgrade() {
        return this == WEBSOCKET;
    }

    /** A gRPC call that fails at once has its status in the headers, and no trailers. */
    @Override
    public boolean endsWith(HeaderList headers) {
        return this == GRPC && headers.get(GRPC_STATUS) != null;
    }

    @Override
    public boolean meansUnavailable(HeaderList headers) {
        return this == GRPC && GRPC_UNAVAILABLE.equals(headers.get(GRPC_STATUS));
    }

    @Override
    public @Nullable Fault fault(NodeResponse response) {
        return this == GRPC ? GrpcOutcome.fault(response) : null;
    }

    private static boolean isGrpc(@Nullable String type) {
        var length = GRPC_TYPE.length();
        return type != null
                && type.regionMatches(true, 0, GRPC_TYPE, 0, length)
                && (type.length() == length || "+;".indexOf(type.charAt(length)) >= 0);
    }

    private static boolean lists(HeaderList headers, String name, String word) {
        return HopByHop.members(headers, name).stream().anyMatch(word::equalsIgnoreCase);
    }
}
