package io.doudou.gateway.forward;

import io.doudou.call.HeaderList;
import io.doudou.fault.Fault;
import io.doudou.gateway.port.GatewayFeature;
import io.doudou.http.HttpOptions;
import io.doudou.http.dispatch.Dispatcher;
import io.doudou.http.dispatch.Endpoint;
import io.doudou.http.dispatch.Fallback;
import io.doudou.http.dispatch.RouteTable;
import io.doudou.http.dispatch.Target;
import io.doudou.http.text.CorsOrigins;
import io.doudou.http.text.HeaderNames;
import io.doudou.protocol.Head;
import io.doudou.registry.Registry;
import io.doudou.release.StricterRule;
import io.doudou.time.Breakpoints;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.OptionalLong;

/**
 * The data path of a gateway: takes the requests that the gateway's own routes leave, and passes
 * them through the filters to a node. Thread-safe.
 */
public final class Forwarder implements Fallback {

    /** A body up to this size is read before it is sent, which saves a thread. */
    private static final int WHOLE_BYTES_MAX = 64 << 10;

    private final Dispatcher dispatcher;
    private final Router router;
    private final ClientHeaders clientHeaders;

    private final Forwarding.Shared shared;
    private final long wholeBytesMax;
    private final long bodyBytesMax;
    private final boolean limitsBodies;

    private Forwarder(GatewayFeature.Parts parts, Registry nodes, Router router) {
        var settings = parts.settings();
        this.bodyBytesMax = settings.get(HttpOptions.BODY_BYTES_MAX);
        this.limitsBodies = StricterRule.GATEWAY_LIMITS.binds(settings);
        this.dispatcher = parts.server().dispatcher();
        this.router = router;
        this.clientHeaders = ClientHeaders.of(settings);
        var handshake =
                new SocketHandshake(
                        CorsOrigins.of(
                                settings.get(HttpOptions.CORS_ORIGINS),
                                settings.get(HttpOptions.CORS_CREDENTIALS)));
        this.shared =
                new Forwarding.Shared(
                        parts.clients().relays(nodes),
                        router,
                        dispatcher.root(),
                        ServiceHeaders.create(settings),
                        handshake,
                        parts.server().budget(),
                        Breakpoints.outlast(settings.get(HttpOptions.REQUEST_TIMEOUT)).toNanos(),
                        () -> new LargeBody(bodyBytesMax, parts.server().bodies()),
                        StricterRule.GATEWAY_FILTERS.binds(settings),
                        StricterRule.GATEWAY_PREFIXES.binds(settings),
                        new Warnings(),
                        parts.ticker());
        this.wholeBytesMax =
                Math.min(
                        WHOLE_BYTES_MAX,
                        Math.min(bodyBytesMax, settings.get(HttpOptions.UPLOAD_BYTES_MAX)));
    }

    /**
     * Makes an application forward requests, before its port opens. It ends with the application.
     *
     * @param nodes has the nodes of all destinations, at addresses without a path; never blocks
     */
    public static Forwarder open(GatewayFeature.Parts parts, Registry nodes, Router router) {
        var forwarder = new Forwarder(parts, nodes, router);
        forwarder.dispatcher.setFallback(forwarder);
        if (parts.hasFilters() && !forwarder.shared.showsOnlyRoutes()) {
            forwarder
                    .shared
                    .warnings()
                    .once(
                            "two views",
                            "filters run twice for a gRPC call or WebSocket: with the verb and path"
                                    + " of its route, and with those that were sent, such as POST"
                                    + " /Notes/Report; make them match the route, and raise"
                                    + " doudou.defaults to 0.3.0");
        }
        return forwarder;
    }

    @Override
    public @Nullable Choice choose(Head head, Target target, long bodyBytes, String peer) {
        clientHeaders.clean(head.headers(), peer);
        if (dispatcher.hasRoute(head.method(), target.path())) {
            return null;
        }
        var kind = Kind.of(head);
        try {
            return chosen(head, target, kind, bodyBytes);
        } catch (Fault refusal) {
            return choice(head, kind, dispatcher.refusing(head.method(), target, refusal));
        }
    }

    private @Nullable Choice chosen(Head head, Target target, Kind kind, long bodyBytes) {
        return switch (router.match(head)) {
            case null -> {
                if (kind == Kind.GRPC) {
                    throw new Fault(501, "procedure.unknown", "No public method has this name.");
                }
                yield null;
            }
            case Match.Verbs(var allow) ->
                    choice(head, kind, dispatcher.allowing(head.method(), target, allow));
            case Match.Local(var entry) ->
                    choice(
                            head,
                            kind,
                            new RouteTable.Found(entry.endpoint(dispatcher, false), Map.of()));
            case Match.Forward forward ->
                    choice(
                            head,
                            kind,
                            new RouteTable.Found(
                                    forwarding(head, kind, bodyBytes, forward), Map.of()),
                            forward.entry().timeoutNanos());
        };
    }

    private static Choice choice(Head head, Kind kind, RouteTable.Found found) {
        return choice(head, kind, found, OptionalLong.empty());
    }

    private static Choice choice(
            Head head, Kind kind, RouteTable.Found found, OptionalLong timeoutNanos) {
        return new Choice(
                found,
                kind == Kind.GRPC ? new GrpcCall(found.endpoint(), head.headers()) : null,
                timeoutNanos);
    }

    private Endpoint forwarding(Head head, Kind kind, long bodyBytes, Match.Forward forward) {
        shared.headers().checkNoLoop(head.headers());
        ClientHeaders.checkUnambiguous(head.headers());
        if (kind == Kind.WEBSOCKET) {
            shared.handshake().admit(head.headers(), bodyBytes);
        }
        var filtered = forward.entry().endpoint(dispatcher, true);
        var forwarding = new Forwarding(shared, head, kind, forward, filtered);
        return new Endpoint(
                filtered.route(),
                forwarding,
                filtered.watched(),
                forward.entry().readsWhole()
                        ? intakeForFilters(head.headers(), bodyBytes)
                        : intake(head.headers(), kind, bodyBytes),
                null,
                true);
    }

    /** A streamed body becomes a {@link LargeBody}. */
    private Endpoint.Intake intakeForFilters(HeaderList headers, long bodyBytes) {
        var fits =
                bodyBytes >= 0
                        && bodyBytes <= bodyBytesMax
                        && headers.get("Content-Encoding") == null;
        return fits || limitsBodies ? Endpoint.Intake.WHOLE : Endpoint.Intake.STREAMED;
    }

    private Endpoint.Intake intake(HeaderList headers, Kind kind, long bodyBytes) {
        if (kind == Kind.GRPC || ServiceResponses.hasLines(headers)) {
            return Endpoint.Intake.FRAMES;
        }
        var isSmall = bodyBytes >= 0 && bodyBytes <= wholeBytesMax;
        return isSmall && headers.get(HeaderNames.EXPECT) == null
                ? Endpoint.Intake.WHOLE
                : Endpoint.Intake.STREAMED;
    }
}
