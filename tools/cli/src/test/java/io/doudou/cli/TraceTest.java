package io.doudou.cli;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.fault.Fault;
import io.doudou.fault.Problem;
import io.doudou.http.Call;
import io.doudou.http.Handler;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.option.Settings;
import io.doudou.testkit.Certificate;
import io.doudou.testkit.FreePort;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** {@code doudou trace} and {@code doudou cluster members} against a running cluster. */
@Timeout(300)
@Tag("thorough")
class TraceTest {

    private static final System.Logger LOG = System.getLogger("com.shop");
    private static final int SEED_PORT = FreePort.find();
    private static final String SEED = "127.0.0.1:" + SEED_PORT;

    /** More than the metadata of a member can name. */
    private static final List<String> SERVICES =
            IntStream.range(0, 8).mapToObj(number -> "warehouse" + number).toList();

    private static Application web;
    private static Application stock;

    @TempDir Path folder;

    @BeforeAll
    static void start() {
        stock = node("GDD_MEM_PORT", Integer.toString(SEED_PORT));
        SERVICES.forEach(name -> stock.serve(service(name, _ -> count())));
        stock.start();
        web = node("GDD_MEM_SEED", SEED).serve(service("web", _ -> call())).start();
    }

    private static Application node(String key, String value) {
        var environment =
                Map.of(
                        "GDD_MANAGE_ENABLE",
                        "true",
                        "GDD_MANAGE_PEER_TIMEOUT",
                        "1m",
                        "GDD_MANAGE_TRUST_LOOPBACK",
                        "false",
                        "GDD_REGISTRY",
                        "gossip",
                        "GDD_MEM_BIND",
                        "127.0.0.1",
                        "GDD_CLIENT_RETRIES",
                        "0",
                        key,
                        value);
        return Application.onFreePort(Settings.load(new String[0], environment, Path.of("target")));
    }

    private static Routes service(String name, Handler handler) {
        return Routes.of(name, TraceTest.class)
                .route(Route.of("Get", "GET", "/" + name, handler).producingNothing());
    }

    private static Response call() {
        web.client("warehouse0").none(Call.of("Get", "GET", "/warehouse0"));
        return Response.noContent();
    }

    private static Response count() {
        LOG.log(System.Logger.Level.INFO, "counting \u001b[2J shelves");
        throw new IllegalStateException("no shelf");
    }

    @AfterAll
    static void stop() {
        web.close();
        stock.close();
    }

    private CommandRun doudou(String... words) {
        return CommandRun.of(new ProjectShell(), folder, Map.of(), Ticker.system(), words);
    }

    @Test
    void aFailedRequestIsListedAndPrintedWithItsLogLinesAndCause() throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create(web.address() + "/web"))
                        .header("X-Request-ID", "order-7")
                        .build();
        try (var client = HttpClient.newHttpClient()) {
            eventually(() ->
                    client.send(request, BodyHandlers.discarding()).statusCode() > 499
                            && doudou("trace", "--node", web.address())
                                    .output()
                                    .contains("no shelf"));
        }
        eventually(() ->
                doudou("trace", "order-7", "--node", web.address())
                                .output()
                                .lines()
                                .filter(line -> line.startsWith("|"))
                                .count()
                        == 3);
        var output = doudou("trace", "order-7", "--node", web.address()).output();
        assertThat(output)
                .containsSubsequence(
                        "request order-7",
                        "web: GET /web",
                        "-> warehouse0",
                        "warehouse0: GET /warehouse0  500  failed  <- cause",
                        "INFO counting",
                        "Cause: warehouse0: GET /warehouse0 failed",
                        "no shelf")
                .doesNotContain("\u001b");
    }

    @Test
    void aPortWithoutPagesLeadsToTheConsoleOfDoudouRun() {
        var run = doudou("trace", "--node", web.address() + "/front-door");
        assertThat(run.status()).isEqualTo(1);
        assertThat(run.output()).contains("does not show its traces", "Under doudou run");
    }

    @Test
    void aPrivateCertificateIsTrustedAsClientsDo() throws Exception {
        var own = Certificate.make(folder, "ip:127.0.0.1");
        var tls =
                Map.of(
                        "GDD_MANAGE_ENABLE",
                        "true",
                        "GDD_HTTP_TLS_CERTIFICATE",
                        "" + own.certificate(),
                        "GDD_HTTP_TLS_KEY",
                        "" + own.key());
        try (var node = Application.onFreePort(Settings.load(new String[0], tls, folder)).start()) {
            assertThat(doudou("trace", "--node", node.address()).output())
                    .contains("GDD_CLIENT_TRUST");

            Files.writeString(folder.resolve(".env"), "GDD_CLIENT_TRUST=" + own.certificate());
            assertThat(doudou("trace", "--node", node.address()).status()).isZero();
        }
    }

    @Test
    void anUnknownIdIsExplained() {
        var run = doudou("trace", "nothing", "--node", web.address());
        assertThat(run.status()).isEqualTo(1);
        assertThat(run.output()).contains("No node has a span");
    }

    @Test
    void membersAreListedWithAllTheirServices() {
        assertThat(doudou("cluster", "members", "--seed", SEED).output())
                .contains(String.join(",", SERVICES));
    }

    @Test
    void ofTwoRequestsWithOneIdTheRefusedOneIsExplainedAndTheOtherNamed() throws Exception {
        Handler paging =
                request -> {
                    if (request.query().isEmpty()) {
                        throw Fault.invalid(List.of(new Problem("size", "is required")));
                    }
                    return Response.noContent();
                };
        try (var node = node("GDD_STOP_DELAY", "0s").serve(service("pages", paging)).start();
                var client = HttpClient.newHttpClient()) {
            for (var target : List.of("/pages", "/pages?size=1")) {
                var request = HttpRequest.newBuilder(URI.create(node.address() + target));
                client.send(
                        request.header("X-Request-ID", "twice").build(), BodyHandlers.discarding());
            }

            assertThat(doudou("trace", "twice", "--node", node.address()).output())
                    .containsSubsequence(
                            "GET /pages  400 request.invalid",
                            "Cause: pages: GET /pages was refused",
                            "size is required",
                            "Another trace has this request id",
                            "status 204");
        }
    }
}
