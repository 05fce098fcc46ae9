package io.doudou.redis;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.broker.Broker;
import io.doudou.broker.Listeners;
import io.doudou.broker.Message;
import io.doudou.broker.Receiver;
import io.doudou.broker.StoredQueue;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.codec.JsonCodec;
import io.doudou.codec.Scalar;
import io.doudou.redis.option.RedisOptions;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Old and new versions of a program at one server. */
@Tag("system")
class MixedVersionsTest {
    private static final SubscriptionOptions BILLING = SubscriptionOptions.queue("billing");
    private static final Message VOID = Message.of("\"VOID\"").with(Message.KEY, "7");
    private static final Message PAID = Message.of("\"PAID\"").with(Message.KEY, "7");

    private final List<String> handled = new CopyOnWriteArrayList<>();

    @AutoClose private final RedisServer server = RedisServer.start();

    private Broker connect(int seed) {
        return BrokerOutageTest.broker(
                server.newUser("member-" + seed).with(RedisOptions.TAKEOVER, Duration.ofSeconds(1)),
                seed);
    }

    @Test
    void anOldMemberHandsAnEventWithANewConstantToANewOneInOrder() {
        try (var old = connect(1);
                var newer = connect(2)) {
            var member = old.subscribe("orders", reader(Old.class, handled), BILLING);
            List.of(VOID, PAID, VOID).forEach(each -> newer.publish("orders", each));
            eventually(() -> member.status().failedAttempts() > 0);

            newer.subscribe("orders", reader(New.class, handled), BILLING);

            eventually(() -> handled.size() == 3);
            assertThat(handled).containsExactly("VOID", "PAID", "VOID");
            assertThat(member.deadLetters().orElseThrow().count()).isZero();
        }
    }

    @Test
    void anEventThatNoMemberTakesOverIsADeadLetter() {
        try (var old = connect(1)) {
            var member = old.subscribe("orders", reader(Old.class, handled), BILLING.attempts(2));
            List.of(VOID, PAID).forEach(each -> old.publish("orders", each));

            eventually(() -> handled.contains("PAID"));
            assertThat(member.deadLetters().orElseThrow().count()).isOne();
        }
    }

    @Test
    void theQueuesThatARenameLeavesBehindAreReportedUntilTheyAreForgotten() {
        try (var old = connect(1);
                var broker = connect(2)) {
            for (var topic : List.of("orders", "old-orders", "empty")) {
                old.subscribe(topic, _ -> {}, BILLING).close();
            }
            broker.subscribe("orders", _ -> {}, SubscriptionOptions.queue("invoices"));
            broker.subscribe("new-orders", _ -> {}, BILLING);
            old.subscribe("old-orders", _ -> {}, SubscriptionOptions.queue("unrelated")).close();
            List.of("orders", "old-orders").forEach(topic -> broker.publish(topic, PAID));

            eventually(() -> broker.abandonedQueues().size() == 2);
            assertThat(broker.abandonedQueues())
                    .map(it -> it.topic() + "/" + it.queue().orElseThrow() + " " + it.backlog())
                    .containsExactly("old-orders/billing 1", "orders/billing 1");
            assertThat(broker.workers())
                    .anyMatch(it ->
                            it.lastFailure()
                                    .orElse("")
                                    .contains("old-orders wait in the queue billing"));

            broker.abandonedQueues().forEach(StoredQueue::forget);
            eventually(() -> broker.abandonedQueues().isEmpty());
        }
    }

    private enum Old {
        PAID
    }

    private enum New {
        PAID,
        VOID
    }

    private static <E extends Enum<E>> Receiver reader(Class<E> type, List<String> handled) {
        JsonCodec<E> codec =
                JsonCodec.of(
                        in -> in.scalar(Scalar.ofEnum(type)), (out, it) -> out.value(it.name()));
        return Listeners.none()
                .json("orders", codec, it -> handled.add(it.name()))
                .list()
                .getFirst()
                .receiver();
    }
}
