package io.doudou.security;

import io.doudou.call.Caller;
import io.doudou.http.Authenticator;
import io.doudou.http.FieldList;
import io.doudou.http.Filter;
import io.doudou.http.Handler;
import io.doudou.http.Request;
import io.doudou.http.Response;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * Authenticates browsers by the token in their {@link TokenCookie}, and as a filter sends that
 * cookie. Thread-safe.
 */
record CookieAuthenticator(TokenAuthenticator tokens, SameSite sites)
        implements Authenticator, Filter {
    private static final String NAME = "doudou-token";

    /** Another host of the domain, or one without TLS, cannot set a cookie with this name. */
    private static final String SECURE_NAME = "__Host-" + NAME;

    private static final ScopedValue<Exchange> EXCHANGE = ScopedValue.newInstance();

    /** A request, and the {@code Set-Cookie} header of its response. */
    private record Exchange(
            Request request, SameSite sites, AtomicReference<@Nullable String> cookie) {}

    @Override
    public Optional<Caller> authenticate(Request request) {
        // A header always wins, also one that no login understands.
        if (request.headers().first("Authorization").isPresent()) {
            return Optional.empty();
        }
        var token =
                cookie(request, SECURE_NAME)
                        .or(() ->
                                request.scheme().equals("https")
                                        ? Optional.empty()
                                        : cookie(request, NAME));
        if (token.isPresent() && !sites.mayUseCookies(request)) {
            throw SameSite.forged();
        }
        return token.flatMap(it -> tokens.ofHeader("Bearer " + it));
    }

    private static Optional<String> cookie(Request request, String name) {
        return request.headers().all("Cookie").stream()
                .flatMap(header -> Stream.of(header.split(";", -1)))
                .map(String::strip)
                .filter(pair -> pair.startsWith(name + "="))
                // Java's own client puts values in quotation marks (RFC 6265, 4.1.1).
                .map(pair -> pair.substring(name.length() + 1).replace("\"", ""))
                .filter(value -> !value.isEmpty())
                .findFirst();
    }

    @Override
    public Response filter(Request request, Handler next) throws Exception {
        var exchange = new Exchange(request, sites, new AtomicReference<>());
        var response = ScopedValue.where(EXCHANGE, exchange).call(() -> next.handle(request));
        var cookie = exchange.cookie().get();
        if (cookie == null || response.status() >= 400) {
            return response;
        }
        var headers = FieldList.of(response.headers()).copy();
        headers.add("Set-Cookie", cookie);
        headers.set("Cache-Control", "no-store");
        return Response.of(response.status(), headers, response.body())
                .followedBy(response.trailers());
    }

    static void respondWith(String token, Duration lifetime) {
        var exchange =
                EXCHANGE.orElseThrow(() ->
                        new IllegalStateException(
                                "a token cookie needs a request to the service that signs tokens, and %s=true"
                                        .formatted(LoginOptions.COOKIE.key())));
        var request = exchange.request();
        if (!exchange.sites().isOwn(request)) {
            throw SameSite.forged();
        }
        // Behind a proxy that is not listed as trusted, only headers tell of TLS. A client that
        // forges them changes only its own cookie.
        boolean isSecure =
                request.scheme().equals("https")
                        || request.headers()
                                .first("X-Forwarded-Proto")
                                .orElse("")
                                .startsWith("https")
                        || request.headers().first("Origin").orElse("").startsWith("https:");
        exchange.cookie()
                .set(
                        "%s=%s; Path=/; Max-Age=%s; HttpOnly; SameSite=Lax%s"
                                .formatted(
                                        isSecure ? SECURE_NAME : NAME,
                                        token,
                                        Math.max(0, lifetime.toSeconds()),
                                        isSecure ? "; Secure" : ""));
    }
}
