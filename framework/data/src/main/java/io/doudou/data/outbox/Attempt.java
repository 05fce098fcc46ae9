package io.doudou.data.outbox;

import io.doudou.broker.DeadLetter;

import org.jspecify.annotations.Nullable;

import java.time.Instant;

/**
 * The outcome of one attempt to deliver an event.
 *
 * @param failure the broker's exception; null unless the attempt failed
 * @param heldUntil when a held event is due again
 */
record Attempt(StoredEvent event, Outcome outcome, @Nullable Throwable failure, Instant heldUntil) {

    Attempt(StoredEvent event, Outcome outcome, @Nullable Throwable failure) {
        this(event, outcome, failure, Instant.EPOCH);
    }

    /** How an attempt ends. */
    enum Outcome {
        DELIVERED,
        FAILED,
        /** The broker is still processing it. */
        LEFT_BEHIND,
        /** It was not tried, because an earlier event is slow or the program is stopping. */
        POSTPONED,
        /** Its topic has no queue; the row stays as it is. */
        NO_QUEUE,
        /** It is looked at again later, and has not failed. */
        HELD
    }

    static Attempt delivered(StoredEvent event) {
        return new Attempt(event, Outcome.DELIVERED, null);
    }

    static Attempt failed(StoredEvent event, Throwable failure) {
        return new Attempt(event, Outcome.FAILED, failure);
    }

    static Attempt postponed(StoredEvent event) {
        return new Attempt(event, Outcome.POSTPONED, null);
    }

    static Attempt leftBehind(StoredEvent event) {
        return new Attempt(event, Outcome.LEFT_BEHIND, null);
    }

    /** The copy of a dead letter needs no subscriber, because the letter stays with its queue. */
    static Attempt withoutQueue(StoredEvent event) {
        var isCopy =
                DeadLetter.isTopic(event.topic())
                        && event.message().header(DeadLetter.TOPIC).isPresent();
        return new Attempt(event, isCopy ? Outcome.DELIVERED : Outcome.NO_QUEUE, null);
    }

    static Attempt held(StoredEvent event, Instant until) {
        return new Attempt(event, Outcome.HELD, null, until);
    }

    /** Whether the next search finds other events in its place, and may deliver those. */
    boolean makesWay() {
        return isDelivered() || outcome == Outcome.HELD || outcome == Outcome.NO_QUEUE;
    }

    boolean isDelivered() {
        return outcome == Outcome.DELIVERED;
    }

    boolean isFailed() {
        return outcome == Outcome.FAILED;
    }
}
