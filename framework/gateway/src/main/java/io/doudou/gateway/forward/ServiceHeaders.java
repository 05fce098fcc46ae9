package io.doudou.gateway.forward;

import io.doudou.call.CallScope;
import io.doudou.call.HeaderList;
import io.doudou.fault.Fault;
import io.doudou.http.Body;
import io.doudou.http.FieldList;
import io.doudou.http.Request;
import io.doudou.http.dispatch.ForwardedMark;
import io.doudou.http.text.HeaderNames;
import io.doudou.http.text.IdempotencyKey;
import io.doudou.http.wire.ScopeHeaders;
import io.doudou.option.Settings;
import io.doudou.system.SystemOptions;

import java.util.LinkedHashMap;
import java.util.Random;
import java.util.Set;

/**
 * Makes the headers that a service gets.
 *
 * @param via names this process in {@code Via}, by which it recognizes a request that comes back
 * @param key proves to the services of the system that a request comes from their gateway
 * @param system the names of those services
 */
record ServiceHeaders(String via, String key, Set<String> system) {

    private static final String VIA = "Via";

    /** Other forms of what the gateway says itself; a trusted proxy may have sent them. */
    private static final NameSet REPLACED =
            new NameSet(
                    "baggage",
                    "doudou-gateway-authorization",
                    "doudou-gateway-certificate",
                    "doudou-service-authorization",
                    "forwarded",
                    "timeout",
                    "traceparent",
                    "tracestate",
                    "x-forwarded-for",
                    "x-forwarded-host",
                    "x-forwarded-port",
                    "x-forwarded-prefix",
                    "x-forwarded-proto",
                    "x-original-host",
                    "x-real-ip",
                    "x-request-id",
                    "x-request-timeout");

    /** Creates the headers of a gateway with a name of its own. */
    static ServiceHeaders create(Settings settings) {
        return new ServiceHeaders(
                "1.1 doudou-" + Long.toHexString(new Random().nextLong()),
                SystemOptions.gatewayKey(settings),
                Set.copyOf(SystemOptions.entries(settings, SystemOptions.SERVICES)));
    }

    /**
     * Refuses a request that has passed this gateway before.
     *
     * @throws Fault 508
     */
    void checkNoLoop(HeaderList headers) {
        if (HopByHop.members(headers, VIA).contains(via)) {
            throw new Fault(
                    508,
                    "gateway.loop",
                    "The request has come back to the gateway that forwarded it. Check that no"
                            + " prefix or service address leads to the gateway.");
        }
    }

    /** The headers for a request that has passed the filters. */
    FieldList of(Request request, Kind kind, Destination destination) {
        var received = FieldList.of(request.headers());
        var headers = HopByHop.without(received, REPLACED);
        var scope = scope(headers);
        if (kind == Kind.GRPC) {
            ClientHeaders.overrule(headers, scope.metadata());
        }
        ScopeHeaders.write(scope, headers);
        headers.add("X-Forwarded-For", request.remoteAddress());
        headers.add("X-Forwarded-Proto", request.scheme());
        var host = received.get(HeaderNames.HOST);
        if (host != null) {
            headers.add("X-Forwarded-Host", host);
        }
        var prefix = request.prefix() + destination.prefix();
        if (!prefix.isEmpty()) {
            headers.add("X-Forwarded-Prefix", prefix);
        }
        headers.add(VIA, via);
        if (!key.isEmpty() && destination.keepsHost() && system.contains(destination.service())) {
            headers.add(SystemOptions.GATEWAY_HEADER, key);
        }
        if (!destination.mark().isEmpty()) {
            ForwardedMark.write(destination.mark(), headers);
        }
        addOfProtocol(
                headers,
                kind,
                request.body() instanceof Body.Stream && received.get(HeaderNames.EXPECT) != null);
        return headers;
    }

    /** A service ignores a key that is also metadata, where a filter may have put it. */
    private static CallScope scope(FieldList headers) {
        var scope = CallScope.current();
        if (headers.get(IdempotencyKey.HEADER) == null) {
            return scope;
        }
        var others = new LinkedHashMap<>(scope.metadata());
        others.keySet().removeIf(IdempotencyKey.HEADER::equalsIgnoreCase);
        return new CallScope(
                scope.requestId(),
                scope.deadlineNanos(),
                scope.traceParent(),
                scope.traceState(),
                others);
    }

    private static void addOfProtocol(FieldList headers, Kind kind, boolean expectsContinue) {
        switch (kind) {
            case HTTP -> {
                if (expectsContinue) {
                    headers.add(HeaderNames.EXPECT, "100-continue");
                }
            }
            case WEBSOCKET -> {
                headers.add(HeaderNames.CONNECTION, "Upgrade");
                headers.add("Upgrade", "websocket");
            }
            case GRPC -> headers.add("te", "trailers");
        }
    }
}
