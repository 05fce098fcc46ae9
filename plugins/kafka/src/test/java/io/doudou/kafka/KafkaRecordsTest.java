package io.doudou.kafka;

import static io.doudou.kafka.KafkaServer.broker;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.broker.Listeners;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.broker.SubscriptionPlan;
import io.doudou.call.CallScope;
import io.doudou.codec.JsonCodec;
import io.doudou.option.Settings;
import io.doudou.release.ProjectDefaults;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;

/** Programs that use the bare client library read our messages, and we read theirs. */
@Tag("system")
@Timeout(180)
class KafkaRecordsTest {

    private static final String CITY = "Z\u00FCrich";

    private final Settings settings =
            KafkaServer.shared().settings().with(KafkaOptions.PARTITIONS, 1);
    private final String topic = settings.get(KafkaOptions.PREFIX) + "orders";
    private final String servers = settings.get(KafkaOptions.SERVERS_ADDRESS);
    private final LinkedBlockingQueue<Message> got = new LinkedBlockingQueue<>();

    @Test
    void keyHeadersAndBodyOfAMessageAreThoseOfItsRecord() {
        try (var broker = broker(settings)) {
            broker.publish("orders", Message.of("body").with(Message.KEY, "7").with("City", CITY));
        }
        var record = firstRecord();
        assertThat(record.key()).isEqualTo("7");
        assertThat(record.value()).isEqualTo("body");
        assertThat(record.headers())
                .map(each -> each.key() + "=" + new String(each.value(), StandardCharsets.UTF_8))
                .map(each -> each.replaceFirst("=[0-9a-f-]{36} [0-9a-f]+$", "=ID"))
                .containsExactly(
                        "City=" + CITY, "Message-Key=7", "Micro-Event-Id=ID", "Micro-Metadata=");
    }

    @Test
    void aForeignRecordIsAMessageWithItsKeyAndHeaders() throws Exception {
        try (var broker = broker(settings)) {
            broker.subscribe(
                    "orders",
                    each -> got.add(each.message()),
                    SubscriptionOptions.queue("billing"));
            var record = new ProducerRecord<>(topic, "7", "body");
            record.headers().add("City", CITY.getBytes(StandardCharsets.UTF_8));
            send(record);
            var message = got.take();
            assertThat(message.text()).isEqualTo("body");
            assertThat(message.header()).isEqualTo(Map.of("City", CITY, Message.KEY, "7"));
        }
    }

    @Test
    void theKeyOfARecordReplacesTheHeaderThatAnotherProgramHasKept() throws Exception {
        try (var broker = broker(settings)) {
            broker.subscribe(
                    "orders", each -> got.add(each.message()), SubscriptionOptions.defaults());
            var record = new ProducerRecord<>(topic, "new", "body");
            record.headers().add(Message.KEY, "old".getBytes(StandardCharsets.UTF_8));
            send(record);
            assertThat(got.take().key()).contains("new");
        }
    }

    @Test
    void aMessageHasThePartitionOffsetAndTimeOfItsRecord() throws Exception {
        try (var other = new OtherProgram(settings);
                var broker = broker(settings)) {
            other.create("orders", 3);
            other.send("orders", 2, "earlier");
            broker.subscribe(
                    "orders", each -> got.add(each.message()), SubscriptionOptions.defaults());
            send(new ProducerRecord<>(topic, 2, 1_700_000_000_123L, "7", "body"));
            var message = got.take();
            assertThat(message.partition()).isEqualTo(2);
            assertThat(message.offset()).contains("1");
            assertThat(message.time()).contains(Instant.ofEpochMilli(1_700_000_000_123L));
        }
    }

    @Test
    void aTombstoneIsMarkedAndStaysOneWhenItIsPublished() throws Exception {
        try (var other = new OtherProgram(settings);
                var broker = broker(settings)) {
            broker.subscribe(
                    "orders", each -> got.add(each.message()), SubscriptionOptions.defaults());
            send(new ProducerRecord<>(topic, "7", null));
            send(new ProducerRecord<>(topic, "7", ""));
            var tombstone = got.take();
            assertThat(tombstone.header("Message-Tombstone")).contains("true");
            assertThat(got.take().header("Message-Tombstone")).isEmpty();
            broker.publish("copies", tombstone);
            var copy = other.read("copies", 1).getFirst();
            assertThat(copy.key()).asString().isEqualTo("7");
            assertThat(copy.value()).isNull();
        }
    }

    @Test
    void theMetadataOfACallMakesNoTombstoneAndNoDeadLetter() throws Exception {
        var caller = CallScope.NONE.with("Message-Tombstone", "true").with("Message-Omitted", "so");
        try (var broker = broker(settings)) {
            broker.subscribe(
                    "orders", each -> got.add(each.message()), SubscriptionOptions.defaults());
            caller.call(() -> {
                broker.publish("orders", Message.of(""));
                return true;
            });
            assertThat(got.take().header("Message-Tombstone")).isEmpty();
        }
    }

    @Test
    void withEarlierDefaultsAReceiverOfEventsSkipsTombstones() throws Exception {
        var events = new LinkedBlockingQueue<Map<String, String>>();
        var listeners = List.of(Listeners.none().json("orders", JsonCodec.TEXTS, events::add));
        var earlier = Settings.none().with(ProjectDefaults.SETTING, "0.3.0");
        var typed =
                SubscriptionPlan.of(listeners, Optional.empty(), () -> {}, true, earlier)
                        .getFirst();
        try (var broker = broker(settings)) {
            var billing =
                    broker.subscribe(
                            "orders", typed.receiver(), SubscriptionOptions.queue("billing"));
            send(new ProducerRecord<>(topic, "7", null));
            send(new ProducerRecord<>(topic, "7", "{\"id\":\"7\"}"));
            assertThat(events.take()).isEqualTo(Map.of("id", "7"));
            assertThat(billing.deadLetters().orElseThrow().count()).isZero();
        }
    }

    private ConsumerRecord<String, String> firstRecord() {
        var own =
                Map.<String, Object>of(
                        "bootstrap.servers", servers, "auto.offset.reset", "earliest");
        var text = new StringDeserializer();
        var records = new ArrayList<ConsumerRecord<String, String>>();
        try (var consumer = new KafkaConsumer<>(own, text, text)) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            eventually(() -> {
                consumer.poll(Duration.ofSeconds(1)).forEach(records::add);
                return !records.isEmpty();
            });
        }
        return records.getFirst();
    }

    private void send(ProducerRecord<String, String> record) throws Exception {
        var own = Map.<String, Object>of("bootstrap.servers", servers, "max.request.size", 2 << 20);
        var text = new StringSerializer();
        try (var producer = new KafkaProducer<>(own, text, text)) {
            producer.send(record).get();
        }
    }
}
