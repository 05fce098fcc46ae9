package io.doudou.http.socket;

import io.doudou.outgoing.ForwardProxy;

import org.jspecify.annotations.Nullable;

import java.net.URI;

/**
 * The address of a node, parsed from the text in a registry or a setting.
 *
 * @param secure whether to use TLS
 * @param root the root path of its routes, without a slash at the end; often empty
 * @param isHttp2 whether HTTP/2 is required; without TLS it is used from the first byte
 * @param proxy the proxy on the way to the node; null: none
 */
public record NodeAddress(
        boolean secure,
        String host,
        int port,
        String root,
        boolean isHttp2,
        @Nullable ForwardProxy proxy) {

    NodeAddress(boolean secure, String host, int port, String root) {
        this(secure, host, port, root, false, null);
    }

    /**
     * Reads {@code http://host:port/root}, {@code https://host} or {@code host:port}.
     *
     * @throws IllegalArgumentException when the text has none of these forms
     */
    public static NodeAddress parse(String text) {
        var uri = uri(text.contains("://") ? text : "http://" + text, text);
        var secure = "https".equalsIgnoreCase(uri.getScheme());
        var known = secure || "http".equalsIgnoreCase(uri.getScheme());
        if (!known || uri.getHost() == null) {
            throw wrong(text);
        }
        var path = uri.getRawPath() == null ? "" : uri.getRawPath();
        var port = uri.getPort() > 0 ? uri.getPort() : secure ? 443 : 80;
        return new NodeAddress(secure, withoutBrackets(uri.getHost()), port, withoutSlash(path));
    }

    /** The {@code Host} header: {@code 10.0.0.5:6060}, without the scheme's default port. */
    public String authority() {
        return port == (secure ? 443 : 80) ? urlHost() : urlHost() + ":" + port;
    }

    /** The same node, reached through a proxy. */
    public NodeAddress through(ForwardProxy other) {
        return new NodeAddress(secure, host, port, root, isHttp2, other);
    }

    /** The target of the TCP connection: the proxy, if there is one. */
    String dialledHost() {
        return proxy == null ? host : proxy.host();
    }

    /** The target of the TCP connection: the proxy, if there is one. */
    int dialledPort() {
        return proxy == null ? port : proxy.port();
    }

    /** The address for the proxy's {@code CONNECT}: always with a port. */
    String connectTarget() {
        return urlHost() + ":" + port;
    }

    /** Whether requests go to the proxy in absolute form, instead of through a tunnel. */
    boolean usesAbsoluteForm() {
        return proxy != null && !secure && !isHttp2;
    }

    /** The same node without the root path of its routes. */
    public NodeAddress atRoot() {
        return new NodeAddress(secure, host, port, "", isHttp2, proxy);
    }

    /** The same node, used only with HTTP/2. */
    public NodeAddress inHttp2() {
        return new NodeAddress(secure, host, port, root, true, proxy);
    }

    @Override
    public String toString() {
        return (secure ? "https://" : "http://") + urlHost() + ":" + port + root;
    }

    /** The host as written in a URL: IPv6 in brackets. */
    String urlHost() {
        return host.contains(":") ? "[" + host + "]" : host;
    }

    private static URI uri(String withScheme, String text) {
        try {
            return URI.create(withScheme);
        } catch (IllegalArgumentException notUri) {
            throw wrong(text);
        }
    }

    private static IllegalArgumentException wrong(String text) {
        return new IllegalArgumentException(
                "the address \"" + text + "\" must look like http://host:port/path or host:port");
    }

    private static String withoutBrackets(String host) {
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }

    private static String withoutSlash(String path) {
        return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
    }
}
