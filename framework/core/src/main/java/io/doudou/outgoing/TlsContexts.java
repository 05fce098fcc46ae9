package io.doudou.outgoing;

import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.release.StricterRule;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.GeneralSecurityException;
import java.util.Optional;

import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Creates the TLS contexts of clients from PEM files that settings name. All check the host name.
 */
public final class TlsContexts {

    private static final Logger LOG = System.getLogger(TlsContexts.class.getName());

    private final Settings settings;
    private final KeyManager @Nullable [] keys;

    /** For a client without a certificate. */
    public TlsContexts(Settings settings) {
        this.settings = settings;
        this.keys = null;
    }

    /** For a client that presents a certificate, if one is set. */
    public TlsContexts(Settings settings, Option<String> certificate, Option<String> key) {
        var isUnset = settings.get(certificate).isBlank() && settings.get(key).isBlank();
        this.settings = settings;
        this.keys = isUnset ? null : new KeyManager[] {new ClientKeys(settings, certificate, key)};
    }

    /**
     * Trusts only the certificates in a file; those of the JDK if none is set. {@code
     * GDD_CLIENT_TRUST} has the rules of {@link #trustInServices}.
     */
    public SSLContext trusting(Option<String> file) {
        return file.key().equals(OutgoingOptions.TRUST.key())
                ? context(trustInServices())
                : context(file, false);
    }

    /** For an HTTP server with a trust setting of its own, which takes precedence. */
    public SSLContext forHttp(Option<String> own) {
        return settings.get(own).isBlank() && StricterRule.SHARED_TRUST.binds(settings)
                ? shared().orElseGet(() -> trusting(own))
                : trusting(own);
    }

    /**
     * Trusts {@code GDD_CLIENT_TRUST} and the JDK: a private authority for services must not shut
     * out a public issuer. Empty when there is no such file.
     */
    Optional<SSLContext> shared() {
        try {
            return settings.get(OutgoingOptions.TRUST).isBlank()
                    ? Optional.empty()
                    : Optional.of(context(OutgoingOptions.TRUST, true));
        } catch (IllegalArgumentException unusable) {
            LOG.log(
                    Level.WARNING,
                    "only the certificates of the JDK are trusted; " + unusable.getMessage());
            return Optional.empty();
        }
    }

    /**
     * The check of the certificates of services that a client calls.
     *
     * @throws IllegalArgumentException if {@code GDD_CLIENT_TRUST} is unusable
     */
    public X509ExtendedTrustManager trustInServices() {
        var withJdk = StricterRule.CLIENT_CERTIFICATES.binds(settings);
        return new HostVerifier(
                new TrustedCertificates(settings, OutgoingOptions.TRUST, withJdk),
                SystemCertificates.of(settings));
    }

    /** The certificate that the client presents, if it has one. */
    public Optional<KeyManager> ownCertificate() {
        return keys == null ? Optional.empty() : Optional.of(keys[0]);
    }

    private SSLContext context(Option<String> file, boolean withJdk) {
        return context(
                new HostVerifier(
                        new TrustedCertificates(settings, file, withJdk), Optional.empty()));
    }

    private SSLContext context(X509ExtendedTrustManager trust) {
        try {
            var context = SSLContext.getInstance("TLS");
            context.init(keys, new X509ExtendedTrustManager[] {trust}, null);
            return context;
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this JDK has no TLS", missing);
        }
    }
}
