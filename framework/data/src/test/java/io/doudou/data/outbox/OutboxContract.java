package io.doudou.data.outbox;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.data.Database;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.figure.Metric;
import io.doudou.testkit.Messaging;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Events are delivered if and only if their transaction commits. */
abstract class OutboxContract {

    @Parameter private Dialect dialect;

    private final Broker memory = Broker.inMemory(Ticker.system(), new Random(7));
    private final RefusingBroker broker = new RefusingBroker(memory);
    private final BlockingQueue<String> received =
            Messaging.received(memory, "orders", SubscriptionOptions.defaults());

    private String url;
    private Database database;
    private Outbox outbox;

    @BeforeEach
    void open() {
        url = Databases.create(dialect);
        database = Database.at(url);
        // Loads the driver, because the outbox waits only a few seconds for its table.
        database.jdbc(Connection::getAutoCommit);
        outbox = Outbox.of(database, broker);
    }

    @AfterEach
    void close() {
        outbox.close();
        database.close();
        memory.close();
    }

    private void publish(String text) {
        outbox.publish("orders", Message.of(text));
    }

    private void publish(String key, String text) {
        outbox.publish("orders", Message.of(text).with(Message.KEY, key));
    }

    private String next() throws InterruptedException {
        return String.valueOf(received.poll(30, TimeUnit.SECONDS));
    }

    @Test
    void anEventIsDeliveredOnlyIfItsTransactionCommits() throws Exception {
        Database.Action<RuntimeException> failing =
                () -> {
                    publish("undone");
                    throw new IllegalStateException("changed my mind");
                };
        assertThatIllegalStateException().isThrownBy(() -> database.transaction(failing));
        database.transaction(() -> {
            publish("one");
            publish("two");
            assertThat(received).isEmpty();
        });
        publish("alone");
        assertThat(List.of(next(), next(), next())).containsExactly("one", "two", "alone");
        awaitWaiting(0);
        assertThat(received).isEmpty();
    }

    @Test
    void theCallScopeIsDeliveredWithTheEvent() throws Exception {
        var headers = new LinkedBlockingQueue<Message>();
        memory.subscribe(
                "headed",
                delivery -> headers.add(delivery.message()),
                SubscriptionOptions.defaults());
        outbox.publish("headed", Message.of("x").with(Message.KEY, "7").with("Shop", "Berlin"));
        var message = headers.poll(30, TimeUnit.SECONDS);
        assertThat(message.header(Message.KEY)).contains("7");
        assertThat(message.header("Shop")).contains("Berlin");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> publish("k".repeat(256), "x"))
                .withMessageContaining("255");
    }

    @Test
    void severalProgramsDeliverEachEventOnceAndInTheOrderOfItsKey() throws Exception {
        try (var other = Database.at(url);
                var second = Outbox.of(other, broker)) {
            var sent = new ArrayList<String>();
            for (int i = 0; i < 120; i++) {
                var key = "key " + i % 4;
                var text = key + ": " + (1000 + i);
                sent.add(text);
                var message = Message.of(text).with(Message.KEY, key);
                (i % 3 == 0 ? second : outbox).publish("orders", message);
            }
            var all = new ArrayList<String>();
            for (int i = 0; i < sent.size(); i++) {
                all.add(next());
            }
            for (int key = 0; key < 4; key++) {
                var name = "key " + key;
                assertThat(all.stream().filter(text -> text.startsWith(name)))
                        .isSorted()
                        .hasSize(30);
            }
            awaitWaiting(0);
            assertThat(received).isEmpty();
        }
    }

    @Test
    void aFailingEventBlocksOnlyItsKeyAndIsReported() throws Exception {
        broker.refuse("bad");
        database.transaction(() -> {
            publish("7", "bad");
            publish("7", "behind it");
            publish("8", "good");
        });
        assertThat(next()).isEqualTo("good");
        awaitWaiting(2);
        assertThat(metric("doudou_outbox_failing")).isEqualTo(1);
        assertThat(outbox.checks().getFirst().critical()).isFalse();
        assertThatIllegalStateException()
                .isThrownBy(() -> outbox.checks().getFirst().inspection().look(null))
                .withMessageContaining("orders with key 7")
                .withMessageContaining("this broker refuses bad");

        broker.refuse("nothing");
        assertThat(List.of(next(), next())).containsExactly("bad", "behind it");
        awaitWaiting(0);
        outbox.checks().getFirst().inspection().look(null);
    }

    @Test
    void aSlowEventBlocksOnlyItsKeyAndIsDeliveredOnce() throws Exception {
        broker.block("slow");
        database.transaction(() -> {
            publish("7", "slow");
            publish("7", "behind it");
            publish("8", "good");
        });
        assertThat(next()).isEqualTo("good");
        publish("8", "later");
        assertThat(next()).isEqualTo("later");
        broker.release();
        assertThat(List.of(next(), next())).containsExactly("slow", "behind it");
        awaitWaiting(0);
        assertThat(received).isEmpty();
    }

    @Test
    void aRefusedEventWithoutAKeyHoldsUpNoOther() throws Exception {
        broker.refuse("bad");
        database.transaction(() -> {
            publish("bad");
            publish("good");
        });
        assertThat(next()).isEqualTo("good");
    }

    @Test
    void anEventInFlightAtShutdownIsDeliveredAfterRestart() throws Exception {
        broker.block("slow");
        publish("slow");
        publish("good");
        assertThat(next()).isEqualTo("good");
        outbox.close();
        try (var _ = Outbox.of(database, memory)) {
            assertThat(next()).isEqualTo("slow");
        }
    }

    @Test
    void pendingEventsAreDeliveredAtShutdown() {
        IntStream.range(0, 300).forEach(i -> publish("event " + i));
        outbox.flush();
        publish("later");
        outbox.close();
        assertThat(broker.published()).hasSize(300).doesNotContain("later");
    }

    private double metric(String name) {
        return outbox.metrics().stream()
                .filter(metric -> metric.name().equals(name))
                .mapToDouble(Metric::value)
                .findFirst()
                .orElseThrow();
    }

    /** The metrics lag, because they come from the dispatcher's last query of the table. */
    private void awaitWaiting(int events) {
        eventually(() ->
                metric("doudou_outbox_waiting") == events
                        && metric("doudou_outbox_failing") == (events == 0 ? 0 : 1));
    }
}
