package io.doudou.data.outbox;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.data.Bounded;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;

/** The events that a worker claims before their turn are none the worse for it. */
class ClaimingAheadTest {

    private static final int EVENTS = 90;
    private static final String CLAIMED = "doudou_outbox_delivery where unanswered > 0";

    @AutoClose private final OutboxRig program = new OutboxRig(Databases.create(Dialect.SQLITE));

    private final List<Integer> begun = new CopyOnWriteArrayList<>();
    private final CountDownLatch release = new CountDownLatch(1);

    @Test
    void behindAReceiverThatHangsTheyGoBackToOtherProcessesAndKeepTheirOrder() {
        program.broker.subscribe(
                "orders",
                it -> {
                    begun.add(Integer.valueOf(it.message().text()));
                    if (begun.size() == EVENTS / 2) {
                        Bounded.await(release);
                    }
                },
                SubscriptionOptions.queue("billing").concurrency(1));
        program.database.transaction(() ->
                IntStream.range(0, EVENTS)
                        .forEach(i -> program.outbox.publish("orders", Message.of("" + i))));

        eventually(() -> begun.size() == EVENTS / 2 && program.count(CLAIMED) == 1);
        assertThat(program.queue("billing").backlog()).isEqualTo(EVENTS / 2 + 1);
        release.countDown();

        eventually(() -> program.queue("billing").backlog() == 0);
        assertThat(begun).isEqualTo(IntStream.range(0, EVENTS).boxed().toList());
    }
}
