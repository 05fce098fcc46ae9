package io.doudou.mqtt;

import io.doudou.broker.BinaryHeaders;
import io.doudou.broker.Message;

import org.eclipse.paho.mqttv5.common.MqttMessage;
import org.eclipse.paho.mqttv5.common.packet.MqttProperties;
import org.eclipse.paho.mqttv5.common.packet.UserProperty;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.TreeMap;

/** Converts messages to and from MQTT: headers are user properties. Stateless. */
final class MessageEncoding {

    /** MQTT's size limit for a name or a value. */
    private static final int TEXT_BYTES_MAX = 65_535;

    /** At least once. */
    private static final int QOS = 1;

    private static final String BINARY = "doudou-base64,";

    private MessageEncoding() {}

    /**
     * Writes a message.
     *
     * @throws IllegalArgumentException when MQTT cannot carry a header
     */
    static MqttMessage write(Message message) {
        var userProperties = new ArrayList<UserProperty>();
        message.header()
                .forEach((name, header) -> {
                    var value = written(header);
                    requireText("the name of a header", name);
                    requireText("the header " + name, value);
                    userProperties.add(new UserProperty(name, value));
                });
        var properties = new MqttProperties();
        properties.setUserProperties(userProperties);
        message.header(Message.CONTENT_TYPE).ifPresent(properties::setContentType);
        return new MqttMessage(message.body(), QOS, false, properties);
    }

    /** A value that is not text becomes Base64, because user properties are strings. */
    private static String written(String value) {
        if (!BinaryHeaders.isBinary(value) && !value.startsWith(BINARY)) {
            return value;
        }
        var bytes = BinaryHeaders.bytes(value);
        return BinaryHeaders.text(bytes).equals(value)
                ? BINARY + Base64.getEncoder().encodeToString(bytes)
                : value;
    }

    private static String header(String value) {
        try {
            return value.startsWith(BINARY)
                    ? BinaryHeaders.text(
                            Base64.getDecoder().decode(value.substring(BINARY.length())))
                    : Message.clean(value);
        } catch (IllegalArgumentException notBase64) {
            return Message.clean(value);
        }
    }

    /** A copy of a received message for publishing, however large it is. */
    static MqttMessage copy(MqttMessage message) {
        var properties = new MqttProperties();
        var original = message.getProperties();
        if (original != null) {
            properties.setUserProperties(original.getUserProperties());
            properties.setContentType(original.getContentType());
        }
        return new MqttMessage(message.getPayload(), QOS, false, properties);
    }

    /**
     * Checks a text against the rules for a <a
     * href="https://docs.oasis-open.org/mqtt/mqtt/v5.0/os/mqtt-v5.0-os.html">UTF-8 encoded
     * string</a>. The library checks only while it writes, and then closes the connection of all
     * publishers.
     *
     * @param what names the text in the error message
     */
    static void requireText(String what, String text) {
        if (text.getBytes(StandardCharsets.UTF_8).length > TEXT_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "%s is longer than the %s bytes that MQTT takes"
                            .formatted(what, TEXT_BYTES_MAX));
        }
        var forbidden = text.codePoints().filter(MessageEncoding::isForbidden).findFirst();
        if (forbidden.isPresent()) {
            throw new IllegalArgumentException(
                    "%s has U+%04X, which MQTT does not allow"
                            .formatted(what, forbidden.getAsInt()));
        }
    }

    /** Control characters, halves of surrogate pairs, and the noncharacters of Unicode. */
    private static boolean isForbidden(int point) {
        return Character.isISOControl(point)
                || (point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE)
                || (point >= 0xFDD0 && point <= 0xFDEF)
                || (point & 0xFFFE) == 0xFFFE;
    }

    /**
     * Reads a message of any program.
     *
     * @throws IllegalArgumentException when it exceeds the limits of a message
     */
    static Message read(MqttMessage message) {
        var headers = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        var properties = message.getProperties();
        if (properties != null) {
            if (properties.getContentType() != null) {
                headers.put(Message.CONTENT_TYPE, Message.clean(properties.getContentType()));
            }
            for (var property : properties.getUserProperties()) {
                if (!property.getKey().isBlank()) {
                    headers.put(Message.clean(property.getKey()), header(property.getValue()));
                }
            }
        }
        return Message.of(headers, message.getPayload());
    }
}
