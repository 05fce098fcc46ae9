package io.doudou.redis;

import static io.doudou.testkit.Eventually.eventually;
import static io.doudou.testkit.Messaging.received;
import static io.doudou.testkit.WorkerStatuses.isFailing;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.option.Settings;
import io.doudou.redis.option.RedisOptions;
import io.doudou.redis.wire.Command;
import io.doudou.redis.wire.Redis;
import io.doudou.redis.wire.Server;
import io.doudou.testkit.silence.Silence;
import io.doudou.testkit.silence.SilentRelay;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.List;
import java.util.Random;

/** Connections fall silent without being closed. */
@Timeout(300)
class RedisSilenceTest {

    @Test
    @Tag("long")
    void aBrokerGetsOverSilentConnections() throws Exception {
        try (var server = RedisServer.start();
                var relay = new SilentRelay(server.port())) {
            var settings = Settings.none().with(RedisOptions.ADDRESS, relay.address());
            Silence.checkBroker(
                    relay, () -> new RedisBroker(settings, Ticker.system(), new Random()));
        }
    }

    @Test
    @Tag("long")
    void aRegistryGetsOverSilentConnections() throws Exception {
        try (var server = RedisServer.start();
                var relay = new SilentRelay(server.port())) {
            var settings =
                    Settings.none()
                            .with(RedisOptions.ADDRESS, relay.address())
                            .with(RedisOptions.REFRESH, Duration.ofMinutes(10));
            Silence.checkRegistry(
                    relay, () -> new RedisRegistry(settings, Ticker.system(), new Random()));
        }
    }

    @Test
    @Timeout(60)
    @Tag("system")
    void aWriteThatTheServerDoesNotReadEnds() throws Exception {
        try (var server = RedisServer.start();
                var relay = new SilentRelay(server.port());
                var redis =
                        new Redis(
                                Server.of(
                                        Settings.none().with(RedisOptions.ADDRESS, relay.address()),
                                        RedisOptions.ADDRESS),
                                Ticker.system());
                var connection = redis.open("gosd")) {
            var large = List.of(Command.of("ECHO", "x".repeat(6 << 20)));
            relay.fallSilent();

            assertThatThrownBy(() -> connection.send(large)).hasMessage("Write timed out");
        }
    }

    @Test
    @Tag("system")
    void aServerThatBecameAReplicaIsLeftWhenItsAddressLeadsToThePrimary() throws Exception {
        try (var old = RedisServer.start();
                var next = RedisServer.start();
                var relay = new SilentRelay(old.port());
                var broker =
                        BrokerOutageTest.broker(
                                old.settings().with(RedisOptions.ADDRESS, relay.address()), 1)) {
            var got = received(broker, "orders", SubscriptionOptions.queue("billing"));
            old.execute("REPLICAOF", "127.0.0.1", "" + next.port());
            eventually(() -> isFailing(broker.workers()));

            relay.leadTo(next.port());

            eventually(() -> !isFailing(broker.workers()));
            broker.publish("orders", Message.of("after"));
            eventually(() -> got.contains("after"));
        }
    }
}
