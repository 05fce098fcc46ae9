package io.doudou.broker;

import io.doudou.api.Spi;
import io.doudou.time.Ticker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;

/**
 * Delivers the messages of a subscription one at a time, with retries and a timeout per attempt,
 * and publishes a dead letter after the last failure. Only for plugins of earlier releases:
 * Doudou's brokers and the outbox deliver through {@link Dispatcher}. Thread-safe.
 *
 * <p>A broker passes a message in, and acknowledges it in its own system or not, depending on the
 * {@link Outcome}. The receiver runs on the same thread, within the scope of the call in which the
 * message was published.
 *
 * @deprecated use {@link Dispatcher}, and {@link Dispatcher.Context} for an {@link Office}
 */
@Deprecated
@Spi
public final class Courier implements AutoCloseable {

    private static final Logger LOG = System.getLogger(Courier.class.getName());

    private final Office office;
    private final String topic;
    private final Terms terms;
    private final FailureLog log;
    private final Attempts attempts;

    /** Held by the delivering thread; fair, so that messages keep their order. */
    private final ReentrantLock deliveryLock = new ReentrantLock(true);

    /** The result of a delivery. */
    public enum Outcome {
        /** The receiver has processed the message. */
        ACKNOWLEDGED,
        /** The last attempt failed; the message was logged, and if possible is a dead letter. */
        GIVEN_UP,
        /** The dispatcher was closed or interrupted first; another one may deliver the message. */
        RETURNED
    }

    /**
     * The dependencies that all dispatchers of one broker share.
     *
     * @param deadLetters publishes a message to a topic
     * @param random adds jitter to retry delays; must be thread-safe
     */
    public record Office(
            BiConsumer<String, Message> deadLetters, Ticker ticker, RandomGenerator random) {}

    /**
     * Creates one.
     *
     * @deprecated use {@link Dispatcher}: the dead letters of this class are lost unless a program
     *     subscribes to them
     */
    @Deprecated
    public Courier(Office office, String topic, Receiver receiver, Terms terms) {
        this.office = office;
        this.topic = topic;
        this.terms = terms;
        this.log = new FailureLog(topic, terms, office.ticker());
        var policy = new RetryPolicy(terms, office.ticker(), office.random());
        this.attempts =
                new Attempts(
                        topic,
                        receiver,
                        terms.timeLimit(),
                        policy,
                        new NewerEvents(terms, Dispatcher.Unreadable.GIVE_UP, office.ticker()),
                        log,
                        office.ticker());
    }

    /** Delivers a message; blocks until the result is known. */
    public Outcome deliver(Message message) {
        try {
            deliveryLock.lockInterruptibly();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return Outcome.RETURNED;
        }
        try {
            var end = attempts.retrying(message);
            if (end instanceof Attempts.Failed(var last, var failure)) {
                giveUp(last, failure);
                return Outcome.GIVEN_UP;
            }
            return end == Attempts.Plain.HANDLED ? Outcome.ACKNOWLEDGED : Outcome.RETURNED;
        } finally {
            deliveryLock.unlock();
        }
    }

    /**
     * Stops accepting messages. Waits up to {@link Terms#drain()} for the running attempt, then
     * interrupts it. The receiver itself may call this. A second call does nothing.
     */
    @Override
    public void close() {
        close(terms.drain());
    }

    /** Like {@link #close()}, but waits at most {@code grace} for the running attempt. */
    public void close(Duration grace) {
        attempts.stop();
        // The receiver does not wait for itself, so no timeout may interrupt it.
        if (!attempts.isReceiver()) {
            try (var _ = Alarm.after(grace, office.ticker(), attempts::abandon)) {
                attempts.awaitIdle();
            }
        }
    }

    private void giveUp(Delivery last, Throwable failure) {
        if (DeadLetter.isTopic(topic)) {
            LOG.log(Level.WARNING, "a dead letter of " + topic + " was given up", failure);
            return;
        }
        try {
            publishDeadLetter(last, failure);
            log.buried(last.attempt(), failure.toString(), failure);
        } catch (RuntimeException unpublished) {
            unpublished.addSuppressed(failure);
            LOG.log(Level.WARNING, "cannot publish a dead letter of " + topic, unpublished);
        }
    }

    /** The added headers may exceed a limit that the message itself is within. */
    private void publishDeadLetter(Delivery last, Throwable failure) {
        var deadTopic = DeadLetter.topic(topic);
        try {
            var deadLetter = DeadLetter.of(last, terms.queue(), failure.toString());
            office.deadLetters().accept(deadTopic, deadLetter);
        } catch (IllegalArgumentException refused) {
            office.deadLetters().accept(deadTopic, last.message());
            LOG.log(
                    Level.WARNING,
                    "a dead letter of {0} lacks the headers that say why: {1}",
                    topic,
                    refused.getMessage());
        }
    }
}
