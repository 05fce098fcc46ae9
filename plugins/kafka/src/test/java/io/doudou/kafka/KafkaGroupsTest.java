package io.doudou.kafka;

import static io.doudou.kafka.KafkaServer.broker;
import static io.doudou.testkit.Eventually.eventually;
import static io.doudou.testkit.Messaging.received;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.broker.Receiver;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.option.Settings;
import io.doudou.time.Ticker;

import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Where a consumer group begins and continues, and how its members hand partitions over. */
@Tag("system")
@Timeout(180)
class KafkaGroupsTest {

    private final KafkaServer server = KafkaServer.shared();
    private final Settings settings = server.settings();
    private final OtherProgram other = new OtherProgram(settings);

    @AfterEach
    void close() {
        other.close();
    }

    @Test
    void anExactQueueContinuesTheGroupOfAnotherProgram() throws Exception {
        other.create("orders", 1);
        other.send("orders", 0, "0", "1", "2", "3");
        var group = other.name("billing");
        other.commit(group, "orders", new OffsetAndMetadata(2));
        try (var broker = broker(settings)) {
            var got =
                    received(
                            broker,
                            "orders",
                            SubscriptionOptions.exactQueue(group).fromBeginning());
            assertThat(List.of(got.take(), got.take())).containsExactly("2", "3");
        }
        assertThat(server.committed(settings, "billing")).isEqualTo(4);
    }

    /** Servers refuse the offsets of an outsider while a group has members. */
    @Test
    void aGroupThatReadsOneTopicBeginsAnotherWithItsNextMessage() throws Exception {
        other.create("returns", 1);
        other.send("returns", 0, "earlier");
        var options = SubscriptionOptions.exactQueue(other.name("billing"));
        try (var broker = broker(settings)) {
            var orders = received(broker, "orders", options);
            other.send("orders", 0, "order");
            assertThat(orders.take()).isEqualTo("order");
            var returns = received(broker, "returns", options);
            other.send("returns", 0, "next");
            assertThat(returns.take()).isEqualTo("next");
        }
    }

    @Test
    void aNewSubscriptionBeginsWhereItsTermsSay() throws Exception {
        other.create("orders", 2);
        var now = Instant.ofEpochMilli(Ticker.system().now().toEpochMilli());
        for (int age = 3; age > 0; age--) {
            var time = now.minusSeconds(age).toEpochMilli();
            other.send(new ProducerRecord<>(other.name("orders"), 0, time, null, new byte[age]));
        }
        var starts =
                Map.of(
                        SubscriptionOptions.queue("all").fromBeginning(), 3,
                        SubscriptionOptions.defaults().fromBeginning(), 3,
                        SubscriptionOptions.queue("recent").from(now.minusSeconds(2)), 2,
                        SubscriptionOptions.defaults().from(now.minusSeconds(1)), 1);
        try (var broker = broker(settings)) {
            for (var start : starts.entrySet()) {
                assertThat(received(broker, "orders", start.getKey()).take())
                        .hasSize(start.getValue());
            }
        }
    }

    @Test
    void theBacklogCountsWhatIsNotYetHandled() throws Exception {
        var allowed = new Semaphore(1);
        try (var broker = broker(settings)) {
            var billing =
                    broker.subscribe(
                            "orders", _ -> allowed.acquire(), SubscriptionOptions.queue("billing"));
            other.send("orders", 0, "1", "2");
            other.send("orders", 1, "3", "4");
            eventually(() -> billing.backlog().orElseThrow() == 3);
            allowed.release(3);
            eventually(() -> billing.backlog().orElseThrow() == 0);
        }
    }

    @Test
    void otherKeysPassASlowOneButItsOffsetIsNotCommitted() throws Exception {
        var handled = new CopyOnWriteArrayList<String>();
        var slow = new CountDownLatch(1);
        Receiver receiver =
                each -> {
                    if (each.message().text().equals("a1")) {
                        slow.await();
                    }
                    handled.add(each.message().text());
                };
        try (var broker = broker(settings)) {
            broker.subscribe(
                    "orders", receiver, SubscriptionOptions.queue("billing").concurrency(2));
            for (var text : List.of("b1", "a1", "a2", "a3", "b2", "b3")) {
                other.send(other.record("orders", 0, text.substring(0, 1), text));
            }
            eventually(() ->
                    handled.contains("b3") && server.committed(settings, "orders:billing") > 0);
            assertThat(server.committed(settings, "orders:billing")).isEqualTo(1);
            slow.countDown();
            eventually(() -> server.committed(settings, "orders:billing") == 6);
        }
        assertThat(handled).containsExactly("b1", "b2", "b3", "a1", "a2", "a3");
    }

