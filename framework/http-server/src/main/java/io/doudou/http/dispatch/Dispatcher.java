package io.doudou.http.dispatch;

import io.doudou.call.HeaderList;
import io.doudou.fault.Fault;
import io.doudou.http.Body;
import io.doudou.http.FieldList;
import io.doudou.http.Handler;
import io.doudou.http.Headers;
import io.doudou.http.MediaType;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.loop.HandlerThreads;
import io.doudou.http.loop.WatchedRoute;
import io.doudou.http.text.Percent;
import io.doudou.protocol.Head;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/**
 * Finds the handler of each request: that of a route, or one that refuses the request through the
 * same filters, so that it also has a request id and a line in the access log. Thread-safe.
 */
public final class Dispatcher {

    /** The largest body of a request that is held during a live reload. */
    private static final int HELD_BYTES_MAX = 16 << 20;

    /** The order of preference when several HTTP methods share a path. */
    private static final List<String> STREAMING_METHODS =
            List.of("GET", "POST", "PUT", "PATCH", "DELETE");

    private final RouteTable table = new RouteTable();
    private final Map<String, Endpoint> procedures = new HashMap<>();
    private RequestProtocols protocols = RequestProtocols.NONE;
    private @Nullable Fallback fallback;
    private boolean hasPublicRoutes;
    private final Filters filters;
    private final HandlerThreads threads;
    private final String root;
    private final String scheme;
    private final WatchedRoute refusals;
    private final @Nullable Future<Dispatcher> next;

    /**
     * @param root the path in front of all routes
     * @param scheme of the server: {@code http} or {@code https}
     */
    public Dispatcher(
            List<Route> routes,
            Filters filters,
            HandlerThreads threads,
            String root,
            String scheme) {
        this(filters, threads, root, scheme, null);
        routes.forEach(this::add);
    }

    private Dispatcher(
            Filters filters,
            HandlerThreads threads,
            String root,
            String scheme,
            @Nullable Future<Dispatcher> next) {
        this.filters = filters;
        this.threads = threads;
        this.root = root;
        this.scheme = scheme;
        this.refusals = threads.watch("refusals");
        this.next = next;
    }

    /** For live reload: a dispatcher that makes each request wait for the next dispatcher. */
    public Dispatcher holding(Future<Dispatcher> nextDispatcher) {
        var holding = new Dispatcher(filters, threads, root, scheme, nextDispatcher);
        holding.protocols = protocols;
        return holding;
    }

    private void add(Route route) {
        var endpoint = endpointFor(route);
        hasPublicRoutes |= route.isPublic();
        if (!route.path().isEmpty()) {
            table.add(root + route.path(), endpoint);
        }
        route.procedure().ifPresent(procedure -> add(procedure.name(), endpoint));
    }

    private void add(String procedure, Endpoint endpoint) {
        if (procedures.putIfAbsent(procedure, endpoint) != null) {
            throw new IllegalArgumentException("two routes handle the procedure " + procedure);
        }
    }

    /** Creates an endpoint within the filters of all routes, without adding it to the table. */
    public Endpoint endpointFor(Route route) {
        return new Endpoint(
                route,
                filters.around(route),
                threads.watch(route.name()),
                Endpoint.intake(route),
                filters.gate(route));
    }

    /** Like {@link #endpointFor}, for a handler that passes requests on to another server. */
    public Endpoint relayingEndpoint(Route route) {
        return new Endpoint(
                route,
                filters.aroundRelay(route),
                threads.watch(route.name()),
                Endpoint.Intake.WHOLE,
                null,
                true);
    }

    /** Makes this the dispatcher of a gateway. Called before the first request. */
    public void setFallback(Fallback gateway) {
        fallback = gateway;
    }

    /** Null unless this is the dispatcher of a gateway. */
    public @Nullable Fallback fallback() {
        return fallback;
    }

    /** The endpoints that can be called as procedures, by the name of the procedure. */
    public Map<String, Endpoint> procedures() {
        return procedures;
    }

    /** Whether a route handles {@code method} at this path. */
    public boolean hasRoute(String method, String path) {
        return table.find(method, path) != null;
    }

