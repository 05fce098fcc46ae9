package io.doudou.security;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.RSAKey;

import io.doudou.api.Api;
import io.doudou.call.Attribution;
import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.call.Tenant;
import io.doudou.http.AccessOptions;
import io.doudou.option.Settings;
import io.doudou.release.StricterRule;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Issues signed tokens (JWT) to a service's own users. Every service with the same {@code
 * GDD_LOGIN_ISSUER} and {@code GDD_LOGIN_AUDIENCE} accepts them. Thread-safe.
 *
 * <pre>{@code
 * var tokens = TokenSigner.of(app.settings());
 * var token = tokens.sign(Caller.named("ada").withRoles("reader"), Duration.ofHours(1));
 * }</pre>
 */
@Api
public final class TokenSigner {

    private static final Duration LIFETIME_MIN = Duration.ofSeconds(1);

    private final String issuer;
    private final List<String> audience;
    private final String tenantClaim;
    private final ClaimsReader reader;
    private final RSAKey key;
    private final Ticker ticker;
    private final boolean isStrict;

    private TokenSigner(Settings settings, RSAKey key, Ticker ticker) {
        this.issuer = settings.get(LoginOptions.ISSUER);
        this.audience = LoginOptions.parts(settings.get(LoginOptions.AUDIENCE));
        this.reader = ClaimsReader.of(settings);
        this.tenantClaim = settings.get(AccessOptions.TENANT_CLAIM).strip();
        this.key = key;
        this.ticker = ticker;
        this.isStrict = StricterRule.CLOSED_TENANTS.binds(settings);
    }

    /**
     * Creates a signer with the first key of {@link LoginOptions#SIGNING_KEYS}.
     *
     * @throws IllegalArgumentException when the key, the issuer or the audience is missing
     */
    public static TokenSigner of(Settings settings) {
        return of(settings, Ticker.system());
    }

    static TokenSigner of(Settings settings, Ticker ticker) {
        var keys = SigningKeys.of(settings).orElseThrow(TokenSigner::missingKey);
        for (var option : List.of(LoginOptions.ISSUER, LoginOptions.AUDIENCE)) {
            if (settings.get(option).isBlank()) {
                throw new IllegalArgumentException("signing tokens needs " + option.key());
            }
        }
        return new TokenSigner(settings, keys.current(), ticker);
    }

    private static IllegalArgumentException missingKey() {
        return new IllegalArgumentException(
                "signing tokens needs a key in %s, the same on all nodes; %s"
                        .formatted(LoginOptions.SIGNING_KEYS.key(), SigningKeys.ADVICE));
    }

    /**
     * Returns a token with the name, roles, tenant and claims of {@code caller}, for {@code
     * Authorization: Bearer}. Its holder can read all of them.
     *
     * @param lifetime how long the token is valid; it cannot be revoked before
     * @throws IllegalArgumentException when the caller is anonymous, when its claims would grant a
     *     role that it does not have, when a claim would be replaced, names another kind of token
     *     or has no form in JSON, or when the lifetime is less than a second
     */
    public String sign(Caller caller, Duration lifetime) {
        if (!caller.isKnown()) {
            throw new IllegalArgumentException("a token needs a caller with a name");
        }
        if (lifetime.compareTo(LIFETIME_MIN) < 0) {
            throw new IllegalArgumentException("a token must be valid for at least a second");
        }
        var claims = claims(caller, lifetime);
        if (!caller.roles().containsAll(reader.roles(claims))) {
            throw new IllegalArgumentException(
                    "one of the claims %s would grant a role that the caller does not have; remove it"
                            .formatted(reader.roleClaims()));
        }
        return signed(claims);
    }

    private Map<String, Object> claims(Caller caller, Duration lifetime) {
        var now = ticker.now();
        var claims = new TreeMap<String, Object>();
        claims.put("iss", issuer);
        claims.put("aud", audience);
        claims.put("sub", caller.name());
        claims.put("roles", caller.roles().stream().sorted().toList());
        claims.put("iat", now.getEpochSecond());
        claims.put("exp", now.plus(lifetime).getEpochSecond());
        claims.put("jti", UUID.randomUUID().toString());
        var own = new HashMap<>(caller.claims());
        var tenant = caller.tenant().orElse(null);
        if (tenant != null) {
            checkReplaced(own.put(requireTenantClaim(), tenant.id()), tenant);
            checkRoles(caller);
        }
        return OwnClaims.merged(own, claims);
    }

    /** The claim of the current login stays on a caller who changes to another tenant. */
    private void checkReplaced(@Nullable Object claim, Tenant tenant) {
        if (claim == null
                || claim.toString().equals(tenant.id())
                || claim.equals(CallScope.current().caller().claims().get(tenantClaim))) {
            return;
        }
        report(
                "the claim %s names another tenant than the caller has: choose the tenant with withTenant, and remove the claim"
                        .formatted(tenantClaim));
    }

    /** The administrator of one tenant would become that of the next. */
    private void checkRoles(Caller caller) {
        if (Attribution.hasMovedRoles(caller)) {
            report(
                    "the token would give the caller's roles in its present tenant to another: name"
                        + " those that it has there, as in withTenant(tenant).withRoles(roles)");
        }
    }

    private void report(String problem) {
        if (isStrict) {
            throw new IllegalArgumentException(problem);
        }
        System.getLogger(TokenSigner.class.getName())
                .log(Level.WARNING, problem + " (an error from doudou.defaults 0.6.0 on)");
    }

    private String requireTenantClaim() {
        if (tenantClaim.isEmpty()) {
            throw new IllegalArgumentException(
                    "the token would lose the caller's tenant: set %s, such as to tenant"
                            .formatted(AccessOptions.TENANT_CLAIM.key()));
        }
        return tenantClaim;
    }

    private String signed(Map<String, Object> claims) {
        var header = header(JOSEObjectType.JWT);
        // Only where needed, because some verifiers accept no type but JWT.
        if (TokenKind.of(header, claims, false) != TokenKind.ACCESS) {
            header = header(new JOSEObjectType("at+jwt"));
        }
        var token = new JWSObject(header, new Payload(claims));
        try {
            token.sign(new RSASSASigner(key));
        } catch (JOSEException failure) {
            throw new IllegalStateException("the token cannot be signed", failure);
        }
        return token.serialize();
    }

    private JWSHeader header(JOSEObjectType type) {
        return new JWSHeader.Builder(JWSAlgorithm.RS256).type(type).keyID(key.getKeyID()).build();
    }
}
