package io.doudou.rabbitmq;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.broker.Broker;
import io.doudou.broker.Handover;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.option.Settings;
import io.doudou.testkit.Messaging;
import io.doudou.testkit.QueueContract;
import io.doudou.testkit.silence.SilentRelay;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;

/** The guarantee of queues, with a real server that is killed, and members that are cut off. */
@Tag("system")
class RabbitmqQueueContractTest extends QueueContract {

    private static final Map<Broker, SilentRelay> links = new ConcurrentHashMap<>();

    private final RabbitmqServer server = RabbitmqServer.restartable();
    private Settings settings = Settings.none();

    @AfterAll
    static void closeLinks() throws IOException {
        for (var link : links.values()) {
            link.close();
        }
    }

    @Override
    protected void reset() {
        settings = server.settings();
    }

    @Override
    protected Broker connect() throws IOException {
        var link = server.link();
        var linked = settings.with(RabbitmqOptions.ADDRESS, link.address());
        var broker = new RabbitmqBroker(linked, Ticker.system(), new Random());
        links.put(broker, link);
        return broker;
    }

    @Override
    protected boolean keeps(Promise promise) {
        return promise != Promise.KEY_ORDER_AMONG_MEMBERS;
    }

    @Override
    protected void restartServer() throws IOException, InterruptedException {
        server.saveQueues();
        server.kill();
        server.begin();
    }

    @Override
    protected void crash(Broker member) throws IOException {
        Objects.requireNonNull(links.get(member)).close();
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
