package io.doudou.rabbitmq;

import static io.doudou.testkit.Eventually.eventually;
import static io.doudou.testkit.Messaging.received;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.AMQP.BasicProperties;

import io.doudou.broker.DeadLetter;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.option.Settings;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;

/** The queues and messages of other programs, and users with few permissions. */
@Tag("system")
class RabbitmqExistingQueuesTest extends WithOtherProgram {

    @Test
    void anExistingQueueIsConsumedByItsName() throws Exception {
        var queue = plainQueue("orders");
        send("", queue, List.of("1", "2"));
        var got = received(broker(settings), "orders", SubscriptionOptions.exactQueue(queue));
        assertThat(List.of(got.take(), got.take())).containsExactly("1", "2");
    }

    @Test
    void aSecondTopicOnAnExactQueueIsRefusedBeforeItIsBound() throws Exception {
        var queue = plainQueue("shop");
        var options = SubscriptionOptions.exactQueue(queue);
        var broker = broker(settings);
        var orders = broker.subscribe("orders", _ -> {}, options);
        broker.subscribe("orders", _ -> {}, options).close();
        assertThatThrownBy(() -> received(broker, "bills", options))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll(queue, "orders", "bills", "one queue for each topic");
        orders.close();
        broker.publish("bills", Message.of("1"));
        assertThat(other.messageCount(queue)).isZero();
    }

    @Test
    void aMessageOfAnotherTopicInAnExactQueueIsADeadLetterOfThatTopic() throws Exception {
        var queue = plainQueue("shop");
        var options = SubscriptionOptions.exactQueue(queue);
        var billing = broker(settings);
        billing.subscribe("bills.*", _ -> {}, options).close();
        var got = received(broker(settings), "orders", options);
        other.queueBind(queue, "amq.topic", exchange + ".#");
        billing.publish("bills.*", Message.of("bill"));
        billing.publish("orders", Message.of("order"));
        send("amq.topic", exchange + ".any", List.of("foreign"));
        assertThat(List.of(got.take(), got.take())).containsExactly("order", "foreign");

        var bills = new LinkedBlockingQueue<String>();
        var subscription =
                billing.subscribe("bills.*", each -> bills.add(each.message().text()), options);
        var letter = awaitDeadLetters(subscription, 1).getFirst();
        assertThat(letter.header(DeadLetter.TOPIC)).contains("bills.*");
        subscription.deadLetters().orElseThrow().replay(_ -> true);
        assertThat(bills).containsExactly("bill");
    }

    @Test
    void namedRoutesTellTheTopicsOfAnExactQueueApart() throws Exception {
        var queue = plainQueue("shop");
        var routes = "orders=amq.topic/%1$s.*.order.#,bills=amq.topic/%1$s.#".formatted(exchange);
        var broker = broker(settings.with(RabbitmqOptions.ROUTES, routes));
        broker.subscribe("bills", _ -> {}, SubscriptionOptions.exactQueue(queue)).close();
        var got =
                received(
                        broker(settings.with(RabbitmqOptions.ROUTES, routes)),
                        "orders",
                        SubscriptionOptions.exactQueue(queue));
        for (var key : List.of("order", "eu.order", "eu.bill", "eu.order.a.b")) {
            send("amq.topic", exchange + "." + key, List.of(key));
        }
        assertThat(List.of(got.take(), got.take())).containsExactly("eu.order", "eu.order.a.b");
        eventually(() -> other.messageCount(queue + ".dead") == 2);
    }

    @Test
    void aQueueThatIsCreatedUnderAnExactNameCanStillBeDeclaredByItsOwner() throws Exception {
        var broker = broker(settings);
        var subscription =
                broker.subscribe(
                        "orders", _ -> {}, SubscriptionOptions.exactQueue(exchange + ".orders"));
        subscription.close();
        broker.publish("orders", Message.of("1"));
        assertThat(other.messageCount(plainQueue("orders"))).isEqualTo(1);
        assertThat(subscription.backlog()).hasValue(1);
    }

    @Test
    void aUserWhoMayOnlyReadConsumesAQueueThatItsOwnerHasCreated() throws Exception {
        var owner = broker(settings);
        owner.subscribe("orders", _ -> {}, SubscriptionOptions.queue("billing")).close();
        var got = received(broker(as("watcher")), "orders", SubscriptionOptions.queue("billing"));
        owner.publish("orders", Message.of("1"));
        assertThat(got.take()).isEqualTo("1");
    }

