package io.doudou.redis;

import static io.doudou.redis.BrokerOutageTest.broker;
import static io.doudou.redis.RedisOutageTest.ids;
import static io.doudou.redis.RedisOutageTest.registry;
import static io.doudou.redis.RedisOutageTest.service;
import static io.doudou.testkit.Eventually.despiteOutages;
import static io.doudou.testkit.Eventually.eventually;
import static io.doudou.testkit.Messaging.isPublished;
import static io.doudou.testkit.Messaging.receivedSet;
import static io.doudou.testkit.WorkerStatuses.isFailing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unreachable;
import io.doudou.plugin.PluginOptions;
import io.doudou.redis.option.RedisOptions;
import io.doudou.redis.stream.TopicStream;
import io.doudou.redis.wire.Connection;
import io.doudou.redis.wire.Redis;
import io.doudou.redis.wire.Server;
import io.doudou.testkit.LogLines;
import io.doudou.testkit.RequiredTool;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Tests a reachable server that for a while refuses logins, is slow, or is out of memory. */
@Tag("system")
@Timeout(90)
class TroubledServerTest {

    private static final Duration SOON = Duration.ofSeconds(30);

    @AutoClose private RedisServer server;

    @Test
    void everythingGoesOnWhenTheServerHadRefusedTheLoginForAWhile() throws Exception {
        server = RedisServer.start("--requirepass", "right");
        var settings = server.settings().with(RedisOptions.PASSWORD, "right");
        try (var here = registry(settings, 1);
                var broker = broker(settings, 1)) {
            here.register(service("users", "a"));
            assertThat(ids(here)).containsExactly("a");
            var got = subscribed(broker);
            server.execute("CONFIG", "SET", "requirepass", "other");
            server.execute("CLIENT", "KILL", "TYPE", "normal", "SKIPME", "yes");
            server.execute("CLIENT", "KILL", "TYPE", "pubsub");
            eventually(SOON, () -> isRefused(broker, "GDD_REDIS_PASSWORD"));
            assertThat(ids(here)).as("what was known").containsExactly("a");
            eventually(SOON, () -> isFailing(broker.workers()));
            eventually(SOON, () -> isFailing(here.workers()));
            server.execute("DEL", "gosd");
            server.execute("CONFIG", "SET", "requirepass", "right");
            eventually(SOON, () -> server.entries() == 1);
            eventually(SOON, () -> isReceived(broker, got));
            eventually(SOON, () -> !isFailing(broker.workers()));
            eventually(SOON, () -> !isFailing(here.workers()));
        }
    }

    @Test
    void callsToASlowServerTimeOutAndSubscriptionsContinue() throws Exception {
        server = RedisServer.start();
        var settings = server.settings().with(RedisOptions.TIMEOUT, Duration.ofMillis(300));
        try (var here = registry(settings, 1);
                var broker = broker(settings, 1)) {
            here.register(service("users", "a"));
            var got = subscribed(broker);
            eventually(SOON, () -> isReceived(broker, got));
            eventually(SOON, despiteOutages(() -> ids(here).equals(List.of("a"))));
            server.signal("STOP");
            assertThatThrownBy(() -> broker.publish("orders", Message.of("late")))
                    .isInstanceOf(ServiceException.class)
                    .hasMessageContaining("127.0.0.1:" + server.port());
            assertThat(ids(here)).as("what was known").containsExactly("a");
            got.clear();
            server.signal("CONT");
            eventually(SOON, () -> isReceived(broker, got));
        }
    }

    @Test
    void readingMessagesFromAServerThatHangsTimesOut() throws Exception {
        server = RedisServer.start();
        var settings = server.settings().with(RedisOptions.TIMEOUT, Duration.ofMillis(300));
        try (var redis = new Redis(Server.of(settings, RedisOptions.ADDRESS), Ticker.system());
                var connection = connected(redis)) {
            var stream = new TopicStream(redis, "orders", Optional.empty(), 10, SOON);
            var member = TopicStream.member(SubscriptionOptions.defaults(), "a");
            server.signal("STOP");
            assertThatThrownBy(() -> stream.read(connection, member, 1, Duration.ZERO))
                    .isInstanceOf(SocketTimeoutException.class);
        }
    }

