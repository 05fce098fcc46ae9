package io.doudou.gateway.forward;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.doudou.http.HttpOptions;
import io.doudou.http.PausedTicker;
import io.doudou.http.client.RawNode;
import io.doudou.http.client.RawNode.ReceivedRequest;
import io.doudou.http.server.RawClient;
import io.doudou.http.server.RawHttp2;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;

/** What a service reads of a request, and a client of the response. */
@Timeout(60)
class ForwardedHeadersTest {

    @AutoClose private final Stage stage = new Stage();
    private final BlockingQueue<ReceivedRequest> received = new LinkedBlockingQueue<>();

    private String node(String response) throws IOException {
        return stage.add(RawNode.responding(response, received::add)).address();
    }

    private String receivedHead() throws InterruptedException {
        return String.join("\n", received.take().headerLines());
    }

    @Test
    void headersThatChooseAMethodACallerOrADeadlineAreNotBelieved() throws Exception {
        var names =
                Stream.of(
                        "Forwarded",
                        "X-Forwarded-For",
                        "X-Forwarded-Host",
                        "X-Forwarded-Proto",
                        "X-Forwarded-Prefix",
                        "X-Forwarded-User",
                        "Remote-User",
                        "Remote-Groups",
                        "X-Remote-User",
                        "X-Auth-Request-Email",
                        "X-WebAuth-User",
                        "X-Real-IP",
                        "X-Original-Host",
                        "X-Original-URL",
                        "X-HTTP-Method-Override",
                        "Micro-Endpoint",
                        "X-Micro-Method",
                        "X-Content-Type",
                        "Doudou-Gateway",
                        "Doudou-Trace",
                        "Timeout",
                        "X-Request-Timeout",
                        "baggage",
                        "Proxy",
                        "Proxy-Authorization",
                        "Keep-Alive",
                        "TE",
                        "Upgrade");
        var lines =
                names.flatMap(name ->
                                Stream.of(name, name.replace('-', '_').toUpperCase(Locale.ROOT)))
                        .map(name -> name + ": forged=1")
                        .toArray(String[]::new);

        stage.client(node(RawNode.ok("1"))).get("/a%2Fb?q=%20+", lines);

        assertThat(receivedHead())
                .startsWith("GET /a%2Fb?q=%20+ HTTP/1.1\nHost: x\n")
                .contains(
                        "X-Forwarded-For: 127.0.0.1",
                        "X-Forwarded-Host: x",
                        "X-Forwarded-Proto: http")
                .doesNotContain("forged");
    }

    @Test
    void aClientCannotShortenTheDeadline() throws Exception {
        stage.client(node(RawNode.ok("1"))).get("/", "X-Request-Timeout: 1");

        assertThat(received.take().header("X-Request-Timeout")).isEqualTo("59900");
    }

    @Test
    void aTrustedProxyNamesTheClientButNoMethod() throws Exception {
        var trusting = Map.of(HttpOptions.TRUSTED_PROXIES.key(), "127.0.0.1");
        var gateway = stage.gateway(trusting, new PausedTicker(), node(RawNode.ok("1"))).start();

        stage.client(gateway)
                .get(
                        "/",
                        "X-Forwarded-For: forged, 203.0.113.7",
                        "X-Forwarded-Proto: https",
                        "X-Forwarded-Host: shop.example",
                        "X-Forwarded-Prefix: /api",
                        "X-Forwarded-User: ann",
                        "Remote-User: ann",
                        "Remote_User: forged",
                        "X_Forwarded_User: forged",
                        "Micro-Endpoint: forged");

        assertThat(receivedHead())
                .contains(
                        "\nHost: shop.example",
                        "X-Forwarded-For: 203.0.113.7",
                        "X-Forwarded-Proto: https",
                        "X-Forwarded-Prefix: /api",
                        "X-Forwarded-User: ann",
                        "Remote-User: ann")
                .doesNotContain("forged");
    }

    @Test
    void theLayoutOfACallersMessagesReachesTheNode() throws Exception {
        stage.client(node(RawNode.ok("1"))).get("/", "Micro-Layout: /shop.Shop/Buy 1");

        assertThat(receivedHead()).contains("Micro-Layout: /shop.Shop/Buy 1");
    }

