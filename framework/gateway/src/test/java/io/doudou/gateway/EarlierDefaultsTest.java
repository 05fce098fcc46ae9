package io.doudou.gateway;

import static io.doudou.http.Codecs.TEXT;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.app.Application;
import io.doudou.app.Procedures;
import io.doudou.call.CallScope;
import io.doudou.fault.Fault;
import io.doudou.http.Body;
import io.doudou.http.CheckedFilter;
import io.doudou.http.Filter;
import io.doudou.http.Opened;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.client.RawNode;
import io.doudou.http.server.RawClient;
import io.doudou.stream.Source;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.zip.GZIPOutputStream;

/** What was right before 0.3.0 stays so until a project raises its defaults. */
class EarlierDefaultsTest {

    private static final String RAISED = "GDD_DEFAULTS=0.3.0";
    private static final String METRICS = "/go-doudou/prometheus";

    @AutoClose private final Opened opened = new Opened();
    private final LocalCluster cluster = opened.add(new LocalCluster());
    private final LogLines log = opened.add(new LogLines("io.doudou.gateway"));
    private volatile Filter filter = (request, next) -> next.handle(request);

    @ParameterizedTest
    @CsvSource({"grpc, POST /notes.Notes/Report", "ws, GET /report"})
    void guardsOfWhatWasSentAndOfTheRouteBothHold(String scheme, String sent) throws Exception {
        var gateway = gateway();
        assertThat(log.with("filters run twice")).isNotEmpty();

        for (var guarded : List.of(sent, "POST /report")) {
            filter =
                    (request, next) -> {
                        if (line(request).equals(guarded)) {
                            throw new Fault(403, "staff.only", "Staff only.");
                        }
                        return next.handle(request);
                    };
            assertThatThrownBy(() -> report(scheme, gateway)).hasMessageContaining("Staff only");

            filter =
                    (request, next) ->
                            line(request).equals(guarded)
                                    ? CallScope.current()
                                            .with("tenant", "own")
                                            .call(() -> next.handle(request.with("X-Team", "own")))
                                    : next.handle(request);
            assertThat(report(scheme, gateway)).isEqualTo("{tenant=own} [own]");
        }

        filter =
                (request, next) -> {
                    assertThat(request.headers().all("X-Team")).containsExactly("client");
                    return next.handle(request.without("X-Team"));
                };
        assertThat(report(scheme, gateway)).isEqualTo("{} []");
    }

    @Test
    void theCallAsItWasSentHasItsFormerProtocol() throws Exception {
        var gateway = gateway();
        filter = (request, next) -> next.handle(request.with("X-Team", "" + request.protocol()));

        assertThat(report("grpc", gateway)).endsWith("[OTHER]");
    }

    @Test
    void onlyListedBaggageOfATrustedProxyIsMetadata() throws Exception {
        var listed = "GDD_GATEWAY_PROXY_BAGGAGE=region, tenant";
        var trusted = "GDD_HTTP_TRUSTED_PROXIES=127.0.0.1";
        var sent = "baggage: tenant=west,role=admin";

        assertThat(client(gateway(trusted)).get("/seen", sent).text()).contains("{}");
        assertThat(log.with("GDD_GATEWAY_PROXY_BAGGAGE")).isNotEmpty();
        assertThat(client(gateway(listed)).get("/seen", sent).text()).contains("{}");
        assertThat(client(gateway(listed, trusted)).get("/seen", sent).text())
                .contains("{tenant=west}");
    }

    @Test
    void theUserOfAnUnlistedProxyIsRemovedWithOneWarning() throws Exception {
        var client = client(gateway());
        filter =
                (request, _) ->
                        Response.content("text/plain", "" + request.headers().all("Remote-User"));

        assertThat(client.get("/seen", "Remote-User: a").text()).isEqualTo("[]");
        assertThat(client.get("/seen", "Remote-User: b").text()).isEqualTo("[]");
        assertThat(log.with("Remote-User"))
                .singleElement()
                .asString()
                .contains("GDD_HTTP_TRUSTED_PROXIES");
    }

    @Test
    void aProgramWithoutPublicMethodsStaysClosedAndTheStartSaysHowToOpenIt() throws Exception {
        var closed = program().serve(notes()).start().address();
        var client =
                client(gateway("GDD_GATEWAY_PREFIXES=/shut=%s, /open=%<s all".formatted(closed)));

        assertThat(log.with("below /shut/*, a Doudou program")).hasSize(1);
        assertThat(client.get("/shut/seen").status()).isEqualTo(404);
        assertThat(client.get("/open/seen").status()).isEqualTo(200);
    }

