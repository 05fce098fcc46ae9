package io.doudou.mqtt;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.eclipse.paho.mqttv5.common.MqttMessage;
import org.eclipse.paho.mqttv5.common.packet.MqttProperties;
import org.jspecify.annotations.Nullable;

import java.util.Objects;

/**
 * What a server says that it accepts, when a client connects. The library does not check it, and
 * the server closes the connection of all publishers when one of them goes beyond it. Immutable.
 */
record ServerLimits(long packetBytesMax, boolean isRetaining) {

    static final ServerLimits NONE = new ServerLimits(Long.MAX_VALUE, true);

    /** The property with the topic's alias, which the library may add. */
    private static final int ALIAS_BYTES = 3;

    private static final int PACKET_ID_BYTES = 2;

    /** A message is larger than the server's Maximum Packet Size. */
    static final class TooLarge extends IllegalArgumentException {
        TooLarge(String message) {
            super(message);
        }
    }

    /** The limits in the properties of a CONNACK packet. */
    static ServerLimits of(@Nullable MqttProperties accepted) {
        return accepted == null
                ? NONE
                : new ServerLimits(
                        Objects.requireNonNullElse(accepted.getMaximumPacketSize(), Long.MAX_VALUE),
                        !Boolean.FALSE.equals(accepted.isRetainAvailable()));
    }

    /**
     * Checks a message before it is published.
     *
     * @throws IllegalArgumentException when the server would not accept it
     */
    void check(String address, String topic, MqttMessage message) {
        if (message.isRetained() && !isRetaining) {
            throw new IllegalArgumentException(
                    "MQTT at %s keeps no retained messages, which %s needs; Mosquitto calls that retain_available"
                            .formatted(address, topic));
        }
        if (packetBytesMax < Long.MAX_VALUE && packetBytes(topic, message) > packetBytesMax) {
            throw new TooLarge(
                    "a message to %s takes %s bytes, but MQTT at %s accepts packets of %s; Mosquitto calls that max_packet_size"
                            .formatted(
                                    topic, packetBytes(topic, message), address, packetBytesMax));
        }
    }

    /** The size of a PUBLISH packet (MQTT 5.0, 3.3). */
    private static long packetBytes(String topic, MqttMessage message) {
        var properties = propertyBytes(message.getProperties());
        var rest =
                textBytes(topic)
                        + PACKET_ID_BYTES
                        + lengthBytes(properties)
                        + properties
                        + message.getPayload().length;
        return 1 + lengthBytes(rest) + rest;
    }

    private static long propertyBytes(MqttProperties properties) {
        long bytes = ALIAS_BYTES;
        if (properties.getContentType() != null) {
            bytes += 1 + textBytes(properties.getContentType());
        }
        for (var each : properties.getUserProperties()) {
            bytes += 1 + textBytes(each.getKey()) + textBytes(each.getValue());
        }
        return bytes;
    }

    private static long textBytes(String text) {
        return 2L + text.getBytes(UTF_8).length;
    }

    /** A length takes a byte for each seven bits. */
    private static int lengthBytes(long length) {
        return Math.max(1, Math.ceilDiv(Long.SIZE - Long.numberOfLeadingZeros(length), 7));
    }
}
