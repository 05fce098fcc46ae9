package io.doudou.redis;

import static io.doudou.redis.BrokerOutageTest.broker;
import static io.doudou.redis.RedisOutageTest.registry;
import static io.doudou.redis.RedisOutageTest.service;
import static io.doudou.testkit.Eventually.eventually;
import static io.doudou.testkit.Messaging.isPublished;
import static io.doudou.testkit.Messaging.receivedSet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.data.Database;
import io.doudou.data.outbox.Outbox;
import io.doudou.fault.Unreachable;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.redis.option.RedisOptions;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A replica becomes the primary, by an operator's commands or by a real Sentinel. */
@Tag("system")
@Timeout(120)
class FailoverTest {

    private static final Duration SOON = Duration.ofSeconds(60);
    private static final SubscriptionOptions BILLING = SubscriptionOptions.queue("billing");

    @AutoClose private final RedisServer first = RedisServer.start("--repl-diskless-sync", "no");
    @AutoClose private final RedisServer second = RedisServer.start("--repl-diskless-sync", "no");

    @BeforeEach
    void replicate() {
        follow(second, first);
    }

    @Test
    void aReplicaAtTheFirstAddressIsPassedOver() {
        try (var broker = broker(addresses(second, first), 1)) {
            var got = receivedSet(broker, "orders", BILLING);
            broker.publish("orders", Message.of("1"));
            eventually(SOON, () -> got.contains("1"));
        }
    }

    @Test
    void noPublishFailsAfterTheServersHaveChangedRoles() {
        try (var broker = broker(addresses(first, second), 1)) {
            var got = receivedSet(broker, "orders", BILLING);
            broker.publish("orders", Message.of("before"));
            eventually(SOON, () -> got.contains("before"));
            second.execute("REPLICAOF", "NO", "ONE");
            first.execute("REPLICAOF", "127.0.0.1", "" + second.port());
            broker.publish("orders", Message.of("after"));
            eventually(SOON, () -> got.contains("after"));
        }
    }

    @Test
    void anOutboxKeepsTheEventsThatACutOffReplicaLacks() throws Exception {
        var settings = addresses(first, second).with(RedisOptions.TIMEOUT, Duration.ofSeconds(4));
        try (var broker = broker(settings, 1);
                var database = Database.at("jdbc:h2:mem:failover");
                var outbox = Outbox.of(database, broker)) {
            broker.subscribe("orders", _ -> {}, BILLING).close();
            outbox.publish("orders", Message.of("before"));
            eventually(SOON, () -> length(second) == 1);

            second.signal("STOP");
            first.execute("CLIENT", "KILL", "TYPE", "replica");
            IntStream.range(0, 20).forEach(it -> outbox.publish("orders", Message.of("" + it)));
            eventually(SOON, () -> health(broker).contains("the outbox keeps its events"));
            first.kill();
            second.signal("CONT");
            second.execute("REPLICAOF", "NO", "ONE");

            var got = receivedSet(broker, "orders", BILLING);
            eventually(SOON, () -> got.size() == 21 && health(broker).isEmpty());
        }
    }

    @Test
    void eventsWaitForAMissingReplicaOnlyForAWhileAndNotWithEarlierDefaults() {
        var clock = new ManualTicker();
        var earlier = first.settings().with(Option.text("GDD_DEFAULTS", ""), "0.5.0");
        try (var broker = new RedisBroker(first.settings(), clock, new Random(1));
                var old = broker(earlier, 2)) {
            broker.subscribe("orders", _ -> {}, BILLING).close();
            broker.publishToQueues("orders", Message.of("1"));
            old.publishToQueues("orders", Message.of("2"));
            second.kill();
            eventually(
                    SOON,
                    () ->
                            first.execute("INFO", "replication")
                                    .text()
                                    .contains("connected_slaves:0"));
            clock.advance(Duration.ofSeconds(2));

            assertThatExceptionOfType(Unreachable.class)
                    .isThrownBy(() -> broker.publishToQueues("orders", Message.of("held")));
            old.publishToQueues("orders", Message.of("3"));
            clock.advance(ReplicatedWrites.PATIENCE);
            broker.publishToQueues("orders", Message.of("4"));

            assertThat(length(first)).isEqualTo(4);
            eventually(
                    SOON,
                    () -> {
                        clock.advance(Duration.ofSeconds(5));
                        return health(broker).contains("a failover would lose events");
                    });
        }
    }

