package io.doudou.eureka;

import static io.doudou.testkit.Eventually.despiteOutages;
import static io.doudou.testkit.Eventually.eventually;
import static io.doudou.testkit.Eventually.seen;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandlers;
import com.sun.net.httpserver.HttpServer;

import io.doudou.fault.Unreachable;
import io.doudou.option.Settings;
import io.doudou.plugin.PluginOptions;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.release.ProjectDefaults;
import io.doudou.testkit.ManualTicker;
import io.doudou.testkit.OtherProgram;
import io.doudou.testkit.RegistryContract;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs the registry contract on a real server, and tests Spring Cloud's format. */
class EurekaRegistryContractTest extends RegistryContract {

    /** As the client of Spring Cloud 5 registers {@code spring.application.name=orders}. */
    private static final String SPRING_REGISTRATION =
            """
            {"instance":{"instanceId":"web1:orders:8080","app":"ORDERS","ipAddr":"127.0.0.1",
            "hostName":"127.0.0.1","vipAddress":"orders","secureVipAddress":"orders","status":"UP",
            "port":{"$":8080,"@enabled":"true"},"securePort":{"$":443,"@enabled":"false"},
            "dataCenterInfo":{"@class":"com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo",
            "name":"MyOwn"},"leaseInfo":{"renewalIntervalInSecs":30,"durationInSecs":90},
            "metadata":{"zone":"west"}}}\
            """;

    @AutoClose private static EurekaHost server;

    @AutoClose private final PlainEurekaClient other = new PlainEurekaClient(settings());

    @BeforeAll
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    static void startServer() {
        server = new EurekaHost();
    }

    /** Nothing listens at the addresses of the contract. */
    private static Settings settings() {
        return server.settings()
                .with(ProjectDefaults.SETTING, "0.4.0")
                .with(EurekaOptions.CHECK, false)
                .with(EurekaOptions.REFRESH, Duration.ofMillis(50))
                .with(PluginOptions.REGISTER_INTERVAL, Duration.ofMillis(200));
    }

    private static Registry open(Settings settings) {
        return new EurekaRegistry(settings, Ticker.system(), new Random(1));
    }

    /** Waits, because the server may have cached nodes while the previous test removed them. */
    @Override
    protected Registry open() {
        var registry = open(settings());
        eventually(() ->
                Stream.of("usersvc", "orders", "sharedsvc")
                        .allMatch(name -> registry.lookup(name).isEmpty()));
        return registry;
    }

    @Override
    protected Optional<OtherProgram> otherProgram() {
        return Optional.of(other);
    }

    /** The server responds from a cache. */
    @Override
    protected Duration patience() {
        return Duration.ofSeconds(20);
    }

    @Override
    protected boolean carries(Part part) {
        return part != Part.ENDPOINTS;
    }

    @Test
    void aServiceOfSpringCloudIsFoundAsItRegisters() throws Exception {
        var http = HttpClient.newHttpClient();
        try (http;
                var registry = open()) {
            var apps = HttpRequest.newBuilder(URI.create(server.url() + "/apps/ORDERS"));
            var sent =
                    apps.header("Content-Type", "application/json")
                            .POST(BodyPublishers.ofString(SPRING_REGISTRATION))
                            .build();
            assertThat(http.send(sent, BodyHandlers.ofString()).statusCode()).isEqualTo(204);
            eventually(() -> !registry.lookup("orders").isEmpty());
            assertThat(registry.lookup("orders").getFirst().nodes())
                    .containsExactly(
                            new Node(
                                    "web1:orders:8080",
                                    "http://127.0.0.1:8080",
                                    Map.of("zone", "west")));
            var own =
                    HttpRequest.newBuilder(
                            URI.create(server.url() + "/apps/ORDERS/web1:orders:8080"));
            http.send(own.DELETE().build(), BodyHandlers.discarding());
            eventually(() -> registry.lookup("orders").isEmpty());
        }
    }

    @Test
    void anInstanceIsFoundByEachOfItsVipAddresses() throws Exception {
        var registration =
                SPRING_REGISTRATION
                        .replace("ORDERS", "STOCK")
                        .replace("\"orders\"", "\"stock,stock-v2\"");
        try (var servers = new EurekaServers(settings());
                var registry = open()) {
            servers.send("POST", "/apps/STOCK", registration.getBytes(UTF_8));
            for (var name : List.of("stock", "stock-v2", "Stock-V2")) {
                eventually(() -> !registry.lookup(name).isEmpty());
                assertThat(registry.lookup(name).getFirst().nodes()).hasSize(1);
            }
            eventually(() -> registry.list().containsAll(List.of("stock", "stock-v2")));
            servers.send("DELETE", "/apps/STOCK/web1:orders:8080", new byte[0]);
            eventually(() -> !registry.list().contains("stock"));
        }
    }

