package io.doudou.http.broker;

import io.doudou.broker.DeadLetter;
import io.doudou.broker.DirectDelivery;
import io.doudou.broker.Message;
import io.doudou.fault.Cancelled;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unknown;
import io.doudou.http.client.Clients;
import io.doudou.http.topic.Backlogs;
import io.doudou.http.topic.Backlogs.Queue;
import io.doudou.http.topic.Subscriber;
import io.doudou.http.topic.Subscribers;
import io.doudou.http.topic.Subscribers.Group;
import io.doudou.registry.Registry;
import io.doudou.task.WorkerStatus;
import io.doudou.time.Ticker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The publishing half of the broker: sends each message to every subscription and to one member of
 * every queue. Thread-safe.
 */
final class Publishing implements Backlogs.Sender, AutoCloseable {

    /** How often unneeded connections are closed. */
    private static final Duration CLEANUP_INTERVAL = Duration.ofSeconds(10);

    /** The most topics for which a lack of subscribers is logged. */
    private static final int UNSUBSCRIBED_MAX = 1000;

    private static final Logger LOG = System.getLogger(Publishing.class.getName());

    private final Clients clients;
    private final RandomGenerator random;
    private final Ticker ticker;
    private final Subscribers subscribers;
    private final Backlogs backlogs;
    private final AtomicLong nextCleanupNanos;

    /** The topics that were logged as having no subscribers. */
    private final Set<String> unsubscribed = ConcurrentHashMap.newKeySet();

    /**
     * @param clients connect to subscribers; closed by their owner
     */
    Publishing(Registry registry, Clients clients, RandomGenerator random, Ticker ticker) {
        this.clients = clients;
        this.random = random;
        this.ticker = ticker;
        this.subscribers = new Subscribers(registry, clients::abortDirect, ticker);
        this.backlogs = new Backlogs(this, ticker);
        this.nextCleanupNanos = new AtomicLong(ticker.nanos());
    }

    /** The subscribers in the registry. */
    List<Subscriber> subscribers(String topic) {
        return subscribers.of(topic);
    }

    DirectDelivery direct() {
        return new PostedAttempts(subscribers, clients, this::closeUnused, ticker);
    }

    List<WorkerStatus> workers() {
        return Stream.concat(subscribers.workers().stream(), backlogs.workers().stream()).toList();
    }

    @Override
    public boolean publish(String topic, Message message) {
        var groups = subscribers.groups(topic).keySet();
        closeUnused();
        var backlogged = backlogs.keep(topic, queues(groups), message);
        var posted = new PostedMessage(clients, topic, message, ticker);
        var sends =
                groups.stream()
                        .filter(group -> !backlogged.contains(group.queue()))
                        .<Runnable>map(group -> () -> send(posted, topic, group, message))
                        .toList();
        if (sends.size() == 1) {
            sends.getFirst().run();
        } else {
            runAll(topic, sends);
        }
        var hasSubscribers = !groups.isEmpty() || !backlogged.isEmpty();
        logIfUnsubscribed(topic, hasSubscribers);
        return hasSubscribers;
    }

    private static Set<String> queues(Set<Group> groups) {
        return groups.stream()
                .map(Group::queue)
                .filter(Predicate.not(String::isEmpty))
                .collect(Collectors.toUnmodifiableSet());
    }

    private void send(PostedMessage posted, String topic, Group group, Message message) {
        if (!sender(posted, topic, group).run() && !group.queue().isEmpty()) {
            backlogs.keep(new Queue(topic, group.queue()), message);
        }
    }

    @Override
    public boolean send(Queue queue, Message message) {
        var posted = new PostedMessage(clients, queue.topic(), message, ticker);
        return sender(posted, queue.topic(), new Group(queue.name(), "")).run();
    }

    private QueueSender sender(PostedMessage posted, String topic, Group group) {
        return new QueueSender(
                posted,
                () -> subscribers.groups(topic).getOrDefault(group, List.of()),
                ticker,
                random);
    }

    /** Logs a topic without subscribers: no error, but perhaps a mistake in the settings. */
    private void logIfUnsubscribed(String topic, boolean hasSubscribers) {
        if (hasSubscribers || DeadLetter.isTopic(topic)) {
            unsubscribed.remove(topic);
        } else if (unsubscribed.size() < UNSUBSCRIBED_MAX && unsubscribed.add(topic)) {
            LOG.log(
                    Level.WARNING,
                    "nothing is subscribed to "
                            + topic
                            + ": its messages are dropped; the outbox would keep them");
        }
    }

    private static void runAll(String topic, List<Runnable> sends) {
        var tasks = sends.stream().map(Publishing::started).toList();
        var failures = tasks.stream().flatMap(task -> failure(task).stream()).toList();
        if (failures.isEmpty()) {
            return;
        }
        if (failures.size() == sends.size()) {
            throw failures.getFirst();
        }
        throw new Unknown(
                "some subscribers of " + topic + " have a message, others do not",
                failures.getFirst());
    }

    private static FutureTask<Runnable> started(Runnable sender) {
        var task = new FutureTask<>(sender, sender);
        Thread.ofVirtual().name("doudou-publish").start(task);
        return task;
    }

    private static Optional<ServiceException> failure(FutureTask<Runnable> sender) {
        try {
            sender.get();
            return Optional.empty();
        } catch (ExecutionException failed) {
            return Optional.of(
                    failed.getCause() instanceof ServiceException known
                            ? known
                            : new Unknown("a message was not sent", failed));
        } catch (InterruptedException stopped) {
            sender.cancel(true);
            Thread.currentThread().interrupt();
            return Optional.of(new Cancelled("interrupted while publishing", stopped));
        }
    }

    /** Periodically closes connections to processes that have no subscriptions. */
    private void closeUnused() {
        var now = ticker.nanos();
        var due = nextCleanupNanos.get();
        if (now - due >= 0
                && nextCleanupNanos.compareAndSet(due, now + CLEANUP_INTERVAL.toNanos())) {
            var known = subscribers.addresses();
            clients.retainDirect(known::contains);
        }
    }

    /** Publishes the messages that wait for queues without members as dead letters. */
    @Override
    public void close() {
        backlogs.close();
        subscribers.close();
    }
}
