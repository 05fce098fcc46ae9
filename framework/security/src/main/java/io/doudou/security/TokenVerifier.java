package io.doudou.security;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import com.nimbusds.jwt.proc.ExpiredJWTException;

import io.doudou.fault.Fault;
import io.doudou.option.Settings;
import io.doudou.time.Ticker;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/** Verifies the signature, lifetime, audience and kind of one issuer's tokens. Thread-safe. */
final class TokenVerifier {

    private static final Logger LOG = System.getLogger(TokenAuthenticator.class.getName());

    /**
     * Signatures with public keys only. If shared secrets were allowed, a caller could choose such
     * an algorithm and sign with the issuer's public key as the secret (RFC 8725, 2.1).
     */
    private static final Set<JWSAlgorithm> ALGORITHMS =
            Set.of(
                    JWSAlgorithm.RS256,
                    JWSAlgorithm.RS384,
                    JWSAlgorithm.RS512,
                    JWSAlgorithm.PS256,
                    JWSAlgorithm.PS384,
                    JWSAlgorithm.PS512,
                    JWSAlgorithm.ES256,
                    JWSAlgorithm.ES384,
                    JWSAlgorithm.ES512);

    private final Issuer issuer;
    private final List<String> audience;
    private final String clientId;
    private final List<String> idTokenCallers;
    private final ClaimsReader reader;
    private final GroupRoles roles;
    private final AtomicBoolean hasSeenBoundToken = new AtomicBoolean();
    private final DefaultJWTProcessor<SecurityContext> processor = new DefaultJWTProcessor<>();

    /**
     * @throws IllegalArgumentException when the settings name no audience
     */
    TokenVerifier(Settings settings, Issuer issuer, Ticker ticker) {
        this.issuer = issuer;
        this.audience = LoginOptions.parts(settings.get(LoginOptions.AUDIENCE));
        this.clientId = settings.get(LoginOptions.CLIENT_ID);
        this.idTokenCallers = LoginOptions.parts(settings.get(LoginOptions.ID_TOKENS));
        this.reader = ClaimsReader.of(settings);
        this.roles = new GroupRoles(settings);
        if (audience.isEmpty()) {
            throw new IllegalArgumentException(
                    "%s must be set together with %s, or tokens for other services would be accepted"
                            .formatted(LoginOptions.AUDIENCE.key(), LoginOptions.ISSUER.key()));
        }
        // TokenKind checks the type, together with the claims.
        processor.setJWSTypeVerifier((type, context) -> {});
        processor.setJWSKeySelector(new JWSVerificationKeySelector<>(ALGORITHMS, this::matching));
        processor.setJWTClaimsSetVerifier(lifetime(settings.get(LoginOptions.CLOCK_SKEW), ticker));
    }

    /**
     * The content of a valid token.
     *
     * @param name of the caller; with its tenant, if the issuer has several
     */
    record Verified(String name, List<String> roles, Map<String, Object> claims, Instant expiry) {}

    Issuer issuer() {
        return issuer;
    }

    /**
     * Verifies a token with which a caller asks for access to this service.
     *
     * @throws Fault 401 when the token is not valid
     * @throws IOException when the issuer has never responded
     */
    Verified accessToken(SignedJWT token) throws IOException {
        var verified = signed(token);
        var claims = verified.toJSONObject();
        var named = audience(verified);
        if (Collections.disjoint(named, audience)) {
            throw invalid("its audience is not in " + LoginOptions.AUDIENCE.key());
        }
        // Google signs nothing but ID tokens.
        var kind =
                issuer.names().isGoogle()
                        ? TokenKind.ID
                        : TokenKind.of(token.getHeader(), claims, named.contains(clientId));
        if (kind == TokenKind.OTHER) {
            throw invalid("it is not an access token");
        }
        if (kind == TokenKind.ID && !mayUseIdToken(claims)) {
            throw invalid("it is an ID token of a caller not in " + LoginOptions.ID_TOKENS.key());
        }
        // Not refused, because a proxy may have checked the proof.
        if (claims.containsKey("cnf") && !hasSeenBoundToken.getAndSet(true)) {
            LOG.log(
                    Level.WARNING,
                    "a token is bound to a key or certificate (claim cnf), which Doudou does not"
                            + " check: whoever holds it is admitted. Check the binding in a proxy");
        }
        return content(verified);
    }

