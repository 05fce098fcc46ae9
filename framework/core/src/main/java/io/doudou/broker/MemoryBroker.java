package io.doudou.broker;

import io.doudou.call.CallScope;
import io.doudou.fault.Cancelled;
import io.doudou.fault.Unreachable;
import io.doudou.task.WorkerStatus;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;

/**
 * The in-memory broker. A topic is a list of queues, in creation order; a message needs space in
 * each of them, so it is accepted by all or by none.
 */
final class MemoryBroker implements Broker, PublisherAware {

    /** How long a publisher waits for space. */
    static final Duration PUBLISH_WAIT = Duration.ofSeconds(5);

    private final Dispatcher.Context dispatchContext;
    private final MessageBudget budget = MessageBudget.ofMemory();
    private final Workers workers;

    /** Publishers read it without a lock; changes replace the lists, guarded by this. */
    private final Map<String, List<MessageQueue>> topics = new ConcurrentHashMap<>();

    private final Subscriptions<MemorySubscription> subscriptions = new Subscriptions<>();

    private final AtomicLong subscribed = new AtomicLong();

    private volatile boolean closed;

    MemoryBroker(Ticker ticker, RandomGenerator random) {
        this.dispatchContext = new Dispatcher.Context(this::enqueue, ticker, random);
        this.workers = new Workers(ticker);
    }

    Dispatcher.Context dispatchContext() {
        return dispatchContext;
    }

    @Override
    public void notePublisher(String topic) {}

    @Override
    public Ticker clock() {
        return dispatchContext.ticker();
    }

    String nextId() {
        return "memory-" + subscribed.incrementAndGet();
    }

    Workers background() {
        return workers;
    }

    @Override
    public List<WorkerStatus> workers() {
        return workers.statuses();
    }

    @Override
    public Optional<DirectDelivery> direct() {
        return Optional.of(new MemoryMembers(subscriptions));
    }

    @Override
    public void publish(String topic, Message message) {
        requireOpen();
        Broker.requireTopic(topic);
        enqueue(topic, message.sentIn(CallScope.current()));
    }

    /** Reserves space in a fixed order, so that publishers cannot deadlock. */
    private void enqueue(String topic, Message message) {
        var messageQueues = topics.getOrDefault(topic, List.of());
        var end =
                dispatchContext.ticker().nanos()
                        + CallScope.current()
                                .remaining(dispatchContext.ticker(), PUBLISH_WAIT)
                                .toNanos();
        var reserved = 0;
        try {
            while (reserved < messageQueues.size()) {
                if (!messageQueues.get(reserved).reserve(message, end)) {
                    throw queueFull(topic);
                }
                reserved++;
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Cancelled("interrupted while publishing to " + topic, stopped);
        } finally {
            if (reserved < messageQueues.size()) {
                messageQueues
                        .subList(0, reserved)
                        .forEach(messageQueue -> messageQueue.release(message));
            }
        }
        messageQueues.forEach(messageQueue -> messageQueue.put(message));
    }

    private static Unreachable queueFull(String topic) {
        return new Unreachable(
                "a subscriber of "
                        + topic
                        + " is too slow: there is no space for another message, and no subscriber"
                        + " got it");
    }

    @Override
    public synchronized Subscription subscribe(String topic, Receiver receiver, Terms options) {
        requireOpen();
        Broker.requireTopic(topic);
        var messageQueue = messageQueue(topic, options);
        var subscription = new MemorySubscription(this, topic, receiver, options, messageQueue);
        subscriptions.add(subscription);
        subscription.start();
        return subscription;
    }

    /** The queue that a subscription joins; a new one unless the topic has one of that name. */
    private MessageQueue messageQueue(String topic, SubscriptionOptions options) {
        var all = new ArrayList<>(topics.getOrDefault(topic, List.of()));
        for (var messageQueue : all) {
            if (messageQueue.matches(options)) {
                return messageQueue;
            }
        }
        all.add(new MessageQueue(options, budget, dispatchContext.ticker()));
        topics.put(topic, List.copyOf(all));
        return all.getLast();
    }

    /** Removes a subscription; returns true when it is the last of its queue. */
    synchronized boolean leave(MemorySubscription member) {
        subscriptions.remove(member);
        var isLast = member.messageQueue().leave(member);
        if (isLast) {
            topics.computeIfPresent(
                    member.topic(),
                    (topic, all) -> without(all, member.messageQueue()).orElse(null));
        }
        return isLast;
    }

    private static Optional<List<MessageQueue>> without(List<MessageQueue> all, MessageQueue gone) {
        var rest = all.stream().filter(messageQueue -> messageQueue != gone).toList();
        return rest.isEmpty() ? Optional.empty() : Optional.of(rest);
    }

    @Override
    public void close() {
        // Under the lock, so that no subscription is added after this.
        synchronized (this) {
            closed = true;
        }
        subscriptions.close();
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("the broker is closed");
        }
    }
}