    @Test
    void connectionRemovesTheClientsHeadersButNotThoseOfTheGateway() throws Exception {
        stage.client(node(RawNode.ok("1")))
                .get(
                        "/",
                        "Connection: X-Hop, X-Forwarded-For, Host",
                        "X-Hop: 1",
                        "Cookie: a=1",
                        "Cookie: b=2",
                        "Authorization: Bearer ann");

        assertThat(receivedHead())
                .contains(
                        "X-Forwarded-For: 127.0.0.1",
                        "\nHost: x",
                        "Cookie: a=1; b=2",
                        "Authorization: Bearer ann")
                .doesNotContain("X-Hop", "Connection");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Content-Type", "Authorization"})
    void aHeaderThatTwoReadersCouldReadDifferentlyIsRefused(String name) throws Exception {
        var response = stage.client(node(RawNode.ok("1"))).get("/", name + ": a", name + ": b");

        assertThat(response.status()).isEqualTo(400);
        assertThat(received).isEmpty();
    }

    @Test
    void theCallFiltersOfTheGatewayAddNoCredentials() throws Exception {
        var gateway = stage.gateway(Map.of(), new PausedTicker(), node(RawNode.ok("1")));
        gateway.application()
                .callFilter((attempt, next) -> {
                    attempt.header("Authorization", "Bearer gateway");
                    next.run();
                });

        stage.client(gateway.start()).get("/");

        assertThat(receivedHead()).doesNotContain("Authorization");
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 302, 401, 404, 500, 503})
    void aResponseStaysAsItIs(int status) throws Exception {
        var headers =
                "Location: /b\r\n"
                        + "Set-Cookie: a=1\r\n"
                        + "Set-Cookie: b=2\r\n"
                        + "Content-Encoding: gzip\r\n"
                        + "Connection: X-Hop\r\n"
                        + "X-Hop: 1\r\n"
                        + "Keep-Alive: timeout=5\r\n"
                        + "Date: then\r\n";
        var client =
                stage.client(
                        node(
                                "HTTP/1.1 "
                                        + status
                                        + " X\r\n"
                                        + headers
                                        + "Content-Length: 7\r\n\r\nno gzip"));

        client.sendGet("/a", "Accept-Encoding: gzip", "Connection: close");

        assertThat(new String(client.in().readAllBytes(), ISO_8859_1))
                .startsWith("HTTP/1.1 " + status)
                .contains(
                        "Location: /b\r\n"
                                + "Set-Cookie: a=1\r\n"
                                + "Set-Cookie: b=2\r\n"
                                + "Content-Encoding: gzip\r\n")
                .containsOnlyOnce("Date:")
                .containsOnlyOnce("Content-Length")
                .doesNotContain("X-Hop", "Keep-Alive")
                .endsWith("\r\n\r\nno gzip");
        assertThat(received).hasSize(1);
    }

    @Test
    void headHasTheLengthOfTheService() throws Exception {
        var client = stage.client(node("HTTP/1.1 200 OK\r\nContent-Length: 5000000000\r\n\r\n"));

        for (int i = 0; i < 2; i++) {
            var response = client.send("HEAD / HTTP/1.1\r\nHost: x\r\n\r\n").readHeaders();

            assertThat(response.header("Content-Length")).isEqualTo("5000000000");
        }
    }

    @Test
    void aRequestThatComesBackIsRefused() throws Exception {
        var port = new CompletableFuture<Integer>();
        var back =
                stage.node(connection -> {
                    try (var again = new RawClient(port.get())) {
                        var response =
                                again.send(
                                                String.join("\r\n", connection.headerLines())
                                                        + "\r\n\r\n")
                                        .readResponse();
                        connection.send(
                                RawNode.response(
                                        response.status() + " X", "text/plain", response.text()));
                    }
                });
        var gateway = stage.gateway(back);
        port.complete(gateway.port());

        var response = stage.client(gateway).get("/");

        assertThat(response.status()).isEqualTo(508);
        assertThat(response.text()).contains("gateway.loop");
    }

    @Test
    void severalTraceStatesAreOneList() throws Exception {
        stage.client(node(RawNode.ok("1")))
                .get(
                        "/",
                        "traceparent: 00-%s-%s-01".formatted("1".repeat(32), "2".repeat(16)),
                        "tracestate: a=1",
                        "tracestate: b=2");

        assertThat(received.take().header("tracestate")).contains("a=1,b=2");
    }

    @Test
    void theDateOfTheServiceStaysBecauseExpiresCountsFromIt() throws Exception {
        var date = "Thu, 01 Jan 2015 00:00:00 GMT";
        var gateway = stage.gateway(node("HTTP/1.1 204 X\r\nDate: " + date + "\r\n\r\n"));
        var http2 = stage.add(new RawHttp2(gateway.port()));
        http2.post(1, RawHttp2.END_STREAM, "/");

        assertThat(stage.client(gateway).get("/").header("Date")).isEqualTo(date);
        assertThat(http2.next(RawHttp2.HEADERS).text()).contains(date).containsOnlyOnce("GMT");
    }
}