    @Test
    void belowAPrefixLinksStayAndOnlyABrowserIsSentToTheSlash() throws Exception {
        var received = new LinkedBlockingQueue<RawNode.ReceivedRequest>();
        var node =
                opened.add(
                        RawNode.responding(
                                "HTTP/1.1 302 X\r\n"
                                        + "Location: /orders\r\n"
                                        + "Set-Cookie: a=1; Path=/orders\r\n"
                                        + "Content-Length: 0\r\n\r\n",
                                received::add));
        var client = client(gateway("GDD_GATEWAY_PREFIXES=/auth=" + node.address()));

        var response = client.get("/auth?page=2");
        assertThat(response.header("Location")).isEqualTo("/orders");
        assertThat(response.header("Set-Cookie")).isEqualTo("a=1; Path=/orders");
        assertThat(log.with("outside of /auth/*")).hasSize(1);
        assertThat(client.get("/auth", "Accept: text/html,*/*").header("Location"))
                .isEqualTo("/auth/");

        client.get("/auth/x", "Connection: Upgrade", "Upgrade: websocket", "Origin: http://x");
        assertThat(received)
                .hasSize(2)
                .noneMatch(it -> it.headerLines().contains("Origin: http://x"));
    }

    @Test
    void thePublicPortHasMetricsForAScraperThatSendsThePasswordUnasked() throws Exception {
        var login = "Authorization: Basic OmI=";
        var client = client(gateway("GDD_MANAGE_ENABLE=true", "GDD_MANAGE_PASS=b"));

        assertThat(client.get(METRICS, login).text()).contains("# TYPE response_status counter");
        assertThat(
                        List.of(
                                client.get(METRICS),
                                client.get(METRICS, "Authorization: Basic OmM="),
                                client.get(METRICS, login, "Sec-Fetch-Site: same-origin"),
                                client.get("/go-doudou/config.json", login),
                                client(gateway("GDD_MANAGE_ENABLE=true")).get(METRICS, login),
                                client(
                                                gateway(
                                                        "GDD_MANAGE_ENABLE=true",
                                                        "GDD_MANAGE_PASS=b",
                                                        RAISED))
                                        .get(METRICS, login)))
                .extracting(RawClient.RawResponse::status)
                .containsOnly(404);
        assertThat(log.with("set GDD_MANAGE_PORT")).isNotEmpty();
    }

    @Test
    void thoseMetricsNeedTheRoleOfThePages() throws Exception {
        var key = "0123456789abcdef".repeat(2);
        var client =
                client(
                        gateway(
                                "GDD_MANAGE_ENABLE=true",
                                "GDD_MANAGE_ROLE=ops",
                                "GDD_LOGIN_API_KEY_IN=bearer",
                                "GDD_LOGIN_API_KEYS=a:a%s:ops,b:b%<s:reader".formatted(key)));

        assertThat(client.get(METRICS, "Authorization: Bearer a" + key).status()).isEqualTo(200);
        assertThat(client.get(METRICS, "Authorization: Bearer b" + key).status()).isEqualTo(403);
        assertThat(client.get(METRICS).status()).isEqualTo(401);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sized", "chunked", "gzip"})
    void aBodyAboveTheLimitOfTheGatewayPassesUnlessAFilterReadsIt(String form) throws Exception {
        var limit = "GDD_HTTP_BODY_BYTES_MAX=10000";
        var gateway = gateway(limit);
        assertThat(load(gateway, form, 20_000)).isEqualTo("\"20000\"");
        assertThat(load(gateway(limit, RAISED), form, 10_001)).contains("body.too-large");

        filter =
                (request, next) ->
                        next.handle(
                                request.with(
                                        new Body.Bytes(((Body.Bytes) request.body()).content())));
        assertThat(load(gateway, form, 10_000)).isEqualTo("\"10000\"");
        assertThat(load(gateway, form, 10_001)).contains("body.too-large");

        filter =
                (request, next) -> {
                    next.handle(request);
                    return next.handle(request);
                };
        assertThat(load(gateway, form, 10_001)).contains("body.too-large");
    }

    @Test
    void aRateLimitThatIsRepeatedOrCanNeverMatchStopsNoStart() throws Exception {
        var client = client(gateway("GDD_RATE_ROUTES=/loan=1/s, GET /seen=1/h, GET /seen=1/h"));

        log.await("\"/loan\" in GDD_RATE_ROUTES limits nothing");
        assertThat(client.get("/seen").status()).isEqualTo(200);
        assertThat(client.get("/seen").status()).isEqualTo(429);
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "grpc"})
    void aFilterOfAServiceMayShowTheNextOneAnotherPath(String scheme) {
        var warnings = opened.add(new LogLines(CheckedFilter.class));
        var service =
                program()
                        .serve(notes())
                        .filter((it, next) ->
                                next.handle(
                                        new Request(
                                                "PUT",
                                                "/v1" + it.path(),
                                                it.query(),
                                                it.pathVariables(),
                                                it.headers(),
                                                it.body(),
                                                it.remoteAddress(),
                                                it.scheme())))
                        .filter((it, next) -> next.handle(it.with("X-Team", line(it))))
                        .start();

        assertThat(report(scheme, service)).endsWith("[PUT /v1/report]");
        assertThat(warnings.with("verb or path of POST /report")).hasSize(1);
    }

