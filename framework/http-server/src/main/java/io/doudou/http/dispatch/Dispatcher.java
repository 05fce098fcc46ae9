package io.doudou.http.dispatch;

import io.doudou.call.HeaderList;
import io.doudou.fault.Fault;
import io.doudou.http.Body;
import io.doudou.http.Filter;
import io.doudou.http.Handler;
import io.doudou.http.Headers;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.loop.HandlerThreads;
import io.doudou.http.loop.WatchedRoute;
import io.doudou.http.text.Percent;
import io.doudou.protocol.Head;
import io.doudou.warning.WarnOnce;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Finds the handler of each request: that of a route, or one that refuses the request through the
 * same filters, so that it also has a request id and a line in the access log. Thread-safe.
 */
public class Dispatcher {

    private static final Logger LOG = System.getLogger(Dispatcher.class.getName());

    /** The order of preference when several HTTP methods share a path. */
    private static final List<String> STREAMING_METHODS =
            List.of("GET", "POST", "PUT", "PATCH", "DELETE");

    private final RouteTable table = new RouteTable();
    private final Map<String, Endpoint> procedures = new HashMap<>();
    private RequestProtocols protocols = RequestProtocols.NONE;
    private UnreadBodies unreadBodies = new UnreadBodies(Map.of(), false);
    private @Nullable Fallback fallback;
    private boolean hasPublicRoutes;
    private final WarnOnce warningOfClosed = new WarnOnce();
    private final Filters filters;
    private final HandlerThreads threads;
    private final String root;
    private final String scheme;
    private final WatchedRoute refusals;
    private final StrayValues strayValues;

    /**
     * @param root the path in front of all routes
     * @param scheme of the server: {@code http} or {@code https}
     * @param refusesStrayValues whether a path variable must not lead to another route
     */
    public Dispatcher(
            List<Route> routes,
            Filters filters,
            HandlerThreads threads,
            String root,
            String scheme,
            boolean refusesStrayValues) {
        this.strayValues = new StrayValues(refusesStrayValues);
        this.filters = filters;
        this.threads = threads;
        this.root = root;
        this.scheme = scheme;
        this.refusals = threads.watch("refusals");
        for (var route : routes) {
            add(route);
        }
    }

    /** Creates a dispatcher with the filters and protocols of another, and no routes. */
    protected Dispatcher(Dispatcher other) {
        this(
                List.of(),
                other.filters,
                other.threads,
                other.root,
                other.scheme,
                other.strayValues.isStrict());
        protocols = other.protocols;
    }

    private void add(Route route) {
        var endpoint = endpointFor(route);
        hasPublicRoutes |= route.isPublic();
        if (!route.path().isEmpty()) {
            table.add(root + route.path(), endpoint);
            strayValues.add(route);
        }
        route.procedure().ifPresent(procedure -> add(procedure.name(), endpoint));
    }

    private void add(String procedure, Endpoint endpoint) {
        if (procedures.putIfAbsent(procedure, endpoint) != null) {
            throw new IllegalArgumentException("two routes handle the procedure " + procedure);
        }
    }

    /** Creates an endpoint within the filters of all routes, without adding it to the table. */
    public final Endpoint endpointFor(Route route) {
        return new Endpoint(
                route,
                filters.around(route),
                threads.watch(route.name()),
                Endpoint.intake(route),
                filters.gate(route));
    }

    /** The handler of a route within its filters, for a protocol that calls other routes in it. */
    public Handler envelope(Route route) {
        return filters.aroundEnvelope(route);
    }

    /**
     * Like {@link #endpointFor}, for a handler that passes requests on to another server.
     *
     * @param view runs just before the filters of the program, if it has any
     * @param timeoutNanos replaces the server's time limit
     */
    public Endpoint relayingEndpoint(Route route, Filter view, OptionalLong timeoutNanos) {
        return new Endpoint(
                route,
                filters.aroundRelay(route, view, timeoutNanos),
                threads.watch(route.name()),
                Endpoint.Intake.WHOLE,
                null,
                true);
    }

    /** Sets the handler of requests that match no route. Called before the first request. */
    public void setFallback(Fallback other) {
        fallback = other;
    }

    /** Null unless one was set. */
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

    /** Whether a forwarded request may reach one of its routes. */
    public boolean hasPublicRoutes() {
        return hasPublicRoutes;
    }

    /** Whether the service of a route has an error format of its own. */
    public boolean hasErrorForm(Route route) {
        return filters.hasErrorForm(route);
    }

    /** The protocols that were set. */
    public RequestProtocols protocols() {
        return protocols;
    }

