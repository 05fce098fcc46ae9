package io.doudou.interop;

import static io.doudou.testkit.Eventually.despiteOutages;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.app.Application;
import io.doudou.http.Call;
import io.doudou.http.Handler;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.option.Settings;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Applications in Java and nodes of go-doudou in one cluster: each side reads the other's service,
 * base URL and uptime, and calls it.
 */
@Tag("system")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class ServicesTest {

    @AutoClose private final TestPeers peers = new TestPeers();

    @Test
    void anApplicationSeededByANodeOfGoDoudou() throws IOException {
        var go = peers.go(GoLibrary.DOUDOU, "go", "-service", "usersvc", "-root", "/api");
        try (var application = application(go.address(), peers.address())) {
            go.awaitNames("go", "java");
            assertCallsBothWays(application, go);
        }
        go.awaitNames("go");
    }

    @Test
    void aNodeOfGoDoudouSeededByAnApplication() throws IOException {
        var address = peers.address();
        try (var application = application("", address)) {
            var go = peers.go(GoLibrary.DOUDOU, "go", "-service", "usersvc", "-join", address);
            go.awaitNames("go", "java");
            assertCallsBothWays(application, go);
        }
    }

    @Test
    void aNodeWhoseMetadataMakesNoSenseHidesOnlyItself() throws IOException {
        var go = peers.go(GoLibrary.DOUDOU, "go", "-service", "usersvc");
        peers.go(GoLibrary.DOUDOU, "odd", "-meta", "{\"_meta\":[", "-join", go.address());
        try (var application = application(go.address(), peers.address())) {
            go.awaitNames("go", "java", "odd");
            assertThat(call(application)).isEqualTo("hello from go");
        }
    }

    private void assertCallsBothWays(Application application, Peer go) throws IOException {
        go.expect("(join|update)\tjava\t.*\"service\":\"ordersvc\".*");
        go.send("discover ordersvc");
        var port = application.address().replaceAll(".*:([0-9]+).*", "$1");
        go.expect("nodes\tjava ordersvc http://127\\.10\\.[0-9.]+:" + port + "/v1 [0-9]{1,2}");
        go.send("call ordersvc");
        go.expect("called\tjava\t200\t\"hello from java\"");
        // go-doudou announces the service of a node shortly after the node joins.
        eventually(despiteOutages(() -> call(application).equals("hello from go")));
    }

    private static String call(Application application) throws IOException {
        var hello = Call.of("GetHello", "GET", "/hello");
        try (var response = application.client("usersvc").download(hello)) {
            return new String(response.stream().readAllBytes(), UTF_8);
        }
    }

    private static Application application(String seed, String at) {
        var environment = Map.of("GDD_PORT", "0", "GDD_ROUTE_ROOT_PATH", "/v1");
        var settings = Settings.load(Peer.flags("java", at, seed), environment, Path.of("target"));
        Handler hello = request -> Response.json(ServiceNode.TEXT, "hello from java");
        var routes =
                Routes.of("ordersvc", ServicesTest.class)
                        .route(Route.of("GetHello", "GET", "/hello", hello));
        return Application.with(settings).serve(routes).start();
    }
}
