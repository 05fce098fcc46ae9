package io.doudou.pubsub;

import static io.doudou.testkit.Messaging.received;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.pubsub.v1.PubsubMessage;
import com.google.pubsub.v1.Subscription;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.option.Settings;
import io.doudou.plugin.PluginOptions;
import io.doudou.testkit.BrokerContract;
import io.doudou.testkit.BrokerOperator;
import io.doudou.testkit.silence.SilentRelay;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

@Tag("system")
class PubsubBrokerContractTest extends BrokerContract
        implements BrokerOperator.Gaps, BrokerOperator.Outages, BrokerOperator.Resources {

    private static final AtomicInteger TESTS = new AtomicInteger();

    @AutoClose private static PubsubServer server;
    @AutoClose private static PlainClient plain;

    @AutoClose("close")
    private SilentRelay relay;

    private Settings settings = Settings.none();

    @BeforeAll
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    static void start() throws IOException {
        server = PubsubServer.start();
        plain = new PlainClient(server);
    }

    /**
     * The server looks at each subscription a hundred times a second, also at those of earlier
     * tests.
     */
    @BeforeEach
    void deleteEarlierSubscriptions() {
        var earlier = "projects/test-" + (TESTS.get() - 1);
        for (var each : plain.subscriptions.listSubscriptions(earlier).iterateAll()) {
            if (each.getName().startsWith(earlier + "/")) {
                plain.subscriptions.deleteSubscription(each.getName());
            }
        }
    }

    @Override
    protected Broker open() {
        var project = "test-" + TESTS.incrementAndGet();
        settings = server.settings().with(PubsubOptions.PROJECT, project);
        return new PubsubBroker(settings, Ticker.system(), new Random());
    }

    @Override
    protected Broker publisher(Broker opened) {
        return new PubsubBroker(settings, Ticker.system(), new Random());
    }

    @Override
    protected boolean keeps(Promise promise) {
        return promise != Promise.BACK_PRESSURE;
    }

    @Override
    protected void publishAsOtherProgram(String topic, Message message) {
        var sent =
                PubsubMessage.newBuilder()
                        .setData(ByteString.copyFrom(message.body()))
                        .setOrderingKey(message.key().orElse(""))
                        .putAllAttributes(message.without(Message.KEY).header());
        plain.topics.publish(project() + "/topics/" + topic, List.of(sent.build()));
    }

    private String project() {
        return "projects/" + settings.get(PubsubOptions.PROJECT);
    }

    /** As when a subscription without members expires. */
    @Override
    public OptionalLong dropUnread(String topic, String queue) {
        plain.subscriptions.deleteSubscription(project() + "/subscriptions/" + topic + "+" + queue);
        return OptionalLong.empty();
    }

    @Override
    public Broker openCutOff() throws IOException {
        relay = new SilentRelay(server.port());
        relay.refuse(true);
        var cutOff =
                settings.with(PubsubOptions.EMULATOR, relay.address())
                        .with(PubsubOptions.TIMEOUT, Duration.ofSeconds(2));
        return new PubsubBroker(cutOff, Ticker.system(), new Random());
    }

    @Override
    public void reconnect() {
        relay.refuse(false);
    }

    @Override
    public Broker openWithoutCreating() {
        return new PubsubBroker(
                settings.with(PluginOptions.BROKER_CREATE, false), Ticker.system(), new Random());
    }

    /** A subscription needs its topic. */
    @Override
    public boolean hasResourcesOf(String topic) {
        return plain.topics.listTopics(project()).getPage().getResponse().getTopicsList().stream()
                .anyMatch(each -> each.getName().startsWith(project() + "/topics/" + topic));
    }

    @Override
    public void createResources(String topic, String queue) {
        create(topic, topic + "+" + queue, true);
        create(topic + "++dead+" + queue, topic + "++dead+" + queue, false);
    }

    private void create(String topic, String subscription, boolean isOrdered) {
        var created = plain.topics.createTopic(project() + "/topics/" + topic);
        plain.subscriptions.createSubscription(
                Subscription.newBuilder()
                        .setName(project() + "/subscriptions/" + subscription)
                        .setTopic(created.getName())
                        .setAckDeadlineSeconds(60)
                        .setEnableMessageOrdering(isOrdered)
                        .build());
    }

    @Test
    void aMessageThatHasWaitedForNearlyItsWholeRetentionIsASignOfAGap() throws Exception {
        createResources("orders", "billing");
        publishAsOtherProgram("orders", Message.of("1"));
        try (var late = new PubsubBroker(settings, new AWeekLater(), new Random())) {
            var got = received(late, "orders", SubscriptionOptions.queue("billing"));

            assertThat(got.take()).isEqualTo("1");
            assertThat(late.incidents().orElseThrow().statuses())
                    .singleElement()
                    .asString()
                    .contains("deletes each after 168");
        }
    }

    /** The machine's clock, a week ahead. */
    private record AWeekLater() implements Ticker {
        @Override
        public long nanos() {
            return Ticker.system().nanos();
        }

        @Override
        public Instant now() {
            return Ticker.system().now().plus(Duration.ofDays(7));
        }

        @Override
        public void sleep(Duration duration) throws InterruptedException {
            Ticker.system().sleep(duration);
        }
    }
}
