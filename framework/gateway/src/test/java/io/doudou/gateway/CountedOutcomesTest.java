package io.doudou.gateway;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.codec.tree.Json;
import io.doudou.codec.tree.TreeParser;
import io.doudou.http.Handler;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.client.RawNode;
import io.doudou.http.server.RawHttp2;
import io.doudou.testkit.FreePort;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.CountDownLatch;

/** The figures of a gateway say what has happened to each call. */
@Timeout(120)
@Tag("thorough")
class CountedOutcomesTest {

    private static final String LOGIN =
            "Basic "
                    + Base64.getEncoder()
                            .encodeToString("ada:correct horse".getBytes(StandardCharsets.UTF_8));

    @AutoClose private final LocalCluster cluster = new LocalCluster();
    private final int pagesPort = FreePort.find();

    @Test
    void aServiceWithoutNodesIsDownAndItsRequestsHaveTheirRoute() throws Exception {
        var gateway = gateway("/pay=pay");

        for (int i = 0; i < 10; i++) {
            assertThat(cluster.get(gateway, "/pay/cards").statusCode()).isEqualTo(503);
        }

        assertThat(page("prometheus"))
                .contains("target=\"pay\",method=\"pay\",status=\"none\"} 10\n");
        assertThat(vertex("service:pay").at("health").text()).isEqualTo("down");
        assertThat(vertex("service:gateway").at("errors").text()).isEqualTo("10");
        assertThat(page("api/traces?kind=failed"))
                .contains("GET /pay/*")
                .doesNotContain("no route");
    }

    @Test
    void aFixedAddressIsAnOutsideApiThatTheGatewayCalls() throws Exception {
        var site = site(_ -> Response.noContent());
        var gateway = gateway("/py=" + site.address());

        cluster.get(gateway, "/py/items", "X-Request-ID", "r-1");

        assertThat(api("map").at("vertices").elements())
                .extracting(each -> each.at("kind").text() + " " + each.at("name").text())
                .containsExactlyInAnyOrder(
                        "clients Clients",
                        "gateway gateway",
                        "service own",
                        "outside " + URI.create(site.address()).getAuthority());
        assertThat(page("api/trace?id=r-1")).contains("GET /py/*").doesNotContain("registry");
    }

    @Test
    void aClientThatLeavesIsNoErrorOfTheServer() throws Exception {
        var arrived = new CountDownLatch(1);
        var site =
                site(_ -> {
                    arrived.countDown();
                    new CountDownLatch(1).await();
                    return Response.noContent();
                });
        var gateway = gateway("/py=" + site.address());

        try (var client = new Socket("127.0.0.1", URI.create(gateway.address()).getPort())) {
            client.getOutputStream()
                    .write(
                            "GET /py/items HTTP/1.1\r\nHost: a\r\n\r\n"
                                    .getBytes(StandardCharsets.UTF_8));
            arrived.await();
        }

        eventually(() -> page("prometheus").matches("(?s).*response_status.status=\"(499|504).*"));
        assertThat(page("prometheus"))
                .contains("response_status{status=\"499\"} 1\n", "status=\"4xx\"} 1\n");
        assertThat(api("map").at("edges").elements())
                .extracting(each -> each.at("errors").text())
                .containsExactly("0", "0");
        assertThat(api("traces?kind=failed").at("traces").elements()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"false, 13, 500, 1", "true, 13, 500, 1", "true, 5, 404, 0"})
    void aGrpcCallCountsByItsOwnStatus(boolean isLate, String code, int status, String errors)
            throws Exception {
        try (var node = grpcNode(isLate, code);
                var client =
                        new RawHttp2(
                                URI.create(gateway("/=" + node.address()).address()).getPort())) {
            client.post(
                    1, RawHttp2.END_STREAM, "/Greeter/Chat", "content-type", "application/grpc");

            eventually(() -> !api("traces").at("traces").elements().isEmpty());
            assertThat(page("prometheus")).contains("status=\"" + status / 100 + "xx\"} 1\n");
            eventually(() ->
                    page("prometheus").contains("response_status{status=\"" + status + "\"} 1\n"));
            assertThat(api("map").at("edges").elements())
                    .extracting(each -> each.at("errors").text())
                    .containsExactly(errors, errors);
        }
    }

    private static RawNode grpcNode(boolean isLate, String code) throws IOException {
        return new RawNode(connection -> {
            connection.in().readNBytes(RawHttp2.PREFACE.length());
            connection.sendFrame(RawHttp2.SETTINGS, 0, 0, new byte[0]);
            var frame = RawHttp2.Frame.read(connection.in());
            while (frame.type() != RawHttp2.HEADERS) {
                frame = RawHttp2.Frame.read(connection.in());
            }
            if (isLate) {
                connection.sendFrame(
                        RawHttp2.HEADERS,
                        RawHttp2.END_HEADERS,
                        frame.stream(),
                        RawHttp2.literals(":status", "200"));
                connection.sendFrame(RawHttp2.DATA, 0, frame.stream(), new byte[5]);
            }
            var last =
                    isLate
                            ? RawHttp2.literals("grpc-status", code)
                            : RawHttp2.literals(":status", "200", "grpc-status", code);
            connection.sendFrame(
                    RawHttp2.HEADERS,
                    RawHttp2.END_HEADERS | RawHttp2.END_STREAM,
                    frame.stream(),
                    last);
            connection.in().readAllBytes();
        });
    }

    private Application site(Handler handler) {
        return cluster.alone(Map.of())
                .serve(
                        Routes.of("site", getClass())
                                .route(Route.of("Items", "GET", "/items", handler).asPublic()))
                .start();
    }

    /** It has a service of its own, so that its program has two. */
    private Application gateway(String prefix) throws Exception {
        var settings =
                Map.of(
                        "GDD_GATEWAY_PREFIXES",
                        prefix,
                        "GDD_MANAGE_ENABLE",
                        "true",
                        "GDD_MANAGE_PORT",
                        "" + pagesPort,
                        "GDD_MANAGE_USER",
                        "ada",
                        "GDD_MANAGE_PASS",
                        "correct horse");
        var own =
                Routes.of("own", getClass())
                        .route(Route.of("Own", "GET", "/own", _ -> Response.noContent()));
        var gateway = Gateway.on(cluster.alone(settings).serve(own)).start();
        cluster.await(gateway, "/health/ready", 200);
        return gateway;
    }

    private Json vertex(String id) throws Exception {
        return api("map").at("vertices").elements().stream()
                .filter(each -> each.at("id").text().equals(id))
                .findFirst()
                .orElseThrow();
    }

    private Json api(String path) throws Exception {
        return TreeParser.lenient().parse(page("api/" + path));
    }

    private String page(String path) throws Exception {
        return cluster.send(
                        "GET",
                        "http://127.0.0.1:" + pagesPort + "/go-doudou/" + path,
                        "Authorization",
                        LOGIN)
                .body();
    }
}
