package io.doudou.app;

import io.doudou.call.HeaderList;
import io.doudou.fault.Fault;
import io.doudou.http.Body;
import io.doudou.http.FieldList;
import io.doudou.http.Handler;
import io.doudou.http.MediaType;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.dispatch.Dispatcher;
import io.doudou.http.dispatch.Endpoint;
import io.doudou.http.dispatch.Fallback;
import io.doudou.http.dispatch.ProtocolRequest;
import io.doudou.http.dispatch.RouteTable;
import io.doudou.http.dispatch.Target;
import io.doudou.http.loop.HandlerThreads;
import io.doudou.http.server.ServerParts;
import io.doudou.protocol.Head;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/** The dispatcher during a live reload: each request waits for the next one, which handles it. */
final class HoldingDispatcher extends Dispatcher {

    /** The largest body of a request that is held. */
    private static final int HELD_BYTES_MAX = 16 << 20;

    private final HandlerThreads threads;
    private final Future<Dispatcher> next;

    HoldingDispatcher(ServerParts previous, Future<Dispatcher> next) {
        super(previous.dispatcher());
        this.threads = previous.threads();
        this.next = next;
        if (previous.dispatcher().fallback() != null) {
            setFallback(this::holdForGateway);
        }
    }

    /** The next gateway chooses the service. */
    private Fallback.Choice holdForGateway(Head head, Target target, long bodyBytes, String peer) {
        Handler handler =
                request -> {
                    var newer = await(next);
                    var fallback = newer.fallback();
                    var choice =
                            fallback == null
                                    ? null
                                    : fallback.choose(head, target, bodyBytes, peer);
                    if (choice != null && choice.protocol() != null) {
                        throw new Fault(503, "upstream.unreachable", "The gateway was reloading.");
                    }
                    return choice == null
                            ? handleHeld(newer, head.method(), target, request)
                            : handleHeld(newer, choice.found(), target, request);
                };
        return new Fallback.Choice(holding(head.method(), handler), null, OptionalLong.empty());
    }

    @Override
    public @Nullable ProtocolRequest protocolRequest(Head head) {
        var found = protocols().of(head);
        return found == null ? null : new Held(found, head, next);
    }

    @Override
    public RouteTable.Found find(String method, Target target, HeaderList headers) {
        return find(method, target);
    }

    @Override
    public RouteTable.Found find(String method, Target target) {
        return holding(method, request -> handleHeld(await(next), method, target, request));
    }

    private RouteTable.Found holding(String method, Handler handler) {
        var produces = Optional.of(MediaType.ANY);
        var route = new Route("", method, "", Optional.empty(), produces, handler);
        var watched = threads.watch("held");
        return new RouteTable.Found(
                new Endpoint(route, handler, watched, Endpoint.Intake.STREAMED), Map.of());
    }

    private static Dispatcher await(Future<Dispatcher> nextDispatcher) throws InterruptedException {
        try {
            return nextDispatcher.get();
        } catch (ExecutionException refused) {
            throw refused.getCause() instanceof Fault fault
                    ? fault
                    : new IllegalStateException(refused);
        }
    }

    private static Response handleHeld(Dispatcher newer, String method, Target target, Request held)
            throws Exception {
        var found = newer.find(method, target, FieldList.of(held.headers()));
        return handleHeld(newer, found, target, held);
    }

    private static Response handleHeld(
            Dispatcher newer, RouteTable.Found found, Target target, Request held)
            throws Exception {
        var body =
                found.endpoint().intake() == Endpoint.Intake.WHOLE ? readFully(held) : held.body();
        var request =
                newer.request(
                        held.method(), target, found, held.headers(), body, held.remoteAddress());
        return found.endpoint().chain().handle(request);
    }

    private static Body readFully(Request held) throws IOException {
        if (!(held.body() instanceof Body.Stream stream)) {
            return held.body();
        }
        var bytes = stream.content().readNBytes(HELD_BYTES_MAX + 1);
        if (bytes.length > HELD_BYTES_MAX) {
            throw new Fault(413, "body.too-large", "The body is too large during a reload.");
        }
        return new Body.Bytes(bytes);
    }

    /** A request that waits for a newer dispatcher, which then handles it. */
    private record Held(ProtocolRequest original, Head head, Future<Dispatcher> nextDispatcher)
            implements ProtocolRequest {

        @Override
        public Endpoint endpoint() {
            var heldEndpoint = original.endpoint();
            return new Endpoint(
                    heldEndpoint.route(),
                    this::handle,
                    heldEndpoint.watched(),
                    heldEndpoint.intake());
        }

        private Response handle(Request request) throws Exception {
            var now = await(nextDispatcher).protocolRequest(head);
            if (now == null) {
                throw new Fault(501, "protocol.unknown", "The protocol is no longer enabled.");
            }
            return now.endpoint().chain().handle(request);
        }

        @Override
        public OptionalLong timeoutNanos() {
            return original.timeoutNanos();
        }

        @Override
        public boolean isReconnecting() {
            return original.isReconnecting();
        }

        @Override
        public Response refused(Response problem) {
            return original.refused(problem);
        }
    }
}
