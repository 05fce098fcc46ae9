package io.doudou.gateway;

import static io.doudou.http.Codecs.TEXT;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.app.Application;
import io.doudou.app.Procedures;
import io.doudou.app.Streams;
import io.doudou.fault.Fault;
import io.doudou.http.Access;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;
import io.doudou.http.server.RawClient;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A real service behind a real gateway: only its public methods are reachable, in any protocol. */
class ClosedByDefaultTest {

    private static final String DOCUMENT =
            """
            {"openapi": "3.0.3", "tags": [{"name": "Users"}, {"name": "SecretTag"}],
             "paths": {
               "/users/{id}": {
                 "get": {"tags": ["Users"], "x": {"$ref": "#/components/schemas/User"}},
                 "delete": {"operationId": "secretRemoval"}},
               "/users/secret": {
                 "get": {"tags": ["SecretTag"], "x": {"$ref": "#/components/schemas/SecretList"}}}},
             "components": {"schemas": {
               "User": {"x": {"$ref": "#/components/schemas/Address"}},
               "Address": {"x": {"$ref": "#/components/schemas/User"}},
               "SecretList": {}}}}
            """;

    @AutoClose private static final LocalCluster CLUSTER = new LocalCluster();
    private static Application gateway;
    private static Application node;

    @BeforeAll
    static void start() throws Exception {
        gateway = Gateway.on(CLUSTER.join(Map.of())).start();
        var settings =
                Map.of(
                        "GDD_PROTOCOLS", "grpc,websocket",
                        "GDD_BROKER", "http",
                        "GDD_MANAGE_ENABLE", "true",
                        "GDD_RATE_ADDRESS", "100000/s");
        node = CLUSTER.join(settings).serve(shop());
        node.serve(versioned("1")).serve(versioned("2").asPublic());
        node.filter((request, next) ->
                request.path().contains("public") ? Response.of(403) : next.handle(request));
        node.start();
        CLUSTER.await(gateway, "/users/7", 200);
        eventually(() -> CLUSTER.get(gateway, "/shelf", "V", "2").statusCode() == 200);
    }

    private static Routes shop() {
        return Routes.of("shop", ClosedByDefaultTest.class)
                .documented(name ->
                        name.endsWith(".openapi.json")
                                ? new ByteArrayInputStream(DOCUMENT.getBytes(UTF_8))
                                : null)
                .route(named("GET", "/users/{id}").asPublic())
                .route(named("GET", "/{page}").allowing(Access.ANYONE).asPublic())
                .route(named("POST", "/{page}").asPublic())
                .route(named("GET", "/{a}/{b}").asPublic())
                .route(named("GET", "/users/secret"))
                .route(named("DELETE", "/users/{id}"))
                .route(Procedures.unary("Shop.Open", _ -> Response.json(TEXT, "open")).asPublic())
                .route(Procedures.unary("Shop.Secret", _ -> Response.json(TEXT, "secret")))
                .route(Procedures.bidirectional("Shop.Chat", Streams::chat).asPublic())
                .route(Procedures.bidirectional("Shop.SecretChat", Streams::chat));
    }

    private static Routes versioned(String version) {
        return Routes.of("shelves", ClosedByDefaultTest.class)
                .version("V", version)
                .route(Route.of("Shelf", "GET", "/shelf", _ -> Response.json(TEXT, "v" + version)));
    }

    private static Route named(String method, String path) {
        return Route.of(method + path, method, path, _ -> Response.json(TEXT, path));
    }

    @Test
    void aPublicPatternDoesNotOpenThePrivateRoutesBehindIt() throws Exception {
        for (var path :
                List.of(
                        "/users/secret",
                        "/users/%73ecret",
                        "/%68ealth",
                        "/%67o-doudou/config.json")) {
            assertThat(CLUSTER.get(node, path).statusCode()).as(path).isEqualTo(200);
            assertThat(CLUSTER.get(gateway, path).statusCode()).as(path).isEqualTo(404);
            assertThat(CLUSTER.get(gateway, path, "Doudou-Gateway", "prefix").statusCode())
                    .isEqualTo(404);
        }
        assertThat(CLUSTER.send("DELETE", gateway.address() + "/users/7").statusCode())
                .isEqualTo(405);
    }

    @Test
    void theEndpointForEventsIsAnOrdinaryPathThroughTheGateway() throws Exception {
        assertThat(CLUSTER.send("POST", node.address() + "/_sub?id=1").body())
                .doesNotContain("{page}");
        assertThat(CLUSTER.send("POST", gateway.address() + "/_sub?id=1").body())
                .contains("{page}");
    }

    @Test
    void onlyThePublicVersionOfARouteIsServed() throws Exception {
        assertThat(CLUSTER.get(node, "/shelf", "V", "1").body()).contains("v1");
        assertThat(CLUSTER.get(gateway, "/shelf", "V", "2").body()).contains("v2");
        assertThat(CLUSTER.get(gateway, "/shelf", "V", "1").body()).contains("must be one of 2.");
        assertThat(CLUSTER.get(gateway, "/shelf").body()).contains("must be one of 2.");
    }

