package io.doudou.gateway.forward;

import io.doudou.call.HeaderList;
import io.doudou.fault.Fault;
import io.doudou.http.Body;
import io.doudou.http.Response;
import io.doudou.http.text.CorsOrigins;
import io.doudou.http.text.HeaderNames;
import io.doudou.protocol.ProblemReader;

import java.util.List;

/**
 * Checks a request for a WebSocket as a service would, before the gateway's login reads it.
 *
 * @param origins whose pages may connect besides those of the gateway
 */
record SocketHandshake(CorsOrigins origins) {

    /**
     * Removes the credentials that a page of another origin may not send, and makes a token among
     * the subprotocols known to the login.
     *
     * @throws Fault 403 for a page of an origin that may not connect, 400 if there is a body
     */
    void admit(HeaderList headers, long bodyBytes) {
        if (bodyBytes != 0) {
            throw new Fault(
                    400, "request.malformed", "A request for a WebSocket must have no body.");
        }
        var admitted = origins.admitted(headers);
        for (var credential : List.of(HeaderNames.COOKIE, "Authorization")) {
            if (admitted.get(credential) == null) {
                headers.remove(credential);
            }
        }

        var protocols = HopByHop.members(headers, "Sec-WebSocket-Protocol");
        var bearer = protocols.indexOf("bearer");
        if (bearer >= 0 && bearer + 1 < protocols.size()) {
            headers.set("Authorization", "Bearer " + protocols.get(bearer + 1));
        }
    }

    /**
     * Whether a node of a release before 0.3.0 has refused an origin that was admitted here. It
     * compares the origin with its own address.
     */
    static boolean isRefusedByOldNode(Response response) {
        return response.status() == 403
                && response.body() instanceof Body.Bytes document
                && ProblemReader.fault(403, document.content())
                        .filter(fault -> fault.code().equals("origin.forbidden"))
                        .isPresent();
    }

    /** For an announced route, only the CORS settings of the gateway count. */
    void hideForeignOrigin(HeaderList forService) {
        var origin = forService.get(HeaderNames.ORIGIN);
        if (origin != null && origins.isAllowed(origin)) {
            forService.remove(HeaderNames.ORIGIN);
        }
    }
}
