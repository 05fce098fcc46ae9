package io.doudou.interop;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.codec.tree.Json;
import io.doudou.codec.tree.TreeParser;
import io.doudou.consul.ConsulOptions;
import io.doudou.consul.ConsulRegistry;
import io.doudou.http.Call;
import io.doudou.http.Handler;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.option.Settings;
import io.doudou.registry.Node;
import io.doudou.registry.Service;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** The console finds its nodes in Consul, beside a service that is not ours. */
@Tag("system")
@Timeout(300)
class ConsoleOnConsulTest {

    @RegisterExtension private final TestPrograms programs = TestPrograms.atAddresses();

    @AutoClose
    private final ExternalServer consul = ExternalServer.start(ExternalServer.Kind.CONSUL);

    @AutoClose private final HttpClient client = HttpClient.newHttpClient();

    @Test
    void oneNodeShowsTheMapAndATraceOfAll() throws Exception {
        node(Map.of(
                        "GDD_MANAGE_PORT",
                        "0",
                        "GDD_ROUTE_ROOT_PATH",
                        "/api",
                        "GDD_SERVICE_VERSION",
                        "2"))
                .serve(service("stock", _ -> count()))
                .serve(service("prices", _ -> Response.noContent()))
                .start();
        var web = node(Map.of());
        web.serve(service("web", _ -> callStock(web))).start();
        var settings = Settings.none().with(ConsulOptions.ADDRESS, consul.address());
        try (var registry = new ConsulRegistry(settings, Ticker.system(), new Random(1))) {
            // Consul's own HTTP server stands in for a service in another language.
            var address =
                    consul.address().contains("://")
                            ? consul.address()
                            : "http://" + consul.address();
            registry.register(
                    new Service(
                            "legacy",
                            "9",
                            Map.of(),
                            List.of(),
                            List.of(new Node("legacy-1", address, Map.of()))));
            eventually(() ->
                    names(page(web, "map"))
                            .containsAll(List.of("web", "stock", "prices", "legacy")));

            var map = page(web, "map");
            assertThat(map.at("answered").text()).isEqualTo("2");
            assertThat(map.at("missing").elements())
                    .allMatch(node -> node.at("reason").text().equals("foreign"));
            assertThat(map.at("vertices").elements())
                    .filteredOn(vertex -> vertex.at("name").text().equals("legacy"))
                    .singleElement()
                    .asString()
                    .contains("foreign=true", "versions=[9]");
        }
        eventually(() ->
                get(web, "/web").at("status").isNumber()
                        && page(web, "trace?id=order-7")
                                .at("cause", "message")
                                .text()
                                .contains("stock: GET /stock failed"));
    }

    private Application node(Map<String, String> more) {
        var settings = new HashMap<>(more);
        settings.putAll(
                Map.of(
                        "GDD_REGISTRY",
                        "consul",
                        "GDD_CONSUL_ADDRESS",
                        consul.address(),
                        "GDD_MANAGE_TRUST_LOOPBACK",
                        "true",
                        "GDD_MANAGE_ENABLE",
                        "true",
                        "GDD_MANAGE_PEER_TIMEOUT",
                        "1m"));
        return programs.application(settings);
    }

    private static Routes service(String name, Handler handler) {
        return Routes.of(name, ConsoleOnConsulTest.class)
                .route(Route.of("Get", "GET", "/" + name, handler).producingNothing());
    }

    private static Response count() {
        throw new IllegalStateException("no shelf");
    }

    private static Response callStock(Application web) {
        web.client("stock").none(Call.of("Get", "GET", "/stock"));
        return Response.noContent();
    }

    private static List<String> names(Json map) {
        return map.at("vertices").elements().stream().map(each -> each.at("name").text()).toList();
    }

    private Json page(Application node, String page) throws Exception {
        return get(node, "/go-doudou/api/" + page);
    }

    private Json get(Application node, String path) throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create(node.address() + path))
                        .header("X-Request-ID", "order-7");
        return TreeParser.lenient()
                .parse(client.send(request.build(), BodyHandlers.ofString()).body());
    }
}
