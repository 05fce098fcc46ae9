package io.doudou.management.console;

import static io.doudou.management.console.Nodes.PASSWORD;
import static io.doudou.management.console.Nodes.column;
import static io.doudou.management.console.Nodes.id;
import static io.doudou.management.console.Nodes.row;
import static io.doudou.management.console.Nodes.send;
import static io.doudou.management.console.Nodes.service;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;

import io.doudou.app.Application;
import io.doudou.call.Caller;
import io.doudou.codec.tree.Json;
import io.doudou.http.Body;
import io.doudou.http.FieldList;
import io.doudou.http.Request;
import io.doudou.management.console.PeerHttp.Received;
import io.doudou.registry.Sighting;
import io.doudou.testkit.Certificate;
import io.doudou.testkit.FreePort;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** What a node does with the addresses in its registry, whatever is there. */
@Timeout(300)
@Tag("thorough")
class PeersTest {

    private static final String KEY = "GDD_MANAGE_KEY=0123456789abcdef";
    private static final String ROLE = "GDD_MANAGE_ROLE=operator";
    private static final List<String> JSON = List.of("Content-Type: application/json");

    @AutoClose private final Nodes nodes = new Nodes();
    private final List<HttpServer> servers = new ArrayList<>();
    @AutoClose private final AutoCloseable stopper = () -> servers.forEach(each -> each.stop(0));

    /** The headers and bodies that the servers of this test have received. */
    private final List<String> received = new CopyOnWriteArrayList<>();

    private interface Responder {
        Received to(byte[] body) throws IOException;
    }