    private static String health(Broker broker) {
        return broker.workers().stream()
                .filter(it -> it.name().equals("redis-replica") && it.failingSince().isPresent())
                .flatMap(it -> it.lastFailure().stream())
                .collect(Collectors.joining());
    }

    @Test
    void brokerAndRegistryFollowASentinelWhenThePrimaryIsKilled() throws Exception {
        try (var sentinel = RedisServer.startSentinel(first, "shop", "secret");
                var broker = broker(through(sentinel), 1);
                var registry = registry(through(sentinel), 2)) {
            broker.subscribe("orders", _ -> {}, BILLING).close();
            broker.publish("orders", Message.of("waiting"));
            eventually(SOON, () -> length(second) == 1 && knowsReplica(sentinel));
            first.kill();
            eventually(SOON, () -> isPublished(broker, "orders", "after"));
            var got = receivedSet(broker, "orders", BILLING);
            eventually(SOON, () -> got.contains("waiting") && got.contains("after"));
            registry.register(service("users", "a"));
            assertThat(second.entries()).isEqualTo(1);
        }
    }

    /** What is written to the old primary is lost when it becomes a replica. */
    @Test
    void aPrimaryThatStillAcceptsWritesIsLeftWhenTheSentinelNamesAnother() throws Exception {
        try (var sentinel = RedisServer.startSentinel(first, "shop", "secret");
                var broker = broker(through(sentinel), 1)) {
            var got = receivedSet(broker, "orders", BILLING);
            second.execute("REPLICAOF", "NO", "ONE");
            sentinel.execute("SENTINEL", "REMOVE", "shop");
            sentinel.execute("SENTINEL", "MONITOR", "shop", "127.0.0.1", "" + second.port(), "1");
            eventually(SOON, () -> isPublished(broker, "orders", "0") && length(second) > 0);
            sentinel.kill();
            second.execute("CLIENT", "KILL", "TYPE", "normal", "SKIPME", "yes");
            eventually(SOON, () -> isPublished(broker, "orders", "1") && got.contains("1"));
        }
    }

    @Test
    void aWrongNameOrPasswordForTheSentinelIsReported() throws Exception {
        try (var sentinel = RedisServer.startSentinel(first, "shop", "secret")) {
            var settings = through(sentinel);
            refuses(settings.with(RedisOptions.SENTINEL_PRIMARY, "x"), "SENTINEL_PRIMARY");
            refuses(settings.with(RedisOptions.SENTINEL_PASSWORD, "x"), "SENTINEL_PASSWORD");
        }
    }

    private static void refuses(Settings settings, String setting) {
        try (var broker = broker(settings, 1)) {
            assertThatThrownBy(() -> broker.subscribe("orders", _ -> {}, BILLING))
                    .isInstanceOf(Unreachable.class)
                    .hasMessageContaining("GDD_REDIS_" + setting);
        }
    }

    private static void follow(RedisServer replica, RedisServer primary) {
        replica.execute("REPLICAOF", "127.0.0.1", "" + primary.port());
        eventually(SOON, () -> replica.execute("INFO").text().contains("master_link_status:up"));
    }

    private static boolean knowsReplica(RedisServer sentinel) {
        return !sentinel.execute("SENTINEL", "REPLICAS", "shop").list().isEmpty();
    }

    private static long length(RedisServer server) {
        return server.execute("XLEN", "doudou:topic:orders").number();
    }

    private static Settings addresses(RedisServer one, RedisServer other) {
        var both = "127.0.0.1:%d,127.0.0.1:%d".formatted(one.port(), other.port());
        return one.settings().with(RedisOptions.ADDRESS, both);
    }

    /** The first sentinel is down. */
    private static Settings through(RedisServer sentinel) {
        var both = "127.0.0.1:%d,127.0.0.1:%d".formatted(FreePort.find(), sentinel.port());
        return Settings.none()
                .with(RedisOptions.TIMEOUT, Duration.ofSeconds(10))
                .with(RedisOptions.SENTINELS, both)
                .with(RedisOptions.SENTINEL_PRIMARY, "shop")
                .with(RedisOptions.SENTINEL_PASSWORD, "secret");
    }
}
