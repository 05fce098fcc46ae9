package io.doudou.gateway.forward;

import io.doudou.call.HeaderList;
import io.doudou.http.text.HeaderNames;
import io.doudou.protocol.Head;

import org.jspecify.annotations.Nullable;

/** The protocol of a request, told apart as the server of a service does. */
public enum Kind {
    HTTP,
    WEBSOCKET,
    GRPC;

    static final String GRPC_TYPE = "application/grpc";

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
