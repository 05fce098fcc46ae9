package io.doudou.broker;

import io.doudou.api.Experimental;
import io.doudou.api.Spi;

import java.util.List;
import java.util.Optional;

/**
 * A queue whose messages and dead letters are kept by their publisher, in an outbox, as an operator
 * sees it. Its members may be in other processes. Thread-safe; methods may block, and throw when
 * the storage is down.
 */
@Spi
public interface StoredQueue {

    /** A resource that keeps queues. An application that uses it shows them to operators. */
    interface Keeper {

        /** The queues for which it has kept messages, until they are forgotten. */
        List<StoredQueue> queues();

        /** The messages that it keeps for no queue yet, by topic and reason; none by default. */
        @Experimental
        default List<StoredQueue> unqueued() {
            return List.of();
        }
    }

    String topic();

    /** Its name; empty for the subscriptions of the topic that have no queue. */
    Optional<String> queue();

    /** The failures of its deliveries. Does not block. */
    SubscriptionStatus status();

    /** The number of messages that wait or are being delivered. */
    long backlog();

    /** Its dead letters; a replay sends them to one of its members. */
    DeadLetters deadLetters();

    /**
     * Deletes a queue that is gone for good, with its messages and dead letters.
     *
     * @throws IllegalStateException when it has members, or had some in another process just now
     */
    void forget();

    /**
     * Lets the broker of this process deliver messages that were stored for another broker, and
     * returns their number.
     *
     * @throws IllegalStateException when they were not
     */
    @Experimental
    default long adopt() {
        throw new IllegalStateException("these events were not stored for another broker");
    }
}
