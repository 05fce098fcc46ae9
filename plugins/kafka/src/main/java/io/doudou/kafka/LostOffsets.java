package io.doudou.kafka;

import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * Moves a subscription whose next record no longer exists to the oldest that it has not read, and
 * reports the gap. The library would do the first in silence. Confined to the reading task.
 */
record LostOffsets(Cluster cluster, String topic, Optional<String> queue, Backlog backlog) {

    void skip(Consumer<byte[], byte[]> client, OffsetOutOfRangeException lost) {
        if (lost instanceof LogTruncationException cut && !cut.divergentOffsets().isEmpty()) {
            cut.divergentOffsets().forEach((each, next) -> move(client, each, next.offset()));
            report(OptionalLong.empty(), "a new leader lacks the newest records");
            return;
        }
        var beginnings = cluster.offsets().beginnings(topic);
        lost.offsetOutOfRangePartitions()
                .forEach((each, next) ->
                        skip(client, each, next, beginnings.getOrDefault(each, 0L)));
    }

    private void skip(
            Consumer<byte[], byte[]> client, TopicPartition partition, long next, long oldest) {
        move(client, partition, oldest);
        if (next < oldest) {
            report(
                    OptionalLong.of(oldest - next),
                    "retention or an operator removed them unread from " + partition);
        } else {
            report(
                    OptionalLong.empty(),
                    "%s ends before the offset %s, and is read from its beginning"
                            .formatted(partition, next));
        }
    }

    private void move(Consumer<byte[], byte[]> client, TopicPartition partition, long next) {
        client.seek(partition, next);
        backlog.continueAt(partition, next);
    }

    private void report(OptionalLong size, String cause) {
        cluster.incidents().gap(topic, queue, size, cause);
    }
}
