package io.doudou.broker;

import io.doudou.call.once.OnceScope;

import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;

/**
 * Writes and reads the header with the id of an event: a UUID, a space, and a checksum of the body.
 *
 * <p>Programs of go-micro copy the headers of an event to those that they publish in turn, which
 * would then pass for repeats. So the id counts only for the body that it was made for.
 */
final class EventId {

    /**
     * No release takes a name with this prefix for metadata. {@code Micro-Id} would tell receivers
     * that go-micro has published the event, and has left out its zeros.
     */
    static final String HEADER = "Micro-Event-Id";

    private EventId() {}

    static Optional<String> read(SortedMap<String, String> header, byte[] body) {
        var value = header.getOrDefault(HEADER, "");
        int space = value.indexOf(' ');
        return space > 0 && value.substring(space + 1).equals(EventOrigin.checksum(body))
                ? Optional.of(value.substring(0, space))
                : Optional.empty();
    }

    /**
     * Whether a message that is being published is a new event. A dead letter is none, and neither
     * is an event that an outbox passes on. One that its receiver publishes again is.
     *
     * @param isStored whether it comes from a store; an id that it got now would differ at each
     *     attempt to deliver it
     */
    static boolean isDue(Message message, boolean isStored) {
        if (message.header(DeadLetter.TOPIC).isPresent()) {
            return false;
        }
        var id = message.uniqueId();
        var isReceived =
                Delivery.current().filter(it -> it.message().uniqueId().equals(id)).isPresent();
        return isReceived || (id.isEmpty() && !isStored);
    }

    /** Gives these headers a new id; they have none afterwards if it would exceed their limit. */
    static void write(SortedMap<String, String> header, byte[] body) {
        header.remove(HEADER);
        // Not the program's generator of random numbers: a seeded one repeats itself.
        var id = OnceScope.current().map(it -> it.eventId(body)).orElseGet(UUID::randomUUID);
        var value = id + " " + EventOrigin.checksum(body);
        var list = MessageScopeHeaders.listForEarlierReleases(header);
        int added =
                HEADER.length()
                        + value.length()
                        + list.map(it -> MessageScopeHeaders.METADATA.length() + it.length())
                                .orElse(0);
        if (chars(header) + added <= Message.HEADER_CHARS_MAX) {
            header.put(HEADER, value);
            list.ifPresent(it -> header.put(MessageScopeHeaders.METADATA, it));
        }
    }

    private static int chars(SortedMap<String, String> header) {
        var chars = 0;
        for (var field : header.entrySet()) {
            chars += field.getKey().length() + field.getValue().length();
        }
        return chars;
    }
}
