package io.doudou.security;

import com.nimbusds.jwt.SignedJWT;

import io.doudou.call.Caller;
import io.doudou.http.Authenticator;
import io.doudou.http.FieldList;
import io.doudou.http.LoginScheme;
import io.doudou.http.Request;
import io.doudou.option.Settings;
import io.doudou.time.Ticker;
import io.doudou.time.pace.TokenBucket;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.text.ParseException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Authenticates callers by signed tokens of the accepted issuers: {@code Authorization: Bearer} and
 * a JWT (RFC 7519, 9068). Thread-safe.
 */
final class TokenAuthenticator implements Authenticator {

    private static final Logger LOG = System.getLogger(TokenAuthenticator.class.getName());

    /** Each failed request has a line in the log; the reason is logged only this often. */
    private static final Duration WARNING_INTERVAL = Duration.ofSeconds(10);

    private static final String BEARER = "Bearer ";
    private static final LoginScheme SCHEME =
            new LoginScheme(
                    "token",
                    "Bearer",
                    Map.of("type", "http", "scheme", "bearer", "bearerFormat", "JWT"));

    private final List<TokenVerifier> verifiers;
    private final CallerNames names;
    private final CallerCache cache = new CallerCache();
    private final TokenBucket warningLimit;
    private final Duration skew;
    private final Ticker ticker;

    private TokenAuthenticator(Settings settings, List<TokenVerifier> verifiers, Ticker ticker) {
        this.verifiers = List.copyOf(verifiers);
        this.names = CallerNames.of(settings);
        this.skew = settings.get(LoginOptions.CLOCK_SKEW);
        this.ticker = ticker;
        this.warningLimit = new TokenBucket(1, WARNING_INTERVAL.toNanos(), ticker.nanos());
    }

    /**
     * @param main the issuer of {@link LoginOptions#ISSUER}
     * @param owner receives the other issuers, and closes them in the end
     * @throws IllegalArgumentException when the settings name no audience, or are malformed
     */
    static TokenAuthenticator of(
            Settings settings, Issuer main, Consumer<Issuer> owner, Ticker ticker) {
        var verifiers = new ArrayList<>(List.of(new TokenVerifier(settings, main, ticker)));
        for (var entry : OtherIssuers.of(settings).entrySet()) {
            var other = Issuer.labelled(entry.getKey(), entry.getValue(), ticker);
            owner.accept(other);
            verifiers.add(new TokenVerifier(entry.getValue(), other, ticker));
        }
        return new TokenAuthenticator(settings, verifiers, ticker);
    }

    @Override
    public Optional<Caller> authenticate(Request request) {
        var header = FieldList.of(request.headers()).get("Authorization");
        if (header == null || !header.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
            return Optional.empty();
        }
        return ofHeader(header);
    }

    /** The caller of a header that begins with {@code Bearer}. */
    Optional<Caller> ofHeader(String header) {
        try {
            return caller(header);
        } catch (IOException failure) {
            if (warningLimit.tryTake(ticker.nanos())) {
                LOG.log(Level.WARNING, "no token can be checked: " + failure.getMessage());
            }
            throw Issuer.unreachable();
        }
    }

    @Override
    public Optional<LoginScheme> scheme() {
        return Optional.of(SCHEME);
    }

    private Optional<Caller> caller(String header) throws IOException {
        var cached = cache.get(header);
        return cached != null
                        && cached.keys() == cached.issuer().keys()
                        && ticker.now().toEpochMilli() < cached.untilMillis()
                ? Optional.of(cached.caller())
                : verifyAndCache(header);
    }

    /** Empty for tokens of another kind, which another authenticator may accept. */
    private Optional<Caller> verifyAndCache(String header) throws IOException {
        SignedJWT token;
        try {
            token = SignedJWT.parse(header.substring(BEARER.length()).strip());
        } catch (ParseException noSignedToken) {
            return Optional.empty();
        }
        var verifier = verifier(token);
        var issuer = verifier.issuer();
        var keys = issuer.keys();
        var verified = verifier.accessToken(token);
        var end = verified.expiry().plus(skew);
        var caller =
                Caller.named(names.qualified(issuer, verified.name()))
                        .withRoles(Set.copyOf(verified.roles()))
                        .withClaims(verified.claims())
                        .withAuthorization(header)
                        .withExpiry(end);
        cache.put(header, new CallerCache.CachedCaller(caller, issuer, keys, end.toEpochMilli()));
        return Optional.of(caller);
    }

    /** The unverified claims only choose the issuer, whose keys and rules alone then apply. */
    private TokenVerifier verifier(SignedJWT token) {
        Map<String, Object> claims;
        try {
            claims = token.getJWTClaimsSet().getClaims();
        } catch (ParseException malformed) {
            throw TokenVerifier.invalid("its claims are malformed");
        }
        return verifiers.stream()
                .filter(each -> each.issuer().names().isNamedIn(claims))
                .findFirst()
                .orElseThrow(() -> TokenVerifier.invalid("it names another issuer or tenant"));
    }
}