    @Test
    void theNextServerIsAskedWhileOneWarmsUp() throws IOException {
        var cold = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        cold.createContext("/", HttpHandlers.of(403, new Headers(), ""));
        cold.start();
        var both =
                "http://127.0.0.1:%d/eureka,%s"
                        .formatted(cold.getAddress().getPort(), server.url());
        try (var registry = open(settings().with(EurekaOptions.ADDRESS, both))) {
            assertThat(registry.lookup("unknown")).isEmpty();
        } finally {
            cold.stop(0);
        }
    }

    @Test
    void aNodeSendsTwoHeartbeatsAMinuteAndStillNoticesAtOnceThatItIsLost() {
        var ticker = new ManualTicker();
        var node = Service.of("calm", orders("http://127.0.0.1:1").nodes());
        try (var servers = new EurekaServers(server.settings())) {
            var heartbeats = new Heartbeats(servers, Settings.none(), ticker);
            heartbeats.write(node);
            var before = server.heartbeats();
            for (int second = 0; second < 60; second += 2) {
                ticker.advance(Duration.ofSeconds(2));
                assertThat(heartbeats.renew(node)).isTrue();
            }
            assertThat(server.heartbeats() - before).isEqualTo(2);
            servers.send("DELETE", "/apps/CALM/a", new byte[0]);
            assertThat(heartbeats.renew(node)).isFalse();
        }
    }

    @Test
    void aNodeThatRefusesConnectionsIsLeftOutAlthoughEurekaListsIt() throws Exception {
        try (var registry = open(settings().with(EurekaOptions.CHECK, true));
                var watch = registry.watch("orders")) {
            try (var listening = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                registry.register(orders("http://127.0.0.1:" + listening.getLocalPort()));
                seen(watch, found -> !found.isEmpty());
            }
            assertThat(watch.next()).contains(List.of());
        }
    }

    @Test
    void nodesAreReRegisteredAfterDataLossAndWatchesKeepThem() throws Exception {
        try (var registry = open();
                var watch = registry.watch("orders")) {
            registry.register(orders("http://127.0.0.1:1"));
            seen(watch, found -> !found.isEmpty());
            server.close();
            assertThatThrownBy(() -> registry.lookup("orders"))
                    .isInstanceOf(Unreachable.class)
                    .hasMessageContaining(server.url());
            server.begin();
            eventually(despiteOutages(() -> !registry.lookup("orders").isEmpty()));
            registry.register(Service.of("orders", List.of(new Node("b", "http://a:1", Map.of()))));
            assertThat(watch.next().orElseThrow().getFirst().nodes()).hasSize(2);
        }
    }

    @Test
    void anAddressWithoutThePathOfTheServerIsRefusedAndNamesTheSetting() {
        var bare = server.url().replace("/eureka", "");
        try (var registry = open(settings().with(EurekaOptions.ADDRESS, bare))) {
            assertThatThrownBy(() -> registry.register(orders("http://127.0.0.1:1")))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContainingAll("GDD_EUREKA_ADDRESS", "/eureka");
            assertThatThrownBy(() -> registry.lookup("orders"))
                    .isInstanceOf(Unreachable.class)
                    .hasMessageContaining("GDD_EUREKA_ADDRESS");
            assertThatThrownBy(registry::list)
                    .isInstanceOf(Unreachable.class)
                    .hasMessageContaining("GDD_EUREKA_ADDRESS");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {408, 429, 503})
    void theNextServerIsAskedWhenOneIsBusy(int status) throws IOException {
        var busy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        busy.createContext("/", HttpHandlers.of(status, new Headers(), ""));
        busy.start();
        var both =
                "http://127.0.0.1:%d/eureka,%s"
                        .formatted(busy.getAddress().getPort(), server.url());
        try (var registry = open(settings().with(EurekaOptions.ADDRESS, both))) {
            registry.register(Service.of("busy" + status, orders("http://127.0.0.1:1").nodes()));
            eventually(() -> !registry.lookup("busy" + status).isEmpty());
        } finally {
            busy.stop(0);
        }
    }

    /** The last one has 1,000 characters, and 9,000 as a URL. */
    @ParameterizedTest
    @MethodSource
    void anIdThatIsInvalidInTheHeartbeatUrlIsRefused(String id) {
        var node = new Node(id, "http://127.0.0.1:1", Map.of());
        try (var registry = open()) {
            assertThatThrownBy(() -> registry.register(Service.of("users", List.of(node))))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("no slash");
            assertThat(registry.lookup("users")).isEmpty();
        }
    }

    static List<String> anIdThatIsInvalidInTheHeartbeatUrlIsRefused() {
        return List.of("a/b", "a\\b", "\u65E5".repeat(1000));
    }

    private static Service orders(String address) {
        return Service.of("orders", List.of(new Node("a", address, Map.of())));
    }
}
