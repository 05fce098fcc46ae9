package io.doudou.rabbitmq;

import static io.doudou.testkit.Eventually.eventually;
import static io.doudou.testkit.Messaging.received;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;

import io.doudou.broker.DeadLetter;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;

/** Where dead letters go, those that the server makes included, and where they do not. */
@Tag("system")
class RabbitmqDeadLettersTest extends WithOtherProgram {

    private static final SubscriptionOptions BILLING = SubscriptionOptions.queue("billing");

    private final String billing = exchange + ":orders:billing";

    @ParameterizedTest
    @ValueSource(strings = {"topic", "fanout"})
    void theQueuesOfOtherProgramsGetNoDeadLetters(String type) throws Exception {
        other.exchangeDeclare(exchange, type, true);
        var audit = plainQueue("audit");
        other.queueBind(audit, exchange, "#");
        var seen = new LinkedBlockingQueue<String>();
        var subscription =
                broker(settings)
                        .subscribe(
                                "orders",
                                each -> {
                                    seen.add(each.message().text());
                                    refuseBad(each);
                                },
                                BILLING);
        send(exchange, "orders", List.of("bad", "good"));

        assertThat(List.of(seen.take(), seen.take())).containsExactly("bad", "good");
        assertThat(other.messageCount(audit)).isEqualTo(2);
        assertThat(awaitDeadLetters(subscription, 1)).map(Message::text).containsExactly("bad");
    }

    @Test
    void aDeadLetterOfTheServerIsStoredAndCopiedAndReachesNoOtherQueue() throws Exception {
        var broker = broker(settings);
        var copies = new LinkedBlockingQueue<Message>();
        broker.subscribe(
                "orders.dead", each -> copies.add(each.message()), SubscriptionOptions.defaults());
        broker.subscribe("orders", _ -> {}, BILLING).close();
        var stock = broker.subscribe("orders", _ -> {}, SubscriptionOptions.queue("stock"));
        var audit = plainQueue("audit");
        other.queueBind(audit, exchange, "#");
        broker.publish("orders", Message.of("1"));
        exceedDeliveryLimit(billing);

        assertThat(copies.take().header(DeadLetter.REASON).orElseThrow())
                .contains("delivery_limit");
        assertThat(other.messageCount(audit)).isEqualTo(1);
        var letter = awaitDeadLetters(broker.subscribe("orders", _ -> {}, BILLING), 1).getFirst();
        assertThat(letter.header(DeadLetter.REASON)).contains("delivery_limit in queue " + billing);
        assertThat(stock.deadLetters().orElseThrow().count()).isZero();
    }

    @Test
    void aQueueOfTheFirstReleaseKeepsItsMessagesAndGetsAStore() throws Exception {
        declareAsFirstRelease("orders", "billing");
        declareAsFirstRelease("orders", "stock");
        send(exchange, "orders", List.of("1", "2"));
        var broker = broker(settings);
        var got = new LinkedBlockingQueue<String>();
        try (var _ = broker.subscribe("orders", each -> got.add(each.message().text()), BILLING)) {
            assertThat(List.of(got.take(), got.take())).containsExactly("1", "2");
        }
        var stocked = new LinkedBlockingQueue<String>();
        var stock =
                broker.subscribe(
                        "orders",
                        each -> stocked.add(each.message().text()),
                        SubscriptionOptions.queue("stock"));
        var copies = received(broker, "orders.dead", SubscriptionOptions.defaults());
        send(exchange, "orders", List.of("3"));
        exceedDeliveryLimit(billing);

        assertThat(copies.take()).isEqualTo("3");
        var letters = awaitDeadLetters(broker.subscribe("orders", _ -> {}, BILLING), 1);
        assertThat(letters).map(Message::text).containsExactly("3");
        assertThat(stock.deadLetters().orElseThrow().count()).isZero();
        eventually(() -> List.copyOf(stocked).equals(List.of("1", "2", "3")));
    }

