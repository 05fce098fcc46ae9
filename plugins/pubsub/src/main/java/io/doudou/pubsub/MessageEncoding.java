package io.doudou.pubsub;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.pubsub.v1.PubsubMessage;

import io.doudou.broker.BinaryHeaders;
import io.doudou.broker.Message;

import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Messages of Pub/Sub: headers are attributes, the body is the data. Stateless.
 *
 * <p>Pub/Sub has <a href="https://cloud.google.com/pubsub/quotas#resource_limits">limits</a> for
 * attributes: a longer value continues in {@code NAME~2}, {@code NAME~3} ...
 */
final class MessageEncoding {

    private static final int ATTRIBUTES_MAX = 100;

    /** A value is limited to 1024 bytes, and a char takes up to 3. */
    private static final int VALUE_CHARS_MAX = 340;

    private static final int KEY_BYTES_MAX = 1024;

    /** Pub/Sub refuses a message with neither data nor attributes. */
    private static final String EMPTY = "Empty-Message";

    /** The start of the attributes that Google adds to a message, and refuses from publishers. */
    private static final String GOOGLES = "googclient_";

    /** Put before such an attribute in a stored dead letter. */
    private static final String KEPT = "Dead-Attribute-";

    /** The ordering key of our messages without a key: the id of their publisher. */
    private static final Pattern PUBLISHER = Pattern.compile("[0-9a-f]{16}");

    private MessageEncoding() {}

    /**
     * Writes a message.
     *
     * @param publisher orders messages without a key
     * @throws IllegalArgumentException when it has more headers than Pub/Sub accepts
     */
    static PubsubMessage write(Message message, String publisher) {
        return write(message, publisher, false);
    }

    /** Writes a dead letter with all its headers, for {@link #readStored}. */
    static PubsubMessage writeStored(Message deadLetter) {
        return write(deadLetter, "", true);
    }

    private static PubsubMessage write(Message message, String publisher, boolean isStored) {
        var written =
                PubsubMessage.newBuilder()
                        .setData(ByteString.copyFrom(message.body()))
                        .setOrderingKey(
                                message.header(Message.KEY)
                                        .map(MessageEncoding::key)
                                        .orElse(publisher));
        for (var header : message.header().entrySet()) {
            if (!header.getKey().startsWith(GOOGLES)) {
                write(written, header.getKey(), header.getValue());
            } else if (isStored) {
                write(written, KEPT + header.getKey(), header.getValue());
            }
        }
        if (written.getAttributesCount() > ATTRIBUTES_MAX) {
            throw new IllegalArgumentException(
                    "the headers take %s attributes of Pub/Sub, which accepts %s"
                            .formatted(written.getAttributesCount(), ATTRIBUTES_MAX));
        }
        if (message.bodyBytes() == 0 && written.getAttributesCount() == 0) {
            written.putAttributes(EMPTY, "true");
        }
        return written.build();
    }

    private static String key(String key) {
        return key.getBytes(UTF_8).length <= KEY_BYTES_MAX ? key : Names.hash(key);
    }

    private static void write(PubsubMessage.Builder written, String name, String value) {
        var part = 1;
        var from = 0;
        do {
            var to = Math.min(from + VALUE_CHARS_MAX, value.length());
            if (to < value.length() && Character.isHighSurrogate(value.charAt(to - 1))) {
                to--;
            }
            written.putAttributes(part == 1 ? name : name + "~" + part, value.substring(from, to));
            from = to;
            part++;
        } while (from < value.length());
    }

    /**
     * Reads a message of any program.
     *
     * @throws IllegalArgumentException when it exceeds the limits of a message
     */
    static Message read(PubsubMessage message) {
        var headers = headers(message);
        var key = message.getOrderingKey();
        var stated = headers.get(Message.KEY);
        // Another program may have given our message a new key, and kept its attributes.
        var isStated = stated != null && key(stated).equals(key);
        if (!key.isEmpty() && !isStated && !PUBLISHER.matcher(key).matches()) {
            headers.put(Message.KEY, BinaryHeaders.text(key.getBytes(UTF_8)));
        }
        return Message.of(headers, message.getData().toByteArray())
                .withOffset(0, message.getMessageId())
                .withTime(time(message));
    }

    static Instant time(PubsubMessage message) {
        var time = message.getPublishTime();
        return Instant.ofEpochSecond(time.getSeconds(), time.getNanos());
    }

    /**
     * Reads a dead letter.
     *
     * @throws IllegalArgumentException when it exceeds the limits of a message
     */
    static Message readStored(PubsubMessage stored) {
        var headers = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        headers(stored)
                .forEach((name, value) ->
                        headers.put(
                                name.startsWith(KEPT + GOOGLES)
                                        ? name.substring(KEPT.length())
                                        : name,
                                value));
        return Message.of(headers, stored.getData().toByteArray());
    }

    /** A received message of any size as it can be published again. */
    static PubsubMessage copy(PubsubMessage received) {
        var copy = received.toBuilder().clearMessageId().clearPublishTime();
        received.getAttributesMap().keySet().stream()
                .filter(name -> name.startsWith(GOOGLES))
                .forEach(copy::removeAttributes);
        return copy.build();
    }

    private static Map<String, String> headers(PubsubMessage message) {
        var rest = new TreeMap<>(message.getAttributesMap());
        rest.remove(EMPTY);
        var headers = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        while (!rest.isEmpty()) {
            var first = rest.pollFirstEntry();
            var value = new StringBuilder(first.getValue());
            for (var part = 2; value.length() >= (part - 1) * (VALUE_CHARS_MAX - 1); part++) {
                var more = rest.remove(first.getKey() + "~" + part);
                if (more == null) {
                    break;
                }
                value.append(more);
            }
            if (!first.getKey().isBlank()) {
                headers.put(Message.clean(first.getKey()), Message.clean(value.toString()));
            }
        }
        return headers;
    }
}
