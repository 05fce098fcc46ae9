package io.doudou.broker;

import io.doudou.broker.Dispatcher.Result;
import io.doudou.task.Worker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;

/** One member of a queue: a worker that takes messages and delivers them. */
final class MemorySubscription implements Subscription {

    private static final Logger LOG = System.getLogger(MemorySubscription.class.getName());

    private final String id;
    private final MemoryBroker broker;
    private final String topic;
    private final SubscriptionOptions options;
    private final MessageQueue messageQueue;
    private final Dispatcher dispatcher;
    private final Worker worker;
    private final CountDownLatch drained = new CountDownLatch(1);
    private final AtomicBoolean closed = new AtomicBoolean();

    MemorySubscription(
            MemoryBroker broker,
            String topic,
            Receiver receiver,
            SubscriptionOptions options,
            MessageQueue messageQueue) {
        this.id = broker.nextId();
        this.broker = broker;
        this.topic = topic;
        this.options = options;
        this.messageQueue = messageQueue;
        this.dispatcher =
                new Dispatcher(
                        broker.dispatchContext(),
                        topic,
                        receiver,
                        options,
                        messageQueue.deadLetters());
        this.worker =
                broker.background()
                        .create("memory-subscription-" + topic, this::work)
                        .atEnd(this::end);
    }

    void start() {
        messageQueue.join(this);
        worker.start();
    }

    DirectDelivery.Member member() {
        return new DirectDelivery.Member(id, topic, options.queue(), options.concurrency());
    }

    Dispatcher dispatcher() {
        return dispatcher;
    }

    MessageQueue messageQueue() {
        return messageQueue;
    }

    @Override
    public String topic() {
        return topic;
    }

    @Override
    public SubscriptionStatus status() {
        return dispatcher.status();
    }

    @Override
    public OptionalLong backlog() {
        return OptionalLong.of(messageQueue.backlog());
    }

    @Override
    public Optional<DeadLetters> deadLetters() {
        return Optional.of(dispatcher.deadLetters());
    }

    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        var isLast = broker.leave(this);
        if (isLast && !dispatcher.isReceiver()) {
            awaitDrained();
        }
        dispatcher.close();
        long dead = messageQueue.deadLetters().count();
        if (isLast && dead > 0) {
            LOG.log(
                    Level.WARNING,
                    "{0}: closed, and {1} dead letters are lost; an outbox would keep them",
                    topic,
                    Long.toString(dead));
        }
    }

    private void work() throws InterruptedException {
        var next = messageQueue.take(this);
        if (next.isEmpty()) {
            worker.close();
            return;
        }
        var isSubmitted = false;
        try {
            dispatcher.submit(next.get(), result -> finish(next.get(), result));
            isSubmitted = true;
        } finally {
            if (!isSubmitted) {
                messageQueue.giveBack(next.get());
            }
        }
    }

    private void finish(Message message, Result result) {
        if (result == Result.DONE) {
            messageQueue.finish(message);
            return;
        }
        // The queue itself keeps the order of a key.
        dispatcher.resume();
        messageQueue.giveBack(message);
        if (closed.get()) {
            worker.close();
        }
    }

    private void end() {
        messageQueue.dropLeftovers(this).ifPresent(this::warn);
        drained.countDown();
    }

    /** Lets the last member process the queued messages, up to the drain timeout. */
    private void awaitDrained() {
        try (var _ =
                Alarm.after(options.drain(), broker.dispatchContext().ticker(), this::abandon)) {
            drained.await();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            abandon();
        }
    }

    private void abandon() {
        messageQueue.dropLeftovers(this).ifPresent(this::warn);
        dispatcher.close(Duration.ZERO);
        drained.countDown();
    }

    private void warn(int lost) {
        LOG.log(Level.WARNING, topic + ": closed, and " + lost + " queued messages are lost");
    }
}
