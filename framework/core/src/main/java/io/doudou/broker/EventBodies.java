package io.doudou.broker;

import io.doudou.codec.ServiceShapes;
import io.doudou.codec.binary.Encodings;
import io.doudou.fault.Malformed;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Converts the body of a message to JSON, by its content type. */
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

    private static final Pattern CHARSET =
            Pattern.compile(";\\s*charset=\"?([^\";\\s]+)", Pattern.CASE_INSENSITIVE);

    private EventBodies() {}

    /**
     * @throws Malformed when the body is in no format that is known
     */
    static byte[] json(Delivery delivery, Supplier<ServiceShapes> shapes) {
        var message = delivery.message();
        var label = message.header(Message.CONTENT_TYPE).orElse(JSON);
        var type = label.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
        var shape = shapes.get().topic(delivery.topic());
        var body = message.body();
        var isJson = JSON_LABELS.contains(type) || type.endsWith("+json");
        if (!type.equals(JSON) && shape.isPresent()) {
            var codec = Encodings.standard().forType(label);
            try {
                if (codec.isPresent()) {
                    return codec.get().toJson(EventOrigin.shape(message, shape.get()), body);
                }
            } catch (Malformed broken) {
                if (!isJson) {
                    throw new Malformed(delivery.topic() + ": " + broken.getMessage(), broken);
                }
            }
        }
        if (!isJson) {
            throw new Malformed(delivery.topic() + ": cannot read a message of type " + label);
        }
        var json = type.startsWith("text/") ? utf8(delivery.topic(), label, body) : body;
        var mapping = Encodings.protobufJson(EventOrigin.omitted(message));
        return shape.map(known -> mapping.toJson(known, json)).orElse(json);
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
