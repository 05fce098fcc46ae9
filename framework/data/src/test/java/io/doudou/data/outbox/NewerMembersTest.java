package io.doudou.data.outbox;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.broker.Listeners;
import io.doudou.broker.Message;
import io.doudou.broker.Receiver;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.codec.JsonCodec;
import io.doudou.codec.Scalar;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Old and new versions of a program that share an outbox. */
class NewerMembersTest {
    private static final SubscriptionOptions BILLING = SubscriptionOptions.queue("billing");
    private static final Message VOID = Message.of("\"VOID\"").with(Message.KEY, "7");
    private static final Message PAID = Message.of("\"PAID\"").with(Message.KEY, "7");

    private final List<String> handled = new CopyOnWriteArrayList<>();
    private final String url = Databases.create(Dialect.H2);
    @AutoClose private final OutboxRig old = new OutboxRig(url);

    @BeforeEach
    void publishToAnOldMember() {
        var member = old.broker.subscribe("orders", reader(Old.class, handled), BILLING);
        List.of(VOID, PAID).forEach(each -> old.outbox.publish("orders", each));
        eventually(() -> member.status().failedAttempts() > 0);
    }

    @Test
    void anEventWithANewConstantIsLeftToANewerProcess() {
        try (var newer = new OutboxRig(url)) {
            newer.broker.subscribe("orders", reader(New.class, handled), BILLING);

            eventually(() -> handled.size() == 2);
            assertThat(handled).containsExactly("VOID", "PAID");
        }
    }

    @Test
    void withoutANewerProcessItBecomesADeadLetterAndHoldsUpOnlyItsKey() {
        old.outbox.publish("orders", PAID.with(Message.KEY, "8"));
        eventually(() -> !handled.isEmpty());
        assertThat(old.queue("billing").deadLetters().count()).isZero();

        old.skipUntil(Duration.ofSeconds(2), () -> handled.size() == 2);
        assertThat(old.queue("billing").deadLetters().count()).isOne();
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