    /**
     * The request in another protocol than HTTP with JSON; null when it belongs to none, or when it
     * was forwarded and calls no public method.
     */
    public @Nullable ProtocolRequest protocolRequest(Head head) {
        var found = protocols.of(head);
        if (found == null) {
            return null;
        }
        if (head.headers().get(ForwardedMark.HEADER) == null) {
            return found;
        }
        var route = found.forwardedRoute(this);
        return route != null && ForwardedMark.admits(head.headers(), route) ? found : null;
    }

    /**
     * The endpoint for {@code method} at {@code target}.
     *
     * @throws Fault 400 when the path cannot be decoded
     */
    public RouteTable.Found find(String method, Target target) {
        var path = target.path();
        var found = table.find(method, path);
        return found != null ? found : unmatched(method, target, table.endpointsAt(path));
    }

    /**
     * The endpoint for a request from the network. If it was forwarded, all but public routes are
     * unknown.
     *
     * @throws Fault 400 when the path cannot be decoded
     */
    public RouteTable.Found find(String method, Target target, HeaderList headers) {
        var found = OnceExpectation.find(this, method, target, headers);
        if (ForwardedMark.admits(headers, found.endpoint().route())
                || redirectsToAdmitted(method, target, headers)) {
            return found;
        }
        if (!hasPublicRoutes && !isRefusal(found) && warningOfClosed.isDue()) {
            LOG.log(
                    Level.WARNING,
                    "a gateway asks for {0}, and gets a 404, because this program has no public"
                        + " method; add @Public, or publish every method with the word \"all\" in"
                        + " GDD_GATEWAY_PREFIXES",
                    found.endpoint().route().name());
        }
        return refusing(method, target, ForwardedMark.unknownRoute());
    }

    private boolean redirectsToAdmitted(String method, Target target, HeaderList headers) {
        if (table.endpointsAt(target.path()) != null || !isRedirected(method)) {
            return false;
        }
        var other = table.find(method, target.withOtherSlash().path());
        return other != null && ForwardedMark.admits(headers, other.endpoint().route());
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
        var other = target.withOtherSlash();
        if (other.path().isEmpty() || table.endpointsAt(other.path()) == null) {
            return endpointWith(method, target, refusal(ForwardedMark.unknownRoute()));
        }
        return isRedirected(method)
                ? endpointWith(method, target, redirect(other))
                : withOtherSlash(method, target);
    }

    /** Clients repeat a redirected POST as a GET without its body, if at all. */
    private static boolean isRedirected(String method) {
        return method.equals("GET") || method.equals("HEAD");
    }

    private RouteTable.Found withOtherSlash(String method, Target target) {
        var found = find(method, target.withOtherSlash());
        // No route has a fixed segment with a brace, so only a variable matches.
        var ofItem = target.path().endsWith("/") ? table.find(method, target.path() + "{}") : null;
        return ofItem == null || isRefusal(found)
                ? found
                : strayValues
                        .ofLastSlash(ofItem.endpoint().route())
                        .map(fault -> refusing(method, target, fault))
                        .orElse(found);
    }

    /**
     * Checks a request whose body is more than an empty object.
     *
     * @throws Fault 400 if its method would run without that body
     */
    public void checkBody(Route route) {
        var refusal = strayValues.ofBody(route);
        if (refusal.isPresent()) {
            throw refusal.get();
        }
    }

    /**
     * Names the routes whose methods would drop the values of a body. Called before the first
     * request.
     *
     * @param routes each as verb, space and path, with the names in its query
     * @param isStrict false if earlier defaults only warn
     */
    public void refuseBodiesAt(Map<String, Set<String>> routes, boolean isStrict) {
        unreadBodies = new UnreadBodies(routes, isStrict);
    }

    public UnreadBodies unreadBodies() {
        return unreadBodies;
    }

    StrayValues strayValues() {
        return strayValues;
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

    /** Whether no route has matched. */
    boolean isRefusal(RouteTable.Found found) {
        return found.endpoint().watched().equals(refusals);
    }

    private static Handler refusal(Fault fault) {
        return request -> {
            throw fault;
        };
    }

    RouteTable.Found endpointWith(String method, Target target, Handler handler) {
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

    private static Handler redirect(Target other) {
        return request -> Response.of(301).with("Location", request.prefix() + other.text());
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

    public MethodCompletion completion() {
        return filters.completion();
    }

    /** Whether callers have a way to log in. */
    public boolean hasLogin() {
        return filters.hasLogin();
    }

    public String root() {
        return root;
    }
}
