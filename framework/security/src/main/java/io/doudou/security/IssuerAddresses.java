package io.doudou.security;

import io.doudou.option.Settings;

import java.util.Set;

/**
 * The two base URLs of an issuer, without a slash at the end; often they are the same.
 *
 * @param outer where browsers reach it, and what its documents name
 * @param inner where this program reaches it
 */
record IssuerAddresses(String outer, String inner) {

    /** The endpoints to which this program only redirects. */
    private static final Set<String> OF_BROWSERS =
            Set.of("authorization_endpoint", "end_session_endpoint");

    static IssuerAddresses of(String issuer, Settings settings) {
        var internal = settings.get(LoginOptions.INTERNAL_URL);
        var inner = internal.isEmpty() ? issuer : internal;
        return new IssuerAddresses(issuer.replaceFirst("/$", ""), inner.replaceFirst("/$", ""));
    }

    String discovery() {
        return inner + "/.well-known/openid-configuration";
    }

    /** The address of an endpoint for those who use it. One outside of both base URLs stays. */
    String endpoint(String name, String published) {
        return OF_BROWSERS.contains(name)
                ? moved(published, inner, outer)
                : moved(published, outer, inner);
    }

    private static String moved(String address, String from, String to) {
        // One base URL may be below the other.
        var isThere = to.length() > from.length() && address.startsWith(to + "/");
        return address.startsWith(from + "/") && !isThere
                ? to + address.substring(from.length())
                : address;
    }
}
