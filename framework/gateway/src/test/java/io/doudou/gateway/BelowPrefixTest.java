package io.doudou.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.doudou.app.Application;
import io.doudou.app.Local;
import io.doudou.http.Opened;
import io.doudou.http.client.RawNode;
import io.doudou.http.client.RawNode.ReceivedRequest;
import io.doudou.http.client.RefusingPort;
import io.doudou.http.server.RawClient;
import io.doudou.testkit.LogLines;
import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;

/** What servers of other makes and releases get below a prefix, and what their clients get. */
class BelowPrefixTest {

    private static final String KEY = "0123456789abcdef0123456789abcdef";
    private static final String SWITCHED =
            "HTTP/1.1 101 X\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n\r\n";

    @AutoClose private final Opened opened = new Opened();
    private final LocalCluster cluster = opened.add(new LocalCluster());
    private final BlockingQueue<ReceivedRequest> received = new LinkedBlockingQueue<>();

    private String node(String response) throws IOException {
        return opened.add(RawNode.responding(response, received::add)).address();
    }

    private Application gateway(String prefixes, Map<String, String> more) {
        var settings = new HashMap<>(more);
        settings.put("GDD_GATEWAY_PREFIXES", prefixes);
        return Gateway.on(cluster.alone(settings));
    }

    private RawClient client(Application gateway) throws Exception {
        cluster.await(gateway.start(), "/none", 404);
        return opened.add(new RawClient(URI.create(gateway.address()).getPort()));
    }

    private String receivedHead() throws InterruptedException {
        return String.join("\n", received.take().headerLines());
    }

    @Test
    void aNodeOfAnEarlierReleaseGetsTheMarkThatOpensItOnlyWithTheWordAll() throws Exception {
        var client =
                client(gateway("/a=%s, /b=%<s all".formatted(node(RawNode.ok("1"))), Map.of()));

        client.get("/a/x");
        client.get("/b/x");

        assertThat(received)
                .extracting(it -> it.header("Doudou-Gateway"))
                .containsExactly("public", "prefix");
    }

    @Test
    void verbatimLeavesRedirectsAndTheSlashAlone() throws Exception {
        var node = node("HTTP/1.1 302 X\r\nLocation: /in\r\nContent-Length: 0\r\n\r\n");
        var client = client(gateway("/a=%s, /b=%<s verbatim".formatted(node), Map.of()));

        assertThat(client.get("/a?q=1").header("Location")).isEqualTo("/a/?q=1");
        assertThat(client.get("/a/").header("Location")).isEqualTo("/a/in");
        assertThat(client.post("/a", "text/plain", "x").header("Location")).isEqualTo("/a/in");
        assertThat(client.get("/b").header("Location")).isEqualTo("/in");
    }

    @ParameterizedTest
    @CsvSource({
        "query key, ?a=1&k%65y=KEY&b=2, Referer: http://x/a/?key=KEY, /x?a=1&b=2 ",
        "cookie key, '', Cookie: a=1; key=KEY, Cookie: a=1"
    })
    void aThirdPartyGetsNoKey(String place, String query, String header, String rest)
            throws Exception {
        var client = client(gateway("/a=" + node(RawNode.ok("1")), keyIn(place)));

        assertThat(
                        client.get("/a/x" + query.replace("KEY", KEY), header.replace("KEY", KEY))
                                .status())
                .isEqualTo(200);
        assertThat(receivedHead()).contains(rest).doesNotContain(KEY);
    }

    @ParameterizedTest
    @CsvSource({"0.6.0, none, false", "0.6.0, *, true", "0.5.0, none, true"})
    void withoutALoginAThirdPartyGetsCookiesAndTokensOnlyIfItIsListed(
            String defaults, String listed, boolean isSent) throws Exception {
        var address = node(RawNode.ok("1"));
        var settings = Map.of("GDD_DEFAULTS", defaults, "GDD_LOGIN_FORWARD", listed);
        try (var log = new LogLines("io.doudou.gateway.login")) {
            client(gateway("/a=" + address, settings))
                    .get(
                            "/a/x",
                            "Cookie: doudou-token=one; cart=two",
                            "Authorization: Bearer three");

            var head = receivedHead();
            assertThat(List.of("=one", "=two", " three"))
                    .allMatch(it -> head.contains(it) == isSent);
            assertThat(log.with(address.replace("http://", "") + " "))
                    .hasSize(listed.equals("*") ? 0 : 1);
        }
    }

