package io.doudou.app;

import static io.doudou.http.Codecs.TEXT;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.fault.Unreachable;
import io.doudou.http.Call;
import io.doudou.http.MediaType;
import io.doudou.http.NodeKeys;
import io.doudou.http.Passing;
import io.doudou.http.PausedTicker;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.client.RawNode;
import io.doudou.http.client.RefusingPort;
import io.doudou.stream.Source;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** Calls that leave a company's network through its proxy. */
@Timeout(60)
class ForwardProxyTest {

    private static final String OUTSIDE = "outside.example";
    private static final int CALLS = 50;

    /** A closed port, so that a call without the proxy fails. */
    @AutoClose private static final RefusingPort REFUSING = new RefusingPort();

    private static final String CLOSED = URI.create(REFUSING.address()).getAuthority();

    private final BlockingQueue<RawNode.ReceivedRequest> received = new LinkedBlockingQueue<>();

    /** A proxy that responds itself instead of forwarding. */
    private RawNode respondingProxy() throws IOException {
        return RawNode.responding(RawNode.ok("\"by proxy\""), received::add);
    }

    private static Application caller(String address, Map<String, String> more) {
        var settings = new HashMap<>(more);
        settings.put("OUTSIDESVC", address);
        // While its clock stands still, the client opens no connection to probe the node.
        return Local.application(settings, new PausedTicker());
    }

    private static String name(Application caller) {
        return caller.client("outsidesvc").json(Call.of("GetName", "GET", "/name"), TEXT);
    }

    private static Application caller(String address, RawNode proxy) {
        return caller(address, Map.of("GDD_CLIENT_PROXY", proxy(proxy)));
    }

    private static String proxy(RawNode node) {
        return node.address().replace("http://", "http://ada:s3cret@");
    }

    @Test
    void aPlainCallSendsAnAbsoluteUrlToTheProxy() throws Exception {
        try (var proxy = respondingProxy();
                var caller = caller("http://" + OUTSIDE + "/api", proxy)) {
            assertThat(name(caller)).isEqualTo("by proxy");
            var request = received.take();
            assertThat(request.requestLine())
                    .isEqualTo("GET http://outside.example/api/name HTTP/1.1");
            assertThat(request.header("Host")).isEqualTo(OUTSIDE);
            assertThat(request.header("Proxy-Authorization")).isEqualTo("Basic YWRhOnMzY3JldA==");
        }
    }

    @Test
    void noPlainCallIsLostWhenTheProxyClosesAfterEachResponseWithoutSayingSo() throws Exception {
        try (var proxy = RawNode.respondingOnce(RawNode.ok("\"by proxy\""));
                var caller = caller("http://" + OUTSIDE, proxy)) {
            var client = caller.client("outsidesvc");
            for (int i = 1; i <= CALLS; i++) {
                assertThat(client.json(Call.of("PostName", "POST", "/name"), TEXT))
                        .isEqualTo("by proxy");
                assertThat(proxy.connections()).isEqualTo(i);
            }
        }
    }

    @Test
    void javaProxySystemPropertiesApply() throws Exception {
        try (var proxy = respondingProxy()) {
            var address = URI.create(proxy.address());
            System.setProperty("http.proxyHost", address.getHost());
            System.setProperty("http.proxyPort", "" + address.getPort());
            try (var caller = caller("http://" + OUTSIDE, Map.of());
                    var loopback = caller(REFUSING.address(), Map.of());
                    var without = caller(REFUSING.address(), Map.of("GDD_CLIENT_PROXY", "none"))) {
                assertThat(name(caller)).isEqualTo("by proxy");
                assertThatThrownBy(() -> name(loopback)).isInstanceOf(Unreachable.class);
                assertThatThrownBy(() -> name(without)).isInstanceOf(Unreachable.class);
            } finally {
                System.clearProperty("http.proxyHost");
                System.clearProperty("http.proxyPort");
            }
        }
    }

    @Test
    void hostsOfTheOwnNetworkAreCalledDirectly() throws Exception {
        try (var proxy = respondingProxy();
                var node = RawNode.responding(RawNode.ok("\"direct\""));
                var caller = caller(node.address(), proxy)) {
            assertThat(name(caller)).isEqualTo("direct");
        }
    }

    @Test
    void anHttpsCallIsTunnelledThroughTheProxy(@TempDir Path folder) throws Exception {
        var keys = NodeKeys.make(folder, "dns:" + OUTSIDE);
        var certificate = keys.certificate().toString();

        var route = Route.of("GetName", "GET", "/name", request -> Response.json(TEXT, "secret"));
        var routes = Routes.of("outsidesvc", ForwardProxyTest.class).route(route);
        try (var server = Local.application(keys.serverEnvironment()).serve(routes).start();
                var proxy = tunnelling(URI.create(server.address()).getPort());
                var caller = caller("https://" + OUTSIDE, proxied(proxy, certificate))) {
            assertThat(name(caller)).isEqualTo("secret");
            assertThat(received.take().headerLines())
                    .containsExactly(
                            "CONNECT outside.example:443 HTTP/1.1",
                            "Host: outside.example:443",
                            "Proxy-Authorization: Basic YWRhOnMzY3JldA==");
        }
    }

