package io.doudou.http.broker;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.broker.Listeners;
import io.doudou.broker.Message;
import io.doudou.broker.Receiver;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.codec.JsonCodec;
import io.doudou.codec.Scalar;
import io.doudou.registry.Registry;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Old and new members of one queue. */
class NewerMembersTest {
    private static final SubscriptionOptions BILLING = SubscriptionOptions.queue("billing");
    private static final Message VOID = Message.of("\"VOID\"").with(Message.KEY, "7");

    private final List<String> handled = new CopyOnWriteArrayList<>();

    @Test
    void anEventWithANewConstantIsADeadLetterOnlyIfNoMemberKnowsIt() throws Exception {
        try (var process = new HttpBrokerProcess(Registry.inMemory())) {
            var broker = process.broker;
            var old = broker.subscribe("orders", reader(Old.class, handled), BILLING);
            eventually(() -> broker.registeredSubscriptions("orders").size() == 1);
            broker.publish("orders", VOID);
            assertThat(old.status().deadLetters()).isOne();

            broker.subscribe("orders", reader(New.class, handled), BILLING);
            eventually(() -> broker.registeredSubscriptions("orders").size() == 2);
            for (int i = 0; i < 20; i++) {
                broker.publish("orders", VOID);
            }

            assertThat(handled).hasSize(20);
            assertThat(old.status().deadLetters()).isOne();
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
