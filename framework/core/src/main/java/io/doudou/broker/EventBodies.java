package io.doudou.broker;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonReader;
import io.doudou.codec.MessageShape;
import io.doudou.codec.NonFinite;
import io.doudou.codec.binary.Encodings;
import io.doudou.codec.binary.OmittedValue;
import io.doudou.fault.Malformed;
import io.doudou.fault.Problems;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/** Decodes the body of a message, by its content type. */
final class EventBodies {

    private static final String JSON = "application/json";

    /** Producers that are given a string or bytes label them so, whatever is in them. */
    private static final Set<String> JSON_LABELS =
            Set.of(
                    "",
                    JSON,
                    "application/octet-stream",
                    "application/x-json",
                    "json",
                    "text/json",
                    "text/plain",
                    "text/x-json");

    /** What problems call the event. */
    private static final String NAME = "event";

    private static final Pattern CHARSET =
            Pattern.compile(";\\s*charset=\"?([^\";\\s]+)", Pattern.CASE_INSENSITIVE);

    private EventBodies() {}

    /** A content type without its parameters, in lower case. */
    static String mediaType(String label) {
        int end = label.indexOf(';');
        return (end < 0 ? label : label.substring(0, end)).strip().toLowerCase(Locale.ROOT);
    }

    /** Whether a body with this media type is read as JSON. */
    static boolean isJson(String type) {
        return JSON_LABELS.contains(type) || type.endsWith("+json");
    }

    /**
     * Decodes an event, and records what is wrong with its values.
     *
     * @param shape empty for a hand-written codec, which gets the JSON as it is
     * @throws Malformed when the body is in no format that is known, or holds something else
     */
    static <T> T read(
            Delivery delivery,
            Optional<MessageShape> shape,
            EventReading reading,
            JsonCodec<T> events,
            Problems problems) {
        var topic = delivery.topic();
        var message =
                shape.map(known -> unwrapped(delivery, known, reading, events))
                        .orElse(delivery.message());
        var label = message.header(Message.CONTENT_TYPE).orElse(JSON);
        var type = mediaType(label);
        var body = message.body();
        var isJson = isJson(type);
        if (!type.equals(JSON) && shape.isPresent()) {
            var codec = Encodings.standard().forType(label);
            try {
                if (codec.isPresent()) {
                    var sent = EventOrigin.shape(message, shape.get());
                    return codec.get().read(sent, body, NAME, events, problems);
                }
            } catch (Malformed broken) {
                if (!isJson) {
                    throw new Malformed(topic + ": " + broken.getMessage(), broken);
                }
            }
        }
        if (!isJson) {
            throw new Malformed(topic + ": cannot read a message of type " + label);
        }
        var json = type.startsWith("text/") ? utf8(topic, label, body) : body;
        var whole =
                shape.map(known -> reading.missing().complete(topic, message, known, json))
                        .orElse(json);
        return JsonReader.read(whole, NAME, NonFinite.allowedIn(events), problems);
    }

    /** The data of a structured CloudEvent, unless the record is written for its envelope. */
    private static Message unwrapped(
            Delivery delivery, MessageShape shape, EventReading reading, JsonCodec<?> events) {
        BooleanSupplier readsEnvelope = () -> reads(events, shape, delivery.message().body());
        return CloudEvent.leniently(delivery.message())
                .filter(CloudEvent::isStructured)
                .filter(event ->
                        !reading.parts()
                                .takesEnvelope(delivery.topic(), event, shape, readsEnvelope))
                .map(event -> event.data(delivery.topic()))
                .orElse(delivery.message());
    }

    private static boolean reads(JsonCodec<?> events, MessageShape shape, byte[] json) {
        var problems = new Problems();
        try {
            var whole = Encodings.protobufJson(OmittedValue.DEFAULT_OR_ABSENT).toJson(shape, json);
            var _ = JsonReader.read(whole, NAME, NonFinite.allowedIn(events), problems);
            return problems.count() == 0;
        } catch (Malformed otherValues) {
            return false;
        }
    }

    private static byte[] utf8(String topic, String label, byte[] body) {
        var named = CHARSET.matcher(label);
        if (!named.find()) {
            return body;
        }
        try {
            var text = Charset.forName(named.group(1)).newDecoder().decode(ByteBuffer.wrap(body));
            return text.toString().getBytes(StandardCharsets.UTF_8);
        } catch (CharacterCodingException | IllegalArgumentException unreadable) {
            throw new Malformed(topic + ": cannot read the message as " + label, unreadable);
        }
    }
}