    @Test
    void aGoMicroCallSendsAnAbsoluteUrlToTheProxy() throws Exception {
        try (var proxy = respondingProxy();
                var caller = caller("mucp://" + CLOSED, alwaysProxied(proxy, ""))) {
            var call = Call.of("GetName", "GET", "/name").procedure("Names.Get", Passing.NAMED);
            assertThat(caller.client("outsidesvc").json(call, TEXT)).isEqualTo("by proxy");
            var request = received.take();
            assertThat(request.requestLine()).isEqualTo("POST http://" + CLOSED + "/ HTTP/1.1");
            assertThat(request.header("Micro-Endpoint")).isEqualTo("Names.Get");
            assertThat(request.header("Proxy-Authorization")).isEqualTo("Basic YWRhOnMzY3JldA==");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"mucp", "mucps"})
    void aStreamInTheProtocolOfGoMicroPassesThroughTheProxy(String scheme) throws Exception {
        var keys = NodeKeys.local();
        var certificate = keys.certificate().toString();
        var served = scheme.equals("mucp") ? Map.<String, String>of() : keys.serverEnvironment();
        var routes =
                Routes.of("outsidesvc", ForwardProxyTest.class)
                        .route(
                                Route.of("GetNames", "GET", "/names", ForwardProxyTest::names)
                                        .procedure("Names.All", Passing.NAMED)
                                        .producing(MediaType.ITEMS));
        try (var server = Local.application(served).serve(routes).start();
                var proxy = tunnelling(URI.create(server.address()).getPort());
                var caller = caller(scheme + "://" + CLOSED, alwaysProxied(proxy, certificate))) {
            var call = Call.of("GetNames", "GET", "/names").procedure("Names.All", Passing.NAMED);
            try (var names = caller.client("outsidesvc").items(call, TEXT)) {
                assertThat(names.next()).isEqualTo("Ada");
                assertThat(names.next()).isEqualTo("Grace");
                assertThat(names.next()).isNull();
            }
            assertThat(received.take().requestLine()).isEqualTo("CONNECT " + CLOSED + " HTTP/1.1");
        }
    }

    @Test
    void aStreamSaysWhyTheProxyRefusesIt() throws Exception {
        var refusal = "HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n";
        try (var proxy = RawNode.responding(refusal);
                var caller = caller("mucp://" + CLOSED, alwaysProxied(proxy, ""))) {
            var call = Call.of("GetNames", "GET", "/names").procedure("Names.All", Passing.NAMED);
            assertThatThrownBy(() -> caller.client("outsidesvc").items(call, TEXT))
                    .isInstanceOf(Unreachable.class)
                    .hasMessageContaining("through the proxy 127.0.0.1:")
                    .hasMessageContaining("403 Forbidden")
                    .hasMessageNotContaining("s3cret");
        }
    }

    private static Response names(Request request) {
        return Response.items(request, TEXT, Source.of(List.of("Ada", "Grace")));
    }

    private static Map<String, String> proxied(RawNode proxy, String trusted) {
        return Map.of("GDD_CLIENT_PROXY", proxy(proxy), "GDD_CLIENT_TRUST", trusted);
    }

    /** Settings that use the proxy even for loopback addresses. */
    private static Map<String, String> alwaysProxied(RawNode proxy, String trusted) {
        var settings = new HashMap<>(proxied(proxy, trusted));
        settings.put("GDD_CLIENT_PROXY_EXCEPT", "none.example");
        return settings;
    }

    /** A proxy for which every name leads to one port of this machine. */
    private RawNode tunnelling(int port) throws IOException {
        return new RawNode(connection -> {
            received.add(connection.request());
            try (var target = new Socket("127.0.0.1", port)) {
                connection.send("HTTP/1.1 200 Connection established\r\n\r\n");
                Thread.ofVirtual().start(() -> pass(connection, target));
                connection.in().transferTo(target.getOutputStream());
            }
        });
    }

    private static void pass(RawNode.RawConnection connection, Socket target) {
        try {
            target.getInputStream().transferTo(connection.out());
        } catch (IOException ended) {
            // One of the two has closed.
        }
    }

    @Test
    void aProxyThatRefusesIsNamedWithItsReason() throws Exception {
        var refusal = "HTTP/1.1 407 Proxy Authentication Required\r\nContent-Length: 0\r\n\r\n";
        try (var proxy = RawNode.responding(refusal);
                var caller = caller("https://" + OUTSIDE, proxy)) {
            assertThatThrownBy(() -> name(caller))
                    .isInstanceOf(Unreachable.class)
                    .hasMessageContaining("through the proxy 127.0.0.1:")
                    .hasMessageContaining("407 Proxy Authentication Required")
                    .hasMessageNotContaining("s3cret");
        }
    }
}
