package io.doudou.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.LongString;
import com.rabbitmq.client.impl.LongStringHelper;

import io.doudou.broker.BinaryHeaders;
import io.doudou.broker.DeadLetter;
import io.doudou.broker.Message;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Converts messages to and from the format of go-micro's plugin: AMQP headers with text values, and
 * the body unchanged. Events also have binary headers, and headers for the properties of AMQP.
 * Stateless.
 */
final class MessageEncoding {

    /** The delivery mode for messages that a durable queue stores on disk. */
    private static final int PERSISTENT = 2;

    /**
     * The most bytes of all headers. They travel in one frame, and servers allow <a
     * href="https://www.rabbitmq.com/docs/configure#config-items">131072 bytes</a> by default.
     */
    private static final int HEADER_BYTES_MAX = 128 * 1000;

    /** The most bytes of a name in AMQP. */
    private static final int NAME_BYTES_MAX = 255;

    /** Media types of this length or more are sent only as a header. */
    private static final int TYPE_CHARS_MAX = 80;

    /** The overhead of a header: two lengths and a type. */
    private static final int HEADER_OVERHEAD_BYTES = 6;

    /**
     * Headers that are no part of a message: how often the server delivered it, why it made it a <a
     * href="https://www.rabbitmq.com/docs/dlx">dead letter</a>, and where that is stored.
     */
    private static final Pattern SERVER_HEADERS =
            Pattern.compile(
                    "x-(delivery-count|acquired-count|death|(first|last)-death-\\w+)|"
                            + DeadLetterExchanges.STORE);

    /** Lists that the server would refuse or misread if they came back to it as text. */
    private static final Pattern SERVER_LISTS = Pattern.compile("CC|x-received-from|x-shovelled");

    private static final Pattern LINE_SPACE = Pattern.compile("[\\t\\r\\n]");

    private static final String ROUTING_KEY = "amqp_receivedRoutingKey";

    /** A property of AMQP, and the header that stands for it. */
    private record Property(
            String header,
            Function<BasicProperties, @Nullable String> getter,
            BiConsumer<BasicProperties.Builder, String> setter) {}

    /** The headers have the names that Spring AMQP gives them. */
    private static final List<Property> PROPERTIES =
            List.of(
                    new Property(
                            "amqp_messageId",
                            BasicProperties::getMessageId,
                            BasicProperties.Builder::messageId),
                    new Property(
                            "amqp_correlationId",
                            BasicProperties::getCorrelationId,
                            BasicProperties.Builder::correlationId),
                    new Property(
                            "amqp_replyTo",
                            BasicProperties::getReplyTo,
                            BasicProperties.Builder::replyTo),
                    new Property(
                            "amqp_type", BasicProperties::getType, BasicProperties.Builder::type),
                    new Property(
                            "amqp_appId",
                            BasicProperties::getAppId,
                            BasicProperties.Builder::appId),
                    new Property(
                            "amqp_contentEncoding",
                            BasicProperties::getContentEncoding,
                            BasicProperties.Builder::contentEncoding));

    private MessageEncoding() {}

    /**
     * The properties of a call or response.
     *
     * @throws IllegalArgumentException when its headers are too large for AMQP
     */
    static BasicProperties write(Message message) {
        return builder(message).headers(new HashMap<>(message.header())).build();
    }

    /**
     * The properties of an event.
     *
     * @throws IllegalArgumentException when its headers are too large for AMQP
     */
    @SuppressWarnings("JavaUtilDate") // The library's type.
    static BasicProperties write(Message message, Instant now) {
        var builder = builder(message).timestamp(Date.from(now));
        var headers = new TreeMap<String, Object>(String.CASE_INSENSITIVE_ORDER);
        message.header().forEach((name, value) -> headers.put(name, wireValue(value)));
        for (var property : PROPERTIES) {
            if (headers.get(property.header()) instanceof String value && Names.fits(value)) {
                property.setter().accept(builder, value);
                headers.remove(property.header());
            }
        }
        return builder.headers(headers).build();
    }

    private static BasicProperties.Builder builder(Message message) {
        checkSize(message);
        return new BasicProperties.Builder()
                .contentType(
                        message.header(Message.CONTENT_TYPE)
                                .filter(type -> type.length() < TYPE_CHARS_MAX)
                                .orElse(null))
                .deliveryMode(PERSISTENT);
    }

