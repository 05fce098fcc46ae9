package io.doudou.pubsub;

import com.google.cloud.pubsub.v1.AckReplyConsumer;
import com.google.pubsub.v1.PubsubMessage;

import io.doudou.broker.DeadLetter;
import io.doudou.broker.Dispatcher;
import io.doudou.broker.Dispatcher.Result;
import io.doudou.broker.Message;
import io.doudou.broker.Receiver;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.fault.Malformed;
import io.doudou.time.Ticker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Delivers the messages of one subscription, and acknowledges those that are settled. Thread-safe.
 */
final class Deliveries {

    private static final Logger LOG = System.getLogger(Deliveries.class.getName());

    /** The pause before a message whose dead letter was refused is delivered again. */
    private static final Duration STUCK_PAUSE = Duration.ofSeconds(5);

    private final String topic;
    private final Dispatcher dispatcher;
    private final DeadLetterTopic store;
    private final Ticker ticker;

    // Guarded by this.
    private final Set<Arrival> running = Collections.newSetFromMap(new IdentityHashMap<>());
    private boolean hasDelivered;

    /**
     * A message of a stream.
     *
     * @param isLeased false once the stream has ended
     */
    record Arrival(PubsubMessage message, AckReplyConsumer reply, BooleanSupplier isLeased) {}

    Deliveries(
            Dispatcher.Context dispatchContext,
            String topic,
            Receiver receiver,
            SubscriptionOptions options,
            DeadLetterTopic store) {
        var guarded = DeadLetter.isTopic(topic) ? receiver : withoutStandIns(receiver);
        this.dispatcher = new Dispatcher(dispatchContext, topic, guarded, options, store);
        this.topic = topic;
        this.store = store;
        this.ticker = dispatchContext.ticker();
    }

    /** A replay must not pass off the empty stand-in of an oversized message as that message. */
    private static Receiver withoutStandIns(Receiver receiver) {
        return delivery -> {
            var place = delivery.message().header(DeadLetterTopic.OVERSIZED);
            if (place.isPresent()) {
                throw new Malformed("the message is too large; it is kept in " + place.get());
            }
            receiver.receive(delivery);
        };
    }

    Dispatcher dispatcher() {
        return dispatcher;
    }

    /** Delivers a message, now or on another thread; without a lease, the next stream gets it. */
    void submit(Arrival arrival) {
        if (!arrival.isLeased().getAsBoolean()) {
            arrival.reply().nack();
            return;
        }
        begin(arrival);
        try {
            dispatch(arrival);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            finish(arrival, Result.RETURNED);
        } catch (RuntimeException | Error failure) {
            // After an Error, Google's client would extend the lease for a day, and log nothing.
            finish(arrival, Result.RETURNED);
            LOG.log(Level.ERROR, "a message of " + topic + " is returned to the broker", failure);
        }
    }

    private void dispatch(Arrival arrival) throws InterruptedException {
        Message message;
        try {
            message = MessageEncoding.read(arrival.message());
        } catch (IllegalArgumentException tooLarge) {
            var reason = String.valueOf(tooLarge.getMessage());
            finish(
                    arrival,
                    store.withStandIn(
                            arrival.message(), standIn -> dispatcher.bury(standIn, 0, reason)));
            return;
        }
        dispatcher.submit(message, result -> finish(arrival, result));
    }

    /** A stuck message stays leased: giving it back would repeat the later ones of its key. */
    private void finish(Arrival arrival, Result result) {
        try {
            if (result != Result.DONE) {
                // Otherwise the key would be refused for ever.
                dispatcher.resume();
            }
            switch (result) {
                case DONE -> arrival.reply().ack();
                case RETURNED -> arrival.reply().nack();
                case STUCK ->
                        Thread.ofVirtual().name("doudou-pubsub-stuck").start(() -> retry(arrival));
            }
        } finally {
            end(arrival);
        }
    }

    private void retry(Arrival arrival) {
        try {
            ticker.sleep(STUCK_PAUSE);
            submit(arrival);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void begin(Arrival arrival) {
        running.add(arrival);
    }

    private synchronized void end(Arrival arrival) {
        hasDelivered = true;
        running.remove(arrival);
        if (running.isEmpty()) {
            notifyAll();
        }
    }

    /** Whether a delivery runs, or has run since the last call. */
    synchronized boolean wasActive() {
        var wasActive = !running.isEmpty() || hasDelivered;
        hasDelivered = false;
        return wasActive;
    }

    /** Waits until the running deliveries are acknowledged or given back. */
    synchronized void awaitReplies(Duration timeout) throws InterruptedException {
        var end = Ticker.system().nanos() + timeout.toNanos();
        for (var left = timeout.toNanos();
                !running.isEmpty() && left > 0;
                left = end - Ticker.system().nanos()) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
    }
}
