package io.doudou.redis;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.broker.Broker;
import io.doudou.broker.Handover;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.redis.option.RedisOptions;
import io.doudou.testkit.Messaging;
import io.doudou.testkit.QueueContract;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Each client has a user of its own, whose removal is its crash. */
@Tag("system")
class RedisQueueContractTest extends QueueContract {

    @AutoClose private static RedisServer server;

    private final Map<Broker, String> users = new HashMap<>();
    private int connected;

    @BeforeAll
    static void startServer(TestInfo test) {
        server = RedisServer.startFor(test, "--appendonly", "yes", "--appendfsync", "no");
    }

    @Override
    protected void reset() {
        server.emptied();
    }

    @Override
    protected Broker connect() {
        var user = "member-" + ++connected;
        var settings = server.newUser(user).with(RedisOptions.TAKEOVER, Duration.ofSeconds(2));
        var broker = BrokerOutageTest.broker(settings, connected);
        users.put(broker, user);
        return broker;
    }

    @Override
    protected void restartServer() {
        server.kill();
        server.restart();
        users.values().forEach(server::newUser);
    }

    @Override
    protected void crash(Broker member) {
        server.cutOff(users.remove(member));
    }

    @Test
    void anOutboxLearnsThatATopicHasNoQueue() throws Exception {
        try (var broker = connect()) {
            assertThat(broker.publishToQueues("orders", Message.of("early")))
                    .isEqualTo(Handover.NO_QUEUE);
            var got = Messaging.received(broker, "orders", SubscriptionOptions.queue("billing"));
            assertThat(broker.publishToQueues("orders", Message.of("taken")))
                    .isEqualTo(Handover.QUEUED);
            eventually(() -> !got.isEmpty());
            assertThat(got).containsExactly("taken");
        }
    }
}
