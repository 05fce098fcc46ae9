package io.doudou.app;

import io.doudou.codec.tree.MalformedJsonException;
import io.doudou.http.MediaType;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.dispatch.Endpoint;
import io.doudou.http.dispatch.ProtocolRequest;
import io.doudou.http.dispatch.PublicDocument;
import io.doudou.http.dispatch.RequestProtocols;
import io.doudou.http.loop.HandlerThreads;
import io.doudou.registry.Node;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * Tells gateways about the public routes of this node. The registry gets only a short stamp, which
 * changes with each start; a gateway then fetches the description from the node. So the size of an
 * interface does not matter to any registry. Thread-safe.
 *
 * <p>The description is served outside of all filters: a login or a rate limit of the program must
 * not hide the routes from the gateway, and the gateway's polls do not belong into the access log.
 */
final class PublicAnnouncement implements ProtocolRequest {

    private final PublicDescription description;
    private final String stamp;
    private final Endpoint endpoint;

    // Written when a gateway first asks, so that the start does not wait for it.
    private volatile byte @Nullable [] json;

    PublicAnnouncement(PublicDescription description, HandlerThreads threads) {
        this.description = description;
        this.stamp = Long.toString(description.startedMillis(), Character.MAX_RADIX);
        var route =
                new Route(
                        "", "GET", "", Optional.empty(), Optional.of(MediaType.ANY), this::respond);
        this.endpoint =
                new Endpoint(
                        route, route.handler(), threads.watch("public"), Endpoint.Intake.DROPPED);
    }

    /** Recognizes requests for the description before those of other protocols. */
    RequestProtocols before(RequestProtocols others) {
        return head ->
                head.target().equals(PublicDocument.PATH) && head.method().equals("GET")
                        ? this
                        : others.of(head);
    }

    /**
     * The stamp, as {@linkplain Node#metadata metadata}.
     *
     * @param httpAddress the advertised address of the HTTP port
     */
    Map<String, String> metadata(String registered, String httpAddress) {
        return registered.startsWith(httpAddress)
                ? Map.of(PublicDocument.METADATA, stamp)
                : Map.of(PublicDocument.METADATA, stamp, PublicDocument.METADATA_URL, httpAddress);
    }

    private Response respond(Request request) throws IOException, MalformedJsonException {
        var tag = '"' + stamp + '"';
        if (request.headers().first("If-None-Match").filter(tag::equals).isPresent()) {
            return Response.of(304).with("ETag", tag);
        }
        var known = json;
        if (known == null) {
            known = description.json();
            json = known;
        }
        return Response.of(200, "application/json", known).with("ETag", tag);
    }

    @Override
    public Endpoint endpoint() {
        return endpoint;
    }

    @Override
    public Response refused(Response problem) {
        return problem;
    }
}
