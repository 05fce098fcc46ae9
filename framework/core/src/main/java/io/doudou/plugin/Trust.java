package io.doudou.plugin;

import io.doudou.api.Spi;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.outgoing.TlsContexts;

import org.jspecify.annotations.Nullable;

import java.security.cert.CertificateException;
import java.util.regex.Pattern;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/** Creates TLS contexts for plugins. */
@Spi
public final class Trust {

    private static final int CAUSES_MAX = 16;

    /** The alerts by which a server refuses a client's certificate (RFC 8446, 6.2). */
    private static final Pattern REFUSAL =
            Pattern.compile("Received fatal alert: (\\w*certificate|unknown_ca)");

    private Trust() {}

    /**
     * Creates a TLS context that verifies servers with the certificates in a file, or with the
     * JDK's trust store if none is set, and checks the host name.
     *
     * @param file the option that names a PEM file
     * @throws IllegalArgumentException when there are no certificates in the file
     */
    public static SSLContext context(Settings settings, Option<String> file) {
        return new TlsContexts(settings).trusting(file);
    }

    /**
     * Creates a TLS context like {@link #context(Settings, Option)} that also presents a client
     * certificate, if one is set, to servers that ask for it. When its files are replaced, new
     * connections use them.
     *
     * @param certificate the option that names a PEM file with the certificate and its chain
     * @param key the option that names a PEM file with the private key, without a password
     * @throws IllegalArgumentException naming the option, when a file is unusable, or when only one
     *     of certificate and key is set
     */
    public static SSLContext context(
            Settings settings,
            Option<String> file,
            Option<String> certificate,
            Option<String> key) {
        return new TlsContexts(settings, certificate, key).trusting(file);
    }

    /**
     * The end of an error message that names the option to correct after a TLS failure, such as
     * {@code "; see GDD_ETCD_TRUST"}. Empty when TLS is not among the causes.
     *
     * @param file the option for the trusted certificates
     * @param certificate the option for the client certificate
     */
    public static String hint(
            @Nullable Throwable failure, Option<String> file, Option<String> certificate) {
        var hint = "";
        var cause = failure;
        for (int depth = 0; cause != null && depth < CAUSES_MAX; depth++) {
            if (cause instanceof CertificateException) {
                return "; see " + file.key();
            }
            if (cause instanceof SSLException) {
                if (REFUSAL.matcher(String.valueOf(cause.getMessage())).find()) {
                    return "; the server requires a client certificate that it trusts: see "
                            + certificate.key();
                }
                hint = "; see %s and %s".formatted(file.key(), certificate.key());
            }
            cause = cause.getCause();
        }
        return hint;
    }
}