    /**
     * The endpoint that streams at a path of the server, whatever its verb; null when there is
     * none.
     *
     * @throws Fault 400 when the path cannot be decoded
     */
    public RouteTable.@Nullable Found streaming(String path) {
        for (var method : STREAMING_METHODS) {
            var found = table.find(method, path);
            if (found != null && found.endpoint().route().isStreaming()) {
                return found;
            }
        }
        return null;
    }

    /** Sets other protocols, checked before the path. Called before the first request. */
    public void setProtocols(RequestProtocols others) {
        protocols = others;
    }

    /** Whether a gateway may reach one of its routes. */
    public boolean hasPublicRoutes() {
        return hasPublicRoutes;
    }

    /** The protocols that were set. */
    public RequestProtocols protocols() {
        return protocols;
    }

    /**
     * The request in another protocol than HTTP with JSON; null when it belongs to none, or when a
     * gateway has forwarded it and it calls no public method.
     */
    public @Nullable ProtocolRequest protocolRequest(Head head) {
        var found = protocols.of(head);
        if (found == null) {
            return null;
        }
        if (next != null) {
            return new Held(found, head, next);
        }
        if (head.headers().get(GatewayMark.HEADER) == null) {
            return found;
        }
        var route = found.forwardedRoute(this);
        return route != null && GatewayMark.admits(head.headers(), route, hasPublicRoutes)
                ? found
                : null;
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

    /**
     * The endpoint for {@code method} at {@code target}.
     *
     * @throws Fault 400 when the path cannot be decoded
     */
    public RouteTable.Found find(String method, Target target) {
        if (next != null) {
            return held(method, target, next);
        }
        var path = target.path();
        var found = table.find(method, path);
        return found != null ? found : unmatched(method, target, table.endpointsAt(path));
    }

    /**
     * The endpoint for a request from the network. If a gateway has forwarded it, all but public
     * routes are unknown.
     *
     * @throws Fault 400 when the path cannot be decoded
     */
    public RouteTable.Found find(String method, Target target, HeaderList headers) {
        var found = find(method, target);
        return next != null
                        || GatewayMark.admits(headers, found.endpoint().route(), hasPublicRoutes)
                        || redirectsToAdmitted(method, target, headers)
                ? found
                : refusing(method, target, GatewayMark.unknownRoute());
    }

    private boolean redirectsToAdmitted(String method, Target target, HeaderList headers) {
        if (table.endpointsAt(target.path()) != null) {
            return false;
        }
        var other = table.find(method, withOtherSlash(target).path());
        return other != null && GatewayMark.admits(headers, other.endpoint().route(), true);
    }

    private RouteTable.Found held(String method, Target target, Future<Dispatcher> nextDispatcher) {
        Handler handler = request -> await(nextDispatcher).handleHeld(method, target, request);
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

    /** Handles a request that waited in another dispatcher. */
    private Response handleHeld(String method, Target target, Request held) throws Exception {
        var found = find(method, target, FieldList.of(held.headers()));
        var body =
                found.endpoint().intake() == Endpoint.Intake.WHOLE ? readFully(held) : held.body();
        var request = request(method, target, found, held.headers(), body, held.remoteAddress());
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

    /**
     * Handles requests without a route: {@code OPTIONS *}, a wrong method, a wrong slash at the
     * end, or an unknown path.
     */
    private RouteTable.Found unmatched(
            String method, Target target, RouteTable.@Nullable PathEndpoints pathEndpoints) {
        if (target.path().equals("*")) {
            return method.equals("OPTIONS")
                    ? endpointWith(method, target, request -> Response.noContent())
                    : endpointWith(method, target, refusal(noPath()));
        }
        if (pathEndpoints != null) {
            return allowing(method, target, pathEndpoints.allow());
        }
        var other = withOtherSlash(target);
        if (other.path().isEmpty() || table.endpointsAt(other.path()) == null) {
            return endpointWith(method, target, refusal(GatewayMark.unknownRoute()));
        }
        // Clients repeat a redirected POST as a GET without its body, if at all.
        return method.equals("GET") || method.equals("HEAD")
                ? endpointWith(method, target, redirect(other))
                : find(method, other);
    }

    /** An endpoint for a verb that a path does not have, which names those that it has. */
    public RouteTable.Found allowing(String method, Target target, String allow) {
        var handler = method.equals("OPTIONS") ? options(allow) : notAllowed(target, allow);
        return endpointWith(method, target, handler);
    }

    private static Fault noPath() {
        return new Fault(400, "request.malformed", "Only OPTIONS may use * as its target.");
    }

    /** An endpoint that refuses the request, within the filters of all requests. */
    public RouteTable.Found refusing(String method, Target target, Fault fault) {
        return endpointWith(method, target, refusal(fault));
    }

    private static Handler refusal(Fault fault) {
        return request -> {
            throw fault;
        };
    }

    private RouteTable.Found endpointWith(String method, Target target, Handler handler) {
        var route = new Route("", method, "", Optional.empty(), Optional.empty(), handler);
        var endpoint =
                new Endpoint(
                        route,
                        filters.aroundRefusal(route, handler, target.path()),
                        refusals,
                        Endpoint.Intake.DROPPED);
        return new RouteTable.Found(endpoint, Map.of());
    }

    private static Handler options(String allow) {
        return request -> Response.noContent().with("Allow", allow);
    }

    private Handler notAllowed(Target target, String allow) {
        var fault = new Fault(405, "method.not-allowed", "This path allows only " + allow + ".");
        return request -> filters.response(fault, target.path(), request).with("Allow", allow);
    }

    /** Toggles the trailing slash, to redirect to a matching route as go-doudou does. */
    private static Target withOtherSlash(Target target) {
        var path = target.path();
        var other = path.endsWith("/") ? path.substring(0, path.length() - 1) : path + "/";
        return new Target(other, target.query());
    }

    private static Handler redirect(Target other) {
        var query = other.query().isEmpty() ? "" : "?" + other.query();
        return request ->
                Response.of(301).with("Location", request.prefix() + other.path() + query);
    }

    /**
     * Handles a call that stays in the process, on the calling thread and through the same filters.
     *
     * @param target path with the root path, and query, encoded as on the wire
     */
    public Response dispatch(String method, String target, Headers headers, Body body)
            throws Exception {
        var at = Target.of(target);
        var found = findOrRefuse(method, at);
        var request = request(method, at, found, headers, body, "memory");
        return found.endpoint().chain().handle(request);
    }

    /** Like {@link #find}, but a path that cannot be decoded gets an endpoint that refuses it. */
    public RouteTable.Found findOrRefuse(String method, Target target) {
        try {
            return find(method, target);
        } catch (Fault refusal) {
            return refusing(method, target, refusal);
        }
    }

    /** The request for a route that was found by its path. */
    public Request request(
            String method,
            Target target,
            RouteTable.Found found,
            Headers headers,
            Body body,
            String remoteAddress) {
        return request(method, target, found, headers, body, remoteAddress, Request.Protocol.HTTP);
    }

    /** Creates the request for a caller in any protocol. */
    public Request request(
            String method,
            Target target,
            RouteTable.Found found,
            Headers headers,
            Body body,
            String remoteAddress,
            Request.Protocol protocol) {
        var path = target.path();
        boolean isUnderRoot = path.startsWith(root);
        var relativePath = isUnderRoot ? path.substring(root.length()) : path;
        return new Request(
                method,
                decoded(relativePath),
                target.query(),
                found.variables(),
                headers,
                body,
                remoteAddress,
                scheme,
                protocol,
                null,
                null,
                "",
                isUnderRoot ? root : "");
    }

    /** The decoded path; unchanged if that is impossible, because it is refused then. */
    private static String decoded(String path) {
        try {
            return Percent.decodePath(path);
        } catch (Fault broken) {
            return path;
        }
    }

    /** Whether callers have a way to log in. */
    public boolean hasLogin() {
        return filters.hasLogin();
    }

    public String root() {
        return root;
    }
}
