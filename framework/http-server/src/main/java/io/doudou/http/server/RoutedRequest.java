package io.doudou.http.server;

import io.doudou.fault.Fault;
import io.doudou.http.Body;
import io.doudou.http.FieldList;
import io.doudou.http.Request;
import io.doudou.http.RequestEnd;
import io.doudou.http.Response;
import io.doudou.http.dispatch.Endpoint;
import io.doudou.http.dispatch.Fallback;
import io.doudou.http.dispatch.Negotiation;
import io.doudou.http.dispatch.ProtocolRequest;
import io.doudou.http.dispatch.RouteTable;
import io.doudou.http.dispatch.Target;
import io.doudou.http.filter.Deadline;
import io.doudou.http.inbound.RequestHead;
import io.doudou.http.text.HeaderNames;
import io.doudou.http.wire.ScopeHeaders;
import io.doudou.protocol.ProblemDocument;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.OptionalLong;

/**
 * The head of a request, with the endpoint and the protocol that serve it. The event loop routes it
 * before the handler starts; from then on it does not change, and any thread may read it.
 */
final class RoutedRequest {

    private static final Target UNKNOWN = new Target("", "");
    private static final Target ROOT = new Target("/", "");

    private final ServerParts parts;
    private final RequestHead head;
    private final FieldList headers;
    private final String id;
    private final RequestEnd end;
    private Target target = UNKNOWN;
    private Deadline deadline;
    private RouteTable.@Nullable Found found;

    // Null for plain HTTP, where the path selects the route.
    private @Nullable ProtocolRequest protocol;

    RoutedRequest(ServerParts parts, RequestHead head) {
        this.parts = parts;
        this.head = head;
        this.deadline = parts.deadline();
        this.headers = FieldList.from(head.headers());
        this.id = parts.ids().of(headers.get(HeaderNames.REQUEST_ID));
        this.end = RequestEnd.attachTo(headers);
    }

    RequestEnd end() {
        return end;
    }

    /**
     * Selects the endpoint: that of a protocol which admits the request, or else that of its path.
     *
     * @param peer the address of the connection's other end
     * @throws Fault when the target is malformed, or the route cannot serve the media types
     */
    void route(String peer) {
        if (!id.equals(headers.get(HeaderNames.REQUEST_ID))) {
            headers.set(HeaderNames.REQUEST_ID, id);
        }
        var fallback = parts.dispatcher().fallback();
        if (fallback != null && routeBy(fallback, peer)) {
            return;
        }
        var call = parts.dispatcher().protocolRequest(head);
        target = Target.of(head.target());
        if (call != null) {
            routeTo(call);
        } else {
            found = parts.dispatcher().find(head.method(), target, headers);
            Negotiation.check(endpoint().route(), headers, head.hasBody());
            if (head.bodyBytes() > "{}".length()
                    // A proxy may send an empty body in chunks, but gives it no type.
                    || (head.bodyBytes() == RequestHead.UNKNOWN
                            && headers.first(HeaderNames.CONTENT_TYPE).isPresent())) {
                parts.dispatcher().checkBody(endpoint().route());
            }
        }
    }

    private boolean routeBy(Fallback fallback, String peer) {
        target = Target.of(head.target());
        var choice = fallback.choose(head, target, head.bodyBytes(), peer);
        if (choice == null) {
            return false;
        }
        found = choice.found();
        protocol = choice.protocol();
        if (choice.timeoutNanos().isPresent()) {
            deadline = new Deadline(choice.timeoutNanos().getAsLong());
        }
        Negotiation.check(endpoint().route(), headers, head.hasBody());
        return true;
    }

    /** Whether its method would drop the values of its body. */
    boolean mayLoseValues() {
        return isPlainHttp()
                && parts.dispatcher().unreadBodies().concerns(endpoint().route(), headers);
    }

    /** Selects a call that has taken over the connection. */
    void routeToTakeover(ProtocolRequest call) {
        target = ROOT;
        routeTo(call);
    }

