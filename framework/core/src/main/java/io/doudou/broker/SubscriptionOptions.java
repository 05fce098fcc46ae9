package io.doudou.broker;

import io.doudou.api.Api;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The delivery settings of a subscription: queue, retries, timeouts and limits. Immutable; each
 * method that sets a value returns a changed copy.
 *
 * <pre>{@code
 * SubscriptionOptions.queue("billing").concurrency(8).timeLimit(Duration.ofSeconds(10))
 * }</pre>
 */
@Api
public sealed interface SubscriptionOptions permits Terms {

    /** Returns the defaults for a subscription that gets every message of the topic. */
    static SubscriptionOptions defaults() {
        return Terms.DEFAULTS;
    }

    /** Returns the defaults for a queue member; each message goes to one member. */
    static SubscriptionOptions queue(String name) {
        return Terms.DEFAULTS.inQueue(Optional.of(name));
    }

    /**
     * Like {@link #queue(String)}, but the name is used in the broker's system as it is, without
     * the topic in it: that of a consumer group in Kafka, or of a queue in RabbitMQ. Use it to
     * continue where another program stopped.
     */
    static SubscriptionOptions exactQueue(String name) {
        return Terms.DEFAULTS.inExactQueue(name);
    }

    /**
     * Returns a copy with exactly this many attempts; 1 disables retries. To wait for the end of an
     * outage all the same, call {@link #outage} afterwards.
     */
    SubscriptionOptions attempts(int max);

    /**
     * Returns a copy that retries a message for this long while a dependency of the receiver seems
     * to be down, however many attempts that takes; ten minutes by default. Other failures are
     * retried for 20 seconds of this time. With zero, only the number of attempts counts.
     */
    SubscriptionOptions outage(Duration max);

    /** Returns a copy with this initial and maximum retry delay. */
    SubscriptionOptions backoff(Duration first, Duration max);

    /** Returns a copy with this timeout per attempt. */
    SubscriptionOptions timeLimit(Duration limit);

    /** Returns a copy with this limit on queued messages. */
    SubscriptionOptions waiting(int max);

    /** Returns a copy with this timeout for closing. */
    SubscriptionOptions drain(Duration limit);

    /**
     * Returns a copy whose receiver gets up to this many messages at a time; one by default. With
     * more, only messages with the same {@linkplain Message#key key} keep their order.
     */
    SubscriptionOptions concurrency(int max);

    /**
     * Returns a copy that starts at the messages of this time, where the broker still has them. A
     * queue that exists already continues where it stopped.
     */
    SubscriptionOptions from(Instant time);

    /** Like {@link #from}, with the oldest message that the broker has. */
    SubscriptionOptions fromBeginning();

    /**
     * Returns a copy that stores dead letters under this name in the broker's system, such as a
     * topic in Kafka or a queue in RabbitMQ, instead of a name that is derived from the queue's.
     */
    SubscriptionOptions deadLetters(String name);

    /** The group whose members share the messages; if empty, this subscription gets all. */
    Optional<String> queue();

    /** Whether the queue was named with {@link #exactQueue}. */
    boolean isExactName();

    /** The attempts before a message is a dead letter, unless {@link #outage} allows more. */
    int attemptsMax();

    /** The value of {@link #outage}. */
    Duration outageMax();

    /** The delay before the first retry, doubled for each further one; half is jitter. */
    Duration backoff();

    /** The maximum delay between attempts. */
    Duration backoffMax();

    /** The timeout of one attempt, after which the receiver is interrupted. */
    Duration timeLimit();

    /**
     * How many messages may be buffered; further ones wait at the broker, or their publishers
     * block. An in-memory queue uses the value of its first member.
     */
    int waitingMax();

    /** How long closing waits for pending messages. */
    Duration drain();

    /** How many messages the receiver gets at a time. */
    int concurrency();

    /** The value of {@link #from}. */
    Optional<Instant> start();

    /** The value of {@link #deadLetters}. */
    Optional<String> deadLetterName();
}
