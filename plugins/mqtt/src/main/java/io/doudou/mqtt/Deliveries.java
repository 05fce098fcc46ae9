package io.doudou.mqtt;

import io.doudou.broker.DeadLetter;
import io.doudou.broker.DeadLetters;
import io.doudou.broker.Dispatcher;
import io.doudou.broker.Dispatcher.Result;
import io.doudou.broker.Message;
import io.doudou.broker.Receiver;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.broker.SubscriptionStatus;
import io.doudou.fault.Malformed;
import io.doudou.fault.ServiceException;
import io.doudou.time.Ticker;

import org.eclipse.paho.mqttv5.common.MqttMessage;
import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Settles the messages of one subscription: each goes to the receiver, to the dead letters, or,
 * while the subscription closes, to another member of its queue. Thread-safe.
 */
final class Deliveries {

    private static final Logger LOG = System.getLogger(Deliveries.class.getName());

    /** The pause before a message whose dead letter was refused is delivered again. */
    private static final Duration STUCK_PAUSE = Duration.ofSeconds(5);

    /** How many messages may wait for their key, outside the memory budget. */
    private static final int WAITING_MAX = 32;

    private final MqttBroker broker;
    private final String requeueTopic;
    private final RetainedDeadLetters store;
    private final Ticker ticker;
    private final Supplier<Dispatcher> dispatchers;
    private final Dispatcher dispatcher;
    private final AtomicInteger unsettled = new AtomicInteger();

    // Guarded by this. The last member of a queue needs a second dispatcher while it closes.
    private @Nullable Dispatcher fallback;
    private boolean isClosed;

    /** The hold of a connection on a message. */
    interface Claim {

        /** False after the connection was lost: the server then sends the message again. */
        boolean isValid();

        void acknowledge();
    }

    /**
     * @param requeueTopic where the other members get messages; empty without a queue
     */
    Deliveries(
            MqttBroker broker,
            String topic,
            String requeueTopic,
            Receiver receiver,
            SubscriptionOptions options,
            RetainedDeadLetters store) {
        var dispatchContext = broker.dispatchContext();
        var bounded = options.waiting(Math.min(options.waitingMax(), WAITING_MAX));
        var guarded = DeadLetter.isTopic(topic) ? receiver : withoutStandIns(receiver);
        this.broker = broker;
        this.requeueTopic = requeueTopic;
        this.store = store;
        this.ticker = dispatchContext.ticker();
        this.dispatchers = () -> new Dispatcher(dispatchContext, topic, guarded, bounded, store);
        this.dispatcher = dispatchers.get();
    }

    /** A replay must not pass off the empty stand-in of an oversized message as that message. */
    private static Receiver withoutStandIns(Receiver receiver) {
        return delivery -> {
            var place = delivery.message().header(RetainedDeadLetters.OVERSIZED);
            if (place.isPresent()) {
                throw new Malformed("the message is too large; it is retained at " + place.get());
            }
            receiver.receive(delivery);
        };
    }

    /** Delivers a message, now or on another thread, and acknowledges it when it is settled. */
    void submit(MqttMessage received, Claim claim) throws InterruptedException {
        unsettled.incrementAndGet();
        dispatch(received, claim);
    }

    private void dispatch(MqttMessage received, Claim claim) throws InterruptedException {
        Message message;
        try {
            message = MessageEncoding.read(received);
        } catch (IllegalArgumentException tooLarge) {
            finish(received, claim, bury(received, tooLarge));
            return;
        }
        dispatcher.submit(
                message,
                result ->
                        finish(
                                received,
                                claim,
                                result == Result.RETURNED ? handOver(received, message) : result));
    }

    private Result bury(MqttMessage oversized, IllegalArgumentException reason) {
        return store.withStandIn(
                oversized,
                standIn -> dispatcher.bury(standIn, 0, String.valueOf(reason.getMessage())));
    }

    private Result handOver(MqttMessage received, Message message) {
        try {
            if (tryRequeue(received)) {
                return Result.DONE;
            }
        } catch (ServiceException down) {
            LOG.log(Level.DEBUG, "a message stays in its session: {0}", down.getMessage());
            return Result.RETURNED;
        } catch (IllegalArgumentException refused) {
            LOG.log(Level.DEBUG, "a message stays with this member: {0}", refused.getMessage());
        }
        return fallback().map(last -> last.deliver(message)).orElse(Result.RETURNED);
    }

    private synchronized Optional<Dispatcher> fallback() {
        if (fallback == null && !isClosed) {
            fallback = dispatchers.get();
        }
        return Optional.ofNullable(fallback);
    }

    private void finish(MqttMessage received, Claim claim, Result result) {
        if (result == Result.DONE) {
            claim.acknowledge();
            unsettled.decrementAndGet();
            return;
        }
        // Later messages of its key go on, as they do after a dead letter.
        dispatcher.resume();
        if (result == Result.STUCK) {
            Thread.ofVirtual().name("doudou-mqtt-stuck").start(() -> retry(received, claim));
        }
    }

    private void retry(MqttMessage received, Claim claim) {
        try {
            ticker.sleep(STUCK_PAUSE);
            if (!claim.isValid()) {
                unsettled.decrementAndGet();
            } else if (!isClosed()) {
                dispatch(received, claim);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized boolean isClosed() {
        return isClosed;
    }

    /** Gives a message to a member of the queue; false when there is none. */
    boolean tryRequeue(MqttMessage received) {
        return !requeueTopic.isEmpty() && broker.send(requeueTopic, MessageEncoding.copy(received));
    }

    /** Settles a message of a lost member; false when it must stay in that member's session. */
    boolean tryTakeOver(MqttMessage received) {
        try {
            return tryRequeue(received);
        } catch (ServerLimits.TooLarge withLongerTopic) {
            return deliver(received) == Result.DONE;
        }
    }

    private Result deliver(MqttMessage received) {
        try {
            return dispatcher.deliver(MessageEncoding.read(received));
        } catch (IllegalArgumentException tooLarge) {
            return bury(received, tooLarge);
        }
    }

    /** Waits until all submitted messages have a result. */
    void awaitIdle() throws InterruptedException {
        dispatcher.awaitIdle();
    }

    /** Whether the session holds no message that was submitted. */
    boolean isSettled() {
        return unsettled.get() == 0;
    }

    boolean isReceiver() {
        return dispatcher.isReceiver();
    }

    SubscriptionStatus status() {
        return dispatcher.status();
    }

    DeadLetters deadLetters() {
        return dispatcher.deadLetters();
    }

    /** From now on, messages go to the other members of the queue, while there are any. */
    void leave(Duration grace) {
        dispatcher.close(grace);
    }

    /** Delivers no further message, and waits at most {@code grace} for the running ones. */
    void close(Duration grace) {
        var end = ticker.nanos() + grace.toNanos();
        var last = endFallback();
        dispatcher.close(grace);
        last.ifPresent(each -> each.close(Duration.ofNanos(Math.max(0, end - ticker.nanos()))));
    }

    private synchronized Optional<Dispatcher> endFallback() {
        isClosed = true;
        return Optional.ofNullable(fallback);
    }
}
