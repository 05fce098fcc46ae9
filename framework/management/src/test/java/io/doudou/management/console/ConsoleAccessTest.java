package io.doudou.management.console;

import static io.doudou.management.console.Nodes.LOGIN;
import static io.doudou.management.console.Nodes.PASSWORD;
import static io.doudou.management.console.Nodes.id;
import static io.doudou.management.console.Nodes.send;
import static io.doudou.management.console.Nodes.service;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.app.Application;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.call.login.ConsoleToken;
import io.doudou.codec.tree.Json;
import io.doudou.fault.Unreachable;
import io.doudou.health.Check;
import io.doudou.management.Management;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Which requests get users' data and may change something, on the new pages and the old ones. */
@Timeout(300)
class ConsoleAccessTest {

    private static final Nodes NODES = new Nodes();

    private static final List<String> PRIVATE =
            List.of(
                    "GET /go-doudou/api/traces",
                    "GET /go-doudou/api/trace?id=1",
                    "GET /go-doudou/api/dead-letters?node=a&queue=b",
                    "GET /go-doudou/api/dead-letters/progress?node=a&queue=b",
                    "PUT /go-doudou/api/dead-letters/replay?node=a&queue=b&all=true",
                    "PUT /go-doudou/api/log-level?service=shop&logger=access.test&level=",
                    "PUT /go-doudou/log-level?logger=access.test&level=",
                    "GET /go-doudou/dead-letters?queue=b",
                    "DELETE /go-doudou/dead-letters?queue=b&all=true",
                    "PUT /go-doudou/queues/adopt?queue=b",
                    "DELETE /go-doudou/queues?queue=b");

    private static final String TOKEN = ConsoleToken.HEADER + ": " + ConsoleToken.ofUser();

    private static Application open;
    private static Application closed;

    @BeforeAll
    static void start() {
        open = failing("GDD_CORS_ORIGINS=*");
        closed = NODES.alone(PASSWORD).serve(service("shop")).start();
    }

    /** A node without a login, whose receiver and health check fail with users' data. */
    private static Application failing(String setting) {
        var node = NODES.alone(setting, "GDD_HTTP_TRUSTED_PROXIES=127.0.0.1");
        node.subscribe(
                "orders",
                _ -> receive(),
                SubscriptionOptions.queue("billing").outage(Duration.ofHours(1)));
        return node.serve(service("shop")).check(Check.ping("db", ConsoleAccessTest::fail)).start();
    }

    private static void fail() {
        throw new IllegalStateException("no row of ada@example.com");
    }

    private static void receive() {
        throw new Unreachable("no mailbox for bob@example.com");
    }

