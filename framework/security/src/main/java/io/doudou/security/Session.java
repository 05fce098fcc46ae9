package io.doudou.security;

import com.nimbusds.jwt.SignedJWT;

import io.doudou.call.Caller;

import java.text.ParseException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The login of a user in one browser.
 *
 * @param id random; the same after each refresh
 * @param refreshes how often the tokens have been refreshed
 * @param end when the user has to log in again at the latest
 */
record Session(String id, int refreshes, Instant end, User user, Tokens tokens) {

    /** The claims that identify the user, or that pages show; all would not fit into a cookie. */
    static final List<String> KEPT_CLAIMS =
            List.of("iss", "sub", "tid", "name", "email", "email_verified", "preferred_username");

    /**
     * The user, as the last ID token described them.
     *
     * @param claims the few that a session keeps, and the {@link LongTokenClaims}
     * @param idToken for the logout at the issuer; empty when it is too long for that
     */
    record User(String name, List<String> roles, Map<String, Object> claims, String idToken) {

        @Override
        public String toString() {
            return name;
        }
    }

    /**
     * @param access empty unless it is an access token for this service
     * @param roles those in the access token
     * @param refresh empty when the issuer gave none
     * @param expiry when the session needs new tokens to go on
     */
    record Tokens(
            String access, List<String> roles, String refresh, Instant received, Instant expiry) {

        @Override
        public String toString() {
            return "tokens until " + expiry;
        }
    }

    /** The roles of both tokens, each once. */
    List<String> roles() {
        return Stream.concat(user.roles().stream(), tokens.roles().stream()).distinct().toList();
    }

    Caller caller() {
        var claims = new HashMap<>(user.claims());
        claims.keySet().retainAll(KEPT_CLAIMS);
        var expiry = end.isBefore(tokens.expiry()) ? end : tokens.expiry();
        claims.put("exp", expiry.getEpochSecond());
        var caller =
                Caller.named(user.name())
                        .withRoles(Set.copyOf(roles()))
                        .withClaims(claims)
                        .withFurtherClaims(this::claimOfTokens)
                        .withExpiry(expiry);
        return tokens.access().isEmpty()
                ? caller
                : caller.withAuthorization("Bearer " + tokens.access());
    }

    /** Both were verified when they were received. The access token is the more recent one. */
    private Optional<Object> claimOfTokens(String name) {
        return KEPT_CLAIMS.contains(name)
                ? Optional.empty()
                : claim(tokens.access(), name)
                        .or(() -> claim(user.idToken(), name))
                        .or(() -> LongTokenClaims.find(user.claims(), name));
    }

    private static Optional<Object> claim(String token, String name) {
        try {
            return token.isEmpty()
                    ? Optional.empty()
                    : Optional.ofNullable(
                            SignedJWT.parse(token).getJWTClaimsSet().toJSONObject().get(name));
        } catch (ParseException impossible) {
            throw new IllegalStateException("a session holds a malformed token", impossible);
        }
    }
}
