package io.doudou.security;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;

import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.registry.Registry;
import io.doudou.system.ServiceIdentities;
import io.doudou.system.SystemOptions;
import io.doudou.time.Ticker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.interfaces.ECPublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The identities of programs as tokens (JWT) that each signs with a key of its own. A token names
 * the service that it is for, so its receiver cannot use it elsewhere. Thread-safe.
 */
final class SignedIdentities implements ServiceIdentities {

    private static final Logger LOG = System.getLogger(SignedIdentities.class.getName());

    private static final Duration LIFETIME = Duration.ofMinutes(10);

    /** Leaves five minutes for clocks that differ. */
    private static final Duration RENEWAL = Duration.ofMinutes(5);

    private static final int REMEMBERED_MAX = 1000;
    private static final int TOKEN_CHARS_MAX = 2048;

    private final Supplier<Settings> settings;
    private final List<Verifier> verifiers;
    private final Ticker ticker;
    private final Map<String, Issued> issued = new ConcurrentHashMap<>();
    private final Map<String, JWTClaimsSet> verified = new ConcurrentHashMap<>();
    private final Set<String> explained = ConcurrentHashMap.newKeySet();

    private record Verifier(String program, ECDSAVerifier key) {}

    private record Signer(String program, ECDSASigner key) {}

    private record Issued(Optional<String> token, Instant renewAt) {}

    /**
     * @param settings those of the application, to which a test adds the identity later
     * @throws IllegalArgumentException if a key is unusable
     */
    SignedIdentities(Supplier<Settings> settings, Ticker ticker) {
        this.settings = settings;
        this.ticker = ticker;
        this.verifiers =
                SystemOptions.entries(settings.get(), SystemOptions.CALLERS).stream()
                        .map(SignedIdentities::verifier)
                        .toList();
        var _ = signer(settings.get());
    }

    private static Verifier verifier(String entry) {
        try {
            var key =
                    KeyFactory.getInstance("EC")
                            .generatePublic(new X509EncodedKeySpec(keyOf(entry)));
            return new Verifier(programOf(entry), new ECDSAVerifier((ECPublicKey) key));
        } catch (GeneralSecurityException | JOSEException | IllegalArgumentException unreadable) {
            throw unusable(SystemOptions.CALLERS, "public key in X.509");
        }
    }

    private static Optional<Signer> signer(Settings settings) {
        var entry = settings.get(SystemOptions.IDENTITY).strip();
        if (entry.isEmpty()) {
            return Optional.empty();
        }
        try {
            var key =
                    KeyFactory.getInstance("EC")
                            .generatePrivate(new PKCS8EncodedKeySpec(keyOf(entry)));
            return Optional.of(new Signer(programOf(entry), new ECDSASigner(key, Curve.P_256)));
        } catch (GeneralSecurityException | JOSEException | IllegalArgumentException unreadable) {
            throw unusable(SystemOptions.IDENTITY, "private key in PKCS #8");
        }
    }

    private static String programOf(String entry) {
        if (entry.indexOf(':') < 1) {
            throw new IllegalArgumentException("no name");
        }
        return entry.substring(0, entry.indexOf(':'));
    }

    private static byte[] keyOf(String entry) {
        return Base64.getDecoder().decode(entry.substring(entry.indexOf(':') + 1));
    }

    /** Without the cause, which may quote a part of the key. */
    private static IllegalArgumentException unusable(Option<String> option, String form) {
        return new IllegalArgumentException(
                "%s must have the form NAME:KEY, with a %s and Base64, of the curve P-256"
                        .formatted(option.key(), form));
    }

    @Override
    public Optional<String> tokenFor(String service) {
        var known = issued.get(service);
        if (known == null || ticker.now().isAfter(known.renewAt())) {
            known =
                    new Issued(
                            signer(settings.get()).map(it -> sign(it, service)),
                            ticker.now().plus(RENEWAL));
            remember(issued, service, known);
        }
        return known.token();
    }

    private String sign(Signer signer, String service) {
        var claims =
                new JWTClaimsSet.Builder()
                        .issuer(signer.program())
                        .audience(service)
                        .expirationTime(Date.from(ticker.now().plus(LIFETIME)));
        var token = new SignedJWT(new JWSHeader(JWSAlgorithm.ES256), claims.build());
        try {
            token.sign(signer.key());
        } catch (JOSEException failure) {
            throw new IllegalStateException(
                    "cannot sign with " + SystemOptions.IDENTITY.key(), failure);
        }
        return token.serialize();
    }

    @Override
    public Optional<String> signer(String token, Set<String> services) {
        var claims = Optional.ofNullable(verified.get(token)).or(() -> verify(token)).orElse(null);
        if (claims == null) {
            return refused(
                    "no key in "
                            + SystemOptions.CALLERS.key()
                            + " fits; if a method admits that service, deploy this one again");
        }
        var expiry = claims.getExpirationTime();
        if (expiry == null || ticker.now().isAfter(expiry.toInstant())) {
            return refused("its token has expired; compare the clocks of the machines");
        }
        var audience = claims.getAudience().stream().map(Registry::addressKey).toList();
        return services.stream().map(Registry::addressKey).anyMatch(audience::contains)
                ? Optional.of(claims.getIssuer())
                : refused("its token is for a service of another name");
    }

    private Optional<JWTClaimsSet> verify(String text) {
        try {
            var token = SignedJWT.parse(text.length() > TOKEN_CHARS_MAX ? "" : text);
            var claims = token.getJWTClaimsSet();
            for (var verifier : verifiers) {
                if (verifier.program().equals(claims.getIssuer()) && token.verify(verifier.key())) {
                    remember(verified, text, claims);
                    return Optional.of(claims);
                }
            }
            return Optional.empty();
        } catch (ParseException | JOSEException malformed) {
            return Optional.empty();
        }
    }

    private static <T> void remember(Map<String, T> known, String key, T value) {
        if (known.size() >= REMEMBERED_MAX) {
            known.clear();
        }
        known.put(key, value);
    }

    private Optional<String> refused(String reason) {
        LOG.log(
                explained.add(reason) ? Level.WARNING : Level.DEBUG,
                "the identity of a calling service is refused: " + reason);
        return Optional.empty();
    }

    @Override
    public boolean knows(String program) {
        return verifiers.stream().anyMatch(it -> it.program().equals(program));
    }
}
