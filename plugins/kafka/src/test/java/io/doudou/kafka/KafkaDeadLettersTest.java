package io.doudou.kafka;

import static io.doudou.kafka.KafkaServer.broker;
import static io.doudou.testkit.Eventually.eventually;

import static org.apache.kafka.clients.admin.AlterConfigOp.OpType.SET;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;
import static org.apache.kafka.common.resource.ResourceType.GROUP;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.broker.Delivery;
import io.doudou.broker.Message;
import io.doudou.broker.Subscription;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.fault.Malformed;
import io.doudou.option.Settings;

import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/** A record that cannot be handled is kept: as a dead letter, or where it is. */
@Tag("system")
@Timeout(180)
class KafkaDeadLettersTest {

    private final KafkaServer server = KafkaServer.shared();
    private final Settings settings = server.settings();
    private final OtherProgram other = new OtherProgram(settings);
    private final List<String> got = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        other.close();
    }

    @Test
    void aDeadLetterKeepsABinaryKeyAndBinaryHeaders() throws Exception {
        var key = new byte[] {0, 0, 0, 0, 0, 0, 0, (byte) 200};
        var record = new ProducerRecord<>(other.name("orders"), key, new byte[] {'b', 'a', 'd'});
        record.headers().add("trace", new byte[] {1, (byte) 255});
        try (var broker = broker(settings)) {
            broker.subscribe("orders", this::refuseBad, SubscriptionOptions.queue("billing"));
            other.send(record);
            var dead = other.read("orders.dead", 1).getFirst();
            assertThat(dead.key()).isEqualTo(key);
            assertThat(dead.headers().lastHeader("trace").value()).containsExactly(1, 255);
        }
    }

    @Test
    void aRecordThatIsTooLargeForAMessageIsADeadLetter() throws Exception {
        try (var broker = broker(settings)) {
            var billing =
                    broker.subscribe(
                            "orders", this::refuseBad, SubscriptionOptions.queue("billing"));
            other.send("orders", 0, "x".repeat(Message.BODY_BYTES_MAX + 1), "next");
            eventually(() -> got.contains("next"));
            assertThat(other.read("orders.dead", 1).getFirst().value())
                    .hasSize(Message.BODY_BYTES_MAX + 1);
            var letters = billing.deadLetters().orElseThrow();
            assertThat(letters.replay(_ -> true).firstFailure().orElseThrow())
                    .contains("partition 0, offset 0", "1048577 bytes");
            assertThat(letters.count()).isOne();
            assertThat(got).containsExactly("next");
        }
    }

    @Test
    void aDeadLetterThatTheUserMayNotWriteHoldsOnlyItsPartitionUntilItMay() throws Exception {
        other.create("orders", 2);
        server.allow(settings, READ, TOPIC, "orders");
        server.allow(settings, READ, GROUP, "orders:billing");
        var guest =
                server.settings("guest", "right")
                        .with(KafkaOptions.PREFIX, settings.get(KafkaOptions.PREFIX));
        try (var broker = broker(guest)) {
            var billing =
                    broker.subscribe(
                            "orders", this::refuseBad, SubscriptionOptions.queue("billing"));
            assertThat(failure(billing)).contains(other.name("orders.dead"), "Write");
            other.send("orders", 0, "first", "bad", "behind");
            eventually(() -> failure(billing).contains("partition 0, offset 1"));
            other.send("orders", 1, "beside");
            eventually(() -> got.contains("beside"));
            assertThat(failure(billing)).contains(other.name("orders.dead"), "Write");
            assertThat(got).containsExactly("first", "beside");
            other.create("orders.dead", 1);
            server.allow(settings, WRITE, TOPIC, "orders.dead");
            eventually(() -> got.contains("behind"));
            assertThat(other.read("orders.dead", 1).getFirst().value()).asString().isEqualTo("bad");
            eventually(() -> failure(billing).isEmpty());
        }
    }

    /** With several messages at a time, and more behind it than the buffer holds. */
    @Test
    void aDeadLetterThatIsTooLargeForItsTopicHoldsItsPartitionUntilItFits() throws Exception {
        server.createTopic(settings, "failed", Map.of("max.message.bytes", "10000"));
        var options =
                SubscriptionOptions.queue("billing")
                        .deadLetters("failed")
                        .concurrency(3)
                        .waiting(5);
        var behind = IntStream.range(0, 30).mapToObj(number -> "" + number).toList();
        try (var broker = broker(settings)) {
            var billing = broker.subscribe("orders", this::refuseBad, options);
            other.send("orders", 0, "bad" + "x".repeat(20_000));
            other.send("orders", 0, behind.toArray(String[]::new));
            eventually(() -> failure(billing).contains("partition 0, offset 0"));
            assertThat(failure(billing)).contains(other.name("failed"), "max.message.bytes");
            other.send("orders", 1, "beside");
            eventually(() -> got.remove("beside"));
            assertThat(got).isEmpty();
            var topic = new ConfigResource(ConfigResource.Type.TOPIC, other.name("failed"));
            var larger = new AlterConfigOp(new ConfigEntry("max.message.bytes", "99999"), SET);
            other.admin().incrementalAlterConfigs(Map.of(topic, List.of(larger))).all().get();
            eventually(() -> got.contains("29"));
            assertThat(got).isEqualTo(behind);
            assertThat(billing.deadLetters().orElseThrow().count()).isOne();
            assertThat(other.admin().listTopics().names().get())
                    .doesNotContain(other.name("orders.dead"));
        }
    }

    @Test
    void aRecordThatCrashesItsProcessIsADeadLetterAndTheOthersAreHandled() throws Exception {
        try (var broker = broker(settings)) {
            broker.subscribe("orders", _ -> {}, SubscriptionOptions.queue("billing")).close();
            other.send("orders", 0, "1", "2", CrashingMember.FATAL, "3");
            other.send("orders", 1, "4", "5");
            var unhandled = new HashSet<>(Set.of("1", "2", "3", "4", "5"));
            for (int start = 0; start < 10 && !unhandled.isEmpty(); start++) {
                var member = CrashingMember.start(settings);
                try {
                    var _ =
                            member.inputReader()
                                    .lines()
                                    .anyMatch(
                                            line -> unhandled.remove(line) && unhandled.isEmpty());
                } finally {
                    member.destroyForcibly().waitFor();
                }
            }
            assertThat(unhandled).isEmpty();
            var dead = other.read("orders.dead", 1);
            assertThat(dead)
                    .map(each -> new String(each.value(), UTF_8))
                    .containsOnly(CrashingMember.FATAL);
            assertThat(dead.getFirst().headers().lastHeader("Dead-Reason").value())
                    .asString()
                    .contains("3 processes crashed");
        }
    }

    @Test
    void removedDeadLettersStayRemovedWhenTheServersForgetTheirGroup() throws Exception {
        try (var broker = broker(settings)) {
            var billing =
                    broker.subscribe(
                            "orders", this::refuseBad, SubscriptionOptions.queue("billing"));
            var letters = billing.deadLetters().orElseThrow();
            other.send("orders", 0, "bad 1", "bad 2", "bad 3");
            eventually(() -> letters.count() == 3);
            letters.delete(letter -> !letter.text().equals("bad 2"));

            other.admin()
                    .deleteConsumerGroups(List.of(other.name("orders:billing:dead-letters")))
                    .all()
                    .get();

            assertThat(letters.find(_ -> true, 10)).map(Message::text).containsExactly("bad 2");
        }
    }

    private static String failure(Subscription subscription) {
        return subscription.status().failure().orElse("");
    }

    private void refuseBad(Delivery delivery) {
        if (delivery.message().text().startsWith("bad")) {
            throw new Malformed("not an order");
        }
        got.add(delivery.message().text());
    }
}
