package io.doudou.gateway.forward;

import io.doudou.call.HeaderList;
import io.doudou.fault.Fault;
import io.doudou.http.text.CorsOrigins;
import io.doudou.http.text.HeaderNames;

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
     * @param keepsHost whether the service can compare the origin with the host
     * @throws Fault 403 for a page of an origin that may not connect, 400 if there is a body
     */
    void admit(HeaderList headers, long bodyBytes, boolean keepsHost) {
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
        var origin = headers.get(HeaderNames.ORIGIN);
        if (origin != null && (!keepsHost || origins.isAllowed(origin))) {
            // The service does not know the gateway's origins, and would refuse the page.
            headers.remove(HeaderNames.ORIGIN);
        }
        var protocols = HopByHop.members(headers, "Sec-WebSocket-Protocol");
        var bearer = protocols.indexOf("bearer");
        if (bearer >= 0 && bearer + 1 < protocols.size()) {
            headers.set("Authorization", "Bearer " + protocols.get(bearer + 1));
        }
    }
}