    @Test
    void aThirdPartyGetsNoTokenAmongSubprotocols() throws Exception {
        var response =
                socket(
                        client(gateway("/a=" + node(SWITCHED), keyIn("bearer"))),
                        "Sec-WebSocket-Protocol: chat, bearer, " + KEY);

        assertThat(receivedHead()).contains("Protocol: chat").doesNotContain(KEY);
        assertThat(response.header("Sec-WebSocket-Protocol")).isEqualTo("bearer");
    }

    @Test
    void aThirdPartyGetsTheCredentialThatAFilterHasSet() throws Exception {
        var gateway =
                gateway("/a=" + node(RawNode.ok("1")), keyIn("bearer"))
                        .filter((request, next) ->
                                next.handle(request.with("Authorization", "Bearer theirs")));

        client(gateway).get("/a/x", "Authorization: Bearer " + KEY);

        assertThat(receivedHead()).contains("Bearer theirs").doesNotContain(KEY, "Filtered");
    }

    @Test
    void aHeaderOfAFilterCannotBeSentInAnotherSpelling() throws Exception {
        var gateway =
                gateway("/a=" + node(RawNode.ok("1")), Map.of())
                        .filter((request, next) ->
                                next.handle(request.with("X-User", "guest").without("X-Admin")))
                        .filter((request, next) ->
                                next.handle(
                                        request.with("shop_id", "7")
                                                .with("new_name", "1")
                                                .without("New-Name")
                                                .without("X_Kept")));

        client(gateway)
                .get(
                        "/a/x",
                        "X-User: guest",
                        "X_User: forged",
                        "x.admin: forged",
                        "Shop-Id: forged",
                        "X-Kept: 2",
                        "X_Other: 3");

        assertThat(receivedHead())
                .contains("X-User: guest", "shop_id: 7", "new_name: 1", "X-Kept: 2", "X_Other: 3")
                .doesNotContain("forged");
    }

    @Test
    void anotherSpellingDoesNotAvoidTheLimitOfALongerPrefix() throws Exception {
        var prefixes =
                "/a=%s, /a/login=%<s/login, /a/other=%s"
                        .formatted(node(RawNode.ok("1")), node(RawNode.ok("2")));
        var client = client(gateway(prefixes, Map.of("GDD_RATE_ROUTES", "* /a/login/*=1/h")));

        assertThat(client.get("/a/login").status()).isEqualTo(200);
        assertThat(client.get("/a/login").status()).isEqualTo(429);
        for (var path : List.of("%6cogin", "LOGIN", "login;x", "login%2Fx", ";/login")) {
            assertThat(client.get("/a/" + path).status()).as(path).isEqualTo(404);
        }
        assertThat(client.get("/a/Logins").text()).isEqualTo("1");
        assertThat(client.get("/a/Other").text()).isEqualTo("1");
    }

    private static Map<String, String> keyIn(String place) {
        return Map.of(
                "GDD_LOGIN_API_KEYS", "shop:" + KEY + ":reader", "GDD_LOGIN_API_KEY_IN", place);
    }

    @ParameterizedTest
    @CsvSource({"origin.forbidden, 101", "other, 403"})
    void aWebSocketLosesItsOriginOnlyForANodeOfAnEarlierRelease(String code, int status)
            throws Exception {
        var refusal =
                RawNode.response(
                        "403 X",
                        "application/problem+json",
                        "{\"status\":403,\"code\":\"" + code + "\",\"detail\":\"No.\"}");
        var node =
                opened.add(
                        new RawNode(connection -> {
                            while (connection.headerLines().contains("Origin: http://x")) {
                                connection.send(refusal);
                            }
                            connection.send(SWITCHED);
                            connection.in().readAllBytes();
                        }));

        assertThat(
                        socket(
                                        client(gateway("/a=" + node.address(), Map.of())),
                                        "Origin: http://x")
                                .status())
                .isEqualTo(status);
    }

    private static RawClient.RawResponse socket(RawClient client, String header)
            throws IOException {
        return client.get("/a/x", "Connection: Upgrade", "Upgrade: websocket", header);
    }