    /** Repeated, because the short timeout also applies to connecting. */
    private static Connection connected(Redis redis) {
        var opened = new ArrayList<Connection>();
        eventually(SOON, despiteOutages(() -> opened.add(redis.open("gosd"))));
        return opened.getFirst();
    }

    @ParameterizedTest
    @FieldSource("io.doudou.redis.RedisServer#KINDS")
    void aServerWhoseMemoryIsFullKeepsNodesAndDeliversWhatItHas(RequiredTool tool)
            throws Exception {
        server = RedisServer.start(tool);
        // Longer than a stall, which would end the lease without a refusal.
        var ttl = Duration.ofSeconds(8);
        var settings =
                server.settings()
                        .with(PluginOptions.REGISTER_TTL, ttl)
                        .with(PluginOptions.REGISTER_INTERVAL, Duration.ofMillis(200));
        try (var here = registry(settings, 1);
                var there = registry(settings, 2);
                var broker = broker(settings, 1)) {
            here.register(service("users", "a"));
            eventually(SOON, () -> ids(there).size() == 1);
            var got = subscribed(broker);
            server.execute("CONFIG", "SET", "maxmemory", "1");
            assertThatThrownBy(() -> broker.publish("orders", Message.of("too much")))
                    .isInstanceOf(Unreachable.class)
                    .hasMessageContaining("maxmemory");
            there.register(service("users", "b"));
            var full = Ticker.system().nanos();
            eventually(SOON, () -> isPast(full, ttl));
            assertThat(server.execute("HVALS", "gosd").list()).as("after its lease").hasSize(1);
            server.execute("CONFIG", "SET", "maxmemory", "0");
            eventually(SOON, () -> server.entries() == 2);
            eventually(SOON, () -> isReceived(broker, got));
        }
    }

    private static boolean isPast(long since, Duration time) {
        return Ticker.system().nanos() - since > time.toNanos();
    }

    @Test
    void anIntervalAloneIsEnoughToRegister() throws Exception {
        server = RedisServer.start();
        var interval = Duration.ofSeconds(15);
        var settings = server.settings().with(PluginOptions.REGISTER_INTERVAL, interval);
        try (var here = new RedisRegistryPlugin().open(settings)) {
            here.register(service("users", "a"));
            assertThat(server.entries()).isEqualTo(1);
        }
    }

    private static Set<String> subscribed(Broker broker) {
        return receivedSet(broker, "orders", SubscriptionOptions.queue("billing"));
    }

    /** A connection that breaks at that moment says nothing of the login. */
    private static boolean isRefused(Broker broker, String remedy) {
        try {
            broker.publish("orders", Message.of("refused"));
            return false;
        } catch (ServiceException refused) {
            return refused.toString().contains(remedy);
        }
    }

    private static boolean isReceived(Broker broker, Set<String> got) {
        return isPublished(broker, "orders", "again") && got.contains("again");
    }

    @Test
    void aServerThatEvictsIsNamedInTheLogAndInHealthUntilItStops() {
        try (var cache =
                        RedisServer.start(
                                "--maxmemory", "50mb", "--maxmemory-policy", "allkeys-lru");
                var log = new LogLines(RedisBroker.class);
                var broker =
                        BrokerOutageTest.broker(
                                cache.settings().with(RedisOptions.TAKEOVER, Duration.ofSeconds(1)),
                                1)) {
            broker.publish("orders", Message.of("1"));

            eventually(() -> isFailing(broker.workers(), "redis-eviction"));
            cache.execute("CONFIG", "SET", "maxmemory-policy", "volatile-lru");
            eventually(() -> !isFailing(broker.workers()));
            assertThat(log.with("allkeys-lru")).singleElement().asString().contains("noeviction");
        }
    }
}