    @Test
    void aUserWhoMayOnlyReadHasNoPositionUntilTheOwnerCreatesItsQueue() throws Exception {
        var broker = broker(as("watcher"));
        var orders =
                broker.subscribe(
                        "orders", _ -> {}, SubscriptionOptions.exactQueue(exchange + ".orders"));
        assertThat(orders.hasPosition()).isFalse();

        plainQueue("orders");

        eventually(orders::hasPosition);
        assertThat(broker.incidents().orElseThrow().gaps()).isEmpty();
    }

    @Test
    void aUserWhoMayOnlyReadDropsNoMessageThatFailsAndSaysWhy() throws Exception {
        var queue = plainQueue("orders");
        send("", queue, List.of("good", "bad"));
        var subscription =
                broker(as("watcher"))
                        .subscribe(
                                "orders",
                                WithOtherProgram::refuseBad,
                                SubscriptionOptions.exactQueue(queue));

        eventually(() -> subscription.status().failedAttempts() >= 2);
        assertThat(subscription.status().failure().orElseThrow())
                .contains(queue + ".dead", "set_permissions");
        subscription.close();
        eventually(() -> other.messageCount(queue) == 1);
    }

    /** The user may use the default exchange, and queues whose names begin with "doudou". */
    @Test
    void aUserWithoutPermissionForOurExchangesStoresDeadLettersToo() throws Exception {
        var queue = other.queueDeclare("doudou." + exchange, true, false, false, null).getQueue();
        send("", queue, List.of("bad"));
        var subscription =
                broker(as("porter"))
                        .subscribe(
                                "orders",
                                WithOtherProgram::refuseBad,
                                SubscriptionOptions.exactQueue(queue));
        assertThat(awaitDeadLetters(subscription, 1)).map(Message::text).containsExactly("bad");
    }

    private Settings as(String user) {
        return settings.with(RabbitmqOptions.USER, user).with(RabbitmqOptions.PASSWORD, "right");
    }

    @Test
    @SuppressWarnings("JavaUtilDate") // The library's type.
    void propertiesAndBinaryHeadersReachTheReceiverAndItsDeadLetterButNoOtherEvent()
            throws Exception {
        var broker = broker(settings);
        var got = new LinkedBlockingQueue<Message>();
        broker.subscribe("bills", each -> got.add(each.message()), SubscriptionOptions.defaults());
        var original = new LinkedBlockingQueue<Message>();
        broker.subscribe(
                "orders",
                each -> {
                    original.add(each.message());
                    broker.publish("bills", Message.of("bill"));
                    refuseBad(each);
                },
                SubscriptionOptions.queue("billing"));
        var bytes = new byte[] {0, -1, 10};
        var time = Instant.parse("2020-01-02T03:04:05Z");
        var properties =
                new BasicProperties.Builder()
                        .messageId("m-1")
                        .correlationId("c-1")
                        .replyTo("replies")
                        .timestamp(Date.from(time))
                        .headers(Map.of("raw", bytes, "note", "a\nb", "Micro-Topic", "orders"));
        other.basicPublish(exchange, "orders", properties.build(), Message.of("bad").body());

        var message = original.take();
        assertThat(message.header())
                .containsEntry("amqp_messageId", "m-1")
                .containsEntry("amqp_correlationId", "c-1")
                .containsEntry("amqp_replyTo", "replies");
        assertThat(message.headerBytes("raw").orElseThrow()).isEqualTo(bytes);
        assertThat(message.time()).contains(time);
        assertThat(got.take().header()).containsOnlyKeys("Micro-Event-Id");
        var store = exchange + ":orders:billing:dead";
        eventually(() -> other.messageCount(store) == 1);
        var stored = other.basicGet(store, true).getProps();
        assertThat(List.of(stored.getMessageId(), stored.getCorrelationId(), stored.getReplyTo()))
                .containsExactly("m-1", "c-1", "replies");
        assertThat(stored.getHeaders().get("raw")).isEqualTo(bytes);
        assertThat(stored.getHeaders().get("note")).hasToString("a\nb");
    }

    @Test
    void termsThatRabbitmqCannotFollowAreRefused() {
        var broker = broker(settings);
        var billing = SubscriptionOptions.queue("billing");
        assertThatThrownBy(() -> received(broker, "orders", billing.fromBeginning()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("remove the start");
        assertThatThrownBy(() ->
                        received(broker, "orders", SubscriptionOptions.exactQueue("q".repeat(256))))
                .hasMessageContaining("255 bytes");
        assertThatThrownBy(() ->
                        received(
                                broker,
                                "orders",
                                SubscriptionOptions.exactQueue("q").deadLetters("q")))
                .hasMessageContaining("its own dead letters");
    }
}
