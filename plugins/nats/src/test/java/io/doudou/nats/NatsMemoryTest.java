package io.doudou.nats;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.MessageBudget;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.option.Settings;
import io.doudou.testkit.LogLines;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;

/** Tests messages that exceed the memory limit of a process. */
@Tag("system")
@Timeout(120)
class NatsMemoryTest {

    /** Several of these exceed the byte limit of a pull request. */
    private static final byte[] LARGE = new byte[Message.BODY_BYTES_MAX / 4];

    private static final List<String> ALL =
            IntStream.range(0, 40).mapToObj(Integer::toString).toList();

    private final MessageBudget small = new MessageBudget(2 * LARGE.length);
    private final CountDownLatch isTaking = new CountDownLatch(1);
    private final List<String> taken = new CopyOnWriteArrayList<>();
    @AutoClose private NatsServer server;

    private Broker open(Settings settings) {
        return NatsBroker.open(settings, Ticker.system(), new Random(), small);
    }

    private void takeSlowly(Broker broker) {
        broker.subscribe(
                "orders",
                each -> {
                    isTaking.await();
                    taken.add(each.message().header("Number").orElse(""));
                },
                SubscriptionOptions.defaults());
    }

    private static void publish(Broker broker, String number) {
        broker.publish("orders", Message.of(Map.of("Number", number), LARGE));
    }

    @Test
    void messagesOverTheMemoryLimitWaitInTheStream() {
        server = NatsServer.start();
        try (var broker = open(server.settings())) {
            takeSlowly(broker);
            ALL.forEach(number -> publish(broker, number));
            isTaking.countDown();
            eventually(() -> taken.size() >= ALL.size());
            assertThat(taken).isEqualTo(ALL);
        }
    }

    @Test
    void aMessageOverThePullLimitBlocksNoOther() throws Exception {
        server = NatsServer.start("max_payload: 4MB\njetstream { store_dir: \"%s\" }");
        try (var broker = open(server.settings())) {
            takeSlowly(broker);
            isTaking.countDown();
            publish(broker, "before");
            var others = server.connect();
            others.publish(Subjects.of("orders"), new byte[3 << 20]);
            others.flush(Duration.ofSeconds(30));
            others.close();
            publish(broker, "behind");
            eventually(() -> taken.contains("behind"));
        }
    }

    @Test
    void coreNatsDropsMessagesOverTheMemoryLimit() throws Exception {
        server = NatsServer.startWithoutStreams();
        var core = server.settings().with(NatsOptions.DELIVERY, NatsOptions.Delivering.CORE);
        try (var broker = open(core);
                var log = new LogLines(CoreMessageBuffer.class)) {
            takeSlowly(broker);
            ALL.forEach(number -> publish(broker, number));
            log.await("dropped");
            isTaking.countDown();
            eventually(() -> {
                publish(broker, "last");
                return taken.contains("last");
            });
            assertThat(taken).doesNotContainSequence(ALL).startsWith("0");
        }
    }
}
