package io.doudou.kafka;

import static java.util.stream.Collectors.toMap;

import io.doudou.fault.Unreachable;

import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Asks the servers for the offsets of topics and groups, from outside a group. Thread-safe. */
final class Offsets {

    private final Topics topics;
    private final Requests requests;

    Offsets(Topics topics) {
        this.topics = topics;
        this.requests = topics.requests();
    }

    /** The rights that the member of a group needs. */
    String rights(String topic, String group) {
        return "Read on the topic %s and on the group %s".formatted(topics.name(topic), group);
    }

    /** The offsets of the first records from this time on; without one, those of the next. */
    Map<TopicPartition, Long> start(String topic, Optional<Instant> time) {
        var _ = topics.findAgain(topic);
        var starts = list(topic, OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED);
        // A time beyond the range of timestamps is after all records.
        if (time.isPresent() && time.get().isBefore(Instant.ofEpochMilli(Long.MAX_VALUE))) {
            var spec =
                    time.get().isAfter(Instant.EPOCH)
                            ? OffsetSpec.forTimestamp(time.get().toEpochMilli())
                            : OffsetSpec.earliest();
            starts.putAll(list(topic, spec, IsolationLevel.READ_UNCOMMITTED));
        }
        return starts;
    }

    /** The offsets up to which a topic can be read now, including those of new partitions. */
    Map<TopicPartition, Long> ends(String topic) {
        var _ = topics.findAgain(topic);
        return list(topic, OffsetSpec.latest(), IsolationLevel.READ_COMMITTED);
    }

    /** The offsets of the oldest records that a topic still has. */
    Map<TopicPartition, Long> beginnings(String topic) {
        return list(topic, OffsetSpec.earliest(), IsolationLevel.READ_COMMITTED);
    }

    /** Leaves out the partitions that have no such offset. */
    private Map<TopicPartition, Long> list(
            String topic, OffsetSpec spec, IsolationLevel isolation) {
        var wanted =
                topics.find(topic).partitions().stream().collect(toMap(each -> each, _ -> spec));
        var options = new ListOffsetsOptions(isolation);
        var right = "Read on the topic " + topics.name(topic);
        var found = new HashMap<TopicPartition, Long>();
        requests.retryWhileUnknown(() ->
                        requests.result(requests.admin().listOffsets(wanted, options).all(), right))
                .forEach((partition, each) -> found.put(partition, each.offset()));
        found.values().removeIf(offset -> offset < 0);
        return found;
    }

    /** The number of records from these offsets on; a partition without one counts as a whole. */
    long lag(String topic, Map<TopicPartition, Long> next) {
        var ends = ends(topic);
        var lag = 0L;
        for (var first : beginnings(topic).entrySet()) {
            var from = Math.max(first.getValue(), next.getOrDefault(first.getKey(), 0L));
            lag += Math.max(0, ends.getOrDefault(first.getKey(), 0L) - from);
        }
        return lag;
    }

    /** The number of stored records before these offsets. */
    long countBefore(String topic, Map<TopicPartition, Long> next) {
        var count = 0L;
        if (next.values().stream().anyMatch(offset -> offset > 0)) {
            for (var first : beginnings(topic).entrySet()) {
                count += Math.max(0, next.getOrDefault(first.getKey(), 0L) - first.getValue());
            }
        }
        return count;
    }

    /**
     * Whether the servers know a group, but none of its offsets.
     *
     * @param isShared whether other programs may be members, which need not have committed yet
     */
    boolean hasLostAll(String topic, String group, boolean isShared) {
        try {
            var described = requests.admin().describeConsumerGroups(List.of(group)).all();
            var state = requests.result(described, rights(topic, group)).values().iterator().next();
            return state.groupState() != GroupState.DEAD
                    && (!isShared || state.members().isEmpty())
                    && ofAllTopics(topic, group).isEmpty();
        } catch (Unreachable refused) {
            if (refused.getCause() instanceof GroupIdNotFoundException) {
                return false;
            }
            throw refused;
        }
    }

    /** Whether the user may see the offsets of a group. */
    boolean mayDescribe(String topic, String group) {
        try {
            var _ = ofAllTopics(topic, group);
            return true;
        } catch (Unreachable refused) {
            if (Requests.isDenial(refused)) {
                return false;
            }
            throw refused;
        }
    }

    /** The offsets of a group in one topic; it may read others, too. */
    Map<TopicPartition, OffsetAndMetadata> committed(String topic, String group) {
        var offsets = ofAllTopics(topic, group);
        offsets.keySet().removeIf(each -> !each.topic().equals(topics.name(topic)));
        return offsets;
    }

    private Map<TopicPartition, OffsetAndMetadata> ofAllTopics(String topic, String group) {
        var listed =
                requests.admin().listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata();
        var offsets = new HashMap<>(requests.result(listed, rights(topic, group)));
        offsets.values().removeIf(Objects::isNull);
        return offsets;
    }

    /** Commits offsets for a group without members. */
    void commit(String topic, String group, Map<TopicPartition, OffsetAndMetadata> offsets) {
        var altered = requests.admin().alterConsumerGroupOffsets(group, offsets);
        requests.result(altered.all(), rights(topic, group));
    }
}
