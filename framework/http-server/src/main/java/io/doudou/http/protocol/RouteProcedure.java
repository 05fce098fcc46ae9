package io.doudou.http.protocol;

import io.doudou.codec.Codec;
import io.doudou.codec.MessageShape;
import io.doudou.codec.ServiceShapes;
import io.doudou.http.Arguments;
import io.doudou.http.Body;
import io.doudou.http.EncodedMessage;
import io.doudou.http.Encoding;
import io.doudou.http.FieldList;
import io.doudou.http.MediaType;
import io.doudou.http.Passing;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.dispatch.Dispatcher;
import io.doudou.http.dispatch.Endpoint;
import io.doudou.http.dispatch.ForwardedMark;
import io.doudou.http.dispatch.RouteTable;
import io.doudou.http.dispatch.Target;
import io.doudou.http.items.ItemFormat;
import io.doudou.http.items.ItemLines;
import io.doudou.http.items.ItemSource;
import io.doudou.http.items.ValueLines;
import io.doudou.http.loop.WatchedRoute;
import io.doudou.http.text.HeaderNames;
import io.doudou.http.text.IdempotencyKey;
import io.doudou.http.wire.ScopeHeaders;
import io.doudou.protocol.Call;
import io.doudou.protocol.Outcome;
import io.doudou.protocol.ProblemReader;
import io.doudou.protocol.Procedure;
import io.doudou.protocol.Value;
import io.doudou.protocol.ValuesAsJson;
import io.doudou.stream.Source;
import io.doudou.warning.WarnOnce;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger.Level;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * A method of a service that other protocols can call: turns a call into the request that the
 * method's route expects, and sends it through the same filters to the same handler. Thread-safe.
 *
 * @param protocol that calls it
 * @param endpoint the route behind its filters
 * @param match null when it is called by its name
 * @param warning of the loss of a status or a header
 */
