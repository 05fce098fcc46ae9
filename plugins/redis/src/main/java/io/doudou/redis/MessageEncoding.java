package io.doudou.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.broker.Message;
import io.doudou.broker.StoredMessages;
import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import io.doudou.fault.Problems;
import io.doudou.redis.stream.NewMessage;
import io.doudou.redis.stream.StreamMessage;

import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Converts messages to and from stream entries, whose headers are a JSON object. */
final class MessageEncoding {

    private static final Map<String, String> JSON =
            Map.of(Message.CONTENT_TYPE, "application/json");

    private MessageEncoding() {}

    /**
     * Encodes a message.
     *
     * @param isForeign whether other programs write to the stream
     */
    static NewMessage write(Message message, boolean isForeign) {
        var stored = isForeign ? message : StoredMessages.toStore(message);
        return new NewMessage(JsonWriter.write(JsonCodec.TEXTS, stored.header()), stored.body());
    }

    /**
     * Decodes an entry of a topic, with its id and time; empty when it is not a valid message.
     *
     * @param isForeign whether other programs write to the stream: the fields of their entries
     *     become a JSON object
     */
    static Optional<Message> read(StreamMessage entry, boolean isForeign) {
        var message = isForeign ? decode(entry).or(() -> asJson(entry)) : read(entry);
        return message.map(each ->
                each.withOffset(0, entry.id().toString())
                        .withTime(Instant.ofEpochMilli(entry.id().millis())));
    }

    /** Decodes an entry of a stream that only Doudou writes, in any release. */
    static Optional<Message> read(StreamMessage entry) {
        return decode(entry).map(StoredMessages::fromStore);
    }

    private static Optional<Message> decode(StreamMessage entry) {
        return entry.header().flatMap(header -> message(header, entry.body()));
    }

    /** The ordering key in stored headers. */
    static Optional<String> key(byte[] header) {
        return message(header, new byte[0]).flatMap(Message::key);
    }

    private static Optional<Message> message(byte[] header, byte[] body) {
        var problems = new Problems();
        var headers = JsonReader.read(header, "header", JsonCodec.TEXTS, problems);
        return problems.count() > 0 ? Optional.empty() : message(headers, body);
    }

    private static Optional<Message> message(Map<String, String> headers, byte[] body) {
        try {
            return Optional.of(Message.of(headers, body));
        } catch (IllegalArgumentException beyondLimits) {
            return Optional.empty();
        }
    }

    /** Empty when JSON cannot hold the fields: one is not text, or two have the same name. */
    private static Optional<Message> asJson(StreamMessage entry) {
        var fields = entry.fields();
        if (fields.isEmpty() || !fields.stream().allMatch(MessageEncoding::isText)) {
            return Optional.empty();
        }
        var object = new LinkedHashMap<String, String>();
        for (int i = 0; i + 1 < fields.size(); i += 2) {
            object.put(new String(fields.get(i), UTF_8), new String(fields.get(i + 1), UTF_8));
        }
        return 2 * object.size() == fields.size()
                ? message(JSON, JsonWriter.write(JsonCodec.TEXTS, object))
                : Optional.empty();
    }

    private static boolean isText(byte[] bytes) {
        return Arrays.equals(bytes, new String(bytes, UTF_8).getBytes(UTF_8));
    }
}
