package io.doudou.broker;

import io.doudou.api.Experimental;
import io.doudou.api.Spi;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Delivers a message to one subscription, one attempt at a time. A broker that stores nothing
 * offers this to a sender that does, such as an outbox: the sender keeps the message between the
 * attempts, and its dead letter after them. Thread-safe; all methods may block.
 */
@Spi
public interface DirectDelivery {

    /** The subscriptions to all topics, as far as the broker can list them. */
    List<Member> members();

    /** The subscriptions to one topic. */
    List<Member> members(String topic);

    /**
     * Makes one attempt, and waits for its end.
     *
     * @throws io.doudou.fault.Unreachable when the attempt was not made, or does not count
     * @throws io.doudou.fault.Unknown when the member fell silent, as if the message had crashed it
     */
    Verdict deliver(Member member, Message message, Progress progress);

    /**
     * A subscription.
     *
     * @param concurrency how many messages it takes at a time
     */
    record Member(String id, String topic, Optional<String> queue, int concurrency) {}

    /**
     * The earlier attempts of a message, from which the subscription's {@link SubscriptionOptions}
     * decide.
     *
     * @param id is unique to this attempt, and the same when the sender repeats it
     * @param failed the number of failed attempts
     * @param spent from the last {@link Retry}; zero at first
     * @param isOutage from the last {@link Retry}; false at first
     * @param isReplay whether it is a dead letter, which gets no further attempt
     */
    record Progress(String id, int failed, Duration spent, boolean isOutage, boolean isReplay) {}

    /** The end of an attempt. */
    sealed interface Verdict {}

    /** The receiver has returned. */
    record Handled() implements Verdict {}

    /**
     * The attempt failed, and the next one is due after a pause.
     *
     * @param spent the time of all attempts and their pauses
     * @param isOutage whether any of the failures was that of a dependency
     */
    record Retry(String reason, Duration pause, Duration spent, boolean isOutage)
            implements Verdict {

        /** Begins the reason, so that senders of earlier releases see an ordinary retry. */
        static final String LEFT = "left to a newer member: ";

        /** Whether this member cannot read the message, but a newer one may. */
        @Experimental
        public boolean isLeftToOthers() {
            return reason.startsWith(LEFT);
        }
    }

    /** The last attempt failed. */
    record GivenUp(String reason) implements Verdict {}
}
