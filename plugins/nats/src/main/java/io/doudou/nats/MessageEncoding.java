package io.doudou.nats;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.broker.Message;
import io.doudou.broker.MessageJson;
import io.doudou.broker.micro.MicroEnvelope;
import io.nats.client.impl.Headers;
import io.nats.client.impl.NatsMessage;

import java.io.ByteArrayOutputStream;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Converts messages to and from NATS messages. NATS headers allow only printable ASCII, so if one
 * header does not fit, other bytes and {@code %} are percent-encoded, and {@code Doudou-Encoded}
 * marks that. Application headers never act as reserved NATS or Doudou headers, and receivers never
 * see the reserved ones.
 */
final class MessageEncoding {

    /** The prefix of headers that NATS reserves. */
    private static final String NATS_PREFIX = "nats-";

    /** The prefix of Doudou's control headers. */
    static final String DOUDOU_PREFIX = "Doudou-";

    private static final String ENCODED = DOUDOU_PREFIX + "Encoded";
    private static final String PERCENT = "percent";

    /** Marks a plain body that would otherwise be mistaken for go-micro's JSON format. */
    private static final String FORM = DOUDOU_PREFIX + "Form";

    private static final String PLAIN = "plain";

    private static final Pattern PLAIN_NAME = Pattern.compile("[!-$&-9;-~]+");
    private static final Pattern PLAIN_VALUE = Pattern.compile("|[!-~]|[!-~][ -~]*[!-~]");

    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private MessageEncoding() {}

    /** Encodes a message in the format that {@link NatsOptions#FORM} chooses. */
    static NatsMessage encode(
            NatsOptions.Form form,
            String subject,
            Message message,
            Map<String, String> controlHeaders) {
        return switch (form) {
            case HEADERS -> write(subject, message, controlHeaders).build();
            case MICRO -> writeJson(subject, message, controlHeaders).build();
        };
    }

    /** Encodes a message with native NATS headers. */
    static NatsMessage.Builder write(String subject, Message message) {
        return write(subject, message, Map.of());
    }

    /**
     * Encodes a message with native NATS headers.
     *
     * @param controlHeaders additional control headers
     */
    static NatsMessage.Builder write(
            String subject, Message message, Map<String, String> controlHeaders) {
        var body = message.body();
        var builder = NatsMessage.builder().subject(subject).data(body);
        if (message.header().isEmpty()
                && controlHeaders.isEmpty()
                && !MicroEnvelope.isPossible(body)) {
            return builder;
        }
        var headers = new Headers();
        var isPlain = message.header().entrySet().stream().allMatch(MessageEncoding::isPlain);
        if (isPlain) {
            message.header().forEach((name, value) -> headers.put(name, value));
        } else {
            message.header()
                    .forEach((name, value) -> headers.put(encoded(name), encodedIfNeeded(value)));
            headers.put(ENCODED, PERCENT);
        }
        if (MicroEnvelope.isPossible(body)) {
            headers.put(FORM, PLAIN);
        }
        controlHeaders.forEach((name, value) -> headers.put(name, encodedIfNeeded(value)));
        return builder.headers(headers);
    }

    /** Encodes a message in go-micro's JSON format. */
    static NatsMessage.Builder writeJson(
            String subject, Message message, Map<String, String> controlHeaders) {
        var builder = write(subject, Message.of(""), controlHeaders);
        return builder.data(MessageJson.write(message));
    }

    /**
     * Decodes a message in either format.
     *
     * @throws IllegalArgumentException when it is invalid or too large
     */
    static Message read(io.nats.client.Message received) {
        if (isMicroFormat(received)) {
            try {
                return MessageJson.read(received.getData());
            } catch (IllegalArgumentException otherJson) {
                return Message.of(received.getData());
            }
        }
        return Message.of(applicationHeaders(received), received.getData());
    }

    /** Whether a message appears to be in go-micro's JSON format. */
    static boolean isMicroFormat(io.nats.client.Message received) {
        return MicroEnvelope.matches(received.getData())
                && controlHeader(received, FORM).isEmpty()
                && applicationHeaders(received).isEmpty();
    }

    /** The value of a control header; empty when it is missing. */
    static String controlHeader(io.nats.client.Message received, String name) {
        var headers = received.getHeaders();
        var value = headers == null ? null : headers.getFirst(name);
        return value == null ? "" : decoded(value);
    }

    private static Map<String, String> applicationHeaders(io.nats.client.Message received) {
        var headers = received.getHeaders();
        return headers == null ? Map.of() : applicationHeaders(headers);
    }

    private static Map<String, String> applicationHeaders(Headers headers) {
        var isEncoded = PERCENT.equals(headers.getFirst(ENCODED));
        var result = new TreeMap<String, String>();
        headers.forEach((name, values) -> {
            if (!isReserved(name)) {
                var value = String.join(", ", values);
                result.put(
                        isEncoded ? decoded(name) : name,
                        Message.clean(isEncoded ? decoded(value) : value));
            }
        });
        return result;
    }

    private static boolean isPlain(Map.Entry<String, String> header) {
        return PLAIN_NAME.matcher(header.getKey()).matches()
                && PLAIN_VALUE.matcher(header.getValue()).matches()
                && !isReserved(header.getKey());
    }

    private static boolean isReserved(String name) {
        return name.regionMatches(true, 0, NATS_PREFIX, 0, NATS_PREFIX.length())
                || name.regionMatches(true, 0, DOUDOU_PREFIX, 0, DOUDOU_PREFIX.length());
    }

    private static String encodedIfNeeded(String value) {
        return value.contains("%") || !PLAIN_VALUE.matcher(value).matches()
                ? encoded(value)
                : value;
    }

    /** Percent-encodes all but letters, digits and dashes, and the start of a reserved name. */
    private static String encoded(String text) {
        var encoded = new StringBuilder();
        var bytes = text.getBytes(UTF_8);
        for (int i = 0; i < bytes.length; i++) {
            var isKept = Character.isLetterOrDigit(bytes[i]) || bytes[i] == '-';
            if (bytes[i] > 0 && isKept && (i > 0 || !isReserved(text))) {
                encoded.append((char) bytes[i]);
            } else {
                encoded.append('%').append(HEX.toHexDigits(bytes[i]));
            }
        }
        return encoded.toString();
    }

    private static String decoded(String text) {
        var decoded = new ByteArrayOutputStream(text.length());
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) == '%' && i + 2 < text.length() && isHex(text, i + 1)) {
                decoded.write(HexFormat.fromHexDigits(text, i + 1, i + 3));
                i += 2;
            } else {
                decoded.write(text.charAt(i));
            }
        }
        return decoded.toString(UTF_8);
    }

    private static boolean isHex(String text, int at) {
        return HexFormat.isHexDigit(text.charAt(at)) && HexFormat.isHexDigit(text.charAt(at + 1));
    }
}
