package io.doudou.gateway.forward;

import io.doudou.call.Attribution;
import io.doudou.call.HeaderList;
import io.doudou.codec.layout.Layout;
import io.doudou.fault.Fault;
import io.doudou.http.HttpOptions;
import io.doudou.http.text.AddressRanges;
import io.doudou.http.text.CertificateMark;
import io.doudou.http.text.HeaderNames;
import io.doudou.http.text.HeaderSyntax;
import io.doudou.http.wire.ScopeHeaders;
import io.doudou.option.Settings;
import io.doudou.protocol.CallMetadata;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Decides what of an outside request is believed, in every protocol. The rest is removed before
 * anything reads the request, so that router, login, filters and service all see the same.
 *
 * @param trusted the proxies in front of the gateway
 * @param proxyBaggage the members of the baggage that they set themselves
 */
record ClientHeaders(AddressRanges trusted, Set<String> proxyBaggage, Warnings warnings) {

    /**
     * Set metadata, or choose another method, protocol or path than the one that was routed. A
     * proxy passes them on from its clients, so trusting it changes nothing.
     */
    private static final NameSet NEVER =
            new NameSet(
                    "baggage",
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

    /** Say from where a client calls, and until when. */
    private static final NameSet OF_PROXIES =
            new NameSet(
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

    /** Say who calls. */
    private static final NameSet OF_LOGIN_PROXIES =
            new NameSet(
                    "remote-email",
                    "remote-groups",
                    "remote-name",
                    "remote-user",
                    "x-auth-request-",
                    "x-remote-group",
                    "x-remote-user",
                    "x-webauth-");

    static ClientHeaders of(Settings settings) {
        var names = settings.get(ForwardingOptions.PROXY_BAGGAGE).strip().split("\\s*,\\s*", -1);
        return new ClientHeaders(
                AddressRanges.of(settings.get(HttpOptions.TRUSTED_PROXIES)),
                Set.copyOf(List.of(names)),
                new Warnings());
    }

    /** Cleans the headers of a request from this peer. */
    void clean(HeaderList headers, String peer) {
        var isCertificateCaller = CertificateMark.isCaller(headers);
        HopByHop.removeNamed(headers);
        var baggage = believedBaggage(headers, peer);
        var cookies = 0;
        // Backwards, because removing a name moves the later ones.
        for (int i = headers.count() - 1; i >= 0; i = Math.min(i, headers.count()) - 1) {
            var name = headers.name(i);
            if ((NEVER.has(name) && !isJudgedByService(name))
                    || (OF_PROXIES.has(name) && !isBelieved(name, peer))) {
                headers.remove(name);
            } else if (OF_LOGIN_PROXIES.has(name) && !isBelieved(name, peer)) {
                headers.remove(name);
                warnings.once(
                        name.toLowerCase(Locale.ROOT),
                        "the header {0} from {1} is removed, because any client could send it; if"
                                + " that is your login proxy, list it in GDD_HTTP_TRUSTED_PROXIES",
                        name,
                        peer);
            } else if (name.equalsIgnoreCase(HeaderNames.COOKIE)) {
                cookies++;
            }
        }
        if (!isCertificateCaller) {
            // It only takes rights away, and the gateway's own login needs it.
            CertificateMark.withhold(headers);
        }
        if (!baggage.isEmpty()) {
            headers.set(ScopeHeaders.BAGGAGE, ScopeHeaders.baggage(baggage));
        }
        if (cookies > 1) {
            // HTTP/2 sends them one by one, and HTTP/1.1 allows one header (RFC 9113, 8.2.3).
            headers.set(HeaderNames.COOKIE, String.join("; ", headers.all(HeaderNames.COOKIE)));
        }
    }

    /**
     * A service believes a tenant only with credentials that may name it, and the gateway adds
     * none.
     */
    private static boolean isJudgedByService(String name) {
        return name.equalsIgnoreCase(Layout.HEADER)
                || name.equalsIgnoreCase(Attribution.TENANT_HEADER);
    }

    private Map<String, String> believedBaggage(HeaderList headers, String peer) {
        if (headers.get(ScopeHeaders.BAGGAGE) == null || !trusted.contains(peer)) {
            return Map.of();
        }
        var members = new LinkedHashMap<>(ScopeHeaders.metadata(headers));
        if (members.keySet().retainAll(proxyBaggage)) {
            warnings.once(
                    ScopeHeaders.BAGGAGE,
                    "members of the header baggage from the proxy {0} are removed, because its"
                        + " clients could have sent them; list those that it sets itself in {1}",
                    peer,
                    ForwardingOptions.PROXY_BAGGAGE.key());
        }
        return Collections.unmodifiableMap(members);
    }

    /** A proxy replaces the usual spelling, but passes on any other that its client has sent. */
    private boolean isBelieved(String name, String peer) {
        return trusted.contains(peer)
                && name.chars().allMatch(c -> c == '-' || Character.isLetterOrDigit(c));
    }

    /**
     * Replaces the headers of a gRPC call that are named like metadata of the gateway. Servers of
     * other makes and of releases before 0.3.0 take every header for metadata.
     */
    static void overrule(HeaderList headers, Map<String, String> metadata) {
        metadata.forEach((name, value) -> {
            if (CallMetadata.isMetadata(name) && HeaderSyntax.isToken(name)) {
                headers.remove(name);
                // Other values would make the call invalid; they are in the baggage.
                if (!name.endsWith("-bin") && value.chars().allMatch(c -> c >= ' ' && c <= '~')) {
                    headers.add(name, value);
                }
            }
        });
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