    private void routeTo(ProtocolRequest call) {
        protocol = call;
        found = new RouteTable.Found(call.endpoint(), Map.of());
    }

    /** Selects an endpoint that fails with {@code fault}, in place of any earlier one. */
    void routeToRefusal(Fault fault) {
        found = parts.dispatcher().refusing(head.method(), target, fault);
    }

    /**
     * Returns the timeout that the caller has sent in the way of its protocol, and copies it to the
     * header from which handlers get their deadline. Empty for plain HTTP.
     */
    OptionalLong adoptCallerTimeout() {
        var nanos = protocol == null ? OptionalLong.empty() : protocol.timeoutNanos();
        if (nanos.isPresent() && headers.get(ScopeHeaders.TIMEOUT) == null) {
            headers.set(ScopeHeaders.TIMEOUT, ScopeHeaders.timeout(nanos.getAsLong()));
        }
        return nanos;
    }

    /** Creates the request that filters and handler see. */
    Request forHandler(Body content, ExchangeConnection connection) {
        var certificate = connection.clientCertificate();
        if (certificate != null) {
            headers.certify(certificate);
        }
        return parts.dispatcher()
                .request(
                        head.method(),
                        target,
                        found(),
                        headers,
                        content,
                        connection.remoteAddress(),
                        isPlainHttp() ? Request.Protocol.HTTP : Request.Protocol.OTHER);
    }

    Endpoint endpoint() {
        return found().endpoint();
    }

    private RouteTable.Found found() {
        if (found == null) {
            throw new IllegalStateException("the request was not routed");
        }
        return found;
    }

    RequestHead head() {
        return head;
    }

    String id() {
        return id;
    }

    /** The path; empty if the target is malformed. */
    String path() {
        return target.path();
    }

    /**
     * The time that the handler has: the limit of its route or server, or less if a header says so.
     */
    long timeoutNanos() {
        return deadline.nanos(headers);
    }

    /** Whether the caller gives up before the time limit of the route or server. */
    boolean hasCallerDeadline() {
        return timeoutNanos() < deadline.nanosMax();
    }

    /** The fault when {@link #timeoutNanos} has passed, which names the setting if one applied. */
    Fault timedOut(boolean isBodyEnded) {
        if (hasCallerDeadline()) {
            return ExchangeFaults.callerTimeout();
        }
        if (!isBodyEnded && endpoint().intake() == Endpoint.Intake.STREAMED) {
            return ExchangeFaults.timeout("GDD_HTTP_UPLOAD_TIMEOUT");
        }
        var isOfRoute = !deadline.equals(parts.deadline());
        return ExchangeFaults.timeout(
                isOfRoute ? "GDD_GATEWAY_TIMEOUTS" : "GDD_HTTP_REQUEST_TIMEOUT");
    }

    /** Whether a bare problem document will do: a browser needs the headers of CORS. */
    boolean takesPlainRefusal() {
        return isPlainHttp()
                && headers.get("Origin") == null
                && !parts.dispatcher().hasErrorForm(endpoint().route());
    }

    boolean isPlainHttp() {
        return protocol == null;
    }

    /** Whether the client reconnects when the response announces the connection's end. */
    boolean isReconnecting() {
        return protocol == null || protocol.isReconnecting();
    }

    /** Whether the protocol itself detects that the client is gone. */
    boolean detectsDisconnect() {
        return protocol != null && protocol.detectsDisconnect();
    }

    /** Converts a problem document to the error format of the protocol; keeps other responses. */
    Response inProtocolFormat(Response response) {
        return protocol != null && isProblem(response) ? protocol.refused(response) : response;
    }

    private static boolean isProblem(Response response) {
        return response.status() >= 300
                && response.headers()
                        .first(HeaderNames.CONTENT_TYPE)
                        .filter(ProblemDocument.TYPE::equals)
                        .isPresent();
    }
}
