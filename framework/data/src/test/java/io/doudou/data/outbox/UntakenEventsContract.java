package io.doudou.data.outbox;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.broker.DeadLetter;
import io.doudou.broker.Message;
import io.doudou.broker.StoredQueue;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.testkit.Messaging;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A row stays, and operators see it, until a queue has its event. */
abstract class UntakenEventsContract {

    private static final SubscriptionOptions BILLING = SubscriptionOptions.queue("billing");

    @Parameter private Dialect dialect;

    private String url;

    @AutoClose private OutboxRig program;

    @BeforeEach
    void open() {
        url = Databases.create(dialect);
        program = new OutboxRig(url);
    }

    @Test
    void eventsWaitForALateSubscriberAndHoldUpNoOtherTopic() {
        program.clock.skip(Duration.ofHours(1));
        program.publish("a1", "a2", "a3");
        // A database may ignore the case of names.
        awaitRound("Orders");
        assertThat(program.count("doudou_outbox where event_key = 'a'")).isEqualTo(3);
        eventually(() -> program.unqueued().equals(List.of("outbox:unsubscribed orders 3")));
        assertThat(program.metric("unsubscribed")).isEqualTo(3);
        program.clock.skip(UnqueuedEvents.PATIENCE);
        assertThat(program.health()).contains("3 events of orders wait for a subscriber");
        awaitRound("ORDERS");

        var got = Messaging.received(program.broker, "orders", BILLING);
        program.publish("a4");
        eventually(() -> got.size() == 4);
        assertThat(got).containsExactly("a1", "a2", "a3", "a4");
        eventually(() -> program.unqueued().isEmpty() && program.health().isEmpty());
    }

    @Test
    void eventsOfAnotherBrokerStayUntilAnOperatorAdoptsThem() {
        var got = Messaging.received(program.broker, "orders", BILLING);
        try (var other = new OutboxRig(url, ServerBroker::new)) {
            other.outbox.flush();
            other.publish("a1", "a2");
            other.outbox.after(Duration.ZERO).publish("orders", Message.of("due"));
        }
        awaitRound("other");
        assertThat(program.count("doudou_outbox where topic = 'orders'")).isEqualTo(2);
        assertThat(program.unqueued()).containsExactly("outbox:redis orders 3");
        assertThat(program.metric("other_brokers")).isEqualTo(3);
        program.clock.skip(UnqueuedEvents.PATIENCE);
        assertThat(program.health()).contains("doudou events adopt outbox:redis");

        assertThat(program.outbox.unqueued().getFirst().adopt()).isEqualTo(3);
        eventually(() -> got.size() == 3);
        assertThat(got).containsSubsequence("a1", "a2").contains("due");
    }

    @Test
    void tasksOfARenamedTopicAreListedAndKeptForTwoWeeksAfterTheirTime() {
        program.outbox.after(Duration.ofDays(30)).publish("old", Message.of("1"));
        program.outbox.after(Duration.ofDays(99)).publish("old", Message.of("2"));
        program.clock.skip(Duration.ofDays(30));
        awaitRound("first");
        assertThat(program.count("doudou_outbox where topic = 'old'")).isOne();
        eventually(() ->
                program.unqueued()
                        .equals(List.of("outbox:later old 1", "outbox:unsubscribed old 1")));
        assertThat(program.metric("scheduled")).isOne();

        program.clock.skip(Duration.ofDays(1));
        program.outbox.publish("old", Message.of("3"));
        program.clock.skip(Duration.ofDays(13).plusMinutes(1));
        program.outbox.census().wake();
        eventually(() -> program.metric("expired_total") == 1);
        assertThat(program.unqueued())
                .containsExactly("outbox:later old 1", "outbox:unsubscribed old 1");
        program.outbox.unqueued().forEach(StoredQueue::forget);
        assertThat(program.count("doudou_outbox") + program.count("doudou_outbox_scheduled"))
                .isZero();
    }

    @Test
    void noTextOfAnExceptionStopsAQueue() {
        if (dialect == Dialect.MARIADB || dialect == Dialect.MYSQL) {
            awaitRound("tables");
            program.database
                    .jooq()
                    .execute(
                            "alter table doudou_outbox_delivery modify failure varchar(1000)"
                                    + " character set latin1 not null");
        }
        var text = "\u8c46\0\ud83d" + "\ud83d\ude00".repeat(600);
        var got = new CopyOnWriteArrayList<String>();
        program.broker.subscribe(
                "orders",
                delivery -> {
                    if (delivery.message().text().equals("a1")) {
                        throw new IllegalStateException(text);
                    }
                    got.add(delivery.message().text());
                },
                BILLING.attempts(2));
        var large = "a".repeat(100_000);
        program.publish("a1", large);
        eventually(() -> got.equals(List.of(large)));
        var letter = program.queue("billing").deadLetters().find(_ -> true, 1).getFirst();
        assertThat(letter.header(DeadLetter.REASON).orElseThrow()).contains("\u8c46");
    }

    /** Sends an event through the schedule and the outbox, behind all that are due there. */
    private void awaitRound(String topic) {
        var got = Messaging.received(program.broker, topic, BILLING);
        program.outbox.at(Instant.EPOCH).publish(topic, Message.of("1"));
        eventually(() -> got.size() == 1);
        program.outbox.publish(topic, Message.of("2"));
        eventually(() -> got.size() == 2);
    }
}