    private static void checkSize(Message message) {
        var bytes = 0;
        for (var header : message.header().entrySet()) {
            var nameBytes = header.getKey().getBytes(UTF_8).length;
            if (nameBytes > NAME_BYTES_MAX) {
                throw new IllegalArgumentException(
                        "the name of a header has %s bytes, but RabbitMQ takes %s"
                                .formatted(nameBytes, NAME_BYTES_MAX));
            }
            bytes += nameBytes + header.getValue().getBytes(UTF_8).length + HEADER_OVERHEAD_BYTES;
        }
        if (bytes > HEADER_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "the headers have %s bytes, but RabbitMQ takes %s"
                            .formatted(bytes, HEADER_BYTES_MAX));
        }
    }

    /** A text of several lines stays a string; other binary values are byte arrays. */
    private static Object wireValue(String value) {
        if (!BinaryHeaders.isBinary(value)) {
            return value;
        }
        var bytes = BinaryHeaders.bytes(value);
        var line = LINE_SPACE.matcher(new String(bytes, UTF_8)).replaceAll(" ");
        var isText = line.indexOf('\uFFFD') < 0 && Message.clean(line).equals(line);
        return isText ? LongStringHelper.asLongString(bytes) : bytes;
    }

    /** The properties of a received message, without those by which the server routes or drops. */
    static BasicProperties forRepublishing(BasicProperties original) {
        var headers = new HashMap<>(headers(original));
        headers.keySet().removeIf(name -> SERVER_HEADERS.matcher(name).matches());
        headers.remove("CC");
        headers.remove("BCC");
        return original.builder()
                .headers(headers)
                .userId(null)
                .expiration(null)
                .deliveryMode(PERSISTENT)
                .build();
    }

    /**
     * Reads a call or response.
     *
     * @throws IllegalArgumentException when it exceeds the limits of a message
     */
    static Message read(BasicProperties properties, byte[] body) {
        return Message.of(texts(properties, text -> Message.clean(text.toString())), body);
    }

    /**
     * Reads an event, which need not come from Doudou or go-micro.
     *
     * @param topic of the subscription
     * @param routingKey empty when it is that of the topic
     * @throws IllegalArgumentException when it exceeds the limits of a message
     */
    static Message readEvent(
            String topic, String routingKey, BasicProperties properties, byte[] body) {
        var header = eventHeader(properties);
        if (!routingKey.isEmpty()) {
            header.put(ROUTING_KEY, text(routingKey));
        }
        if (DeadLetter.isTopic(topic)) {
            var end = topic.length() - DeadLetter.SUFFIX.length();
            explainDeath(topic.substring(0, end), properties, header);
        }
        var message = Message.of(header, body);
        var time = properties.getTimestamp();
        return time == null ? message : message.withTime(time.toInstant());
    }

    /**
     * Reads a stored dead letter of a topic.
     *
     * @throws IllegalArgumentException when it exceeds the limits of a message
     */
    static Message readDeadLetter(String topic, BasicProperties properties, byte[] body) {
        var header = eventHeader(properties);
        explainDeath(topic, properties, header);
        return Message.of(header, body);
    }

    private static Map<String, String> eventHeader(BasicProperties properties) {
        var header = texts(properties, text -> BinaryHeaders.text(text.getBytes()));
        for (var property : PROPERTIES) {
            var value = property.getter().apply(properties);
            if (value != null && !value.isEmpty()) {
                header.put(property.header(), text(value));
            }
        }
        // These do not become properties again: a dead letter would expire, or be refused.
        putReceived(header, "Expiration", properties.getExpiration());
        putReceived(header, "UserId", properties.getUserId());
        // Spring gives every message the priority 0.
        if (!Objects.equals(properties.getPriority(), 0)) {
            putReceived(header, "Priority", properties.getPriority());
        }
        return header;
    }

    private static void putReceived(
            Map<String, String> header, String name, @Nullable Object value) {
        if (value != null) {
            header.put("amqp_received" + name, text(value.toString()));
        }
    }

    /** Gives a dead letter that the server has made the headers of one of ours. */
    private static void explainDeath(
            String topic, BasicProperties properties, Map<String, String> header) {
        if (headers(properties).get("x-death") instanceof List<?> deaths
                && !deaths.isEmpty()
                && deaths.getFirst() instanceof Map<?, ?> last) {
            var reason = last.get("reason") + " in queue " + last.get("queue");
            header.putIfAbsent(DeadLetter.TOPIC, Message.clean(topic));
            header.putIfAbsent(DeadLetter.REASON, Message.clean(reason));
            if (last.get("time") instanceof Date time) {
                header.putIfAbsent(DeadLetter.TIME, time.toInstant().toString());
            }
        }
    }

    /** How often a quorum queue has taken a message back. */
    static long returns(BasicProperties properties) {
        return headers(properties).get("x-delivery-count") instanceof Number count
                ? count.longValue()
                : 0;
    }

    /** The headers as strings; tables and lists as JSON. */
    private static Map<String, String> texts(
            BasicProperties properties, Function<LongString, String> decoder) {
        var result = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        if (properties.getContentType() != null) {
            result.put(Message.CONTENT_TYPE, Message.clean(properties.getContentType()));
        }
        for (var header : headers(properties).entrySet()) {
            var value =
                    switch (header.getValue()) {
                        case LongString text -> decoder.apply(text);
                        case byte[] bytes -> BinaryHeaders.text(bytes);
                        case Date time -> time.toInstant().toString();
                        case Number number -> number.toString();
                        case Boolean flag -> flag.toString();
                        case null -> null;
                        default -> FieldJson.text(header.getValue());
                    };
            var name = Message.clean(header.getKey());
            if (value != null && !name.isBlank() && !SERVER_HEADERS.matcher(name).matches()) {
                result.put(SERVER_LISTS.matcher(name).matches() ? "amqp_" + name : name, value);
            }
        }
        return result;
    }

    static Map<String, Object> headers(BasicProperties properties) {
        return Objects.requireNonNullElse(properties.getHeaders(), Map.of());
    }

    private static String text(String value) {
        return BinaryHeaders.text(value.getBytes(UTF_8));
    }
}
