package io.doudou.nsq;

import io.doudou.broker.Message;
import io.doudou.broker.MessageJson;
import io.doudou.broker.micro.MicroEnvelope;

import java.util.Optional;

/** A message of NSQ is only bytes, so headers need an envelope; this is that of go-micro. */
final class MessageEncoding {

    private MessageEncoding() {}

    static byte[] write(String topic, Message message, boolean isPlain) {
        if (isPlain && message.bodyBytes() == 0) {
            throw new IllegalArgumentException(
                    "NSQ takes no empty message, and %s is among GDD_NSQ_PLAIN_TOPICS"
                            .formatted(topic));
        }
        return isPlain ? message.body() : MessageJson.write(message);
    }

    /**
     * Bytes without an envelope are the body. Empty when the message is too large for a receiver.
     */
    static Optional<Message> read(Wire.Arrival arrival, boolean isPlain) {
        try {
            var bytes = arrival.body();
            var message =
                    !isPlain && MicroEnvelope.matches(bytes) ? unwrap(bytes) : Message.of(bytes);
            return Optional.of(message.withTime(arrival.time()));
        } catch (IllegalArgumentException tooLarge) {
            return Optional.empty();
        }
    }

    private static Message unwrap(byte[] json) {
        try {
            return MessageJson.read(json);
        } catch (IllegalArgumentException otherJson) {
            return Message.of(json);
        }
    }
}
