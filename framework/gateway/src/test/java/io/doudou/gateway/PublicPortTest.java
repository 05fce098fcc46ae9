package io.doudou.gateway;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.LivePort;
import io.doudou.gateway.routing.GatewayRoutes;
import io.doudou.http.HttpOptions;
import io.doudou.http.MediaType;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.plugin.Trust;
import io.doudou.registry.Registry;
import io.doudou.testkit.Certificate;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** The gateway's own routes on its public port. */
class PublicPortTest {

    private static final List<String> PAGES =
            List.of("/health", "/go-doudou/", "/go-doudou/config.json", "/go-doudou/prometheus");

    @AutoClose private final LocalCluster cluster = new LocalCluster();

    @Test
    void probesNeedNoSettingAndShowNoDetails() throws Exception {
        var gateway = Gateway.on(cluster.alone(Map.of())).start();

        cluster.await(gateway, "/health/ready", 200);
        assertThat(cluster.get(gateway, "/health/live").statusCode()).isEqualTo(200);
        assertThat(cluster.get(gateway, "/health").statusCode()).isEqualTo(404);
    }

    @Test
    void managementPagesWithoutALoginAreNotThere() throws Exception {
        var port = "" + FreePort.find();
        var onOnePort =
                Map.of("GDD_MANAGE_ENABLE", "true", "GDD_PORT", port, "GDD_MANAGE_PORT", port);
        for (var settings : List.of(Map.of("GDD_MANAGE_ENABLE", "true"), onOnePort)) {
            var gateway = Gateway.on(cluster.alone(settings)).start();
            cluster.await(gateway, "/health/ready", 200);

            for (var page : PAGES) {
                assertThat(cluster.get(gateway, page).statusCode()).as(page).isEqualTo(404);
            }
        }
    }

    @Test
    void aLoginDoesNotMoveThemThere() throws Exception {
        for (var enabled : List.of("true", "false")) {
            var settings = Map.of("GDD_MANAGE_ENABLE", enabled, "GDD_MANAGE_PASS", "b");
            var gateway = Gateway.on(cluster.alone(settings)).start();
            cluster.await(gateway, "/health/ready", 200);

            for (var page : PAGES) {
                assertThat(cluster.get(gateway, page).statusCode()).as(page).isEqualTo(404);
            }
        }
    }

    @Test
    void managementPagesThatAreSetToThePublicPortAskForTheLogin() throws Exception {
        var port = "" + FreePort.find();
        var settings =
                Map.of(
                        "GDD_MANAGE_ENABLE",
                        "true",
                        "GDD_MANAGE_USER",
                        "a",
                        "GDD_MANAGE_PASS",
                        "b",
                        "GDD_PORT",
                        port,
                        "GDD_MANAGE_PORT",
                        port);
        var gateway = Gateway.on(cluster.alone(settings)).start();
        cluster.await(gateway, "/health/ready", 200);
        var login = Base64.getEncoder().encodeToString("a:b".getBytes(StandardCharsets.UTF_8));

        for (var page : PAGES) {
            assertThat(cluster.get(gateway, page).statusCode()).as(page).isEqualTo(401);
        }
        assertThat(
                        cluster.get(
                                        gateway,
                                        "/go-doudou/config.json",
                                        "Authorization",
                                        "Basic " + login)
                                .body())
                .contains("GDD_GATEWAY_STATIC");
    }

    @Test
    void underLiveReloadThePagesKeepAPortOfTheirOwn() throws Exception {
        var port = "" + FreePort.find();
        var page = URI.create("http://127.0.0.1:" + port + "/go-doudou/config.json").toURL();
        var settings = Map.of("GDD_MANAGE_ENABLE", "true", "GDD_MANAGE_PORT", port);
        try (var live = new LivePort(() -> {})) {
            for (int version = 1; version <= 2; version++) {
                live.hold();
                live.stop();
                live.run(() -> Gateway.on(cluster.alone(settings)).start());

                try (var content = page.openStream()) {
                    assertThat(content)
                            .asString(StandardCharsets.UTF_8)
                            .contains("GDD_GATEWAY_STATIC");
                }
                assertThat(live.addresses()).singleElement().asString().doesNotEndWith(port);
            }
        }
    }