    @Test
    void aStickyPrefixKeepsEachClientOnOneLiveNodeAtEveryGateway() throws Exception {
        var nodes =
                String.join(
                        ",",
                        node(RawNode.ok("1")),
                        node(RawNode.ok("2")),
                        opened.add(new RefusingPort()).address());
        var settings = Map.of("CHAT", nodes, "GDD_HTTP_TRUSTED_PROXIES", "127.0.0.1");
        var one = client(gateway("/a=chat sticky", settings));
        var other = client(gateway("/a=chat sticky", settings));
        var used = new HashSet<String>();

        for (int i = 0; i < 40; i++) {
            var from = "X-Forwarded-For: 192.0.2." + i;
            var node = one.get("/a/x", from).text();
            assertThat(List.of(one.get("/a/y", from).text(), other.get("/a/x", from).text()))
                    .containsOnly(node);
            used.add(node);
        }
        assertThat(used).containsOnly("1", "2");
    }

    @Test
    void aRouteMayHaveAShorterTimeLimit() throws Exception {
        var silent = opened.add(RawNode.silent(new CountDownLatch(1))).address();

        assertThat(
                        client(
                                        gateway(
                                                "/a=" + silent,
                                                Map.of("GDD_GATEWAY_TIMEOUTS", "* /a/*=50ms")))
                                .get("/a/x")
                                .status())
                .isEqualTo(504);
    }

    @Test
    void aRouteMayHaveALongerTimeLimit() throws Exception {
        var late = new CountDownLatch(1);
        var slow =
                opened.add(
                                new RawNode(connection -> {
                                    received.add(connection.request());
                                    late.await();
                                    connection.send(RawNode.ok("1"));
                                }))
                        .address();
        var settings =
                Map.of(
                        "GDD_GATEWAY_PREFIXES",
                        "/a=" + slow,
                        "GDD_GATEWAY_TIMEOUTS",
                        "* /a/*=1h30m",
                        "GDD_HTTP_LOOPS",
                        "1",
                        "GDD_STOP_DELAY",
                        "0s",
                        "GDD_REGISTRY",
                        "memory");
        var clock = new ManualTicker();
        var gateway = opened.add(Gateway.on(Local.application(Local.settings(settings), clock)));
        var idle = client(gateway);
        var client =
                opened.add(new RawClient(URI.create(gateway.address()).getPort()))
                        .send("POST /a/x HTTP/1.1\r\nHost: x\r\nContent-Length: 0\r\n\r\n");
        assertThat(received.take().header("X-Request-Timeout")).isEqualTo("5399900");

        clock.advance(Duration.ofHours(1));
        // The gateway has checked all time limits when it ends the idle connection.
        assertThat(idle.isClosedWith408()).isTrue();
        late.countDown();

        assertThat(client.readResponse().status()).isEqualTo(200);
    }

    @Test
    void aLimitForAMissingRouteIsReported() throws Exception {
        try (var log = new LogLines("io.doudou.gateway.routing.GatewayRoutes")) {
            client(
                    gateway(
                            "/pay=" + node(""),
                            Map.of(
                                    "GDD_RATE_ROUTES",
                                    "* /pay/*=1/s, GET /docs=1/s, * /pya/*=1/s",
                                    "GDD_GATEWAY_TIMEOUTS",
                                    "GET /late=1s")));

            log.await("\"* /pya/*\" in GDD_RATE_ROUTES limits nothing");
            log.await("\"GET /late\" in GDD_GATEWAY_TIMEOUTS limits nothing");
            assertThat(log.with("such as [* /pay/*]")).hasSize(2);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "GDD_RATE_ROUTES, /loan=1/s",
        "GDD_RATE_ROUTES, post /loan=1/s",
        "GDD_GATEWAY_TIMEOUTS, GET /a=5",
        "GDD_GATEWAY_TIMEOUTS, GET /a=0s",
        "GDD_GATEWAY_TIMEOUTS, 'GET /a=1s,GET /a=2s'",
        "GDD_GATEWAY_VERSIONS, chat=2.0 10%"
    })
    void aSettingThatCannotWorkStopsTheStart(String key, String value) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> gateway("/a=chat sticky", Map.of(key, value)).start())
                .withMessageStartingWith(key);
    }
}
