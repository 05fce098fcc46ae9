package io.doudou.gateway.forward;

import io.doudou.call.HeaderList;
import io.doudou.http.CheckedFilter;
import io.doudou.http.FieldList;
import io.doudou.http.Request;
import io.doudou.http.Route;
import io.doudou.http.dispatch.PathTree;
import io.doudou.http.dispatch.Target;
import io.doudou.http.text.HeaderNames;
import io.doudou.http.text.HeaderSyntax;
import io.doudou.http.text.PathVariables;
import io.doudou.http.text.Percent;
import io.doudou.protocol.Head;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A forwarded request as the filters of the program see it, which is how those of a service would;
 * and the way back from their changes to what is sent.
 *
 * @param head as it was received
 * @param shown what the first filter gets
 */
record FilterView(Head head, Kind kind, Route route, Request shown) {

    /** The gateway writes these, unless a filter has. */
    private static final NameSet YIELDING =
            new NameSet(
                    "forwarded", "x-forwarded-", "x-original-host", "x-real-ip", "x-request-id");

    /** Each attempt writes these anew. */
    private static final NameSet RESERVED =
            new NameSet(
                    "baggage",
                    "doudou-gateway",
                    "doudou-gateway-",
                    "timeout",
                    "traceparent",
                    "tracestate",
                    "x-request-timeout");

    /**
     * @param root the gateway's own root path, which filters do not see
     */
    static FilterView of(Head head, Kind kind, Route route, Request request, String root) {
        var isAnnounced = !route.method().equals("*");
        var isByName = isAnnounced && kind == Kind.GRPC;
        var hidden = !isByName ? request.root() : route.path().startsWith(root) ? root : "";
        var protocol =
                switch (kind) {
                    case HTTP -> request.protocol();
                    case GRPC -> Request.Protocol.GRPC;
                    case WEBSOCKET -> Request.Protocol.OTHER;
                };
        return new FilterView(
                head,
                kind,
                route,
                new Request(
                        isAnnounced && kind != Kind.HTTP ? route.method() : request.method(),
                        isByName ? route.path().substring(hidden.length()) : request.path(),
                        request.query(),
                        isByName ? Map.of() : variables(route.path(), head),
                        request.headers(),
                        request.body(),
                        request.remoteAddress(),
                        request.scheme(),
                        protocol,
                        null,
                        null,
                        request.prefix(),
                        hidden));
    }

    private static Map<String, String> variables(String pattern, Head head) {
        if (pattern.indexOf('{') < 0) {
            return Map.of();
        }
        var names = PathTree.segments(pattern);
        var values = PathTree.segments(Target.of(head.target()).path());
        var variables = new HashMap<String, String>();
        for (int i = 0; i < names.size(); i++) {
            if (PathVariables.isVariable(names.get(i))) {
                int end = values.get(i).length() - PathVariables.suffix(names.get(i)).length();
                variables.put(
                        PathVariables.name(names.get(i)),
                        Percent.decodePath(values.get(i).substring(0, end)));
            }
        }
        return Map.copyOf(variables);
    }

    /**
     * The head that a client would have sent for what the filters pass on; null if nothing has
     * changed on which its destination depends.
     *
     * @throws io.doudou.fault.Fault 500 if there is no such request
     */
    @Nullable Head changed(Request passed) {
        var hasOtherVerb = !passed.method().equals(shown.method());
        var hasOtherPath =
                !passed.path().equals(shown.path())
                        || !passed.pathVariables().equals(shown.pathVariables());
        if (kind == Kind.WEBSOCKET && (hasOtherVerb || !passed.body().equals(shown.body()))) {
            throw CheckedFilter.refusal(
                    "A filter has changed the verb or body of a WebSocket, whose messages a gateway"
                            + " does not read. Filter them in the service.");
        }
        if (hasOtherVerb && !HeaderSyntax.isToken(passed.method())) {
            throw CheckedFilter.otherRoute();
        }
        if (!hasOtherVerb && !hasOtherPath && CheckedFilter.changed(passed).isEmpty()) {
            return null;
        }
        return new ChangedHead(
                hasOtherVerb ? passed.method() : head.method(),
                hasOtherPath ? path(passed) : head.target(),
                headersToRoute(passed),
                head.isHttp2());
    }

    private String path(Request passed) {
        var variables = passed.pathVariables();
        if (!variables.keySet().equals(shown.pathVariables().keySet())) {
            throw CheckedFilter.otherRoute();
        }
        if (variables.isEmpty()) {
            return Percent.encodePath(shown.root() + passed.path());
        }
        return PathTree.segments(route.path()).stream()
                .map(it ->
                        PathVariables.isVariable(it)
                                ? Percent.encode(variables.getOrDefault(PathVariables.name(it), ""))
                                        + PathVariables.suffix(it)
                                : Percent.encode(it))
                .collect(Collectors.joining("/", "/", ""));
    }

    /** A filter that passes on only some headers does not end a WebSocket. */
    private HeaderList headersToRoute(Request passed) {
        var headers = FieldList.of(passed.headers()).copy();
        if (kind == Kind.WEBSOCKET) {
            headers.set(HeaderNames.CONNECTION, "Upgrade");
            headers.set("Upgrade", "websocket");
        }
        return headers;
    }

    /**
     * Puts the headers that filters have set in place of those of the gateway.
     *
     * @throws io.doudou.fault.Fault 500 for one that cannot be sent
     */
    void applyHeaders(Request passed, FieldList forService) {
        for (var name : CheckedFilter.changed(passed)) {
            var values = passed.headers().all(name);
            if (!values.isEmpty() && isReserved(name)) {
                throw CheckedFilter.refusal(
                        "A filter has set the header "
                                + name
                                + ", which the gateway writes itself. Leave it out; metadata, trace"
                                + " and deadline are set in the CallScope.");
            }
            if (!values.isEmpty() && YIELDING.has(name)) {
                forService.remove(name);
                values.forEach(value -> forService.add(name, value));
            }
        }
        removeOtherSpellings(passed, forService);
        if (kind != Kind.GRPC) {
            forService.remove(CheckedFilter.CHANGED);
        }
    }

    /** Some servers would take a client's {@code X_User} for a filter's {@code X-User}. */
    private static void removeOtherSpellings(Request passed, FieldList forService) {
        var headers = FieldList.of(passed.headers());
        var decided = CheckedFilter.decided(passed);
        for (var name : decided) {
            var usual = NameSet.withHyphens(name);
            // A filter that removes an unusual spelling means only that one.
            if (usual.equals(name) || headers.get(name) != null) {
                for (int i = 0; i < headers.count(); i++) {
                    var other = headers.name(i);
                    if (NameSet.isSpelling(other, usual)
                            && !decided.contains(other.toLowerCase(Locale.ROOT))) {
                        forService.remove(other);
                    }
                }
            }
        }
    }

    /** The length follows the body, and the host is sent apart from the other headers. */
    private static boolean isReserved(String name) {
        return RESERVED.has(name)
                || (HopByHop.has(name) && !name.equals("content-length") && !name.equals("host"));
    }

    private record ChangedHead(String method, String target, HeaderList headers, boolean isHttp2)
            implements Head {}
}
