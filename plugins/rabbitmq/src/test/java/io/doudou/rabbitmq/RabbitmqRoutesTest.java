package io.doudou.rabbitmq;

import static io.doudou.testkit.Eventually.eventually;
import static io.doudou.testkit.Messaging.received;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;

/** Topics that {@code GDD_RABBITMQ_ROUTES} maps to the exchanges and keys of other programs. */
@Tag("system")
class RabbitmqRoutesTest extends WithOtherProgram {

    private final String shop = exchange + ".shop";

    @Test
    void aSubscriptionReceivesFromEachRouteOfItsTopicAndLearnsTheKey() throws Exception {
        other.exchangeDeclare(shop, "topic", true);
        var got = new LinkedBlockingQueue<Message>();
        routed("orders=%1$s/order.*, orders=%1$s/refund.#".formatted(shop))
                .subscribe(
                        "orders",
                        each -> got.add(each.message()),
                        SubscriptionOptions.queue("billing"));
        for (var key : List.of("order.placed", "invoice.sent", "refund.paid.late")) {
            send(shop, key, List.of(""));
        }
        assertThat(List.of(got.take(), got.take()))
                .map(each -> each.header("amqp_receivedRoutingKey").orElseThrow())
                .containsExactly("order.placed", "refund.paid.late");
    }

    @Test
    void aMessageIsPublishedToTheExchangeAndKeyOrToTheQueueOfItsTopic() throws Exception {
        other.exchangeDeclare(shop, "direct", true);
        var bills = plainQueue("bills");
        var jobs = plainQueue("jobs");
        other.queueBind(bills, shop, "bill.sent");
        var broker = routed("bills=%s/bill.sent,jobs=/%s".formatted(shop, jobs));
        broker.publish("bills", Message.of("1").with("amqp_correlationId", "c-1"));
        broker.publish("jobs", Message.of("2"));

        assertThat(other.basicGet(bills, true).getProps().getCorrelationId()).isEqualTo("c-1");
        assertThat(received(broker, "jobs", SubscriptionOptions.exactQueue(jobs)).take())
                .isEqualTo("2");
    }

    @Test
    void aRouteThatLeadsNowhereFailsItsMessagesAndNoOthers() throws Exception {
        var broker = routed("bills=%1$s,jobs=/%1$s,orders=%1$s/order.*".formatted(shop));
        var got = received(broker, "stock", SubscriptionOptions.defaults());
        var message = Message.of("1");
        assertThatThrownBy(() -> broker.publish("bills", message))
                .isInstanceOf(Unreachable.class)
                .hasMessageContaining("no exchange '" + shop);
        assertThatThrownBy(() -> broker.publish("jobs", message))
                .isInstanceOf(Unknown.class)
                .hasMessageContaining("no queue for the route /" + shop);
        assertThatThrownBy(() -> broker.publish("orders", message))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("without wildcards");
        assertThatThrownBy(() -> received(broker, "jobs", SubscriptionOptions.queue("billing")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("exact queue");
        broker.publish("stock", message);
        assertThat(got.take()).isEqualTo("1");
    }

    @Test
    void aSubscriptionWaitsUntilTheOwnerHasCreatedTheExchange() throws Exception {
        var broker = routed("orders=" + shop);
        var got = received(broker, "orders", SubscriptionOptions.queue("billing"));
        assertThat(broker.workers().toString()).contains("no exchange '" + shop);
        other.exchangeDeclare(shop, "fanout", true);
        eventually(() -> {
            send(shop, "", List.of("1"));
            return got.contains("1");
        });
    }

    /** Programs of the first release and of go-micro look for them in the shared exchange. */
    @Test
    void theCopiesOfDeadLettersFollowTheRouteOfTheirTopic() throws Exception {
        routed("orders.dead=" + exchange)
                .subscribe(
                        "orders",
                        WithOtherProgram::refuseBad,
                        SubscriptionOptions.queue("billing"));
        var copies = plainQueue("copies");
        other.queueBind(copies, exchange, "orders.dead");
        send(exchange, "orders", List.of("bad"));
        eventually(() -> other.messageCount(copies) == 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "orders=", "orders=/", "=shop/key", "a=shop,"})
    void aListThatIsInvalidIsRefused(String list) {
        assertThatThrownBy(() -> routed(list)).hasMessageContaining("topic=exchange/key");
    }

    private Broker routed(String routes) {
        return broker(settings.with(RabbitmqOptions.ROUTES, routes));
    }
}
