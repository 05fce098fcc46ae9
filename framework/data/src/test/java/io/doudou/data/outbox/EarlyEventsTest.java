package io.doudou.data.outbox;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.data.Database;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.Transaction;
import io.doudou.testkit.LogLines;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;

/** An event does not leave a transaction that may yet be rolled back. */
@Isolated("counts the lines of a logger that all tests share")
class EarlyEventsTest {

    private final String url = Databases.create(Dialect.H2);
    private final Queue<String> received = new ConcurrentLinkedQueue<>();

    @AutoClose private final Database database = Database.at(url);
    @AutoClose private final Broker broker = Broker.inMemory(Ticker.system(), new Random(1));

    @BeforeEach
    void subscribe() {
        broker.subscribe(
                "orders",
                it -> received.add(it.message().text()),
                SubscriptionOptions.queue("billing"));
    }

    private void publish(String text) {
        broker.publish("orders", Message.of(text));
    }

    @Test
    void aTransactionRefusesItAndEachOtherWayIsOpen() {
        assertThatThrownBy(() -> database.transaction(() -> publish("early")))
                .hasMessageContaining("Outbox.of");
        assertThatThrownBy(() -> database.jooq().transaction(_ -> publish("early")))
                .hasMessageContaining("Outbox.of");

        try (var outbox = Outbox.of(database, broker)) {
            publish("alone");
            database.transaction(Transaction.PLAIN.readOnly(), () -> publish("reading"));
            database.transaction(() -> {
                outbox.publish("orders", Message.of("stored"));
                database.afterCommit(() -> publish("after"));
                database.unchecked(() -> publish("meant"));
            });
            eventually(() -> received.size() >= 5);
        }
        assertThat(received)
                .containsExactlyInAnyOrder("alone", "reading", "stored", "after", "meant");
    }

    @Test
    void earlierDefaultsSendItWithAWarning() {
        try (var earlier = Databases.withDefaults("0.5.0", url);
                var log = new LogLines("io.doudou.data")) {
            earlier.transaction(() -> publish("early"));

            eventually(() -> received.contains("early"));
            assertThat(log.with("before its transaction commits")).hasSize(1);
        }
    }
}
