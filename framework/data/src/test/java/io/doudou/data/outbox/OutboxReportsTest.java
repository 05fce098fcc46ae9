package io.doudou.data.outbox;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.Receiver;
import io.doudou.broker.Subscription;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.broker.Terms;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.testkit.LogLines;
import io.doudou.testkit.Messaging;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.List;
import java.util.Random;

/** What an outbox says of events that it cannot account for, and what it keeps in doubt. */
@Isolated("counts the lines of a logger that all tests share")
class OutboxReportsTest {

    private static final SubscriptionOptions BILLING = SubscriptionOptions.queue("billing");

    private final String url = Databases.create(Dialect.H2);

    @AutoClose private final LogLines log = new LogLines(Outbox.class.getPackageName());

    @Test
    void eventsFromBeforeALongDowntimeWaitUntilTheServerHasTheirQueue() {
        try (var program = new OutboxRig(url, ServerBroker::new)) {
            program.publish("a1", "a2");
            program.database.jooq().execute("update doudou_outbox set published_at = 1");
            eventually(() -> program.unqueued().equals(List.of("outbox:unsubscribed orders 2")));
            program.clock.skip(UnqueuedEvents.PATIENCE);
            program.outbox.census().wake();
            eventually(() -> !log.with("2 events of orders wait for a subscriber").isEmpty());
            assertThat(program.metric("delivered_total")).isZero();

            var got = Messaging.received(program.broker, "orders", BILLING);
            program.outbox.flush();
            eventually(() -> got.size() == 2);
            assertThat(got).containsExactly("a1", "a2");
        }
    }

    @ParameterizedTest
    @CsvSource({"0.2.0, false, WARNING", "0.3.0, true, WARNING", "0.3.0, false, INFO"})
    void aStopWarnsOfStrandedTasksIfARollbackIsLikely(
            String defaults, boolean hasEarlierRow, String level) {
        try (var database = Databases.withDefaults(defaults, url);
                var broker = Broker.inMemory(Ticker.system(), new Random(7));
                var outbox = Outbox.of(database, broker)) {
            eventually(() -> new OutboxSchema(new OutboxSql(database)).exists(OutboxSchema.EVENTS));
            var tomorrow = outbox.after(Duration.ofDays(1));
            if (hasEarlierRow) {
                tomorrow.publish("orders", Message.of("old"));
                database.jooq().execute(Owner.toFirstFormat(ScheduledEvents.NAME));
            }
            tomorrow.publish("orders", Message.of("new"));
        }
        assertThat(log.with("1 events stay in"))
                .singleElement()
                .asString()
                .startsWith(level)
                .endsWith(Owner.toFirstFormat(ScheduledEvents.NAME));
    }

    @Test
    void aBrokerThatCannotTellOfItsQueuesIsNamedOnce() {
        try (var program = new OutboxRig(url, Silent::new)) {
            program.publish("a1", "a2");
            eventually(() -> program.metric("unconfirmed_total") == 2);
            assertThat(log.with("does not tell whether a queue gets the events of orders"))
                    .hasSize(1);
        }
    }

    @Test
    void eventsThatAChangeOfTheBrokerLeavesInQueuesAreReported() {
        try (var before = new OutboxRig(url)) {
            try (var _ = before.broker.subscribe("orders", _ -> {}, BILLING)) {
                before.publish("a1");
                eventually(() -> before.metric("delivered_total") == 1);
            }
            before.publish("a2");
            eventually(() -> before.queue("billing").backlog() == 1);
        }
        try (var after = new OutboxRig(url, ServerBroker::new)) {
            eventually(() -> after.unqueued().equals(List.of("outbox:queues orders 1")));
            after.clock.skip(UnqueuedEvents.PATIENCE);
            assertThat(after.health())
                    .contains("1 events of orders wait in queues of the database");
            after.outbox.unqueued().getFirst().forget();
            assertThat(after.health()).isEmpty();
        }
    }

    @Test
    void rowsOfALaterFormatAreReportedAndLeftAlone() {
        try (var program = new OutboxRig(url)) {
            program.publish("a1");
            program.database
                    .jooq()
                    .execute(
                            "update doudou_outbox set due_at = 3000000000000000000, published_at ="
                                    + " 1");
            eventually(() -> !program.unqueued().isEmpty());
            assertThatIllegalStateException()
                    .isThrownBy(program.outbox.unqueued().getFirst()::adopt);
            assertThat(program.health())
                    .contains("1 events of orders were stored by a later release");
        }
    }

    @Test
    void aSubscriptionWithoutAQueueThatMissesEventsIsLogged() {
        try (var program = new OutboxRig(url)) {
            var got = Messaging.received(program.broker, "orders", SubscriptionOptions.defaults());
            try (var _ =
                    program.broker.subscribe("orders", _ -> {}, SubscriptionOptions.defaults())) {
                program.publish("a1");
                eventually(() -> program.metric("delivered_total") == 1);
            }
            program.publish("a2", "a3");
            eventually(() -> got.size() == 3);
            assertThat(log.with("1 of 2 subscriptions to orders have ended")).hasSize(1);
        }
    }

    @Test
    void aDeliveryThatWaitsForTheDatabaseFailsTheCheck() {
        try (var program = new OutboxRig(url)) {
            var got = Messaging.received(program.broker, "orders", BILLING);
            program.publish("a1");
            eventually(() -> got.size() == 1);
            program.database.transaction(() -> {
                program.database.jooq().execute("update doudou_outbox_queue set used = 1");
                program.skipUntil(
                        Duration.ofMinutes(1),
                        () -> program.health().contains("the queue billing of orders has waited"));
            });
            eventually(() -> program.health().isEmpty());
        }
    }

    /** As a plugin that was written for an earlier release. */
    private record Silent(Broker memory) implements Broker {
        @Override
        public boolean keepsMessages() {
            return true;
        }

        @Override
        public void publish(String topic, Message message) {
            memory.publish(topic, message);
        }

        @Override
        public Subscription subscribe(String topic, Receiver receiver, Terms options) {
            return memory.subscribe(topic, receiver, options);
        }

        @Override
        public void close() {
            memory.close();
        }
    }
}
