package io.doudou.nats;

import io.doudou.broker.DeadLetters;
import io.doudou.broker.Dispatcher;
import io.doudou.broker.Dispatcher.Result;
import io.doudou.broker.Subscription;
import io.doudou.broker.SubscriptionStatus;
import io.doudou.fault.ServiceException;
import io.doudou.task.Worker;
import io.nats.client.Message;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A subscription that is backed by a JetStream consumer, with or without a queue. A redelivered
 * message is delivered alone, so that a crash is charged to the right one.
 */
final class JetStreamSubscription implements Subscription {

    private static final Logger LOG = System.getLogger(JetStreamSubscription.class.getName());

    /** How often closing checks whether all messages are delivered. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    /** The pause before a message whose dead letter was refused is delivered again. */
    private static final Duration STUCK_PAUSE = Duration.ofSeconds(1);

    /** How long closing waits after the receiver has been interrupted. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private final JetStreamClient client;
    private final PullConsumer consumer;
    private final Carrier.Wish spec;
    private final PulledMessages pulled;
    private final NatsDeadLetters deadLetters;
    private final CrashCounts crashes;
    private final Dispatcher dispatcher;
    private final Worker worker;
    private final AtomicBoolean closed = new AtomicBoolean();

    JetStreamSubscription(
            JetStreamClient client,
            PullConsumer consumer,
            Carrier.Wish spec,
            PulledMessages pulled,
            NatsDeadLetters deadLetters,
            CrashCounts crashes) {
        this.client = client;
        this.consumer = consumer;
        this.spec = spec;
        this.pulled = pulled;
        this.deadLetters = deadLetters;
        this.crashes = crashes;
        this.dispatcher =
                new Dispatcher(
                        client.dispatchContext(),
                        spec.topic(),
                        spec.receiver(),
                        spec.terms(),
                        deadLetters);
        this.worker =
                client.workers()
                        .create("nats-subscription-" + spec.topic(), this::work)
                        .atEnd(pulled::leave);
    }

    void begin() {
        pulled.begin();
        worker.start();
    }

    @Override
    public String topic() {
        return spec.topic();
    }

    PullConsumer consumer() {
        return consumer;
    }

    @Override
    public boolean hasPosition() {
        return consumer.position().isKnown();
    }

    @Override
    public SubscriptionStatus status() {
        return dispatcher.status();
    }

    @Override
    public OptionalLong backlog() {
        return OptionalLong.of(consumer.backlog());
    }

    @Override
    public Optional<DeadLetters> deadLetters() {
        return Optional.of(dispatcher.deadLetters());
    }

    private void work() throws InterruptedException {
        var next = pulled.take();
        if (next.isPresent()) {
            deliverOrReturn(next.get());
            return;
        }
        dispatcher.awaitIdle();
        if (pulled.isStopped()) {
            worker.close();
            return;
        }
        client.ticker().sleep(STUCK_PAUSE);
        pulled.rewind();
        dispatcher.resume();
    }

    private void deliverOrReturn(Message received) throws InterruptedException {
        var isPassedOn = false;
        try {
            deliver(received);
            isPassedOn = true;
        } finally {
            if (!isPassedOn) {
                pulled.end(received, false);
            }
        }
    }

    private void deliver(Message received) throws InterruptedException {
        var position = received.metaData();
        io.doudou.broker.Message message;
        try {
            message =
                    MessageEncoding.read(received)
                            .withOffset(0, Long.toString(position.streamSequence()))
                            .withTime(position.timestamp().toInstant());
        } catch (IllegalArgumentException tooLarge) {
            pulled.end(received, trySetAside(received, tooLarge));
            return;
        }
        if (!received.getSubject().equals(consumer.subject())) {
            pulled.end(received, route(received, message) == Result.DONE);
        } else if (position.deliveredCount() > 1) {
            pulled.end(received, deliverAlone(received, message, this) == Result.DONE);
        } else {
            dispatcher.submit(message, result -> pulled.end(received, result == Result.DONE));
        }
    }

    /** Handles a message of another topic, which the consumer covers too. */
    private Result route(Message received, io.doudou.broker.Message message)
            throws InterruptedException {
        var isSettled = client.shared().isSettled();
        var owner = client.shared().find(consumer, received.getSubject());
        if (owner.isPresent()) {
            return deliverAlone(received, message, owner.get());
        }
        if (!isSettled) {
            return Result.RETURNED;
        }
        return client.rules().deliversOtherSubjects(consumer)
                ? deliverAlone(received, message, this)
                : client.buryUnclaimed(received.getSubject(), spec.terms(), message);
    }

