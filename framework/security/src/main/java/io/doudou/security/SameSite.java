package io.doudou.security;

import io.doudou.call.Caller;
import io.doudou.fault.Fault;
import io.doudou.http.Authenticator;
import io.doudou.http.HttpOptions;
import io.doudou.http.LoginScheme;
import io.doudou.http.Request;
import io.doudou.option.Settings;

import java.util.Optional;
import java.util.Set;

/**
 * Protects against cross-site request forgery: distinguishes requests of this site's own pages from
 * those that a page of another site sends with the user's cookies. Browsers report this in headers
 * that no page can set, so no CSRF tokens are needed.
 */
final class SameSite {

    private static final Set<String> SAFE = Set.of("GET", "HEAD", "OPTIONS");
    private static final Set<String> OWN = Set.of("same-origin", "none");

    private final Set<String> trustedOrigins;

    private SameSite(Set<String> trustedOrigins) {
        this.trustedOrigins = trustedOrigins;
    }

    /** Also trusts the CORS origins that may send credentials; {@code *} names none. */
    static SameSite of(Settings settings) {
        return new SameSite(
                settings.get(HttpOptions.CORS_CREDENTIALS)
                        ? Set.copyOf(LoginOptions.parts(settings.get(HttpOptions.CORS_ORIGINS)))
                        : Set.of());
    }

    /**
     * Protects a login that browsers repeat by themselves, such as a password that was typed once,
     * from pages of other sites. Pages of the allowed CORS origins can use it; {@code *} stands for
     * none here.
     */
    static Authenticator guard(Settings settings, Authenticator login) {
        var listed = Set.copyOf(LoginOptions.parts(settings.get(HttpOptions.CORS_ORIGINS)));
        var sites = new SameSite(listed);
        return new Authenticator() {
            @Override
            public Optional<Caller> authenticate(Request request) throws Exception {
                var caller = login.authenticate(request);
                if (caller.isPresent() && !sites.mayUseCookies(request)) {
                    throw forged();
                }
                return caller;
            }

            @Override
            public Optional<LoginScheme> scheme() {
                return login.scheme();
            }
        };
    }

    static Fault forged() {
        return new Fault(
                403, "request.forged", "Cross-site requests may not use the browser's login.");
    }

    /**
     * Whether the cookies of a request count. Links of other sites may open pages here; their other
     * requests must not use the user's login.
     */
    boolean mayUseCookies(Request request) {
        return isOwn(request) || isLink(request);
    }

    /** Whether a page of this site sent the request, or the user typed the address. */
    boolean isOwn(Request request) {
        var origin = request.headers().first("Origin");
        if (origin.filter(trustedOrigins::contains).isPresent()) {
            return true;
        }
        // Browsers from before 2023 send only Origin, with each request that may change something.
        return request.headers()
                .first("Sec-Fetch-Site")
                .map(OWN::contains)
                .orElseGet(() -> origin.isEmpty() || isOfThisHost(origin.get(), request));
    }

    /** A proxy that is not listed as trusted may have ended the page's TLS. */
    private static boolean isOfThisHost(String origin, Request request) {
        return request.origin()
                .filter(own ->
                        origin.equals(own) || origin.equals(own.replaceFirst("^http:", "https:")))
                .isPresent();
    }

    private static boolean isLink(Request request) {
        return SAFE.contains(request.method())
                && request.protocol() == Request.Protocol.HTTP
                && request.headers().first("Sec-Fetch-Mode").orElse("").equals("navigate")
                && request.headers().first("Sec-Fetch-Dest").orElse("").equals("document");
    }
}
