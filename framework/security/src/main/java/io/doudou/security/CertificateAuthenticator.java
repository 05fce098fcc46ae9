package io.doudou.security;

import io.doudou.call.Caller;
import io.doudou.http.Authenticator;
import io.doudou.http.Request;
import io.doudou.option.Settings;

import org.jspecify.annotations.Nullable;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;

/**
 * Authenticates programs by the certificate of their TLS connection, which the server has checked.
 * Their name is its first URI (such as that of SPIFFE), else its first DNS name, else the common
 * name. A call that a program makes for another caller has no such login. Immutable.
 */
final class CertificateAuthenticator implements Authenticator {

    /** Kinds of alternative names (RFC 5280, 4.2.1.6). */
    private static final int DNS = 2;

    private static final int URI = 6;

    private final Map<String, Set<String>> roles;

    private CertificateAuthenticator(Map<String, Set<String>> roles) {
        this.roles = Map.copyOf(roles);
    }

    /**
     * @throws IllegalArgumentException when an entry is not of the form {@code name=roles}
     */
    static CertificateAuthenticator of(Settings settings) {
        var roles = new HashMap<String, Set<String>>();
        for (var entry : CallerEntries.of(settings, LoginOptions.CERTIFICATES, '=')) {
            var equals = entry.indexOf('=');
            if (equals < 1) {
                throw new IllegalArgumentException(
                        "%s has \"%s\", but must be a list of NAME=ROLES, such as shop.example=reader librarian"
                                .formatted(LoginOptions.CERTIFICATES.key(), entry));
            }
            var names = List.of(entry.substring(equals + 1).strip().split("\\s+"));
            roles.put(entry.substring(0, equals).strip(), Set.copyOf(names));
        }
        return new CertificateAuthenticator(roles);
    }

    @Override
    public Optional<Caller> authenticate(Request request) {
        return request.callerCertificate()
                .map(CertificateAuthenticator::name)
                .filter(name -> !name.isEmpty())
                .map(name -> Caller.named(name).withRoles(roles.getOrDefault(name, Set.of())));
    }

    static String name(X509Certificate certificate) {
        var uri = alternative(certificate, URI);
        if (uri != null) {
            return uri;
        }
        var host = alternative(certificate, DNS);
        return host != null ? host : commonName(certificate);
    }

    private static @Nullable String alternative(X509Certificate certificate, int kind) {
        try {
            var names = certificate.getSubjectAlternativeNames();
            return names == null
                    ? null
                    : names.stream()
                            .filter(name -> name.get(0).equals(kind))
                            .map(name -> String.valueOf(name.get(1)))
                            .findFirst()
                            .orElse(null);
        } catch (CertificateParsingException broken) {
            return null;
        }
    }

    private static String commonName(X509Certificate certificate) {
        try {
            return new LdapName(certificate.getSubjectX500Principal().getName())
                    .getRdns().stream()
                            .filter(part -> part.getType().equalsIgnoreCase("CN"))
                            .map(part -> String.valueOf(part.getValue()))
                            .findFirst()
                            .orElse("");
        } catch (InvalidNameException broken) {
            return "";
        }
    }
}
