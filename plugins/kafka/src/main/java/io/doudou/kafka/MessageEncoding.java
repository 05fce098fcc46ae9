package io.doudou.kafka;

import io.doudou.broker.BinaryHeaders;
import io.doudou.broker.Message;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;

import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/**
 * Converts between messages and Kafka records: headers as headers, the body as value. Stateless.
 */
final class MessageEncoding {

    /** The header of a message whose record has no value. */
    static final String TOMBSTONE = "Message-Tombstone";

    /** The header of the stand-in for a record that exceeds a limit; it says which. */
    static final String OMITTED = "Message-Omitted";

    /** A stand-in keeps the headers of a dead letter, and the key, up to this length. */
    private static final int STAND_IN_CHARS_MAX = 4000;

    private static final String DEAD = "Dead-";

    private MessageEncoding() {}

    /**
     * The record of a message.
     *
     * @param partition for a message without a key
     */
    static ProducerRecord<byte[], byte[]> write(String topic, int partition, Message message) {
        var key = message.headerBytes(Message.KEY).orElse(null);
        var isTombstone = message.bodyBytes() == 0 && message.header(TOMBSTONE).isPresent();
        var record =
                new ProducerRecord<byte[], byte[]>(
                        topic,
                        key == null ? partition : null,
                        key,
                        isTombstone ? null : message.body());
        message.header()
                .forEach((name, value) -> {
                    if (!name.equalsIgnoreCase(TOMBSTONE)) {
                        record.headers().add(name, BinaryHeaders.bytes(value));
                    }
                });
        return record;
    }

    /**
     * The record of a dead letter: the original, byte for byte, with the headers that say why. A
     * message could not hold its repeated headers, or those without a value.
     */
    static ProducerRecord<byte[], byte[]> writeDeadLetter(
            String topic, int partition, ConsumerRecord<byte[], byte[]> original, Message letter) {
        var key = original.key();
        var record =
                new ProducerRecord<>(topic, key == null ? partition : null, key, original.value());
        for (var header : original.headers()) {
            if (!isOfDeadLetter(header.key())) {
                record.headers().add(header);
            }
        }
        letter.header()
                .forEach((name, value) -> {
                    if (isOfDeadLetter(name)) {
                        record.headers().add(name, BinaryHeaders.bytes(value));
                    }
                });
        return record;
    }

    private static boolean isOfDeadLetter(String header) {
        return header.regionMatches(true, 0, DEAD, 0, DEAD.length());
    }

    /** Reads a record of any program; one that exceeds a limit gives a stand-in without a body. */
    static Message read(ConsumerRecord<byte[], byte[]> record) {
        var headers = headers(record);
        var body = record.value() == null ? new byte[0] : record.value();
        Message message;
        try {
            message = Message.of(headers, body);
        } catch (IllegalArgumentException tooLarge) {
            message = reduced(record, headers, body);
        }
        message = message.withOffset(record.partition(), Long.toString(record.offset()));
        return record.timestamp() < 0
                ? message
                : message.withTime(Instant.ofEpochMilli(record.timestamp()));
    }

    private static Map<String, String> headers(ConsumerRecord<byte[], byte[]> record) {
        var headers = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        for (var header : record.headers()) {
            var name = Message.clean(header.key());
            if (header.value() != null && !name.isBlank()) {
                headers.put(name, BinaryHeaders.text(header.value()));
            }
        }
        if (record.key() != null) {
            // A program that changes the key may have kept the header.
            headers.put(Message.KEY, BinaryHeaders.text(record.key()));
        }
        // Only the record itself decides these.
        headers.remove(OMITTED);
        headers.remove(TOMBSTONE);
        if (record.value() == null) {
            headers.put(TOMBSTONE, "true");
        }
        return headers;
    }

    /** A dead letter may exceed the limit only by the headers that say why. */
    private static Message reduced(
            ConsumerRecord<byte[], byte[]> record, Map<String, String> headers, byte[] body) {
        var own = new TreeMap<>(headers);
        own.keySet().removeIf(MessageEncoding::isOfDeadLetter);
        try {
            return Message.of(own, body);
        } catch (IllegalArgumentException tooLarge) {
            var why =
                    "the record at partition %s, offset %s of %s is too large for a message: %s"
                            .formatted(
                                    record.partition(),
                                    record.offset(),
                                    record.topic(),
                                    tooLarge.getMessage());
            return standIn(headers).with(OMITTED, why);
        }
    }

    private static Message standIn(Map<String, String> headers) {
        var kept = new TreeMap<String, String>();
        var chars = 0;
        for (var header : headers.entrySet()) {
            var name = header.getKey();
            var length = name.length() + header.getValue().length();
            var isWanted = isOfDeadLetter(name) || name.equalsIgnoreCase(Message.KEY);
            if (isWanted && chars + length <= STAND_IN_CHARS_MAX) {
                kept.put(name, header.getValue());
                chars += length;
            }
        }
        return Message.of(kept, new byte[0]);
    }
}
