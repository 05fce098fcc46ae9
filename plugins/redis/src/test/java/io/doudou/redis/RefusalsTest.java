package io.doudou.redis;

import static io.doudou.redis.RedisOutageTest.service;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.fault.Unreachable;
import io.doudou.option.Settings;
import io.doudou.plugin.PluginOptions;
import io.doudou.redis.option.RedisOptions;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.Map;
import java.util.Random;

/** Error replies are distinguished from outages, and the message says what to do. */
@Tag("system")
@Timeout(60)
class RefusalsTest {

    @AutoClose private static RedisServer server;

    @BeforeAll
    static void startServer() {
        server = RedisServer.start();
    }

    @BeforeEach
    void empty() {
        server.emptied();
    }

    @Test
    void aWrongPasswordFailsAtStartup() {
        var wrong = server.settings().with(RedisOptions.PASSWORD, "wrong");
        assertThatThrownBy(() -> open(wrong))
                .isInstanceOf(Unreachable.class)
                .hasMessageContainingAll("127.0.0.1:" + server.port(), "GDD_REDIS_PASSWORD");
    }

    @Test
    void aMissingPasswordFailsAtStartup() throws Exception {
        try (var locked = RedisServer.start("--requirepass", "secret")) {
            assertThatThrownBy(() -> open(locked.settings()))
                    .hasMessageContainingAll("NOAUTH", "GDD_REDIS_PASSWORD");
            open(locked.settings().with(RedisOptions.PASSWORD, "secret")).close();
        }
    }

    @Test
    void aKeyOfAnotherTypeFailsAtStartup() {
        server.execute("SET", "gosd", "mine");
        assertThatThrownBy(() -> open(server.settings()))
                .isInstanceOf(Unreachable.class)
                .hasMessageContainingAll("WRONGTYPE", "GDD_REDIS_KEY");
    }

    @Test
    void aReplicaRefusesToRegister() throws Exception {
        try (var replica = RedisServer.start("--replicaof", "127.0.0.1", "" + server.port());
                var registry = open(replica.settings())) {
            assertThatThrownBy(() -> registry.register(service("users", "a")))
                    .isInstanceOf(Unreachable.class)
                    .hasMessageContainingAll("READONLY", "replica");
        }
    }

    @Test
    void missingPermissionsAreReported() {
        server.execute("ACL", "SETUSER", "guest", "on", ">pw", "~gosd*", "+ping", "+hgetall");
        var guest = as("guest").with(RedisOptions.LIST, RedisOptions.ListMode.STRICT);
        try (var registry = open(guest)) {
            assertThatThrownBy(() -> registry.register(service("users", "a")))
                    .hasMessageContainingAll("NOPERM", "allow GDD_REDIS_USER");
        }
    }

    @Test
    void aUserWhoMayNotPublishChangesLeavesNothingBehind() {
        server.execute("ACL", "SETUSER", "mute", "on", ">pw", "~gosd*", "+@all", "resetchannels");
        try (var registry = open(as("mute"))) {
            assertThatThrownBy(() -> registry.register(service("users", "a")))
                    .isInstanceOf(Unreachable.class)
                    .hasMessageContaining("&gosd:changes");
            assertThat(server.execute("KEYS", "*").list()).isEmpty();
        }
    }

    @Test
    void aNodeStaysRegisteredWhenRegisteringItAgainIsRefused() {
        server.execute("ACL", "SETUSER", "clerk", "on", ">pw", "~*", "&*", "+@all");
        var clerk = as("clerk").with(RedisOptions.REFRESH, Duration.ofMillis(200));
        try (var registry = open(clerk)) {
            registry.register(service("users", "a"));
            server.execute("ACL", "SETUSER", "clerk", "-hset");
            assertThatThrownBy(() -> registry.register(service("users", "a")))
                    .hasMessageContaining("NOPERM");
            server.execute("ACL", "SETUSER", "clerk", "+hset");
            // As when its lease ends.
            server.execute("DEL", "gosd");
            eventually(() -> server.entries() == 1);
        }
    }

    @Test
    void theLoginAndTheDatabaseMayStandInTheAddress() {
        server.execute("ACL", "SETUSER", "shop", "on", ">p@ss/w0rd", "~*", "&*", "+@all");
        var address = "redis://shop:p%%40ss%%2Fw0rd@127.0.0.1:%d/3".formatted(server.port());
        var settings = Settings.none().with(RedisOptions.ADDRESS, address);
        try (var registry = open(settings)) {
            registry.register(service("users", "a"));
            assertThat(server.execute("INFO", "keyspace").text()).contains("db3:");
        }
    }

    @Test
    void aServerThatMustBeThereAndIsNotFailsAtStartup() throws Exception {
        try (var gone = RedisServer.start()) {
            gone.kill();
            open(gone.settings()).close();
            assertThatThrownBy(() -> open(gone.settings().with(RedisOptions.REQUIRED, true)))
                    .isInstanceOf(Unreachable.class)
                    .hasMessageContaining("127.0.0.1:" + gone.port());
        }
    }

    @Test
    void malformedEntriesHideOnlyThemselves() {
        var odd =
                Map.of(
                        "nodash", "http://127.0.0.1:1",
                        "-", "http://127.0.0.1:2",
                        "users-", "http://127.0.0.1:3/",
                        "users-1", "http://localhost:fake",
                        "users-2", "",
                        "users-3", "\u0000\u0001 nonsense",
                        "users-4", "http://[::1",
                        "a-b-c-5", "http://127.0.0.1:4");
        odd.forEach((field, url) -> server.execute("HSET", "gosd", field, url));
        server.execute("HSET", "gosd:meta", "nodash", "{\"id\":7", "a-b-c-5", "[]");
        try (var registry = open(server.settings())) {
            assertThat(registry.list()).containsExactly("a-b-c", "nodash", "users");
            assertThat(registry.lookup("users"))
                    .flatExtracting(Service::nodes)
                    .singleElement()
                    .satisfies(node -> assertThat(node.id()).isEqualTo("users-"))
                    .satisfies(node -> assertThat(node.address()).isEqualTo("http://127.0.0.1:3"));
        }
    }

    @Test
    void aTopicWhoseKeyIsOfAnotherTypeIsRefused() {
        server.execute("SET", "doudou:topic:orders", "mine");
        try (var broker = new RedisBroker(server.settings(), Ticker.system(), new Random(1))) {
            assertThatThrownBy(() -> broker.publish("orders", Message.of("1")))
                    .isInstanceOf(Unreachable.class)
                    .hasMessageContaining("WRONGTYPE");
            assertThatThrownBy(() ->
                            broker.subscribe(
                                    "orders", delivery -> {}, SubscriptionOptions.defaults()))
                    .isInstanceOf(Unreachable.class)
                    .hasMessageContaining("WRONGTYPE");
        }
    }

    @Test
    void theGeneralRegistryAddressApplies() {
        var general =
                Settings.none()
                        .with(
                                PluginOptions.REGISTRY_ADDRESS,
                                "127.0.0.1:1,127.0.0.1:" + server.port());
        try (var registry = open(general.with(RedisOptions.REQUIRED, true))) {
            assertThat(registry.list()).isEmpty();
        }
    }

    private static Settings as(String user) {
        return server.settings().with(RedisOptions.USER, user).with(RedisOptions.PASSWORD, "pw");
    }

    private static Registry open(Settings settings) {
        return new RedisRegistryPlugin().open(settings);
    }
}
