package io.doudou.data.outbox;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.broker.SubscriptionOptions;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.testkit.LogLines;
import io.doudou.testkit.Messaging;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

import java.time.Duration;
import java.util.Collection;
import java.util.logging.Level;

/** A queue that has missed events which others got is named in the log. */
@Isolated("counts the lines of a logger that all tests share")
class LateQueuesTest {

    @AutoClose private final LogLines log = new LogLines(Outbox.class);
    @AutoClose private final OutboxRig program = new OutboxRig(Databases.create(Dialect.H2));

    @Test
    void aQueueThatComesSoonAfterTheFirstEventsGetsAWarning() throws InterruptedException {
        subscribe("billing");
        deliverTo("stock");
        deliverTo("mail");
        assertThat(log.await("the queue mail of orders is new").getLevel())
                .isEqualTo(Level.WARNING);

        program.clock.skip(Duration.ofHours(2));
        deliverTo("audit");
        assertThat(log.await("the queue audit of orders is new").getLevel()).isEqualTo(Level.INFO);
        assertThat(log.with("is new")).hasSize(2);
    }

    @Test
    void theLogSaysThatTheFirstQueueEndsTheWait() throws InterruptedException {
        program.publish("a1");
        eventually(() -> !program.unqueued().isEmpty());

        deliverTo("billing");

        log.await("orders has a queue now");
    }

    private void deliverTo(String queue) {
        var received = subscribe(queue);
        program.publish("a " + queue);
        eventually(() -> received.contains("a " + queue));
    }

    private Collection<String> subscribe(String queue) {
        return Messaging.received(program.broker, "orders", SubscriptionOptions.queue(queue));
    }
}