    private void declareAsFirstRelease(String topic, String group) throws IOException {
        var queue = exchange + ":" + topic + ":" + group;
        var arguments =
                Map.<String, Object>ofEntries(
                        Map.entry("x-queue-type", "quorum"),
                        Map.entry("x-max-length", 1_000_000),
                        Map.entry("x-overflow", "reject-publish"),
                        Map.entry("x-expires", Duration.ofDays(3).toMillis()),
                        Map.entry("x-delivery-limit", 20),
                        Map.entry("x-dead-letter-exchange", exchange),
                        Map.entry("x-dead-letter-routing-key", topic + ".dead"));
        other.exchangeDeclare(exchange, "topic", true);
        other.queueDeclare(queue, true, false, false, arguments);
        other.queueBind(queue, exchange, topic);
    }

    /** Takes and returns the only message of a queue until the server gives it up. */
    private void exceedDeliveryLimit(String queue) throws IOException {
        for (int i = 0; i <= 20; i++) {
            eventually(() -> {
                var next = other.basicGet(queue, false);
                if (next != null) {
                    other.basicReject(next.getEnvelope().getDeliveryTag(), true);
                }
                return next != null;
            });
        }
    }

    @Test
    void aForeignMessageThatIsTooLargeIsStoredForOtherClients() throws Exception {
        var queue = plainQueue("orders");
        other.basicPublish("", queue, null, new byte[Message.BODY_BYTES_MAX + 1]);
        send("", queue, List.of("next"));

        assertThat(
                        received(broker(settings), "orders", SubscriptionOptions.exactQueue(queue))
                                .take())
                .isEqualTo("next");
        assertThat(other.basicGet(queue + ".dead", true).getBody())
                .hasSize(Message.BODY_BYTES_MAX + 1);
    }

    @Test
    void lookingAtDeadLettersOftenKeepsThemAndTheirOrder() throws Exception {
        var subscription =
                broker(settings)
                        .subscribe(
                                "orders",
                                _ -> {
                                    throw new IllegalStateException("on purpose");
                                },
                                BILLING.attempts(1));
        var texts = IntStream.range(0, 5).mapToObj(Integer::toString).toList();
        send(exchange, "orders", texts);
        awaitDeadLetters(subscription, texts.size());

        var letters = subscription.deadLetters().orElseThrow();
        for (int i = 0; i < 25; i++) {
            assertThat(letters.find(_ -> true, 2)).map(Message::text).containsExactly("0", "1");
        }
        assertThat(letters.find(_ -> true, 9)).map(Message::text).isEqualTo(texts);
    }

    @Test
    void aStoreThatWasDeletedIsCreatedAgainUnderItsName() throws Exception {
        var store = exchange + ".parked";
        var subscription =
                broker(settings)
                        .subscribe(
                                "orders", WithOtherProgram::refuseBad, BILLING.deadLetters(store));
        other.queueDelete(store);
        send(exchange, "orders", List.of("bad"));

        assertThat(awaitDeadLetters(subscription, 1)).map(Message::text).containsExactly("bad");
        assertThat(other.messageCount(store)).isEqualTo(1);
    }

    @Test
    void tablesListsAndAllPropertiesAreKept() throws Exception {
        var billing =
                broker(settings)
                        .subscribe(
                                "orders",
                                WithOtherProgram::refuseBad,
                                SubscriptionOptions.queue("billing"));
        var properties =
                new BasicProperties.Builder()
                        .priority(5)
                        .expiration("600000")
                        .userId("guest")
                        .headers(
                                Map.of(
                                        "route",
                                        Map.of("hops", List.of(1, "b", true)),
                                        "CC",
                                        List.of("audit")));

        other.basicPublish(exchange, "orders", properties.build(), Message.of("bad").body());

        assertThat(awaitDeadLetters(billing, 1).getFirst().header())
                .containsEntry("route", "{\"hops\":[1,\"b\",true]}")
                .containsEntry("amqp_CC", "[\"audit\"]")
                .containsEntry("amqp_receivedPriority", "5")
                .containsEntry("amqp_receivedExpiration", "600000")
                .containsEntry("amqp_receivedUserId", "guest");
    }
}
