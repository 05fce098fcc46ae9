package io.doudou.gateway.forward;

import io.doudou.call.HeaderList;
import io.doudou.codec.layout.Layout;
import io.doudou.fault.Fault;
import io.doudou.http.text.AddressRanges;
import io.doudou.http.text.HeaderNames;

/**
 * Removes the headers that clients may not send, before anything reads the request, so that router,
 * login, filters and service all see the same.
 *
 * @param trusted the proxies in front of the gateway
 */
record ClientHeaders(AddressRanges trusted) {

    /** Choose another method, protocol or path than the one that was routed. */
    private static final NameSet NEVER =
            new NameSet(
                    "doudou-",
                    "micro-",
                    "proxy",
                    "x-content-type",
                    "x-http-method",
                    "x-http-method-override",
                    "x-method-override",
                    "x-micro-",
                    "x-original-uri",
                    "x-original-url",
                    "x-rewrite-url");

    /** Say who calls, from where, and until when. */
    private static final NameSet OF_PROXIES =
            new NameSet(
                    "baggage",
                    "cf-connecting-ip",
                    "client-ip",
                    "forwarded",
                    "timeout",
                    "true-client-ip",
                    "x-client-ip",
                    "x-forwarded",
                    "x-forwarded-",
                    "x-original-forwarded-for",
                    "x-original-host",
                    "x-real-ip",
                    "x-request-timeout");

    /** Cleans the headers of a request from this peer. */
    void clean(HeaderList headers, String peer) {
        HopByHop.removeNamed(headers);
        var cookies = 0;
        // Backwards, because removing a name moves the later ones.
        for (int i = headers.count() - 1; i >= 0; i = Math.min(i, headers.count()) - 1) {
            var name = headers.name(i);
            if ((NEVER.has(name) && !name.equalsIgnoreCase(Layout.HEADER))
                    || (OF_PROXIES.has(name) && !isBelieved(name, peer))) {
                headers.remove(name);
            } else if (name.equalsIgnoreCase(HeaderNames.COOKIE)) {
                cookies++;
            }
        }
        if (cookies > 1) {
            // HTTP/2 sends them one by one, and HTTP/1.1 allows one header (RFC 9113, 8.2.3).
            headers.set(HeaderNames.COOKIE, String.join("; ", headers.all(HeaderNames.COOKIE)));
        }
    }

    /** A proxy replaces the usual spelling, but passes on any other that its client has sent. */
    private boolean isBelieved(String name, String peer) {
        return trusted.contains(peer)
                && name.chars().allMatch(c -> c == '-' || Character.isLetterOrDigit(c));
    }

    /**
     * Refuses headers that two readers could understand differently.
     *
     * @throws Fault 400
     */
    static void checkUnambiguous(HeaderList headers) {
        checkSingle(headers, HeaderNames.CONTENT_TYPE);
        checkSingle(headers, "Authorization");
    }

    private static void checkSingle(HeaderList headers, String name) {
        if (headers.get(name) != null && headers.all(name).size() > 1) {
            throw new Fault(400, "request.malformed", "There are several " + name + " headers.");
        }
    }
}
