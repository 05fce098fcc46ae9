package io.doudou.security;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.util.Base64URL;

import io.doudou.option.Settings;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * The keys of a service that issues its own tokens. The id of a key is its thumbprint (RFC 7638),
 * so all nodes agree on it. Immutable.
 */
final class SigningKeys {

    /** Tells the operator how to get a key. */
    static final String ADVICE =
            "create one with: openssl genpkey -algorithm RSA | grep -v -e ----- | tr -d '\\n'";

    private static final int BITS_MIN = 2048;

    private final List<RSAKey> keys;

    private SigningKeys(List<RSAKey> keys) {
        this.keys = List.copyOf(keys);
    }

    /**
     * The keys in the settings; empty if the service issues no tokens.
     *
     * @throws IllegalArgumentException naming the option, and no key, when one is unusable
     */
    static Optional<SigningKeys> of(Settings settings) {
        var text =
                settings.get(LoginOptions.SIGNING_KEYS)
                        .replace("-----BEGIN PRIVATE KEY-----", "")
                        .replace("-----END PRIVATE KEY-----", ",");
        var keys = new ArrayList<RSAKey>();
        for (var part : LoginOptions.parts(text)) {
            keys.add(key(part, keys.size() + 1));
        }
        return keys.isEmpty() ? Optional.empty() : Optional.of(new SigningKeys(keys));
    }

    /**
     * Refuses settings that do not fit a service with signing keys.
     *
     * @throws IllegalArgumentException for such settings
     */
    static void check(Settings settings) {
        if (of(settings).isEmpty()) {
            return;
        }
        var keys = LoginOptions.SIGNING_KEYS.key();
        if (settings.get(LoginOptions.ISSUER).isEmpty()) {
            throw new IllegalArgumentException(
                    "%s needs %s, the URL of this service"
                            .formatted(keys, LoginOptions.ISSUER.key()));
        }
        if (settings.get(LoginOptions.BROWSER) || !settings.get(LoginOptions.CLIENT_ID).isEmpty()) {
            throw new IllegalArgumentException(
                    ("%s makes this service its own issuer, which has no login page and no token"
                                    + " endpoint; remove it, or %s and %s")
                            .formatted(
                                    keys,
                                    LoginOptions.BROWSER.key(),
                                    LoginOptions.CLIENT_ID.key()));
        }
    }

    private static RSAKey key(String base64, int number) {
        try {
            var encoded = Base64.getDecoder().decode(base64.replaceAll("\\s", ""));
            var key =
                    KeyFactory.getInstance("RSA").generatePrivate(new PKCS8EncodedKeySpec(encoded));
            if (key instanceof RSAPrivateCrtKey rsa && rsa.getModulus().bitLength() >= BITS_MIN) {
                return described(rsa);
            }
        } catch (GeneralSecurityException | JOSEException | IllegalArgumentException unreadable) {
            // The cause may quote a part of the key.
            throw unusable(number);
        }
        throw unusable(number);
    }

    private static RSAKey described(RSAPrivateCrtKey key) throws JOSEException {
        return new RSAKey.Builder(
                        Base64URL.encode(key.getModulus()),
                        Base64URL.encode(key.getPublicExponent()))
                .privateKey(key)
                .keyUse(KeyUse.SIGNATURE)
                .algorithm(JWSAlgorithm.RS256)
                .keyIDFromThumbprint()
                .build();
    }

    private static IllegalArgumentException unusable(int number) {
        return new IllegalArgumentException(
                "key %s of %s must be a private RSA key of at least %s bits, in PKCS #8; %s"
                        .formatted(number, LoginOptions.SIGNING_KEYS.key(), BITS_MIN, ADVICE));
    }

    /** The key that signs new tokens. */
    RSAKey current() {
        return keys.getFirst();
    }

    /** The public parts of all keys. */
    JWKSet published() {
        return new JWKSet(keys.stream().<JWK>map(RSAKey::toPublicJWK).toList());
    }
}
