package io.doudou.broker;

import io.doudou.api.Api;
import io.doudou.work.Work;

import java.util.Optional;

/**
 * One delivery of a message to a receiver.
 *
 * @param topic the topic that it was published to
 * @param attempt starts at 1; counted per subscription, so it restarts when another member of the
 *     queue takes over
 */
@Api
public record Delivery(String topic, Message message, int attempt) {

    static final Work.Key<Delivery> CURRENT = new Work.Key<>();

    /**
     * The delivery that this thread is handling; empty outside of a receiver. A method of a topic
     * interface finds the key, headers, offset and time of its event here.
     */
    public static Optional<Delivery> current() {
        return Optional.ofNullable(CURRENT.get());
    }
}
