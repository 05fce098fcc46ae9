package io.doudou.outgoing;

import io.doudou.option.Settings;

import java.net.InetAddress;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Recognizes the certificate of a node of the system. Registries list nodes by IP addresses, which
 * a company's certificates do not name.
 *
 * @param names DNS names; a {@code *} stands for one label
 * @param authorities only those of {@code GDD_CLIENT_TRUST}
 */
record SystemCertificates(List<String> names, TrustedCertificates authorities) {

    /** The kind of an alternative name (RFC 5280, 4.2.1.6). */
    private static final int DNS = 2;

    /** Empty unless the settings have both names and authorities. */
    static Optional<SystemCertificates> of(Settings settings) {
        var names =
                Stream.of(settings.get(OutgoingOptions.TLS_NAMES).split("[,\\s]+"))
                        .filter(it -> !it.isEmpty())
                        .toList();
        return names.isEmpty() || settings.get(OutgoingOptions.TRUST).isBlank()
                ? Optional.empty()
                : Optional.of(
                        new SystemCertificates(
                                names,
                                new TrustedCertificates(settings, OutgoingOptions.TRUST, false)));
    }

    /**
     * Whether a host is an IP address, and its certificate has one of the names.
     *
     * @throws CertificateException if so, but it comes from another authority
     */
    boolean accepts(String host, X509Certificate[] chain, String type) throws CertificateException {
        if (!isAddress(host) || !hasName(chain[0])) {
            return false;
        }
        authorities.current().checkServerTrusted(chain, type);
        return true;
    }

    private static boolean isAddress(String host) {
        try {
            var _ = InetAddress.ofLiteral(host);
            return true;
        } catch (IllegalArgumentException name) {
            return false;
        }
    }

    private boolean hasName(X509Certificate certificate) throws CertificateException {
        var alternatives = certificate.getSubjectAlternativeNames();
        return alternatives != null
                && alternatives.stream()
                        .filter(it -> it.get(0).equals(DNS))
                        .map(it -> String.valueOf(it.get(1)))
                        .anyMatch(own ->
                                names.stream().anyMatch(it -> covers(it, own) || covers(own, it)));
    }

    private static boolean covers(String pattern, String name) {
        return pattern.equalsIgnoreCase(name)
                || (name.contains(".")
                        && pattern.equalsIgnoreCase("*" + name.substring(name.indexOf('.'))));
    }
}
