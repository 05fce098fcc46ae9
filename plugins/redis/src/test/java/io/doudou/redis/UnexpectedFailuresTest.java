package io.doudou.redis;

import static io.doudou.redis.RedisOutageTest.ids;
import static io.doudou.redis.RedisOutageTest.service;
import static io.doudou.testkit.Eventually.eventually;
import static io.doudou.testkit.Messaging.received;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.redis.option.RedisOptions;
import io.doudou.task.WorkerStatus;
import io.doudou.testkit.FailingTicker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.Random;
import java.util.SplittableRandom;

/** Background tasks report an unexpected exception, and continue. */
@Tag("system")
@Timeout(60)
class UnexpectedFailuresTest {

    private static final Duration SOON = Duration.ofSeconds(20);

    @AutoClose private final RedisServer server = RedisServer.start();

    @Test
    void aSubscriptionGoesOn() throws Exception {
        var ticker = new FailingTicker("doudou-redis-subscription");
        try (var broker = new RedisBroker(server.settings(), ticker, new Random(1))) {
            var got = received(broker, "orders", SubscriptionOptions.queue("billing"));
            ticker.fail();
            broker.publish("orders", Message.of("after"));
            assertThat(got.take()).isEqualTo("after");
            assertThat(broker.workers())
                    .filteredOn(each -> each.name().equals("redis-subscription-orders"))
                    .extracting(WorkerStatus::restarts)
                    .containsExactly(1L);
        }
    }

    @Test
    void theListIsStillKeptUpToDate() throws Exception {
        var ticker = new FailingTicker("doudou-redis");
        var settings = server.settings().with(RedisOptions.REFRESH, Duration.ofMillis(200));
        try (var registry = new RedisRegistry(settings, ticker, new SplittableRandom(1))) {
            registry.register(service("users", "a"));
            ticker.fail();
            server.execute("HSET", "gosd", "users-20160315122936.6", "http://127.0.0.1:2");
            eventually(SOON, () -> ids(registry).size() == 2);
            eventually(
                    SOON, () -> registry.workers().stream().anyMatch(each -> each.restarts() == 1));
        }
    }
}
