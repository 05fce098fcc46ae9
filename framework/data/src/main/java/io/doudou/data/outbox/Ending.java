package io.doudou.data.outbox;

import io.doudou.broker.DirectDelivery.Verdict;

/** How the attempt of a claimed delivery has ended. */
sealed interface Ending {

    /** Whether no member took the event to its end, so that the next would fare no better. */
    default boolean showsAbsence() {
        return this instanceof Refused || this instanceof Unanswered;
    }

    /** A member has made the attempt. */
    record Judged(Verdict verdict) implements Ending {}

    /** No member has taken the event, which is not the event's fault. */
    record Refused(String reason) implements Ending {}

    /** A member has taken the event and fallen silent. */
    record Unanswered(String reason) implements Ending {}

    /** The outbox was closed first. */
    record Cancelled() implements Ending {}
}