    private String server(Responder responder) throws IOException {
        var server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        var body = exchange.getRequestBody().readAllBytes();
                        received.add(
                                exchange.getRequestHeaders().entrySet() + new String(body, UTF_8));
                        var response = responder.to(body);
                        exchange.sendResponseHeaders(response.status(), 0);
                        exchange.getResponseBody().write(response.body());
                    }
                });
        server.start();
        servers.add(server);
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private String server(int status, String body) throws IOException {
        return server(_ -> new Received(status, body.getBytes(UTF_8)));
    }

    private Application shop(String... settings) {
        return nodes.alone(settings).serve(service("shop")).start();
    }

    private static Received post(Application node, byte[] body) throws IOException {
        return send(node, "POST /go-doudou/peer", body, JSON);
    }

    private static Map<String, String> reasons(Json page) {
        return page.at("missing").elements().stream()
                .collect(
                        Collectors.toMap(
                                node -> node.at("services").elements().getFirst().text(),
                                node -> node.at("reason").text()));
    }

    @Test
    void eachMissingNodeHasItsReason() throws Exception {
        var noRoute = "{\"status\":404,\"code\":\"route.unknown\"}".getBytes(UTF_8);
        var asker =
                new Asker()
                        .listing("shop", shop().address())
                        .listing("locked", shop(PASSWORD).address())
                        .listing("off", shop("GDD_MANAGE_ENABLE=false").address())
                        .listing(
                                "older",
                                server(body -> new Received(body.length == 0 ? 200 : 404, noRoute)))
                        .listing(
                                "spring",
                                server(401, "{\"status\":401,\"error\":\"Unauthorized\"}"))
                        .listing("huge", server(200, " ".repeat(PeerHttp.RESPONSE_BYTES_MAX + 1)))
                        .listing("empty", server(200, "{\"plain\":[]}"))
                        .listing("closed", "http://127.0.0.1:" + FreePort.find())
                        .listing("query", "http://127.0.0.1:1/delete?")
                        .listing(
                                new Sighting(
                                        "go",
                                        "go-1",
                                        "http://127.0.0.1:2",
                                        Sighting.Status.ALIVE,
                                        Map.of(Sighting.RUNTIME, "go1.22")))
                        .listing(
                                new Sighting(
                                        "dead",
                                        "dead-1",
                                        "http://127.0.0.1:3",
                                        Sighting.Status.DEAD,
                                        Map.of()));
        var map = asker.page("map", "");
        assertThat(reasons(map))
                .isEqualTo(
                        Map.of(
                                "locked",
                                "refuses",
                                "off",
                                "off",
                                "older",
                                "older",
                                "spring",
                                "foreign",
                                "huge",
                                "invalid",
                                "empty",
                                "invalid",
                                "closed",
                                "unreachable",
                                "query",
                                "foreign",
                                "go",
                                "foreign",
                                "dead",
                                "dead"));
        assertThat(row(map, "vertices", "name", "shop").at("health").text()).isEqualTo("up");
        assertThat(row(map, "vertices", "name", "dead").at("health").text()).isEqualTo("down");
        assertThat(row(map, "vertices", "name", "go").compact())
                .contains("go1.22", "\"foreign\":true");
    }

    @Test
    void aNodeThatHangsIsNamed() throws Exception {
        try (var silent = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
            var asker =
                    new Asker("GDD_MANAGE_PEER_TIMEOUT=200ms")
                            .listing("frozen", "http://127.0.0.1:" + silent.getLocalPort());
            // On a busy machine the registry may be late too.
            eventually(() -> reasons(asker.page("map", "")).equals(Map.of("frozen", "hangs")));
        }
    }

    @Test
    void aQuestionThatIsCancelledIsNoFailure() {
        var release = new CountDownLatch(1);
        var types = new Class<?>[] {OwnPages.class};
        var hanging =
                (OwnPages)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                types,
                                (_, _, _) -> Json.of(release.await(1, TimeUnit.MINUTES)));
        var question = new Body.Bytes("{\"plain\":{\"kind\":\"MAP\"}}".getBytes(UTF_8));
        var request =
                new Request(
                        "POST", "/", "", Map.of(), new FieldList(), question, "127.0.0.1", "http");
        var settings = new ConsoleSettings("", "", "", "", "", "", true, 0, Duration.ofSeconds(1));
        var console = new Console(new Asker(), settings, hanging, Ticker.system());
        Thread.currentThread().interrupt();
        var response = console.peer(request);
        var isInterrupted = Thread.interrupted();
        release.countDown();
        assertThat(response.status()).isEqualTo(503);
        assertThat(isInterrupted).isTrue();
    }

    @Test
    void onlyKnownMembersOfTheRightTypeAreTakenFromAnAnswer() throws Exception {
        var answer =
                """
                {"plain":{"node":"%s","instance":"i","runtime":{"a":1},"services":[{"name":"odd"}],"content":{
                 "health":"<b>","heapBytes":-1e999,"checks":[{"name":"db","extra":"x"},7],
                 "methods":[{"name":"Get","traffic":{"count":99999999999999999999,"errors":5,"buckets":{"999":1,"x":2}}}]}}}
                """;
        var asker = new Asker().listing("odd", server(200, answer.formatted("n".repeat(9999))));
        var page = asker.page("service", "name=odd");
        assertThat(page.compact())
                .hasSizeLessThan(2000)
                .doesNotContain("extra", "<b>", "999", "runtime");
        assertThat(column(page, "methods", "errors")).containsExactly("0");
    }

    @Test
    void withoutALoginOtherMachinesDoNotGetTheSettingsOfPeers() throws Exception {
        var shop = shop();
        var asker = new Asker().listing("shop", shop.address());
        assertThat(column(asker.page("settings", ""), "nodes", "node")).contains(id(shop));
        assertThat(column(asker.page("203.0.113.9", "settings", ""), "nodes", "node"))
                .doesNotContain(id(shop));
        assertThatThrownBy(() -> asker.page("203.0.113.9", "traces", ""))
                .hasMessageContaining("GDD_MANAGE_PASS");
    }

    @Test
    void nodesAnswerEachOtherWhileThePasswordIsReplaced() throws Exception {
        var before = shop(PASSWORD[0], PASSWORD[1], "GDD_MANAGE_OTHER_PASS=next");
        var after =
                shop(PASSWORD[0], "GDD_MANAGE_PASS=next", "GDD_MANAGE_OTHER_PASS=correct horse");
        var page =
                new Asker(PASSWORD)
                        .listing("before", before.address())
                        .listing("after", after.address())
                        .page("traces", "");
        assertThat(page.at("answered").text()).isEqualTo("3");
        assertThat(Nodes.send(after, "GET /go-doudou/prometheus", Nodes.LOGIN).status())
                .isEqualTo(200);
    }

    @Test
    void aSecondPasswordAloneStopsTheStart() {
        assertThatThrownBy(() -> shop("GDD_MANAGE_OTHER_PASS=next"))
                .hasMessageContaining("GDD_MANAGE_OTHER_PASS is set without GDD_MANAGE_PASS");
    }

    @Test
    void withALoginOnlyNodesWithTheSamePasswordAreBelieved() throws Exception {
        var forged =
                "{\"plain\":{\"node\":\"a\",\"instance\":\"i\",\"services\":[{\"name\":\"a\"}]}}";
        var page =
                new Asker(PASSWORD)
                        .listing("shop", shop(PASSWORD).address())
                        .listing(
                                "other", shop("GDD_MANAGE_USER=ada", "GDD_MANAGE_PASS=x").address())
                        .listing("open", shop().address())
                        .listing("forger", server(200, forged))
                        .listing("echo", server(body -> new Received(200, body)))
                        .page("traces", "route=private-route");
        assertThat(reasons(page))
                .isEqualTo(
                        Map.of(
                                "other", "refuses", "open", "refuses", "forger", "invalid", "echo",
                                "invalid"));
        assertThat(page.at("answered").text()).isEqualTo("2");
        assertThat(String.join("", received).toLowerCase(Locale.ROOT))
                .contains("sealed")
                .doesNotContain("authorization", "horse", "private-route");
    }

    @Test
    void aRelayCanNeitherReadNorRepeatNorRedirectAChange() throws Exception {
        var target = shop(PASSWORD);
        var bystander = shop(PASSWORD);
        var questions = new CopyOnWriteArrayList<byte[]>();
        var responses = new CopyOnWriteArrayList<Received>();
        var relay =
                server(body -> {
                    questions.add(body);
                    responses.add(post(target, body));
                    return responses.getLast();
                });
        var page =
                new Asker(PASSWORD)
                        .listing("shop", relay)
                        .page("log-level", "service=shop&logger=relay.test&level=");
        assertThat(page.at("changed")).hasToString("[" + id(target) + "]");
        assertThat(responses)
                .hasSize(2)
                .allMatch(each -> each.json().members().keySet().equals(Set.of("sealed")));
        assertThat(post(target, questions.getLast()).json().at("refused").text())
                .isEqualTo("STALE");
        assertThat(post(bystander, questions.getLast()).json().at("refused").text())
                .isEqualTo("STALE");

        var earlier = new Asker(PASSWORD).listing("shop", server(_ -> responses.getFirst()));
        assertThat(reasons(earlier.page("map", ""))).containsEntry("shop", "invalid");
    }

    @Test
    void aPasswordCannotBeGuessedQuicklyThroughTheEndpoint() throws Exception {
        var shop = shop(PASSWORD);
        var guess = "{\"sealed\":\"AAAA\"}".getBytes(UTF_8);
        assertThat(post(shop, guess).json().at("refused").text()).isEqualTo("OTHER_KEY");
        eventually(() -> post(shop, guess).status() == 429);
        assertThat(post(shop, "[".repeat(999).getBytes(UTF_8)).status()).isEqualTo(400);
    }

    @Test
    void withARoleNodesNeedTheKey() throws Exception {
        var withKey =
                nodes.alone(ROLE, KEY)
                        .authenticate(_ -> Optional.<Caller>empty())
                        .serve(service("shop"))
                        .start();
        var withPassword =
                nodes.alone(ROLE, PASSWORD[0], PASSWORD[1])
                        .authenticate(_ -> Optional.<Caller>empty())
                        .serve(service("shop"))
                        .start();
        assertThat(send(withKey, "GET /go-doudou/api/map").status()).isEqualTo(401);
        assertThat(
                        reasons(
                                new Asker(ROLE, KEY)
                                        .listing("shop", withKey.address())
                                        .page("traces", "")))
                .isEmpty();
        var keyless =
                List.of(
                        new Asker(ROLE).listing("shop", withKey.address()),
                        new Asker().listing("shop", withPassword.address()),
                        new Asker(PASSWORD).listing("shop", withPassword.address()));
        for (var asker : keyless) {
            assertThat(column(asker.page("traces", ""), "missing", "message"))
                    .singleElement()
                    .asString()
                    .contains("GDD_MANAGE_KEY");
        }
    }

    @Test
    void aNodeWithTlsIsAskedWithTheTrustOfClients(@TempDir Path folder) throws Exception {
        var pair = Certificate.make(folder, "ip:127.0.0.1");
        var shop =
                shop(
                        "GDD_HTTP_TLS_CERTIFICATE=" + pair.certificate(),
                        "GDD_HTTP_TLS_KEY=" + pair.key());
        var trusting = new Asker("GDD_CLIENT_TRUST=" + pair.certificate());
        assertThat(reasons(trusting.listing("shop", shop.address()).page("traces", ""))).isEmpty();
        assertThat(
                        column(
                                new Asker().listing("shop", shop.address()).page("map", ""),
                                "missing",
                                "message"))
                .singleElement()
                .asString()
                .contains("GDD_CLIENT_TRUST");
    }

    @Test
    void pagesAreSoughtWhereThisNodeHasItsOwnIfTheRegistryDoesNotTell() throws Exception {
        var layout =
                new String[] {"GDD_MANAGE_PORT=" + FreePort.find(), "GDD_ROUTE_ROOT_PATH=/api"};
        var shop = shop(layout);
        var map = new Asker(layout).listing("shop", "http://" + id(shop)).page("map", "");
        assertThat(row(map, "vertices", "name", "shop").at("health").text()).isEqualTo("up");
    }
}
