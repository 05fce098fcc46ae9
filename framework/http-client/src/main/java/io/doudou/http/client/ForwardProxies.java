package io.doudou.http.client;

import io.doudou.http.socket.NodeAddress;
import io.doudou.option.Settings;
import io.doudou.outgoing.ForwardProxy;
import io.doudou.outgoing.ProxyChoice;

import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.util.Optional;

/**
 * Chooses the forward proxy for a node: that of {@code GDD_CLIENT_PROXY}, else that of Java's
 * system properties. Thread-safe.
 */
final class ForwardProxies {

    private final ProxyChoice choice;

    ForwardProxies(Settings settings) {
        this.choice = new ProxyChoice(settings);
    }

    /** Returns the address with its forward proxy, if one applies. */
    NodeAddress withProxy(NodeAddress node) {
        return proxy(node).map(node::through).orElse(node);
    }

    private Optional<ForwardProxy> proxy(NodeAddress node) {
        return choice.isLeftToSystem() ? ofSystemProperties(node) : choice.of(node.host());
    }

    /** The proxy that {@code java.net.http.HttpClient} would use, too; SOCKS is not supported. */
    private static Optional<ForwardProxy> ofSystemProperties(NodeAddress node) {
        var selector = ProxySelector.getDefault();
        if (selector == null) {
            return Optional.empty();
        }
        var scheme = node.secure() ? "https://" : "http://";
        return selector.select(URI.create(scheme + node.authority() + "/")).stream()
                .findFirst()
                .filter(proxy -> proxy.type() == Proxy.Type.HTTP)
                .map(proxy -> (InetSocketAddress) proxy.address())
                .map(at -> new ForwardProxy(at.getHostString(), at.getPort(), ""));
    }
}