    @Test
    void aRequestWaitsForAGatewayThatReloadsOrWhoseNewCodeDoesNotCompile() throws Exception {
        var echo =
                Route.of("Echo", "POST", "/echo", it -> Response.of(200).with(it.body()))
                        .consuming(MediaType.WHOLE)
                        .producing(MediaType.ANY);
        var service = Routes.of("echo", getClass()).route(echo.asPublic());
        var address = cluster.alone(Map.of()).serve(service).start().address();
        var settings = Map.of("GDD_GATEWAY_SERVICES", "echo", Registry.addressKey("echo"), address);
        try (var live = new LivePort(() -> {});
                var http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            LivePort.Program gateway = () -> Gateway.on(cluster.alone(settings)).start();
            live.run(gateway);
            var request =
                    HttpRequest.newBuilder(URI.create(live.addresses().getFirst() + "/echo"))
                            .POST(HttpRequest.BodyPublishers.ofString("hello"))
                            .build();
            eventually(() -> http.send(request, BodyHandlers.ofString()).statusCode() == 200);

            live.hold();
            var beforeErrors = http.sendAsync(request, BodyHandlers.ofString());
            assertThat(beforeErrors).failsWithin(Duration.ofMillis(300));
            live.release();
            assertThat(beforeErrors.get().body()).isEqualTo("hello");

            live.hold();
            live.stop();
            var beforeReload = http.sendAsync(request, BodyHandlers.ofString());
            assertThat(beforeReload).failsWithin(Duration.ofMillis(300));
            live.run(gateway);
            assertThat(beforeReload.get().body()).isEqualTo("hello");
        }
    }

    @Test
    void tlsEndsAtTheGatewayAndTheServiceKnowsOfIt(@TempDir Path folder) throws Exception {
        var scheme =
                Route.of(
                        "Scheme",
                        "GET",
                        "/scheme",
                        it -> Response.content("text/plain", it.scheme()));
        cluster.join(Map.of("GDD_HTTP_TRUSTED_PROXIES", "127.0.0.1"))
                .serve(
                        Routes.of("scheme", getClass())
                                .route(scheme.producing(MediaType.ANY).asPublic()))
                .start();
        var own = Certificate.make(folder, "ip:127.0.0.1");
        var tls =
                Map.of(
                        "GDD_HTTP_TLS_CERTIFICATE",
                        "" + own.certificate(),
                        "GDD_HTTP_TLS_KEY",
                        "" + own.key());
        var gateway = Gateway.on(cluster.join(tls)).start();
        var trust = Trust.context(gateway.settings(), HttpOptions.TLS_CERTIFICATE);
        var request = HttpRequest.newBuilder(URI.create(gateway.address() + "/scheme")).build();

        try (var http = HttpClient.newBuilder().sslContext(trust).build()) {
            eventually(() -> http.send(request, BodyHandlers.ofString()).statusCode() == 200);

            assertThat(http.send(request, BodyHandlers.ofString()).body()).isEqualTo("https");
        }
    }

    @Test
    void theLogShowsRoutesAsTheyComeAndGo() throws Exception {
        try (var log = new LogLines(GatewayRoutes.class)) {
            Gateway.on(cluster.join(Map.of())).start();
            var service = cluster.join(Map.of()).serve(WhoService.routes()).start();
            eventually(() -> !log.with("route added: GET /staff to who").isEmpty());

            var next = Route.of("Next", "GET", "/next", _ -> Response.noContent()).asPublic();
            cluster.join(Map.of()).serve(Routes.of("who", getClass()).route(next)).start();
            eventually(() -> !log.with("route added: GET /next to who").isEmpty());
            service.close();

            eventually(() -> !log.with("route removed: GET /staff to who").isEmpty());
        }
    }

    @Test
    void aRouteAtAPathOfTheGatewayItselfIsReported() throws Exception {
        var routes =
                Routes.of("papers", getClass())
                        .route(Route.of("Docs", "GET", "/docs", _ -> Response.noContent()))
                        .route(Route.of("Add", "POST", "/docs", _ -> Response.noContent()));
        cluster.join(Map.of()).serve(routes.asPublic()).start();
        try (var log = new LogLines(GatewayRoutes.class)) {
            var gateway = Gateway.on(cluster.join(Map.of())).start();

            eventually(() ->
                    !log.with(
                                    "GET /docs of papers is not routed: the gateway serves"
                                            + " that path itself")
                            .isEmpty());
            cluster.await(gateway, "/health/ready", 200);
            assertThat(cluster.send("POST", gateway.address() + "/docs").statusCode())
                    .isEqualTo(204);
        }
    }

    @Test
    void aGatewayDoesNotRouteToAnother() throws Exception {
        var own = Route.of("Own", "GET", "/own", _ -> Response.noContent()).asPublic();
        var first =
                Gateway.on(cluster.join(Map.of()))
                        .serve(Routes.of("own", getClass()).route(own))
                        .start();
        cluster.join(Map.of()).serve(WhoService.routes()).start();
        var second = Gateway.on(cluster.join(Map.of("GDD_GATEWAY_DOCS", "off"))).start();
        cluster.await(second, "/open", 200);
        cluster.await(second, "/health/ready", 200);

        assertThat(cluster.get(first, "/own").statusCode()).isEqualTo(204);
        assertThat(cluster.get(second, "/own").statusCode()).isEqualTo(404);
        assertThat(cluster.get(second, "/docs").statusCode()).isEqualTo(404);
    }
}
