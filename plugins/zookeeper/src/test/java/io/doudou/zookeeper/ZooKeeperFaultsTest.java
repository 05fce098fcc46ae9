package io.doudou.zookeeper;

import static io.doudou.testkit.Eventually.eventually;
import static io.doudou.testkit.Eventually.seen;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.fault.ServiceException;
import io.doudou.fault.Unreachable;
import io.doudou.option.Settings;
import io.doudou.plugin.PluginOptions;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.testkit.FreePort;
import io.doudou.time.Ticker;

import org.apache.curator.test.TestingServer;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** A real server that is down, loses its data, refuses, or has nodes of other programs. */
@Timeout(120)
class ZooKeeperFaultsTest {

    /** A registration as go-micro writes it. */
    private static final String GO_REGISTRATION =
            """
            {"name":"users","version":"latest","metadata":null,"endpoints":[],"nodes":[
            {"id":"users-go","address":"10.0.0.7:4000","metadata":{"protocol":"mucp"}}]}\
            """;

    @AutoClose private TestingServer server;

    @BeforeEach
    void startServer() throws Exception {
        server = new TestingServer(FreePort.find());
    }

    private Settings settings() {
        return Settings.none()
                .with(ZooKeeperOptions.ADDRESS, server.getConnectString())
                .with(ZooKeeperOptions.TIMEOUT, Duration.ofSeconds(30))
                .with(PluginOptions.REGISTER_INTERVAL, Duration.ofMillis(200));
    }

    @Test
    void nodesAreReRegisteredAfterDataLossAndWatchesKeepThem() throws Exception {
        try (var registry = open(settings().with(ZooKeeperOptions.TIMEOUT, Duration.ofSeconds(1)));
                var watch = registry.watch("users")) {
            registry.register(service("a"));
            seen(watch, 1);
            var port = server.getPort();
            server.close();
            assertThatThrownBy(() -> registry.lookup("users"))
                    .isInstanceOf(Unreachable.class)
                    .hasMessageContaining(server.getConnectString());
            registry.register(service("b"));
            server = new TestingServer(port);
            eventually(() -> count(registry) == 2);
            // No snapshot in between may be empty.
            for (var nodes = 1; nodes < 2; ) {
                nodes = count(watch.next().orElseThrow());
                assertThat(nodes).isPositive();
            }
        }
    }

    @Test
    void aDeletedRegistrationIsWrittenAgain() {
        try (var registry = open(settings());
                var other = new Session(settings(), Duration.ofSeconds(30))) {
            registry.register(service("a"));
            other.send(client -> client.delete().forPath("/micro-registry/users/a"));
            eventually(() -> count(registry) == 1);
        }
    }

    @Test
    void nodesOfGoMicroAreFoundAndTheirChangesAreSeen() throws Exception {
        try (var registry = open(settings());
                var watch = registry.watch("users");
                var other = new Session(settings(), Duration.ofSeconds(30))) {
            seen(watch, 0);
            var path = "/micro-registry/users/users-go";
            other.send(client -> client.create().creatingParentsIfNeeded().forPath(path, at(4000)));
            seen(watch, 1);
            other.send(client -> client.setData().forPath(path, at(4001)));
            assertThat(watch.next().orElseThrow().getFirst().nodes())
                    .containsExactly(
                            new Node("users-go", "10.0.0.7:4001", Map.of("protocol", "mucp")));
            other.send(client -> client.delete().forPath(path));
            seen(watch, 0);
        }
    }

    @Test
    void aNodeThatIsDeletedAndCreatedAtOnceIsReadAndWatchedAgain() throws Exception {
        try (var registry = open(settings());
                var watch = registry.watch("users");
                var other = new Session(settings(), Duration.ofSeconds(30))) {
            var path = "/micro-registry/users/users-go";
            other.send(client -> client.create().creatingParentsIfNeeded().forPath(path, at(4000)));
            seen(watch, 1);

            other.send(client -> {
                var delete = client.transactionOp().delete().forPath(path);
                var create = client.transactionOp().create().forPath(path, at(4001));
                return client.transaction().forOperations(delete, create);
            });
            seen(watch, found -> found.toString().contains(":4001"));

            other.send(client -> client.setData().forPath(path, at(4002)));
            seen(watch, found -> found.toString().contains(":4002"));
        }
    }

    private static byte[] at(int port) {
        return GO_REGISTRATION.replace("4000", "" + port).getBytes(UTF_8);
    }

    @Test
    void aWrongPasswordEndsTheStartAndNamesTheSetting() {
        var login =
                settings()
                        .with(ZooKeeperOptions.USER, "shop")
                        .with(ZooKeeperOptions.PASSWORD, "secret");
        try (var registry = open(login);
                var guest = open(settings());
                var wrong = open(login.with(ZooKeeperOptions.PASSWORD, "guessed wrong"))) {
            registry.register(service("a"));
            eventually(() -> count(guest) == 1);
            assertThatThrownBy(() -> wrong.register(service("b")))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("GDD_ZOOKEEPER_PASSWORD")
                    .hasMessageNotContaining("guessed wrong");
        }
    }

