package io.doudou.security;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The further claims of an ID token that is too long for a cookie. A session keeps the short ones,
 * and the names of the others, so that a program takes none of them for absent.
 */
final class LongTokenClaims {

    private static final String OMITTED = "doudou:omitted";
    private static final int CHARS_MAX = 1000;

    private LongTokenClaims() {}

    /** What a session stores in place of a token with these claims. */
    static Map<String, Object> of(Map<String, Object> claims) {
        var kept = new HashMap<>(claims);
        kept.keySet()
                .removeIf(name -> Session.KEPT_CLAIMS.contains(name) || claims.get(name) == null);
        var omitted = new ArrayList<String>();
        int chars = 0;
        for (var name :
                kept.keySet().stream()
                        .sorted(Comparator.comparingInt(it -> length(claims, it)))
                        .toList()) {
            chars += length(claims, name);
            if (chars > CHARS_MAX) {
                kept.remove(name);
                omitted.add(name);
            }
        }
        kept.put(OMITTED, omitted);
        return kept;
    }

    /**
     * Returns a claim of those that a session has stored.
     *
     * @throws IllegalStateException if the token had it, but the session has no room for it
     */
    static Optional<Object> find(Map<String, Object> stored, String name) {
        if (stored.get(OMITTED) instanceof List<?> omitted && omitted.contains(name)) {
            throw new IllegalStateException(
                    "the claim %s of this user's ID token is too long for a session cookie; let the issuer put it into the access token, or read it as roles with %s"
                            .formatted(name, LoginOptions.ROLES.key()));
        }
        return Optional.ofNullable(stored.get(name));
    }

    private static int length(Map<String, Object> claims, String name) {
        return String.valueOf(claims.get(name)).length();
    }
}
