package io.doudou.http.server;

import io.doudou.plugin.pem.PemFiles;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2SecurityUtil;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ApplicationProtocolNegotiationHandler;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.security.InvalidKeyException;
import java.security.PrivateKey;
import java.security.interfaces.ECKey;
import java.util.function.Supplier;

/** TLS for the server, from PEM files: TLS 1.2 and 1.3, and HTTP/2 if the client supports it. */
final class Tls {

    private static final Logger LOG = System.getLogger(Tls.class.getName());

    private Tls() {}

    /**
     * The TLS context for connections with this certificate.
     *
     * @param certificate path of a PEM file
     * @param key path of a PEM file
     * @param clientTrust path of a PEM file with the CAs that may issue client certificates; empty:
     *     none is requested
     * @throws Exception when the files cannot be read or do not belong together
     */
    static SslContext context(String certificate, String key, String clientTrust) throws Exception {
        var protocols =
                new ApplicationProtocolConfig(
                        Protocol.ALPN,
                        SelectorFailureBehavior.NO_ADVERTISE,
                        SelectedListenerFailureBehavior.ACCEPT,
                        ApplicationProtocolNames.HTTP_2,
                        ApplicationProtocolNames.HTTP_1_1);
        var privateKey = PemFiles.key(Path.of(key));
        var chain = PemFiles.certificates(Path.of(certificate));
        if (chain.length == 0 || !PemFiles.isKeyPair(privateKey, chain[0].getPublicKey())) {
            throw new InvalidKeyException("the key is not that of the first certificate");
        }
        var builder = SslContextBuilder.forServer(privateKey, chain);
        if (needsJdk(privateKey, clientTrust)) {
            builder.sslProvider(SslProvider.JDK);
        }
        if (!clientTrust.isEmpty()) {
            builder.trustManager(PemFiles.certificates(Path.of(clientTrust)))
                    .clientAuth(ClientAuth.OPTIONAL);
        }
        return builder.protocols("TLSv1.3", "TLSv1.2")
                .ciphers(Http2SecurityUtil.CIPHERS, SupportedCipherSuiteFilter.INSTANCE)
                .applicationProtocolConfig(protocols)
                .build();
    }

    /**
     * Netty prefers OpenSSL if the program has it. That fails each handshake with a rarer kind of
     * key, such as Ed25519, and takes a client with one for anonymous.
     */
    static boolean needsJdk(PrivateKey key, String clientTrust) {
        boolean isCommon =
                key instanceof ECKey curve
                        ? curve.getParams().getOrder().bitLength() <= 384
                        : key.getAlgorithm().equals("RSA");
        return !isCommon || !clientTrust.isEmpty();
    }

    /** Adds the handlers of a connection when the handshake has negotiated its protocol. */
    @SuppressWarnings("FutureReturnValueIgnored") // Closing cannot fail.
    static final class ProtocolNegotiator extends ApplicationProtocolNegotiationHandler {

        private final Supplier<ServerParts> parts;
        private final ServerLoop serverLoop;

        ProtocolNegotiator(Supplier<ServerParts> parts, ServerLoop serverLoop) {
            super(ApplicationProtocolNames.HTTP_1_1);
            this.parts = parts;
            this.serverLoop = serverLoop;
        }

        @Override
        protected void configurePipeline(ChannelHandlerContext context, String protocol) {
            try {
                serve(context.channel(), protocol);
            } catch (RuntimeException defect) {
                LOG.log(Level.ERROR, "cannot serve a connection over " + protocol, defect);
                context.close();
            }
        }

        private void serve(Channel channel, String protocol) {
            if (protocol.equals(ApplicationProtocolNames.HTTP_2)) {
                Http2Lifecycle.install(parts, serverLoop, channel);
            } else {
                channel.pipeline().addLast(new Http1Connection(parts, serverLoop, channel));
            }
        }

        @Override
        protected void handshakeFailure(ChannelHandlerContext context, Throwable cause) {
            exceptionCaught(context, cause);
        }

        /**
         * Only the network and the handshake can fail here, which scanners and many health checks
         * cause, so it is logged at level debug.
         */
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            LOG.log(
                    Level.DEBUG,
                    "no TLS connection with " + context.channel().remoteAddress(),
                    cause);
            context.close();
        }
    }
}