    @Test
    void theManualsRightsAreEnoughBelowARootThatTheAddressNames() throws Exception {
        var prod =
                settings()
                        .with(ZooKeeperOptions.ADDRESS, server.getConnectString() + "/prod")
                        .with(ZooKeeperOptions.USER, "shop")
                        .with(ZooKeeperOptions.PASSWORD, "secret");
        try (var operator = new Session(settings(), Duration.ofSeconds(30));
                var registry = open(prod)) {
            assertThatThrownBy(() -> registry.register(service("a")))
                    .hasMessageContaining("no znode /prod");
            assertThatThrownBy(() -> registry.lookup("users"))
                    .hasMessageContaining("no znode /prod");
            createUsersForShop(operator);

            try (var watch = registry.watch("users")) {
                registry.register(service("a"));
                seen(watch, 1);
                assertThat(
                                operator.send(client ->
                                        client.getData().forPath("/prod/micro-registry/users/a")))
                        .isPresent();
                registry.deregister(service("a"));
                seen(watch, 0);
            }
            assertThatThrownBy(() -> registry.register(Service.of("bills", service("a").nodes())))
                    .hasMessageContaining("the rights cdr");
        }
    }

    private static void createUsersForShop(Session operator) throws Exception {
        var shop = new Id("digest", DigestAuthenticationProvider.generateDigest("shop:secret"));
        var cdr = Arrays.asList(new ACL(Perms.CREATE | Perms.DELETE | Perms.READ, shop));
        operator.send(client ->
                client.create()
                        .creatingParentsIfNeeded()
                        .withACL(cdr)
                        .forPath("/prod/micro-registry/users"));
        var read = Arrays.asList(new ACL(Perms.READ, new Id("world", "anyone")));
        for (var path : List.of("/prod", "/prod/micro-registry")) {
            operator.send(client -> client.setACL().withACL(read).forPath(path));
        }
    }

    @Test
    void eachUserRegistersItsOwnServicesAndCannotRemoveThoseOfOthers() {
        var login = settings().with(ZooKeeperOptions.PASSWORD, "secret");
        var nodes = service("a").nodes();
        try (var shop = open(login.with(ZooKeeperOptions.USER, "shop"));
                var billing = open(login.with(ZooKeeperOptions.USER, "billing"));
                var guest = open(settings());
                var other = new Session(settings(), Duration.ofSeconds(30))) {
            shop.register(Service.of("users", nodes));
            billing.register(Service.of("bills", nodes));
            guest.register(Service.of("news", nodes));
            assertThat(guest.list()).containsExactly("bills", "news", "users");
            assertThatThrownBy(() -> billing.register(service("b")))
                    .hasMessageContainingAll("/micro-registry/users", "another user");
            var path = "/micro-registry/users/a";
            assertThatThrownBy(() -> other.send(client -> client.delete().forPath(path)))
                    .hasMessageContaining("NoAuth");
        }
    }

    @Test
    @Timeout(60)
    void aProgramEndsAtOnceWhileZooKeeperDoesNotRespond() throws IOException {
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var settings =
                    settings()
                            .with(ZooKeeperOptions.ADDRESS, "127.0.0.1:" + silent.getLocalPort())
                            .with(ZooKeeperOptions.TIMEOUT, Duration.ofMillis(100))
                            .with(PluginOptions.REGISTER_TTL, Duration.ofMinutes(5));
            var registry = open(settings);
            registry.register(service("a"));
            registry.close();
        }
    }

    @Test
    void theLargestNodeThatZooKeeperTakesIsFoundAndALargerOneRefused() {
        try (var registry = open(settings())) {
            // The text is there twice: for programs of go-micro, and for ours.
            var largest = large(524_000);
            registry.register(largest);
            assertThat(registry.lookup("users").getFirst().nodes()).isEqualTo(largest.nodes());
            assertThatThrownBy(() -> registry.register(large(525_000)))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContainingAll("1048575", "jute.maxbuffer");
        }
    }

    private static Service large(int chars) {
        var metadata = Map.of("text", "x".repeat(chars));
        return Service.of("users", List.of(new Node("a", "http://127.0.0.1:6060", metadata)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"..", "users\u0007", "\uD83D\uDE00"})
    void aNameThatZooKeeperDoesNotAllowIsRefused(String name) {
        var node = new Node("a", "http://127.0.0.1:6060", Map.of());
        try (var registry = open(settings())) {
            assertThatThrownBy(() -> registry.register(Service.of(name, List.of(node))))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("does not allow this name");
        }
    }

    static int count(Registry registry) {
        try {
            return count(registry.lookup("users"));
        } catch (ServiceException unreachable) {
            return -1;
        }
    }

    private static int count(List<Service> services) {
        return services.stream().mapToInt(each -> each.nodes().size()).sum();
    }

    static Service service(String id) {
        return Service.of("users", List.of(new Node(id, "http://127.0.0.1:6060", Map.of())));
    }

    static Registry open(Settings settings) {
        return new ZooKeeperRegistry(settings, Ticker.system(), new Random(1));
    }
}
