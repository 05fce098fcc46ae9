package io.doudou.gateway;

import static io.doudou.http.Codecs.TEXT;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.app.Procedures;
import io.doudou.call.CallScope;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;
import io.doudou.mcp.Agent;
import io.doudou.mcp.MemoryWorkshop;
import io.doudou.stream.Source;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a second service learns from an outside caller, for each way in and each way on. */
class TrustTest {

    private enum WayIn {
        HTTP,
        GRPC,
        WEBSOCKET,
        MCP
    }

    private static final List<String> WAYS_ON = List.of("http", "grpc", "mucp", "ws");
    private static final Map<String, String> SENT =
            Map.of(
                    "tenant",
                    "forged",
                    "role",
                    "forged",
                    "baggage",
                    "tenant=forged,plan=forged",
                    "Doudou-Gateway",
                    "forged",
                    "Doudou-Filtered",
                    "forged",
                    "Via",
                    "forged",
                    "X-Forwarded-Port",
                    "forged",
                    "Authorization",
                    "Bearer forged",
                    "Cookie",
                    "session=forged");

    @AutoClose private static final LocalCluster CLUSTER = new LocalCluster();
    private static final Map<Boolean, Application> GATEWAYS = new HashMap<>();
    private static final Queue<String> SEEN = new ConcurrentLinkedQueue<>();

    @BeforeAll
    static void start() throws Exception {
        var second =
                CLUSTER.alone(Map.of())
                        .serve(
                                Routes.of("stock", TrustTest.class)
                                        .route(
                                                Procedures.serverStream(
                                                        "Stock.Look", TrustTest::look)))
                        .start();
        var onward =
                WAYS_ON.stream()
                        .collect(
                                Collectors.toMap(
                                        way -> way,
                                        way ->
                                                CLUSTER.caller("stock", way, second)
                                                        .client("stock")));
        var first =
                CLUSTER.alone(Map.of())
                        .serve(
                                MemoryWorkshop.routes()
                                        .named("shop")
                                        .route(
                                                Procedures.serverStream(
                                                                "Shop.Order", TrustTest::done)
                                                        .asPublic()))
                        .filter((request, next) -> {
                            request.headers()
                                    .first("Way-On")
                                    .ifPresent(way -> call(onward.get(way), "Stock.Look"));
                            return next.handle(request);
                        })
                        .start();
        for (var trusts : List.of(false, true)) {
            var settings =
                    Map.of(
                            "SHOP",
                            first.address(),
                            "GDD_GATEWAY_SERVICES",
                            "shop",
                            "GDD_MCP_PATH",
                            "/mcp",
                            "GDD_HTTP_TRUSTED_PROXIES",
                            trusts ? "127.0.0.1" : "");
            var gateway =
                    Gateway.on(CLUSTER.alone(settings))
                            .filter((request, next) ->
                                    CallScope.current()
                                            .with("tenant", "own")
                                            .call(() -> next.handle(request)))
                            .start();
            CLUSTER.await(gateway, "/parts/7", 200);
            GATEWAYS.put(trusts, gateway);
        }
    }

    /** It is not public. */
    private static Response look(Request request) {
        var headers = request.headers();
        SEEN.add(
                CallScope.current().metadata()
                        + " "
                        + headers.names().stream()
                                .filter(name ->
                                        headers.all(name).toString().contains("forged")
                                                || name.startsWith("x-forwarded"))
                                .toList());
        return done(request);
    }

    private static Response done(Request request) {
        return Response.items(request, TEXT, Source.of(List.of("done")));
    }

    private static void call(ServiceClient client, String procedure) {
        try (var values = client.items(Procedures.call(procedure).body("text", TEXT, ""), TEXT)) {
            assertThat(values.next()).isEqualTo("done");
            assertThat(values.next()).isNull();
        }
    }

    static Stream<Object[]> ways() {
        return Stream.of(WayIn.values())
                .flatMap(in ->
                        WAYS_ON.stream()
                                .flatMap(on ->
                                        Stream.of(
                                                new Object[] {in, on, false},
                                                new Object[] {in, on, true})));
    }

    @ParameterizedTest(name = "in by {0}, on by {1}, from a trusted proxy: {2}")
    @MethodSource("ways")
    void onlyTheMetadataOfTheGatewayTravelsOn(WayIn in, String on, boolean isFromProxy) {
        var gateway = GATEWAYS.get(isFromProxy);
        var headers = new HashMap<>(SENT);
        headers.put("Way-On", on);
        SEEN.clear();

        switch (in) {
            case HTTP -> order("http", gateway, headers);
            case GRPC -> order("grpc", gateway, headers);
            case WEBSOCKET -> order("ws", gateway, headers);
            case MCP ->
                    new Agent(gateway.address() + "/mcp", headers).text("shop_getPart", "{'id':7}");
        }

        assertThat(SEEN).containsExactly("{tenant=own} []");
    }

    private static void order(String scheme, Application gateway, Map<String, String> headers) {
        try (var caller = CLUSTER.caller("shop", scheme, gateway)) {
            caller.callFilter((attempt, next) -> {
                headers.forEach(attempt::header);
                next.run();
            });
            call(caller.client("shop"), "Shop.Order");
        }
    }
}
