package io.doudou.http.protocol;

import io.doudou.http.MediaType;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.dispatch.Dispatcher;
import io.doudou.http.dispatch.Endpoint;
import io.doudou.http.dispatch.ProtocolRequest;
import io.doudou.http.dispatch.RequestProtocols;
import io.doudou.http.dispatch.Target;
import io.doudou.http.loop.WatchedRoute;
import io.doudou.protocol.Head;
import io.doudou.protocol.Protocol;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/** The protocols that a port accepts besides HTTP with JSON. Thread-safe. */
public final class EnabledProtocols implements RequestProtocols {

    private static final Optional<MediaType> ANY = Optional.of(MediaType.ANY);

    /** One protocol, with its name for the warning about CPU-bound handlers. */
    private record ProtocolEntry(Protocol.Server server, Route route, WatchedRoute watched) {}

    private final Function<String, WatchedRoute> watch;
    private final List<ProtocolEntry> all = new ArrayList<>();
    private ProtocolEntry[] entries = {};

    /**
     * Creates an empty list of protocols.
     *
     * @param watch names a protocol for the warning about CPU-bound handlers
     */
    public EnabledProtocols(Function<String, WatchedRoute> watch) {
        this.watch = watch;
    }

    /** Adds a protocol, which is tried after the earlier ones. Called before the first request. */
    public void add(String name, Protocol.Server server) {
        var route = new Route(name, "POST", "", ANY, ANY, request -> Response.noContent());
        all.add(new ProtocolEntry(server, route, watch.apply(name)));
        entries = all.toArray(ProtocolEntry[]::new);
    }

    @Override
    public @Nullable ProtocolRequest of(Head head) {
        for (var each : entries) {
            var admission = each.server.admit(head);
            if (admission != null) {
                return new Admitted(each, head, admission);
            }
        }
        return null;
    }

    /** A request that a protocol has admitted. */
    private record Admitted(ProtocolEntry protocol, Head head, Protocol.Admission admission)
            implements ProtocolRequest {

        @Override
        public Endpoint endpoint() {
            var intake =
                    switch (admission.body()) {
                        case WHOLE -> Endpoint.Intake.WHOLE;
                        case STREAM -> Endpoint.Intake.FRAMES;
                    };
            return admission.procedure().orElse(null) instanceof RouteProcedure called
                    ? new Endpoint(
                            protocol.route,
                            this::respond,
                            called.watched(),
                            intake,
                            called.endpoint().gate())
                    : new Endpoint(protocol.route, this::respond, protocol.watched, intake);
        }

        /**
         * A proxy forwards two kinds of protocols: one that it upgrades to, and one that it sends
         * over HTTP/2. A protocol's own routes, such as reflection, have no procedure.
         */
        @Override
        public @Nullable Route forwardedRoute(Dispatcher dispatcher) {
            if (protocol.server.isByPath() && head.headers().get("Upgrade") != null) {
                var found = dispatcher.streaming(Target.of(head.target()).path());
                return found == null ? null : found.endpoint().route();
            }
            return head.isHttp2()
                            && admission.procedure().orElse(null) instanceof RouteProcedure called
                            && called.endpoint().route().procedure().isPresent()
                    ? called.endpoint().route()
                    : null;
        }

        private Response respond(Request request) throws Exception {
            return Replies.response(protocol.server.answer(new IncomingRequest(head, request)));
        }

        @Override
        public OptionalLong timeoutNanos() {
            return protocol.server.leftNanos(head);
        }

        @Override
        public boolean isReconnecting() {
            return protocol.server.isReconnecting();
        }

        @Override
        public Response refused(Response problem) {
            return Replies.response(protocol.server.refused(head, Replies.failed(problem)));
        }
    }
}
