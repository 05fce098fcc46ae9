package io.doudou.kafka;

import static io.doudou.testkit.Eventually.eventually;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.option.Settings;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A program that uses the bare client library, on the topics of a test's settings. */
final class OtherProgram implements AutoCloseable {

    private final String servers;
    private final String prefix;
    private final Admin admin;
    private final KafkaProducer<byte[], byte[]> producer;

    OtherProgram(Settings settings) {
        this.servers = settings.get(KafkaOptions.SERVERS_ADDRESS);
        this.prefix = settings.get(KafkaOptions.PREFIX);
        this.admin = KafkaServer.admin(settings);
        this.producer = producer(Map.of());
    }

    KafkaProducer<byte[], byte[]> producer(Map<String, Object> more) {
        var own = new HashMap<>(more);
        own.putAll(Map.of("bootstrap.servers", servers, "max.request.size", 2 << 20));
        return new KafkaProducer<>(own, new ByteArraySerializer(), new ByteArraySerializer());
    }

    Admin admin() {
        return admin;
    }

    /** The name of a topic in Kafka. */
    String name(String topic) {
        return prefix + topic;
    }

    void create(String topic, int partitions) throws Exception {
        admin.createTopics(List.of(new NewTopic(name(topic), partitions, (short) 1))).all().get();
        eventually(() -> admin.listTopics().names().get().contains(name(topic)));
    }

    ProducerRecord<byte[], byte[]> record(String topic, int partition, String key, String value) {
        return new ProducerRecord<>(
                name(topic), partition, key.getBytes(UTF_8), value.getBytes(UTF_8));
    }

    /** Sends records whose key is the number of their partition. */
    void send(String topic, int partition, String... values) throws Exception {
        for (var value : values) {
            send(record(topic, partition, "" + partition, value));
        }
    }

    void send(ProducerRecord<byte[], byte[]> record) throws Exception {
        producer.send(record).get();
    }

    /** Commits an offset of the first partition, for a group without members. */
    void commit(String group, String topic, OffsetAndMetadata offset) throws Exception {
        var offsets = Map.of(new TopicPartition(name(topic), 0), offset);
        admin.alterConsumerGroupOffsets(group, offsets).all().get();
    }

    /** Removes all records of a topic, as retention does; returns how many it has ever had. */
    long trim(String topic) throws Exception {
        var described = admin.describeTopics(List.of(name(topic))).allTopicNames().get();
        var all = new HashMap<TopicPartition, RecordsToDelete>();
        for (var each : described.values().iterator().next().partitions()) {
            var partition = new TopicPartition(name(topic), each.partition());
            all.put(partition, RecordsToDelete.beforeOffset(-1));
        }
        var count = 0L;
        for (var trimmed : admin.deleteRecords(all).lowWatermarks().values()) {
            count += trimmed.get().lowWatermark();
        }
        return count;
    }

    /** A member of a group, once it has its partitions. */
    KafkaConsumer<byte[], byte[]> member(String group, String topic) {
        var own = Map.<String, Object>of("bootstrap.servers", servers, "group.id", name(group));
        var bytes = new ByteArrayDeserializer();
        var member = new KafkaConsumer<>(own, bytes, bytes);
        member.subscribe(List.of(name(topic)));
        eventually(() ->
                member.poll(Duration.ofMillis(100)).isEmpty() && !member.assignment().isEmpty());
        return member;
    }

    /** Waits for this many records of a topic, from its beginning. */
    List<ConsumerRecord<byte[], byte[]>> read(String topic, int count) {
        var own =
                Map.<String, Object>of(
                        "bootstrap.servers", servers, "allow.auto.create.topics", false);
        var bytes = new ByteArrayDeserializer();
        var records = new ArrayList<ConsumerRecord<byte[], byte[]>>();
        try (var consumer = new KafkaConsumer<>(own, bytes, bytes)) {
            eventually(() -> !consumer.partitionsFor(name(topic)).isEmpty());
            consumer.assign(
                    consumer.partitionsFor(name(topic)).stream()
                            .map(each -> new TopicPartition(each.topic(), each.partition()))
                            .toList());
            consumer.seekToBeginning(consumer.assignment());
            eventually(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(records::add);
                return records.size() >= count;
            });
        }
        return records;
    }

    @Override
    public void close() {
        producer.close();
        admin.close();
    }
}
