package io.doudou.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.fault.ServiceException;
import io.doudou.fault.Unreachable;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Copies the {@link RemovedOffsets} of a group to a topic, because the servers forget the offsets
 * of an idle group. A record's key is the group and a partition of the dead letters; its value is
 * the offset and its metadata. Thread-safe.
 */
final class RemovalBackup {

    private static final Logger LOG = System.getLogger(DeadLetterTopic.class.getName());

    private static final Duration READ_TIMEOUT = Duration.ofSeconds(30);
    private static final Pattern VALUE = Pattern.compile("(\\d{1,18}) ((\\S+)[ 0-9a-z]*)");

    private final Cluster cluster;
    private final String deadTopic;
    private final String topic;
    private final String group;

    RemovalBackup(Cluster cluster, String deadTopic, String group) {
        this.cluster = cluster;
        this.deadTopic = deadTopic;
        this.topic = deadTopic + ".removed";
        this.group = group;
        cluster.topics().useForDeadLetters(topic);
    }

    /** Copies committed offsets. Only warns of a failure, because the removals have happened. */
    void save(Map<TopicPartition, OffsetAndMetadata> offsets) {
        try {
            offsets.forEach((partition, offset) -> {
                var value = (offset.offset() + " " + offset.metadata()).getBytes(UTF_8);
                cluster.publishing()
                        .publish(
                                topic,
                                (name, _) -> new ProducerRecord<>(name, 0, key(partition), value));
            });
        } catch (ServiceException | IllegalArgumentException failure) {
            LOG.log(
                    Level.WARNING,
                    "the dead letters that {0} has removed are listed again if its queue has no"
                        + " member for offsets.retention.minutes, because {1} cannot be written:"
                        + " {2}",
                    group,
                    cluster.topics().name(topic),
                    failure.getMessage());
        }
    }

    /** The last copy for each partition that has one. */
    Map<TopicPartition, OffsetAndMetadata> load() {
        var offsets = new HashMap<TopicPartition, OffsetAndMetadata>();
        if (!cluster.topics().exists(topic)) {
            return offsets;
        }
        var first = new TopicPartition(cluster.topics().name(topic), 0);
        long end = cluster.offsets().ends(topic).getOrDefault(first, 0L);
        try (var client = cluster.clients().consumer()) {
            client.assign(List.of(first));
            while (client.position(first) < end) {
                var records = client.poll(READ_TIMEOUT);
                if (records.isEmpty() && records.nextOffsets().isEmpty()) {
                    throw new Unreachable("Kafka sends no records of " + first);
                }
                records.forEach(record -> read(record, offsets));
            }
        } catch (AuthorizationException refused) {
            LOG.log(
                    Level.WARNING,
                    "dead letters that {0} removed long ago may be listed again: the user needs"
                            + " Read on the topic {1}",
                    group,
                    first.topic());
        } catch (KafkaException failure) {
            throw cluster.requests().explained(failure, "Read on the topic " + first.topic());
        }
        return offsets;
    }

    /** The offsets of a deleted topic say nothing about a new one with its name. */
    private void read(
            ConsumerRecord<byte[], byte[]> record, Map<TopicPartition, OffsetAndMetadata> offsets) {
        var letters = cluster.topics().find(deadTopic);
        var value = VALUE.matcher(record.value() == null ? "" : new String(record.value(), UTF_8));
        if (value.matches() && value.group(3).equals(letters.id().toString())) {
            var offset = new OffsetAndMetadata(Long.parseLong(value.group(1)), value.group(2));
            letters.partitions().stream()
                    .filter(partition -> Arrays.equals(key(partition), record.key()))
                    .forEach(partition -> offsets.put(partition, offset));
        }
    }

    private byte[] key(TopicPartition partition) {
        return (group + " " + partition.partition()).getBytes(UTF_8);
    }
}