    /**
     * Verifies an ID token that this program has received from the issuer's token endpoint.
     *
     * @throws Fault 401 when the token is not valid
     * @throws IOException when the issuer has never responded
     */
    Verified idToken(SignedJWT token) throws IOException {
        var verified = signed(token);
        if (!verified.getAudience().contains(clientId)) {
            throw invalid("its audience is not " + LoginOptions.CLIENT_ID.key());
        }
        return content(verified);
    }

    /** Why {@link #accessToken} has refused a token that came from the issuer itself. */
    String explain(SignedJWT token, Fault refusal) {
        try {
            var named = audience(token.getJWTClaimsSet());
            if (Collections.disjoint(named, audience)) {
                return ("its audience is %s, but %s is %s; let the issuer add that name, in"
                                + " Keycloak with an Audience mapper")
                        .formatted(named, LoginOptions.AUDIENCE.key(), String.join(",", audience));
            }
            return "it is refused as " + refusal.code() + "; the log level DEBUG says why";
        } catch (ParseException malformed) {
            return "its claims are malformed";
        }
    }

    /** The refusal of a token; the reason is for the operator, and quotes nothing of the token. */
    static Fault invalid(String reason) {
        LOG.log(Level.DEBUG, "a token is refused: {0}", reason);
        return new Fault(401, "token.invalid", "The token is not valid for this service.");
    }

    private JWTClaimsSet signed(SignedJWT token) throws IOException {
        JWTClaimsSet verified;
        try {
            verified = processor.process(token, null);
        } catch (ExpiredJWTException expired) {
            throw new Fault(401, "token.expired", "The token has expired; get a new one.");
        } catch (KeySourceException noKeys) {
            throw new IOException(noKeys.getMessage(), noKeys);
        } catch (BadJOSEException | JOSEException refused) {
            throw invalid(String.valueOf(refused.getMessage()));
        }
        if (verified.getExpirationTime() == null) {
            throw invalid("it has no expiry");
        }
        if (!issuer.names().isNamedIn(verified.getClaims())) {
            throw invalid("it names another issuer or tenant");
        }
        if (!issuer.maySign(token.getHeader().getKeyID(), verified.getClaims())) {
            throw invalid("its key belongs to another tenant");
        }
        return verified;
    }

    /** Cognito's access tokens name no audience, only the client that asked for them. */
    private static List<String> audience(JWTClaimsSet claims) {
        return claims.getAudience().isEmpty()
                        && "access".equals(claims.getClaim("token_use"))
                        && claims.getClaim("client_id") instanceof String client
                ? List.of(client)
                : claims.getAudience();
    }

    private boolean mayUseIdToken(Map<String, Object> claims) {
        var hasVerifiedEmail = String.valueOf(claims.get("email_verified")).equals("true");
        return idTokenCallers.stream()
                .anyMatch(caller ->
                        caller.equals("*")
                                || caller.equals(claims.get("sub"))
                                || (hasVerifiedEmail && caller.equals(claims.get("email"))));
    }

    private Verified content(JWTClaimsSet verified) {
        var claims = verified.toJSONObject();
        var tenant = issuer.names().tenant(claims).map(id -> id + ":").orElse("");
        return new Verified(
                tenant + reader.name(claims),
                roles.roles(claims),
                claims,
                verified.getExpirationTime().toInstant());
    }

    private static DefaultJWTClaimsVerifier<SecurityContext> lifetime(
            Duration skew, Ticker ticker) {
        var verifier =
                new DefaultJWTClaimsVerifier<SecurityContext>(null, Set.of()) {
                    @Override
                    protected Date currentTime() {
                        return Date.from(ticker.now());
                    }
                };
        verifier.setMaxClockSkew(Math.toIntExact(skew.toSeconds()));
        return verifier;
    }

    /** The keys that may have signed a token. */
    private List<JWK> matching(JWKSelector selector, SecurityContext context)
            throws KeySourceException {
        try {
            var keys = issuer.keys();
            var found = selector.select(keys);
            return found.isEmpty() ? selector.select(issuer.refetchKeys(keys)) : found;
        } catch (IOException failure) {
            throw new KeySourceException(String.valueOf(failure.getMessage()), failure);
        }
    }
}