record RouteProcedure(
        String name,
        String service,
        Request.Protocol protocol,
        Endpoint endpoint,
        Supplier<ServiceShapes> descriptors,
        @Nullable RouteMatch match,
        WarnOnce warning)
        implements Procedure {

    private static final Body.Bytes NOTHING = new Body.Bytes(new byte[] {'{', '}'});

    /** The route match for the path of a request. */
    record RouteMatch(Dispatcher dispatcher, Target target, RouteTable.Found found) {}

    RouteProcedure(
            String name,
            String service,
            Request.Protocol protocol,
            Endpoint endpoint,
            Supplier<ServiceShapes> descriptors,
            @Nullable RouteMatch match) {
        this(name, service, protocol, endpoint, descriptors, match, new WarnOnce());
    }

    /** A procedure that is called at the path of its route. */
    RouteProcedure(Request.Protocol protocol, RouteMatch match) {
        this(
                match.found().endpoint().route().name(),
                "",
                protocol,
                match.found().endpoint(),
                ServiceShapes::none,
                match);
    }

    WatchedRoute watched() {
        return endpoint.watched();
    }

    @Override
    public ServiceShapes shapes() {
        return descriptors.get();
    }

    @Override
    public boolean takesStream() {
        return endpoint.route().consumes().filter(MediaType.ITEMS::equals).isPresent();
    }

    @Override
    public boolean givesStream() {
        return endpoint.route().produces().filter(MediaType.ITEMS::equals).isPresent();
    }

    @Override
    public boolean takesArgument() {
        return !takesStream() && (match == null || endpoint.route().consumes().isPresent());
    }

    @Override
    public Outcome call(Call call) throws Exception {
        // The dispatcher has checked this, but a protocol may choose its procedure later.
        if (!ForwardedMark.admits(call.headers(), endpoint.route())) {
            throw ForwardedMark.unknownRoute();
        }
        var request = match == null ? request(call) : request(match, call);
        var outcome = outcome(endpoint.chain().handle(request));
        if (!protocol.isCallWithHeaders()
                && outcome instanceof Outcome.Done done
                && done.headers().get(HeaderNames.REPLY_STATUS) != null
                && warning.isDue()) {
            System.getLogger(RouteProcedure.class.getName())
                    .log(
                            Level.WARNING,
                            "{0} returns a status or headers, but was called in an RPC protocol"
                                    + " that may transmit only the value: call it over HTTP, or"
                                    + " put them into the value",
                            name);
        }
        return outcome;
    }

    private Request request(RouteMatch routeMatch, Call call) {
        var body =
                takesStream()
                        ? streamed(call)
                        : takesArgument() ? argument(call.argument()) : Response.NO_BODY;
        return routeMatch
                .dispatcher()
                .request(
                        endpoint.route().method(),
                        routeMatch.target(),
                        routeMatch.found(),
                        headers(call),
                        body,
                        call.remoteAddress(),
                        protocol);
    }

    private Request request(Call call) {
        var route = endpoint.route();
        var body = takesStream() ? streamed(call) : argument(call.argument());
        return new Request(
                route.method(),
                route.path(),
                "",
                Map.of(),
                headers(call),
                body,
                call.remoteAddress(),
                call.scheme(),
                protocol,
                body instanceof Body.Bytes bytes ? arguments(route, bytes) : null,
                call.encoding().map(RouteProcedure::encoding).orElse(null));
    }

    private static Body streamed(Call call) {
        var values = call.values().orElseGet(() -> Source.of(List.of(call.argument().json())));
        return new Body.Stream(OptionalLong.empty(), new ValueLines(values));
    }

    private static Body.Bytes argument(Value value) {
        var body =
                value instanceof Value.Encoded message
                        ? new Body.Bytes(EncodedMessage.of(message))
                        : new Body.Bytes(value.json());
        return body.isEmpty() ? NOTHING : body;
    }

    private static Encoding encoding(Call.Encoding from) {
        return new Encoding(from.codec(), from.shape());
    }

    private static @Nullable Arguments arguments(Route route, Body.Bytes body) {
        var isNamed = route.procedure().filter(each -> each.passing() == Passing.NAMED).isPresent();
        return isNamed ? Arguments.in(body) : null;
    }

    private FieldList headers(Call call) {
        var received = FieldList.from(call.headers());
        if (call.metadata().isEmpty()
                && call.leftNanos().isEmpty()
                && received.get(HeaderNames.ACCEPT_ENCODING) == null
                && !endpoint.route().isStreaming()) {
            return received;
        }
        var headers = received.copy();
        // The handler's response becomes part of another one, so it must not be compressed itself.
        headers.remove(HeaderNames.ACCEPT_ENCODING);
        if (takesStream()) {
            headers.set(HeaderNames.CONTENT_TYPE, MediaType.ITEMS.text());
        }
        if (givesStream()) {
            headers.set(HeaderNames.ACCEPT, ItemFormat.FAULT_LINE_TYPE);
        }
        call.leftNanos()
                .ifPresent(left -> headers.set(ScopeHeaders.TIMEOUT, ScopeHeaders.timeout(left)));
        var metadata = metadata(call);
        if (!metadata.isEmpty()) {
            headers.add(ScopeHeaders.BAGGAGE, ScopeHeaders.baggage(metadata));
        }
        return headers;
    }

    /** Metadata travels on, but a key is meant for one call. */
    private Map<String, String> metadata(Call call) {
        if (!endpoint.route().isOnce()) {
            return call.metadata();
        }
        var others = new LinkedHashMap<>(call.metadata());
        others.keySet().removeIf(IdempotencyKey.HEADER::equalsIgnoreCase);
        return others;
    }

    private static Outcome outcome(Response response) {
        var headers = FieldList.of(response.headers());
        if (response.status() >= 300) {
            return Replies.failed(response);
        }
        return switch (response.body()) {
            case Body.Stream stream -> new Outcome.Streaming(headers, values(stream));
            case Body.Bytes bytes when !bytes.isEmpty() ->
                    new Outcome.Done(headers, new HandlerResult(bytes));
            case Body.Bytes _, Body.None _ -> new Outcome.Done(headers, new HandlerResult(NOTHING));
        };
    }

    private static Source<byte[]> values(Body.Stream stream) {
        return new ValuesAsJson(
                new ItemSource<>(
                        "the response",
                        new ItemLines(stream.content(), Integer.MAX_VALUE),
                        (value, index) -> value,
                        ProblemReader::fault));
    }

    /** The JSON that a handler wrote, or its message in the caller's encoding. */
    private record HandlerResult(Body.Bytes body) implements Value {

        @Override
        public byte[] json() {
            return body.content();
        }

        @Override
        public byte[] in(Codec codec, MessageShape shape) {
            var message = body.message();
            return message != null
                            && message.encoding().codec().equals(codec)
                            && message.encoding().shape().equals(shape)
                    ? message.bytes()
                    : codec.fromJson(shape, body.content());
        }
    }
}