    @Test
    void grpcReachesOnlyPublicProcedures() {
        var client = grpc(gateway);

        assertThat(client.json(Procedures.call("Shop.Open").body("text", TEXT, ""), TEXT))
                .isEqualTo("open");
        assertThatThrownBy(() ->
                        client.json(Procedures.call("Shop.Secret").body("text", TEXT, ""), TEXT))
                .isInstanceOf(Fault.class);
        assertThat(grpc(node).json(Procedures.call("Shop.Secret").body("text", TEXT, ""), TEXT))
                .isEqualTo("secret");
    }

    private static ServiceClient grpc(Application server) {
        var address = server.address().replace("http:", "grpc:");
        return CLUSTER.alone(Map.of("SHOP", address, "GDD_CLIENT_TIMEOUT", "1m")).client("shop");
    }

    @Test
    void aWebSocketReachesOnlyPublicStreams() {
        try (var http = HttpClient.newHttpClient()) {
            socket(http, gateway, "/chat").abort();
            socket(http, node, "/secretchat").abort();
            assertThatThrownBy(() -> socket(http, gateway, "/secretchat"))
                    .hasCauseInstanceOf(WebSocketHandshakeException.class);
            http.shutdownNow();
        }
    }

    @Test
    void gatewayAndNodeReadRepeatedUpgradeHeadersAlike() throws Exception {
        for (var server : List.of(node, gateway)) {
            try (var client = new RawClient(URI.create(server.address()).getPort())) {
                var response =
                        client.get(
                                "/chat",
                                "Connection: keep-alive",
                                "Connection: Upgrade",
                                "Upgrade: other",
                                "Upgrade: WebSocket",
                                "Sec-WebSocket-Version: 13",
                                "Sec-WebSocket-Key: " + "A".repeat(22) + "==");
                assertThat(response.status()).isEqualTo(101);
            }
        }
    }

    private static WebSocket socket(HttpClient http, Application server, String path) {
        var uri = URI.create(server.address().replace("http:", "ws:") + path);
        return http.newWebSocketBuilder()
                .buildAsync(uri, new WebSocket.Listener() {})
                .orTimeout(1, TimeUnit.MINUTES)
                .join();
    }

    @Test
    void theNodeItselfRefusesAMarkedRequestForAnythingPrivate() throws Exception {
        for (var mark : List.of("public", "prefix", "0")) {
            assertThat(CLUSTER.get(node, "/users/secret", "Doudou-Gateway", mark).statusCode())
                    .isEqualTo(404);
        }
        // The mark of another public route.
        assertThat(CLUSTER.get(node, "/users/7", "Doudou-Gateway", "0").statusCode())
                .isEqualTo(404);
    }

    @Test
    void theDescriptionHoldsOnlyWhatIsPublicWithTheDeclaredAccessRules() throws Exception {
        var description = CLUSTER.get(node, "/go-doudou/public").body();

        assertThat(description)
                .contains("/users/{id}", "/Shop/Open", "\"Address\":", "\"Users\"")
                .containsOnlyOnce("\"access\":\"anyone\"")
                .doesNotContainIgnoringCase("secret")
                .doesNotContain("DELETE");
    }

    @Test
    void aNodeWithoutPublicRoutesHasNoDescription() throws Exception {
        var closed = CLUSTER.alone(Map.of()).serve(versioned("1")).start();

        assertThat(CLUSTER.get(closed, "/go-doudou/public").statusCode()).isEqualTo(404);
        assertThat(CLUSTER.get(closed, "/shelf", "Doudou-Gateway", "public").statusCode())
                .isEqualTo(404);
        assertThat(CLUSTER.get(closed, "/shelf", "Doudou-Gateway", "prefix").statusCode())
                .as("the mark of a gateway before 0.3.0")
                .isEqualTo(404);
    }

    @Test
    void belowAPrefixOnlyTheWordAllPublishesOtherMethods() throws Exception {
        var closed = CLUSTER.alone(Map.of()).serve(versioned("1")).start();
        var plain =
                Gateway.on(CLUSTER.alone(Map.of("GDD_GATEWAY_PREFIXES", "/a=" + closed.address())))
                        .start();
        CLUSTER.await(plain, "/a/none", 404);
        try (var log = new LogLines("io.doudou.http.dispatch.Dispatcher")) {
            assertThat(CLUSTER.get(plain, "/a/shelf", "Doudou-Gateway-All", "true").statusCode())
                    .isEqualTo(404);
            assertThat(log.with("add @Public")).hasSize(1);
        }

        var prefixes = "/a=%s all, /b=%s all".formatted(closed.address(), node.address());
        var open = Gateway.on(CLUSTER.alone(Map.of("GDD_GATEWAY_PREFIXES", prefixes))).start();
        CLUSTER.await(open, "/a/shelf", 200);
        assertThat(CLUSTER.get(open, "/b/users/secret").statusCode()).isEqualTo(200);
        assertThat(CLUSTER.get(open, "/b/go-doudou/config.json").statusCode()).isEqualTo(404);
    }
}
