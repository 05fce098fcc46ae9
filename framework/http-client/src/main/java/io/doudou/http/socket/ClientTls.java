package io.doudou.http.socket;

import io.doudou.http.ClientOptions;
import io.doudou.option.Settings;
import io.doudou.outgoing.TlsContexts;
import io.doudou.release.StricterRule;
import io.netty.handler.codec.http2.Http2SecurityUtil;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;

import javax.net.ssl.SSLSocket;

/**
 * The TLS settings of clients: TLS 1.2 and 1.3, and the certificate of a node must be issued for
 * its host name. Thread-safe.
 */
public final class ClientTls {

    private static final Logger LOG = System.getLogger(ClientTls.class.getName());

    private static final FileTime NEVER = FileTime.fromMillis(0);

    private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

    /** The node's certificate must be for its name (RFC 2818, 3.1). */
    private static final String IDENTIFICATION = "HTTPS";

    private final Settings settings;
    private final String trustedCertificates;
    private final String certificate;
    private final String key;

    // Guarded by this. Built lazily and when a file was replaced, because reading certificates is
    // slow.
    private @Nullable SslContext context;
    private List<FileTime> writtenAt = List.of();

    /**
     * Takes the names of the PEM files from the settings. They are read when needed, but at once if
     * the client has a certificate.
     *
     * @throws IllegalArgumentException if that cannot be used
     */
    public ClientTls(Settings settings) {
        this.trustedCertificates = settings.get(ClientOptions.TRUST);
        this.certificate = settings.get(ClientOptions.OWN_CERTIFICATE);
        this.key = settings.get(ClientOptions.OWN_KEY);
        this.settings = settings;
        if (!certificate.isEmpty()) {
            checkCertificate();
        }
    }

    /** Otherwise the node would be ready, and all its calls would fail. */
    private void checkCertificate() {
        try {
            var _ = new TlsContexts(settings, ClientOptions.OWN_CERTIFICATE, ClientOptions.OWN_KEY);
        } catch (IllegalArgumentException unusable) {
            if (StricterRule.CLIENT_CERTIFICATES.binds(settings)) {
                throw unusable;
            }
            LOG.log(Level.WARNING, "calls over TLS will fail: " + unusable.getMessage());
        }
    }

    /**
     * The TLS context of new connections. Blocks while it reads the files.
     *
     * @throws IOException naming the option, when the certificates cannot be used
     */
    synchronized SslContext context() throws IOException {
        var now = List.of(writtenAt(trustedCertificates), writtenAt(certificate), writtenAt(key));
        var known = context;
        if (known != null && now.equals(writtenAt)) {
            return known;
        }
        writtenAt = now;
        try {
            known = make();
        } catch (IOException unusable) {
            if (known == null) {
                throw unusable;
            }
            LOG.log(
                    Level.WARNING,
                    "the previous trusted certificates stay in use; " + unusable.getMessage());
        }
        context = known;
        return known;
    }

    private static FileTime writtenAt(String file) {
        try {
            return file.isEmpty() ? NEVER : Files.getLastModifiedTime(Path.of(file));
        } catch (IOException unreadable) {
            return NEVER;
        }
    }

    /**
     * Secures a blocking socket for HTTP/1.1, and waits for the end of the handshake.
     *
     * @throws IOException when the handshake fails, or the certificates cannot be used
     */
    SSLSocket secured(Socket connected, NodeAddress address) throws IOException {
        var shared = (JdkSslContext) context();
        var factory = shared.context().getSocketFactory();
        var socket =
                (SSLSocket) factory.createSocket(connected, address.host(), address.port(), true);
        var wanted = socket.getSSLParameters();
        wanted.setProtocols(PROTOCOLS);
        wanted.setCipherSuites(shared.cipherSuites().toArray(String[]::new));
        wanted.setEndpointIdentificationAlgorithm(IDENTIFICATION);
        wanted.setApplicationProtocols(new String[] {ApplicationProtocolNames.HTTP_1_1});
        socket.setSSLParameters(wanted);
        socket.startHandshake();
        return socket;
    }

    private SslContext make() throws IOException {
        var protocols =
                new ApplicationProtocolConfig(
                        Protocol.ALPN,
                        SelectorFailureBehavior.NO_ADVERTISE,
                        SelectedListenerFailureBehavior.ACCEPT,
                        ApplicationProtocolNames.HTTP_2,
                        ApplicationProtocolNames.HTTP_1_1);
        var builder =
                SslContextBuilder.forClient()
                        .sslProvider(SslProvider.JDK)
                        .protocols(PROTOCOLS)
                        .ciphers(Http2SecurityUtil.CIPHERS, SupportedCipherSuiteFilter.INSTANCE)
                        .endpointIdentificationAlgorithm(IDENTIFICATION)
                        .applicationProtocolConfig(protocols);
        try {
            var contexts =
                    new TlsContexts(settings, ClientOptions.OWN_CERTIFICATE, ClientOptions.OWN_KEY);
            contexts.ownCertificate().ifPresent(builder::keyManager);
            return builder.trustManager(contexts.trustInServices()).build();
        } catch (IllegalArgumentException unusable) {
            throw new IOException(unusable.getMessage(), unusable);
        }
    }
}
