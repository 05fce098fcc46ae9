package io.doudou.broker;

import io.doudou.api.Spi;
import io.doudou.fault.Cancelled;
import io.doudou.fault.ServiceException;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;

/**
 * The dispatcher for brokers that store messages until they are acknowledged: a {@link Courier}
 * that also says which messages to acknowledge. Publishing a dead letter is retried until it
 * succeeds, the broker {@linkplain #isRefused refuses} it, or the subscription ends, because the
 * message would otherwise be lost. One thread delivers; any thread may close it.
 *
 * @deprecated use {@link Dispatcher}: the dead letters of this class are lost unless a program
 *     subscribes to them
 */
@Spi
@Deprecated
public final class KeptMessages implements AutoCloseable {

    private static final Logger LOG = System.getLogger(KeptMessages.class.getName());

    private static final Duration RETRY_MIN = Duration.ofMillis(100);
    private static final Duration RETRY_MAX = Duration.ofSeconds(1);

    private final Courier.Office office;
    private final String topic;
    private final Courier dispatcher;
    private volatile boolean isEnding;

    /** Whether publishing the last dead letter failed. Confined to the delivering thread. */
    private boolean isUnpublished;

    /** Whether it failed because the broker refuses it. Confined to the delivering thread. */
    private boolean isRefused;

    /**
     * Creates a dispatcher.
     *
     * @param terms without a queue, {@link #close} interrupts the receiver at once, so deliver
     *     pending messages before closing
     */
    public KeptMessages(Courier.Office office, String topic, Receiver receiver, Terms terms) {
        this.office = office;
        this.topic = topic;
        var grace = terms.queue().isPresent() ? terms.drain() : Duration.ZERO;
        var own = new Courier.Office(this::publishDeadLetter, office.ticker(), office.random());
        this.dispatcher = new Courier(own, topic, receiver, terms.drain(grace));
    }

    /** Delivers a message; returns true to acknowledge it, false to leave it with the broker. */
    public boolean isProcessed(Message message) {
        isUnpublished = false;
        isRefused = false;
        return dispatcher.deliver(message) != Courier.Outcome.RETURNED && !isUnpublished;
    }

    /**
     * Whether the last message was not processed because the broker refuses its dead letter with an
     * {@link IllegalArgumentException}, for example as too large. Delivering it again will not
     * help, so skip it where it would block the following messages.
     */
    public boolean isRefused() {
        return isRefused;
    }

    /** Publishes a dead letter; returns true to acknowledge its message, and throws on failure. */
    public boolean isBuried(String deadTopic, Message deadLetter) {
        publishDeadLetter(deadTopic, deadLetter);
        return !isUnpublished;
    }

    private void publishDeadLetter(String deadTopic, Message deadLetter) {
        isUnpublished = true;
        isRefused = false;
        for (var wait = RETRY_MIN; ; wait = RETRY_MAX) {
            try {
                office.deadLetters().accept(deadTopic, deadLetter);
                isUnpublished = false;
                return;
            } catch (IllegalArgumentException refused) {
                isRefused = true;
                throw refused;
            } catch (Cancelled stopped) {
                throw stopped;
            } catch (ServiceException unavailable) {
                if (isEnding) {
                    throw unavailable;
                }
                LOG.log(
                        wait.equals(RETRY_MIN) ? Level.WARNING : Level.DEBUG,
                        "messages of {0} wait until a dead letter is published, retrying: {1}",
                        topic,
                        unavailable.getMessage());
                pause(wait);
            }
        }
    }

    private void pause(Duration wait) {
        try {
            office.ticker().sleep(wait);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Cancelled("interrupted while publishing a dead letter of " + topic, stopped);
        }
    }

    /** Signals that the subscription is ending: from now on dead letters are not retried. */
    public void end() {
        isEnding = true;
    }

    /** See {@link Courier#close()}. */
    @Override
    public void close() {
        end();
        dispatcher.close();
    }

    /** Like {@link #close()}, but waits at most {@code grace} for the running attempt. */
    public void close(Duration grace) {
        end();
        dispatcher.close(grace);
    }
}
