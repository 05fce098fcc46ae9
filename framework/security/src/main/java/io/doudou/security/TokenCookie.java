package io.doudou.security;

import com.nimbusds.jwt.SignedJWT;

import io.doudou.api.Api;
import io.doudou.time.Ticker;

import java.text.ParseException;
import java.time.Duration;

/**
 * Logs a browser in and out with a cookie that holds one of your own tokens. Services with {@code
 * GDD_LOGIN_COOKIE=true} accept it like {@code Authorization: Bearer}. Scripts cannot read it, and
 * pages of other sites cannot use it.
 *
 * <pre>{@code
 * TokenCookie.set(tokens.sign(caller, lifetime));
 * }</pre>
 */
@Api
public final class TokenCookie {
    /** Browsers silently drop a longer cookie. */
    private static final int COOKIE_CHARS_MAX = 4000;

    private TokenCookie() {}

    /**
     * Makes the response of the current method store the token until it expires.
     *
     * @throws io.doudou.fault.Fault 403 {@code request.forged} if a page of another site has sent
     *     the request
     * @throws IllegalArgumentException if the token is no JWT with an expiry, or has more than
     *     4,000 characters
     * @throws IllegalStateException outside a request, or without {@code GDD_LOGIN_COOKIE}
     */
    public static void set(String token) {
        if (token.length() > COOKIE_CHARS_MAX || !token.matches("[\\w.-]+")) {
            throw new IllegalArgumentException(
                    "a cookie holds a JWT of at most 4,000 characters: sign fewer roles and"
                            + " claims");
        }
        CookieAuthenticator.respondWith(token, lifetime(token));
    }

    private static Duration lifetime(String token) {
        try {
            var end = SignedJWT.parse(token).getJWTClaimsSet().getExpirationTime();
            if (end != null) {
                return Duration.between(Ticker.system().now(), end.toInstant());
            }
        } catch (ParseException malformed) {
            throw new IllegalArgumentException("the token is no signed JWT", malformed);
        }
        throw new IllegalArgumentException("the token has no expiry");
    }

    /**
     * As {@link #set}, but deletes the cookie. A copy of the token stays valid until it expires.
     */
    public static void clear() {
        CookieAuthenticator.respondWith("", Duration.ZERO);
    }
}
