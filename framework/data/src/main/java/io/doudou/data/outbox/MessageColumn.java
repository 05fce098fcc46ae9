package io.doudou.data.outbox;

import io.doudou.broker.Message;
import io.doudou.broker.MessageJson;
import io.doudou.broker.StoredMessages;

/** Converts messages to and from the JSON in the column {@code message} of the outbox's tables. */
final class MessageColumn {

    private MessageColumn() {}

    static byte[] write(Message message) {
        return MessageJson.write(StoredMessages.toStore(message));
    }

    /**
     * Reads a message that any release has stored.
     *
     * @throws IllegalArgumentException when the JSON is not a valid message
     */
    static Message read(byte[] json) {
        return StoredMessages.fromStore(MessageJson.read(json));
    }
}
