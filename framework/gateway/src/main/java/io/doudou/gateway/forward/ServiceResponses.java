package io.doudou.gateway.forward;

import io.doudou.call.HeaderList;
import io.doudou.fault.Malformed;
import io.doudou.http.Body;
import io.doudou.http.FieldList;
import io.doudou.http.Response;
import io.doudou.http.dispatch.RelayedValues;
import io.doudou.http.items.ItemFormat;
import io.doudou.http.socket.NodeResponse;
import io.doudou.http.text.HeaderNames;
import io.doudou.http.wire.HeaderLines;

import java.io.InputStream;
import java.util.OptionalLong;

/** Turns the response of a node into that of the gateway. */
final class ServiceResponses {

    /** The gateway writes its own. */
    private static final NameSet REPLACED = new NameSet("access-control-");

    private ServiceResponses() {}

    /**
     * The response for the client.
     *
     * @param isSwitched whether the node has switched protocols
     * @throws Malformed when it has switched to another one than WebSocket
     */
    static Response of(NodeResponse response, String method, Kind kind, boolean isSwitched) {
        var received = response.headers();
        if (isSwitched && !"websocket".equalsIgnoreCase(received.get("Upgrade"))) {
            throw new Malformed(response.node() + " switches to a protocol that was not requested");
        }
        var size = size(received);
        HopByHop.removeNamed(received);
        var headers = HopByHop.without(received, REPLACED);
        joinVary(headers);
        return switch (response.content()) {
            case NodeResponse.Whole _ when method.equals("HEAD") ->
                    Response.of(
                            response.status(),
                            headers,
                            new Body.Stream(size, InputStream.nullInputStream()));
            case NodeResponse.Whole whole ->
                    withTrailers(
                            Response.of(response.status(), headers, new Body.Bytes(whole.bytes())),
                            whole.trailers());
            case NodeResponse.Flow flow -> {
                var hasValues = kind == Kind.GRPC || (size.isEmpty() && hasLines(headers));
                var content = hasValues ? new RelayedValues(flow.stream()) : flow.stream();
                yield Response.of(response.status(), headers, new Body.Stream(size, content));
            }
            case NodeResponse.Content other ->
                    throw new IllegalStateException("a gateway cannot pass on " + other);
        };
    }

    /** Filters add to the first one, and would lose the others. */
    private static void joinVary(FieldList headers) {
        if (headers.get("Vary") != null) {
            headers.set("Vary", String.join(", ", headers.all("Vary")));
        }
    }

    private static OptionalLong size(HeaderList headers) {
        var length = headers.get(HeaderNames.CONTENT_LENGTH);
        return length == null
                ? OptionalLong.empty()
                : OptionalLong.of(HeaderLines.parseLength(length));
    }

    private static Response withTrailers(Response response, HeaderList trailers) {
        return trailers.count() == 0 ? response : response.followedBy(trailers(trailers));
    }

    static FieldList trailers(HeaderList received) {
        return HopByHop.without(received, REPLACED);
    }

    /** Whether a message is a stream of values, one in each line. */
    static boolean hasLines(HeaderList headers) {
        var type = headers.get(HeaderNames.CONTENT_TYPE);
        return type != null && type.startsWith(ItemFormat.LINES_TYPE);
    }
}
