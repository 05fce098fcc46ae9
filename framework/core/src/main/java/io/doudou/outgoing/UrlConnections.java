package io.doudou.outgoing;

import io.doudou.option.Option;
import io.doudou.option.Settings;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URL;
import java.net.URLConnection;
import java.util.Optional;
import java.util.function.Supplier;

import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;

/** Opens the JDK's HTTP connections with the configured trust and forward proxy. Thread-safe. */
public final class UrlConnections {

    /** The settings for a health check, which is created before it knows its application. */
    public static final ScopedValue<Settings> SETTINGS = ScopedValue.newInstance();

    private final ProxyChoice proxies;
    private final Supplier<SSLSocketFactory> tls;

    private UrlConnections(Settings settings, Supplier<SSLSocketFactory> tls) {
        this.proxies = new ProxyChoice(settings);
        this.tls = tls;
    }

    /** For servers that have a trust setting of their own. */
    public static UrlConnections of(Settings settings, Option<String> trust) {
        var sockets = new TlsContexts(settings).forHttp(trust).getSocketFactory();
        return new UrlConnections(settings, () -> sockets);
    }

    /** For any server. Reads the trusted certificates for each connection. */
    public static UrlConnections of(Settings settings) {
        return new UrlConnections(
                settings,
                () ->
                        new TlsContexts(settings)
                                .shared()
                                .map(SSLContext::getSocketFactory)
                                .orElseGet(HttpsURLConnection::getDefaultSSLSocketFactory));
    }

    /** The proxy that {@code GDD_CLIENT_PROXY} names for an address. */
    public Optional<ForwardProxy> proxy(URL url) {
        return proxies.isLeftToSystem()
                ? Optional.empty()
                : proxies.of(url.getHost().replaceAll("[\\[\\]]", ""));
    }

    /** A connection that goes through the forward proxy, if one applies. */
    public HttpURLConnection open(URL url) throws IOException {
        if (proxies.isLeftToSystem()) {
            return openAsSystem(url);
        }
        var proxy = proxy(url);
        return proxy.isPresent()
                ? openThrough(proxy.get(), url)
                : secured(url.openConnection(Proxy.NO_PROXY), tls);
    }

    /** A connection for which only Java's system properties name a proxy. */
    public HttpURLConnection openAsSystem(URL url) throws IOException {
        return secured(url.openConnection(), tls);
    }

    private HttpURLConnection openThrough(ForwardProxy proxy, URL url) throws IOException {
        var hasLogin = !proxy.authorization().isEmpty();
        if (hasLogin && url.getProtocol().equals("https")) {
            return secured(
                    url.openConnection(Proxy.NO_PROXY), () -> new ProxyTunnels(proxy, tls.get()));
        }
        var at = InetSocketAddress.createUnresolved(proxy.host(), proxy.port());
        var connection = secured(url.openConnection(new Proxy(Proxy.Type.HTTP, at)), tls);
        if (hasLogin) {
            connection.setRequestProperty("Proxy-Authorization", proxy.authorization());
        }
        return connection;
    }

    private static HttpURLConnection secured(
            URLConnection connection, Supplier<SSLSocketFactory> sockets) {
        if (connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(sockets.get());
        }
        return (HttpURLConnection) connection;
    }
}
