package io.doudou.broker;

import io.doudou.api.Spi;
import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonFields;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import io.doudou.codec.Scalar;
import io.doudou.fault.Problems;

import java.util.Map;
import java.util.TreeMap;

/**
 * The JSON form of a message in go-micro: {@code {"Header":{...},"Body":"<base64>"}} with sorted
 * names, used by its HTTP broker and its brokers on NATS and NSQ. Stateless.
 */
@Spi
public final class MessageJson {

    private static final JsonFields FIELDS =
            JsonFields.none().optional("Header", "header").optional("Body", "body");

    private static final JsonCodec<Message> CODEC =
            JsonCodec.of(MessageJson::read, MessageJson::write);

    private MessageJson() {}

    /** Serializes a message. */
    public static byte[] write(Message message) {
        return JsonWriter.write(CODEC, message);
    }

    /**
     * Reads a message.
     *
     * @throws IllegalArgumentException when the JSON is not a valid message, saying why
     */
    public static Message read(byte[] json) {
        var problems = new Problems();
        var message = JsonReader.read(json, "message", CODEC, problems);
        if (problems.count() > 0) {
            throw new IllegalArgumentException(problems.list().getFirst().sentence());
        }
        return message;
    }

    private static Message read(JsonReader in) {
        Map<String, String> header = Map.of();
        var body = new byte[0];
        var object = in.object(FIELDS);
        for (int field = object.next(); field >= 0; field = object.next()) {
            if (in.takeNull()) {
                continue;
            }
            switch (field) {
                case 0 -> header = in.map(JsonReader::string);
                case 1 -> body = in.scalar(Scalar.BYTES);
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (object.complete()) {
            try {
                return Message.of(clean(header), body);
            } catch (IllegalArgumentException limit) {
                object.rejected(limit);
            }
        }
        return Message.of("");
    }

    /** Replaces control characters, which Go allows in headers, and drops unnamed headers. */
    private static Map<String, String> clean(Map<String, String> header) {
        var clean = new TreeMap<String, String>();
        header.forEach((name, value) ->
                clean.put(Message.clean(name).strip(), Message.clean(value).strip()));
        clean.remove("");
        return clean;
    }

    private static void write(JsonWriter out, Message message) {
        out.beginObject();
        out.name("Header");
        out.map(new TreeMap<>(Map.copyOf(message.header())), JsonWriter::value);
        out.name("Body");
        out.scalar(Scalar.BYTES, message.body());
        out.endObject();
    }
}