    private boolean trySetAside(Message received, IllegalArgumentException reason) {
        try {
            deadLetters.addUnreadable(received);
        } catch (ServiceException | IllegalStateException | IllegalArgumentException failure) {
            worker.hindered("an oversized message cannot be set aside: " + failure.getMessage());
            return false;
        }
        worker.recovered();
        LOG.log(
                Level.WARNING,
                "a message of {0} is skipped, and kept in {1}: {2}",
                topic(),
                deadLetters.subject(),
                reason.getMessage());
        return true;
    }

    private Result deliverAlone(
            Message received, io.doudou.broker.Message message, JetStreamSubscription owner)
            throws InterruptedException {
        dispatcher.awaitIdle();
        if (pulled.hasReturned()) {
            return Result.RETURNED;
        }
        if (received.metaData().deliveredCount() == 1) {
            return owner.dispatcher.deliver(message);
        }
        int earlier = crashes.charge(received);
        if (earlier >= owner.spec.terms().attemptsMax()) {
            return owner.dispatcher.bury(
                    message, earlier, "the process ended each time it was delivered");
        }
        var result = owner.dispatcher.deliver(message);
        crashes.clear(received);
        return result;
    }

    /** Buffered messages go back only after the running ones have ended, which keeps the order. */
    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        dispatcher.end();
        var isReceiver = dispatcher.isReceiver();
        var hasNoQueue = spec.terms().queue().isEmpty();
        try {
            if (hasNoQueue && !isReceiver) {
                awaitIdle(client.ticker().nanos() + spec.terms().drain().toNanos());
            }
            pulled.stop();
            dispatcher.close(hasNoQueue ? Duration.ZERO : spec.terms().drain());
            if (!isReceiver) {
                awaitEnd();
            }
        } catch (InterruptedException stopped) {
            worker.close();
            Thread.currentThread().interrupt();
        }
        if (hasNoQueue) {
            deleteConsumer();
        }
        client.shared().remove(this);
        spec.whenClosed().accept(this);
    }

    private void awaitEnd() throws InterruptedException {
        // The worker may be in the receiver of another topic.
        var drain = consumer.isWide() ? spec.terms().drain() : Duration.ZERO;
        if (!worker.join(CLOSE_TIMEOUT.plus(drain))) {
            worker.close();
            pulled.leave();
        }
        pulled.awaitLeft();
    }

    /** Drains a subscription without a queue, whose messages no other subscriber would get. */
    private void awaitIdle(long end) throws InterruptedException {
        try {
            while (end - client.ticker().nanos() > 0
                    && !(pulled.isEmpty() && consumer.backlog() == 0)) {
                client.ticker().sleep(POLL_INTERVAL);
            }
        } catch (ServiceException unreachable) {
            LOG.log(Level.DEBUG, topic() + ": closed while NATS is unreachable", unreachable);
        }
    }

    private void deleteConsumer() {
        try {
            consumer.delete();
        } catch (ServiceException | IllegalStateException unreachable) {
            // The servers delete an inactive consumer after a while.
            LOG.log(
                    Level.DEBUG,
                    topic() + ": could not delete the JetStream consumer",
                    unreachable);
        }
    }
}
