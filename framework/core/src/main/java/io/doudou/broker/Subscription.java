package io.doudou.broker;

import io.doudou.api.Api;
import io.doudou.api.Experimental;

import java.util.Optional;
import java.util.OptionalLong;

/** A subscription to a topic; close it to end it. Thread-safe. */
@Api
public interface Subscription extends AutoCloseable {

    /** The topic. */
    String topic();

    /**
     * Whether the system has stored where it begins, so that no message published from now on can
     * be skipped, even if this process dies. A subscription that began while the system was down
     * returns false, and health names it. Its node is ready all the same, so it must later begin at
     * the time of {@code subscribe}, or report a {@linkplain Incidents#gap gap}. Does not block;
     * once true, it stays true.
     */
    @Experimental
    default boolean hasPosition() {
        return true;
    }

    /** Its failures, for metrics and health. Does not block. */
    default SubscriptionStatus status() {
        return SubscriptionStatus.WELL;
    }

    /**
     * Asks the broker how many messages wait for the queue; empty when the system does not tell.
     * Those that are being delivered may count.
     */
    default OptionalLong backlog() {
        return OptionalLong.empty();
    }

    /** The dead letters of the queue; empty when the broker keeps none. */
    default Optional<DeadLetters> deadLetters() {
        return Optional.empty();
    }

    /**
     * Ends the subscription: stops accepting messages, waits up to {@link
     * SubscriptionOptions#drain()} for the running delivery, then interrupts it. Queued messages go
     * to the other members of the queue; the last member, or a subscription without a queue, first
     * processes them within the same limit, unless the broker stores them. When the receiver itself
     * calls this, it returns at once, and no delivery follows. A second call does nothing.
     */
    @Override
    void close();
}
