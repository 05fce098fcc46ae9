package io.doudou.mqtt;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Collections.synchronizedSet;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.MessageBudget;
import io.doudou.broker.Subscription;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;

/** Messages that a process has no memory for stay at the server. */
@Tag("system")
@Timeout(120)
class MqttMemoryTest {

    /** Enough memory for a few of the messages. */
    private static final MessageBudget SMALL = new MessageBudget(10);

    private static final List<String> ALL =
            IntStream.range(100, 150).mapToObj(Integer::toString).toList();

    private final CountDownLatch isTaking = new CountDownLatch(1);

    /** The distinct messages, in order of arrival. */
    private final Set<String> taken = synchronizedSet(new LinkedHashSet<>());

    private final Set<String> shared = synchronizedSet(new LinkedHashSet<>());
    private MosquittoServer server;
    private Broker broker;

    @BeforeEach
    void start() throws Exception {
        server = MosquittoServer.start("allow_anonymous true");
        broker = new MqttBroker(server.settings(), Ticker.system(), new Random(), SMALL);
    }

    @AfterEach
    void stop() {
        broker.close();
        server.close();
    }

    private Subscription subscribe(Set<String> to, SubscriptionOptions options) {
        return broker.subscribe(
                "orders",
                each -> {
                    isTaking.await();
                    to.add(each.message().text());
                },
                options);
    }

    private void publishAll() {
        ALL.forEach(text -> broker.publish("orders", Message.of(text)));
    }

    @Test
    void messagesArriveWhenMemoryIsFree() {
        subscribe(taken, SubscriptionOptions.defaults());
        subscribe(shared, SubscriptionOptions.queue("billing"));
        publishAll();
        isTaking.countDown();
        eventually(() -> taken.size() == ALL.size() && shared.size() == ALL.size());
        assertThat(taken).containsExactlyElementsOf(ALL);
        assertThat(shared).containsExactlyElementsOf(ALL);
    }

    @Test
    void aSubscriptionProcessesThemBeforeItCloses() throws Exception {
        var orders = subscribe(taken, SubscriptionOptions.defaults().drain(Duration.ofMinutes(1)));
        publishAll();
        var closing = Thread.ofVirtual().start(orders::close);
        isTaking.countDown();
        closing.join();
        assertThat(taken).containsExactlyElementsOf(ALL);
    }
}
