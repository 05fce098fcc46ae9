package io.doudou.app;

import io.doudou.fault.Malformed;
import io.doudou.http.Access;
import io.doudou.http.Attempt;
import io.doudou.http.Body;
import io.doudou.http.FieldList;
import io.doudou.http.ItemBody;
import io.doudou.http.Multipart;
import io.doudou.http.Outgoing;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.client.Client;
import io.doudou.http.dispatch.MethodThread;
import io.doudou.http.dispatch.NestedCalls;
import io.doudou.http.dispatch.Target;
import io.doudou.http.server.ServerParts;
import io.doudou.http.socket.NodeResponse;
import io.doudou.http.socket.TimeLimit;
import io.doudou.http.socket.Watchdog;
import io.doudou.http.text.HeaderNames;
import io.doudou.http.wire.ScopeHeaders;
import io.doudou.protocol.Procedure;
import io.doudou.registry.Node;
import io.doudou.time.Ticker;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Calls a service that the same application serves: through the server's filters and handlers,
 * without a socket. Parameters and results are encoded and decoded as on the network, so that
 * caller and service share no object, and a call behaves much the same when the service moves to
 * another process.
 */
record InProcessClient(
        ServerParts parts,
        String service,
        CallCredentials credentials,
        int responseBytesMax,
        Watchdog watchdog,
        Ticker ticker)
        implements Client {

    @Override
    public NodeResponse send(Outgoing request, TimeLimit limit, NodeResponse.Shape shape) {
        credentials.checkTenant(service, request);
        if (!credentials.isEnabled() || !credentials.actsAsProgram(credentials.caller(), service)) {
            return dispatch(request, limit, shape);
        }
        var caller = credentials.caller();
        return caller.call(() ->
                needsLogin(request)
                        ? dispatchWithLogin(request, limit, shape)
                        : dispatch(request, limit, shape));
    }

    /** Public methods are called without a token, so that they work while the issuer is down. */
    private boolean needsLogin(Outgoing request) {
        return !route(request).access().orElse(Access.ANYONE).equals(Access.ANYONE);
    }

    private Route route(Outgoing request) {
        var target = Target.of(request.target(parts.dispatcher().root()));
        return parts.dispatcher().findOrRefuse(request.method(), target).endpoint().route();
    }

    /** Other callers are passed on as they are, but the program has rights only by logging in. */
    private NodeResponse dispatchWithLogin(
            Outgoing request, TimeLimit limit, NodeResponse.Shape shape) {
        var attempt = new Attempt(service, new Node(service, label(), Map.of()), 1, request);
        var responses = new ArrayList<NodeResponse>(1);
        credentials.identify(attempt);
        credentials.asProgram(
                attempt,
                () -> {
                    responses.add(dispatch(attempt.request(), limit, shape));
                    attempt.answered(responses.getLast().status());
                });
        return responses.getLast();
    }

    private NodeResponse dispatch(Outgoing request, TimeLimit limit, NodeResponse.Shape shape) {
        var headers = request.headers().copy();
        var effectiveLimit = request.content() instanceof ItemBody ? streamingLimit(limit) : limit;
        if (effectiveLimit == limit) {
            headers.set(
                    ScopeHeaders.TIMEOUT, ScopeHeaders.timeout(limit.leftNanos(ticker.nanos())));
        }
        var body = body(request.content(), headers);
        var isStreamed = false;
        try (var watch = watchdog.watch(interruptAt(request, effectiveLimit))) {
            var response =
                    NestedCalls.run(
                            service,
                            request.name(),
                            () -> Procedure.detached(() -> response(request, headers, body)));
            if (watch.hasInterrupted() || effectiveLimit.leftNanos(ticker.nanos()) <= 0) {
                close(response.body());
                throw effectiveLimit.timeoutError(request.name() + " of " + label());
            }
            credentials.explainMissingContext(service, request.name(), response.status());
            var result = nodeResponse(response, shape, body);
            isStreamed = result.content() instanceof NodeResponse.Flow;
            return result;
        } finally {
            if (!isStreamed) {
                close(body);
            }
        }
    }

    /** The caller must wait for a method that runs to its end on the caller's own thread. */
    private TimeLimit interruptAt(Outgoing request, TimeLimit limit) {
        var completion = parts.dispatcher().completion();
        return MethodThread.staysOnCallingThread() && completion.runsToEnd(route(request))
                ? new TimeLimit(
                        ticker.nanos() + completion.limitNanos(), false, limit.description())
                : limit;
    }

    /** Streaming requests have no time limit unless the caller has a deadline. */
    private TimeLimit streamingLimit(TimeLimit limit) {
        return limit.ofCaller()
                ? limit
                : new TimeLimit(ticker.nanos() + Long.MAX_VALUE / 2, false, limit.description());
    }

    private String label() {
        return service + " in this process";
    }

    private static Body body(Outgoing.Content content, FieldList headers) {
        return switch (content) {
            case Outgoing.Nothing nothing -> Response.NO_BODY;
            case Outgoing.Whole whole -> {
                headers.set(HeaderNames.CONTENT_TYPE, whole.type());
                yield new Body.Bytes(whole.bytes());
            }
            case ItemBody items -> {
                headers.set(HeaderNames.CONTENT_TYPE, items.type());
                yield new Body.Stream(OptionalLong.empty(), items.open());
            }
            case Multipart upload -> {
                headers.set(HeaderNames.CONTENT_TYPE, upload.type());
                yield new Body.Stream(OptionalLong.of(upload.size()), upload.open());
            }
        };
    }

    private Response response(Outgoing request, FieldList headers, Body body) {
        var target = request.target(parts.dispatcher().root());
        try {
            return parts.dispatcher().dispatch(request.method(), target, headers, body);
        } catch (Exception failure) {
            var id = headers.first(HeaderNames.REQUEST_ID).orElse("");
            var path = parts.dispatcher().root() + request.path();
            return parts.faults().response(failure, path, id);
        }
    }

    private NodeResponse nodeResponse(
            Response response, NodeResponse.Shape shape, Body requestBody) {
        var content = content(response, shape, requestBody);
        return new NodeResponse(label(), response.status(), headers(response), content);
    }

    /** Adds the content length of a file, as the server would. */
    private static FieldList headers(Response response) {
        if (!(response.body() instanceof Body.Stream stream) || stream.size().isEmpty()) {
            return FieldList.of(response.headers());
        }
        var headers = FieldList.of(response.headers()).copy();
        headers.set(HeaderNames.CONTENT_LENGTH, Long.toString(stream.size().getAsLong()));
        return headers;
    }

    private NodeResponse.Content content(
            Response response, NodeResponse.Shape shape, Body requestBody) {
        return switch (response.body()) {
            case Body.None none -> new NodeResponse.Whole(new byte[0]);
            case Body.Bytes bytes -> new NodeResponse.Whole(bytes.content());
            case Body.Stream stream
                    when shape != NodeResponse.Shape.WHOLE && response.status() < 300 ->
                    new NodeResponse.Flow(new DuplexStream(stream.content(), requestBody));
            case Body.Stream stream -> readFully(stream.content());
        };
    }

    private NodeResponse.Content readFully(InputStream stream) {
        try (stream) {
            var bytes = stream.readNBytes(responseBytesMax + 1);
            return bytes.length <= responseBytesMax
                    ? new NodeResponse.Whole(bytes)
                    : new NodeResponse.Cut(
                            new Malformed(
                                    label()
                                            + ": the response is larger than "
                                            + responseBytesMax
                                            + " bytes"));
        } catch (IOException broken) {
            return new NodeResponse.Cut(
                    new Malformed(label() + ": the response was cut off", broken));
        }
    }

    /** A response whose handler may still read the request: closing one closes both. */
    private static final class DuplexStream extends FilterInputStream {

        private final Body requestBody;

        DuplexStream(InputStream responseBody, Body requestBody) {
            super(responseBody);
            this.requestBody = requestBody;
        }

        @Override
        public void close() throws IOException {
            try {
                super.close();
            } finally {
                InProcessClient.close(requestBody);
            }
        }
    }

    private static void close(Body body) {
        if (body instanceof Body.Stream stream) {
            try {
                stream.close();
            } catch (IOException unread) {
                // The rest is not needed.
            }
        }
    }
}
