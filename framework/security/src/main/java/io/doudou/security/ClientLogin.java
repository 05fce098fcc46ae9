package io.doudou.security;

import static io.doudou.security.IssuerConnection.encoded;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * How this program logs in to an issuer as a client (RFC 6749, 2.3.1).
 *
 * @param isInForm whether id and secret are sent as fields, and not with Basic authentication
 */
record ClientLogin(String id, String secret, boolean isInForm) {

    /** The value of the header {@code Authorization}, if a request has one. */
    Optional<String> authorization() {
        var pair = (encoded(id) + ":" + encoded(secret)).getBytes(StandardCharsets.US_ASCII);
        return isInForm
                ? Optional.empty()
                : Optional.of("Basic " + Base64.getEncoder().encodeToString(pair));
    }

    /** All fields of a request. */
    Map<String, String> complete(Map<String, String> form) {
        var all = new LinkedHashMap<>(form);
        if (isInForm) {
            all.put("client_id", id);
            all.put("client_secret", secret);
        }
        return all;
    }

    @Override
    public String toString() {
        return "the client " + id;
    }
}
