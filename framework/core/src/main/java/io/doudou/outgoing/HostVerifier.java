package io.doudou.outgoing;

import org.jspecify.annotations.Nullable;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Verifies that a certificate matches the host name (RFC 9110, 4.3.4), even if the library that
 * makes the connection does not ask for it. Thread-safe.
 */
final class HostVerifier extends X509ExtendedTrustManager {

    private static final String HTTPS = "HTTPS";

    private final TrustedCertificates trust;
    private final Optional<SystemCertificates> system;

    HostVerifier(TrustedCertificates trust, Optional<SystemCertificates> system) {
        this.trust = trust;
        this.system = system;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        if (socket instanceof SSLSocket encrypted) {
            if (isOfSystem(encrypted.getHandshakeSession(), chain, type)) {
                return;
            }
            encrypted.setSSLParameters(verifying(encrypted.getSSLParameters()));
        }
        trust.current().checkServerTrusted(chain, type, socket);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        if (!isOfSystem(engine.getHandshakeSession(), chain, type)) {
            engine.setSSLParameters(verifying(engine.getSSLParameters()));
            trust.current().checkServerTrusted(chain, type, engine);
        }
    }

    private boolean isOfSystem(@Nullable SSLSession session, X509Certificate[] chain, String type)
            throws CertificateException {
        return system.isPresent()
                && session != null
                && system.get().accepts(String.valueOf(session.getPeerHost()), chain, type);
    }

    private static SSLParameters verifying(SSLParameters parameters) {
        parameters.setEndpointIdentificationAlgorithm(HTTPS);
        return parameters;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
            throws CertificateException {
        throw new CertificateException("the certificate's host cannot be verified");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        trust.current().checkClientTrusted(chain, type, socket);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        trust.current().checkClientTrusted(chain, type, engine);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
            throws CertificateException {
        trust.current().checkClientTrusted(chain, type);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return trust.current().getAcceptedIssuers();
    }
}