    private Application gateway(String... settings) throws Exception {
        var all = settings(settings);
        all.put("NOTES", program().serve(notes().asPublic()).start().address());
        all.put("GDD_GATEWAY_SERVICES", "notes");
        var gateway =
                Gateway.on(cluster.alone(all))
                        .filter((request, next) -> filter.filter(request, next))
                        .start();
        cluster.await(gateway, "/load", 405);
        return gateway;
    }

    private Application program() {
        return cluster.alone(settings());
    }

    private static Map<String, String> settings(String... lines) {
        var all = new HashMap<>(Map.of("GDD_DEFAULTS", "0.2.0"));
        for (var line : lines) {
            var parts = line.split("=", 2);
            all.put(parts[0], parts[1]);
        }
        return all;
    }

    private RawClient client(Application server) throws IOException {
        return opened.add(new RawClient(URI.create(server.address()).getPort()));
    }

    private String report(String scheme, Application server) {
        var caller = cluster.caller("notes", scheme, server);
        caller.callFilter((attempt, next) -> {
            attempt.header("X-Team", "client");
            next.run();
        });
        try (var values =
                caller.client("notes")
                        .items(Procedures.call("Notes.Report").body("text", TEXT, ""), TEXT)) {
            return values.next();
        }
    }

    private String load(Application gateway, String form, int size) throws IOException {
        var text = "1".repeat(size);
        var client =
                client(gateway)
                        .send(
                                "POST /load HTTP/1.1\r\n"
                                        + "Host: x\r\n"
                                        + "Content-Type: application/json\r\n");
        switch (form) {
            case "sized" -> client.send("Content-Length: " + size + "\r\n\r\n" + text);
            case "chunked" ->
                    client.send(
                            "Transfer-Encoding: chunked\r\n\r\n%x\r\n%s\r\n0\r\n\r\n"
                                    .formatted(size, text));
            default -> {
                var bytes = new ByteArrayOutputStream();
                try (var gzip = new GZIPOutputStream(bytes)) {
                    gzip.write(text.getBytes(UTF_8));
                }
                client.send(
                                "Content-Encoding: gzip\r\nContent-Length: "
                                        + bytes.size()
                                        + "\r\n\r\n")
                        .send(bytes.toByteArray());
            }
        }
        return client.readResponse().text();
    }

    private static Routes notes() {
        return Routes.of("notes", EarlierDefaultsTest.class)
                .route(Route.of("Seen", "GET", "/seen", it -> Response.json(TEXT, seen(it))))
                .route(Procedures.unary("Notes.Load", EarlierDefaultsTest::size))
                .route(
                        Procedures.serverStream(
                                "Notes.Report",
                                it -> Response.items(it, TEXT, Source.of(List.of(seen(it))))));
    }

    private static Response size(Request request) {
        return Response.json(TEXT, "" + ((Body.Bytes) request.body()).content().length);
    }

    private static String seen(Request request) {
        return CallScope.current().metadata() + " " + request.headers().all("X-Team");
    }

    private static String line(Request request) {
        return request.method() + " " + request.path();
    }
}