    /** The names, offsets and headers are those that the release 05b1fff7 writes. */
    @Test
    void anUpgradeFindsTheWaitingMessagesAndDeadLettersAndLeavesOffsetsInTheirForm()
            throws Exception {
        other.create("orders", 1);
        other.create("orders.dead", 2);
        other.send("orders", 0, "handled", "waiting");
        var name = other.name("orders");
        var described = other.admin().describeTopics(List.of(name)).allTopicNames().get();
        var id = described.values().iterator().next().topicId().toString();
        other.commit(name + ":billing", "orders", new OffsetAndMetadata(1, id));
        var dead = other.record("orders.dead", 1, "7", "dead");
        Map.of("Dead-Topic", "orders", "Dead-Queue", "billing", "Dead-Attempts", "5")
                .forEach((header, value) -> dead.headers().add(header, value.getBytes(UTF_8)));
        other.send(dead);
        var got = new LinkedBlockingQueue<String>();
        try (var broker = broker(settings)) {
            var billing =
                    broker.subscribe(
                            "orders",
                            each -> got.add(each.message().text()),
                            SubscriptionOptions.queue("billing"));
            assertThat(got.take()).isEqualTo("waiting");
            assertThat(billing.deadLetters().orElseThrow().replay(_ -> true).handled()).isOne();
            assertThat(got).containsExactly("dead");
        }
        var offsets = other.admin().listConsumerGroupOffsets(name + ":billing");
        assertThat(offsets.partitionsToOffsetAndMetadata().get().values())
                .containsExactly(new OffsetAndMetadata(2, id));
    }

    /** MirrorMaker copies the metadata of an offset, which names a topic of the other cluster. */
    @Test
    void aGroupContinuesAtOffsetsThatWereMirroredFromAnotherCluster() throws Exception {
        other.create("orders", 1);
        other.send("orders", 0, "0", "1", "2");
        var mirrored = new OffsetAndMetadata(2, Uuid.randomUuid().toString());
        other.commit(other.name("orders:billing"), "orders", mirrored);
        try (var broker = broker(settings)) {
            assertThat(received(broker, "orders", SubscriptionOptions.queue("billing")).take())
                    .isEqualTo("2");
        }
    }

    @Test
    void recordsOfAbortedTransactionsAreNotDelivered() throws Exception {
        try (var broker = broker(settings);
                var producer = other.producer(Map.of("transactional.id", other.name("shop")))) {
            var got = received(broker, "orders", SubscriptionOptions.queue("billing"));
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(other.record("orders", 0, "7", "aborted")).get();
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(other.record("orders", 0, "7", "committed")).get();
            producer.commitTransaction();
            assertThat(got.take()).isEqualTo("committed");
        }
    }

    /** The first member keeps partition 0. Its slow delivery ends early if it is overtaken. */
    @Test
    void aMemberThatJoinsDoesNotOvertakeASlowDelivery() throws Exception {
        var written = new CopyOnWriteArrayList<String>();
        var isBusy = new CountDownLatch(1);
        var isOvertaken = new CountDownLatch(1);
        Receiver first =
                each -> {
                    if (isBusy.getCount() > 0) {
                        isBusy.countDown();
                        var _ = isOvertaken.await(8, TimeUnit.SECONDS);
                    }
                    written.add(each.message().text());
                };
        Receiver second =
                each -> {
                    written.add(each.message().text());
                    if (each.message().text().equals("v3")) {
                        isOvertaken.countDown();
                    }
                };
        try (var broker = broker(settings)) {
            broker.subscribe("accounts", first, SubscriptionOptions.queue("store"));
            other.send("accounts", 1, "v1", "v2", "v3");
            isBusy.await();
            broker.subscribe("accounts", second, SubscriptionOptions.queue("store"));
            eventually(() -> written.contains("v3"));
        }
        assertThat(written).isEqualTo(List.of("v1", "v2", "v3"));
    }
}
