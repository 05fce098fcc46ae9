package io.doudou.security;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.option.Settings;
import io.doudou.testkit.Certificate;
import io.doudou.testkit.FreePort;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** Requests to an issuer that is behind a forward proxy, or slow. */
@Tag("thorough")
class IssuerConnectionTest {

    private static final String ADA = "{'sub':'ada','aud':'library'}";
    private static final String LOGIN = "Proxy-Authorization: " + Services.basic("user:pass");

    @AutoClose private final Services services = new Services();
    @AutoClose private final ScriptedIssuer issuer = new ScriptedIssuer();

    @AutoClose
    private final ServerSocket proxy = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());

    private final List<String> requests = new CopyOnWriteArrayList<>();

    IssuerConnectionTest() throws IOException {}

    @Test
    void theStartWarnsOfAWrongKeySetButNotOfALocalIssuerThatStartsLater() {
        var later = "http://127.0.0.1:" + FreePort.find() + "/keys";
        var wrong = issuer.url() + "/misspelt";
        try (var warnings = new Warnings(LoginPages.class)) {
            for (var keys : List.of(later, wrong)) {
                var settings =
                        Settings.none()
                                .with(LoginOptions.ISSUER, issuer.url())
                                .with(LoginOptions.AUDIENCE, "library")
                                .with(LoginOptions.KEY_SET, keys);
                LoginPages.warnIfUnreachable(Issuer.of(settings, Ticker.system()), keys);
            }

            assertThat(warnings.lines())
                    .anyMatch(it -> it.contains(wrong))
                    .noneMatch(it -> it.contains(later));
        }
    }

    @Test
    void discoveryAndKeysGoThroughTheProxy() throws Exception {
        assertThat(who(proxied("user:pass@", Map.of()))).isEqualTo("ada []");

        assertThat(requests)
                .anyMatch(it -> it.startsWith("GET " + issuer.url() + "/keys "))
                .allMatch(it -> it.contains(LOGIN));
    }

    @Test
    void anExceptedHostIsReachedDirectly() throws Exception {
        assertThat(who(proxied("", Map.of("GDD_CLIENT_PROXY_EXCEPT", "127.*"))))
                .isEqualTo("ada []");

        assertThat(requests).isEmpty();
    }

    @Test
    void theTrustOfClientsAppliesUnlessTheIssuerHasItsOwn(@TempDir Path folder) throws Exception {
        var certificate = Certificate.make(folder, "ip:127.0.0.1");
        var tls = new HashMap<String, String>();
        tls.put("GDD_LOGIN_KEY_SET", keysOverTls(certificate));
        tls.put("GDD_CLIENT_TRUST", "" + certificate.certificate());
        tls.put("GDD_DEFAULTS", "0.2.0");
        assertThat(who(proxied("", tls))).as("earlier defaults").contains("issuer.unreachable");

        tls.put("GDD_DEFAULTS", "0.3.0");
        assertThat(who(proxied("", tls))).isEqualTo("ada []");

        tls.put("GDD_LOGIN_TRUST", "" + Certificate.client(folder, "other").certificate());
        assertThat(who(proxied("", tls))).contains("issuer.unreachable");
    }

    @Test
    void tlsIsTunnelledWithTheCredentialsOfTheProxy(@TempDir Path folder) throws Exception {
        var certificate = Certificate.make(folder, "ip:127.0.0.1");
        var keys = keysOverTls(certificate);
        var tls =
                Map.of(
                        "GDD_LOGIN_KEY_SET",
                        keys,
                        "GDD_LOGIN_TRUST",
                        "" + certificate.certificate());

        assertThat(who(proxied("user:pass@", tls))).isEqualTo("ada []");
        assertThat(requests).isNotEmpty().allMatch(it -> it.startsWith("CONNECT 127.0.0.1:"));
        assertThat(requests).allMatch(it -> it.contains(LOGIN));
        assertThat(who(proxied("", tls))).isEqualTo("ada []");
        assertThat(who(proxied("user:pass@", Map.of("GDD_LOGIN_KEY_SET", keys))))
                .as("the certificate is not trusted")
                .contains("issuer.unreachable");
    }

    @Test
    void aFetchIsRepeatedAfterA408() throws Exception {
        issuer.timesOut = true;

        var keys =
                IssuerConnection.of(Services.settings(issuer.url()))
                        .get(issuer.url() + "/keys", Optional.empty());

        assertThat(keys).containsKey("keys");
    }

    @Test
    void anIssuerThatHangsIsGivenUpAfterTheTimeout() throws Exception {
        issuer.gate = new CompletableFuture<>();

        assertThat(who(Map.of("GDD_LOGIN_ISSUER", issuer.url(), "GDD_LOGIN_TIMEOUT", "100ms")))
                .contains("issuer.unreachable");
    }

    private String who(Map<String, String> settings) throws Exception {
        var service = services.application(settings).serve(Who.routes()).start();
        return services.get(service, "/who", "Authorization", "Bearer " + issuer.token("", ADA))
                .body();
    }

    private String keysOverTls(Certificate certificate) throws Exception {
        String keys;
        try (var http = HttpClient.newHttpClient()) {
            var request = HttpRequest.newBuilder(URI.create(issuer.url() + "/keys")).build();
            keys = http.send(request, BodyHandlers.ofString()).body();
        }
        var route =
                Route.of("Keys", "GET", "/keys", _ -> Response.content("application/json", keys));
        var settings =
                Map.of(
                        "GDD_HTTP_TLS_CERTIFICATE", "" + certificate.certificate(),
                        "GDD_HTTP_TLS_KEY", "" + certificate.key());
        var routes = Routes.of("keys", IssuerConnectionTest.class).route(route);
        return services.plain(settings).serve(routes).start().address() + "/keys";
    }

    private Map<String, String> proxied(String login, Map<String, String> more) {
        Thread.ofVirtual().start(this::accept);
        var settings = new HashMap<String, String>();
        settings.put("GDD_LOGIN_ISSUER", issuer.url());
        settings.put("GDD_CLIENT_PROXY", "http://" + login + "127.0.0.1:" + proxy.getLocalPort());
        settings.put("GDD_CLIENT_PROXY_EXCEPT", "none.example");
        settings.putAll(more);
        return settings;
    }

    private void accept() {
        try {
            while (!proxy.isClosed()) {
                var client = proxy.accept();
                Thread.ofVirtual().start(() -> relay(client));
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    /** Relays a connection to the local port that its first request names. */
    private void relay(Socket client) {
        try (client) {
            var head = head(client.getInputStream());
            requests.add(head);
            var port = head.replaceFirst("(?s).*?127\\.0\\.0\\.1:(\\d+).*", "$1");
            try (var server =
                    new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(port))) {
                if (head.startsWith("CONNECT")) {
                    client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(ISO_8859_1));
                } else {
                    var once = head.replaceFirst("\r\n", "\r\nConnection: close\r\n");
                    server.getOutputStream().write(once.getBytes(ISO_8859_1));
                }
                var in = client.getInputStream();
                var out = server.getOutputStream();
                Thread.ofVirtual().start(() -> copy(in, out));
                copy(server.getInputStream(), client.getOutputStream());
            }
        } catch (IOException closed) {
            // The client reports what it misses.
        }
    }

    private static String head(InputStream in) throws IOException {
        var head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            var next = in.read();
            if (next < 0) {
                throw new IOException("closed before a request");
            }
            head.append((char) next);
        }
        return head.toString();
    }

    private static void copy(InputStream in, OutputStream out) {
        try {
            in.transferTo(out);
        } catch (IOException closed) {
            // One side has ended the connection.
        }
    }
}