    @AfterAll
    static void stop() {
        NODES.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Host: localhost:6060",
                "Host: [::1]:6060",
                "Host: 127.0.0.1",
                "Sec-Fetch-Site: same-origin",
                "Sec-Fetch-Site: none"
            })
    void withoutALoginThisMachineGetsEverythingWithTheToken(String header) throws Exception {
        for (var line : PRIVATE) {
            assertThat(send(open, line, header, TOKEN).status()).as(line).isIn(200, 404);
        }
        for (var page : List.of("/health", "/go-doudou/api/service?name=shop")) {
            assertThat(send(open, "GET " + page, header, TOKEN).json().compact()).contains("ada@");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "X-Forwarded-For: 203.0.113.9",
                "X-Forwarded-For: 127.0.0.1",
                "X-Forwarded-Host: localhost",
                "X-Forwarded-Proto: https",
                "X-Real-IP: 127.0.0.1",
                "Forwarded: for=203.0.113.9",
                "Via: 1.1 proxy",
                "CF-Connecting-IP: 203.0.113.9",
                "Host: rebound.example:6060",
                "Host: localhost.rebound.example",
                "Host: 127.0.0.1.rebound.example"
            })
    void aProxyOrAnotherNameIsNotThisMachine(String header) throws Exception {
        for (var line : PRIVATE) {
            var refusal = send(open, line, header, TOKEN);
            assertThat(refusal.status()).as(line).isEqualTo(403);
            assertThat(refusal.json().at("detail").text()).contains("GDD_MANAGE_PASS");
        }
        assertThat(
                        send(open, "GET /go-doudou/api/service?name=shop", header, TOKEN)
                                .json()
                                .compact())
                .contains("\"error\":")
                .doesNotContain("ada@");
        assertThat(send(open, "GET /go-doudou/api/map", header, TOKEN).json().has("restricted"))
                .isTrue();
        assertThat(askAsPeer("TRACES", header).at("refused").text()).isEqualTo("NOT_LOCAL");
        assertThat(askAsPeer("SERVICE", header).compact())
                .contains("\"error\":")
                .doesNotContain("ada@");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Accept: */*", "Doudou-Console-Token: ", "Doudou-Console-Token: 00"})
    void loopbackIsNoLogin(String header) throws Exception {
        for (var line : PRIVATE) {
            var refusal = send(open, line, header);
            assertThat(refusal.status()).as(line).isEqualTo(403);
            assertThat(refusal.json().at("detail").text()).contains(ConsoleToken.HEADER);
        }
    }

    @Test
    void aPeerNeedsTheTokenToo() throws Exception {
        assertThat(askAsPeer("TRACES", "Doudou-Console-Token: 00").at("refused").text())
                .isEqualTo("NOT_LOCAL");
        assertThat(askAsPeer("TRACES", "Accept: */*").has("plain")).isTrue();
    }

    @Test
    void theTokenReplacesNoLogin() throws Exception {
        assertThat(send(closed, PRIVATE.getFirst(), TOKEN).status()).isEqualTo(401);
    }

    @Test
    void scriptsOfAnOlderProjectNeedNoToken() throws Exception {
        var older = NODES.alone("GDD_DEFAULTS=0.2.0").serve(service("shop")).start();

        for (var line : PRIVATE) {
            assertThat(send(older, line).status()).as(line).isIn(200, 404);
        }
    }

    private static Json askAsPeer(String kind, String header) throws IOException {
        var body =
                "{\"plain\":{\"kind\":\"%s\",\"trusted\":true,\"arguments\":{\"service\":\"shop\"}}}";
        var headers = List.of(header, TOKEN, "Content-Type: application/json");
        return send(open, "POST /go-doudou/peer", body.formatted(kind).getBytes(UTF_8), headers)
                .json();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Origin: https://other.example",
                "Origin: http://localhost:1",
                "Origin: null",
                "Sec-Fetch-Site: cross-site",
                "Sec-Fetch-Site: same-site"
            })
    void pagesOfOtherOriginsAreRefusedEvenWithTheLogin(String header) throws Exception {
        for (var node : List.of(open, closed)) {
            for (var line :
                    Stream.concat(PRIVATE.stream(), Stream.of("GET /go-doudou/api/map")).toList()) {
                assertThat(send(node, line, header, LOGIN).json().at("code").text())
                        .as(line)
                        .isEqualTo("console.cross-site");
            }
        }
        assertThat(askAsPeer("TRACES", header).at("code").text()).isEqualTo("console.cross-site");
    }

    @Test
    void aLoginWorksBehindAProxyThatChangesTheHost() throws Exception {
        var response =
                send(
                        closed,
                        "PUT /go-doudou/api/log-level?service=shop&logger=access.test&level=",
                        LOGIN,
                        "X-Forwarded-For: 203.0.113.9",
                        "Origin: https://console.example",
                        "Sec-Fetch-Site: same-origin");
        assertThat(response.json().at("changed")).hasToString("[" + id(closed) + "]");
    }

    @Test
    void theEarlierPagesKeepTheirErrorTextsForAll() throws Exception {
        var older = failing("GDD_DEFAULTS=0.2.0");
        older.broker().publish("orders", Message.of("tea"));
        for (var page : List.of("GET /go-doudou/queues", "GET /health")) {
            eventually(() -> send(older, page).json().compact().contains("bob@"));
            assertThat(send(older, page, "X-Forwarded-For: 203.0.113.9").json().compact())
                    .contains("bob@");
        }
    }

    @Test
    void withTheNewDefaultsOnlyThisMachineReadsTheirErrorTexts() throws Exception {
        var node = NODES.alone("GDD_DEFAULTS=0.4.0").serve(service("shop"));
        node.subscribe(
                "orders",
                _ -> receive(),
                SubscriptionOptions.queue("billing").outage(Duration.ofHours(1)));
        node.start().broker().publish("orders", Message.of("tea"));
        for (var page : List.of("GET /go-doudou/queues", "GET /health")) {
            eventually(() -> send(node, page).json().compact().contains("bob@"));
            assertThat(send(node, page, "X-Forwarded-For: 203.0.113.9").json().compact())
                    .contains("Shown only on this machine")
                    .doesNotContain("bob@");
        }
    }

    @Test
    void earlierDefaultsWarnOnceOfErrorTextsThatLeaveTheMachine() throws Exception {
        var earlier = NODES.alone("GDD_DEFAULTS=0.3.0").serve(service("shop"));
        earlier.check(Check.ping("db", ConsoleAccessTest::fail)).start();
        try (var log = new LogLines(Management.class)) {
            send(earlier, "GET /health");
            assertThat(log.with("has read error texts")).isEmpty();
            for (int i = 0; i < 2; i++) {
                assertThat(send(earlier, "GET /health", "Via: 1.1 proxy").json().compact())
                        .contains("ada@");
            }
            assertThat(log.with("has read error texts")).hasSize(1);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PUT /go-doudou/log-level?logger=access.test&level=",
                "GET /go-doudou/dead-letters?queue=billing"
            })
    void theEarlierPagesRefuseANameThatWasRebound(String line) throws Exception {
        assertThat(send(open, line, "Host: rebound.example", TOKEN).status()).isEqualTo(403);
    }

    @Test
    void aKeyMustBeLongAndNeedsALogin() {
        try (var nodes = new Nodes()) {
            assertThatThrownBy(nodes.alone("GDD_MANAGE_KEY=0123456789abcdef")::start)
                    .hasMessageContaining("have no login");
            assertThatThrownBy(nodes.alone("GDD_MANAGE_KEY=short", "GDD_MANAGE_PASS=a")::start)
                    .hasMessageContaining("at least 16");
        }
    }
}
