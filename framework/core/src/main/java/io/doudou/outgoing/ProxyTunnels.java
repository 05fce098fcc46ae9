package io.doudou.outgoing;

import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;

import javax.net.ssl.SSLSocketFactory;

/**
 * Makes TLS connections through a forward proxy, by {@code CONNECT} with the proxy's credentials.
 * The JDK's clients send those only if a system property allows it for the whole process.
 */
final class ProxyTunnels extends SSLSocketFactory {

    private static final int RESPONSE_BYTES_MAX = 16 << 10;

    private final ForwardProxy proxy;
    private final SSLSocketFactory tls;

    ProxyTunnels(ForwardProxy proxy, SSLSocketFactory tls) {
        this.proxy = proxy;
        this.tls = tls;
    }

    /** {@code HttpsURLConnection} connects this plain socket, and then has TLS layered over it. */
    @Override
    public Socket createSocket() {
        return new Tunnel();
    }

    @Override
    public Socket createSocket(Socket tunnel, String host, int port, boolean autoClose)
            throws IOException {
        return tls.createSocket(tunnel, host, port, autoClose);
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        throw direct();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        throw direct();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort)
            throws IOException {
        throw direct();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort)
            throws IOException {
        throw direct();
    }

    @Override
    public String[] getDefaultCipherSuites() {
        return tls.getDefaultCipherSuites();
    }

    @Override
    public String[] getSupportedCipherSuites() {
        return tls.getSupportedCipherSuites();
    }

    private ConnectException direct() {
        return new ConnectException("connections must go through the proxy " + proxy);
    }

    private final class Tunnel extends Socket {

        Tunnel() {
            super(Proxy.NO_PROXY);
        }

        @Override
        public void connect(SocketAddress target, int timeoutMillis) throws IOException {
            super.connect(new InetSocketAddress(proxy.host(), proxy.port()), timeoutMillis);
            try {
                setSoTimeout(timeoutMillis);
                getOutputStream().write(request((InetSocketAddress) target));
                var status = statusLine(getInputStream());
                if (!status.matches("HTTP/1\\.[01] 2\\d\\d( .*)?")) {
                    throw new ConnectException("the proxy " + proxy + " responds with " + status);
                }
            } catch (IOException failure) {
                close();
                throw failure;
            }
        }

        private byte[] request(InetSocketAddress target) {
            var host = target.getHostString();
            var authority = (host.contains(":") ? "[" + host + "]" : host) + ":" + target.getPort();
            return "CONNECT %1$s HTTP/1.1\r\nHost: %1$s\r\nProxy-Authorization: %2$s\r\n\r\n"
                    .formatted(authority, proxy.authorization())
                    .getBytes(StandardCharsets.US_ASCII);
        }

        /** Reads the proxy's response byte by byte, because TLS follows it. */
        private String statusLine(InputStream in) throws IOException {
            var response = new StringBuilder();
            while (response.indexOf("\r\n\r\n", Math.max(0, response.length() - 4)) < 0) {
                var next = in.read();
                if (next < 0 || response.length() == RESPONSE_BYTES_MAX) {
                    throw new ConnectException("the proxy " + proxy + " opens no tunnel");
                }
                response.append((char) next);
            }
            return response.substring(0, response.indexOf("\r\n"));
        }
    }
}
