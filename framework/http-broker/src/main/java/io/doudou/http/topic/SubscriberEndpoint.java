package io.doudou.http.topic;

import io.doudou.broker.DeadLetterStore;
import io.doudou.broker.DeadLetters;
import io.doudou.broker.Delivery;
import io.doudou.broker.DirectDelivery.Handled;
import io.doudou.broker.DirectDelivery.Progress;
import io.doudou.broker.Dispatcher;
import io.doudou.broker.Message;
import io.doudou.broker.Receiver;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.broker.SubscriptionStatus;
import io.doudou.http.topic.Backlogs.Queue;
import io.doudou.http.topic.Receipt.Plain;
import io.doudou.registry.Service;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The receiving end of one subscription. A message is delivered while its publisher waits, so that
 * it is not lost in transit when a process dies. Thread-safe.
 */
public final class SubscriberEndpoint {

    private static final Logger LOG = System.getLogger(SubscriberEndpoint.class.getName());

    /** How long a sender waits before it is told that the receiver fails, or is still running. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /** The most results that are kept for senders that have not asked again. */
    private static final int UNCOLLECTED_MAX = 1000;

    private final Queue queue;
    private final Receiver receiver;
    private final Dispatcher dispatcher;
    private final Turns turns;
    private final List<Service> announcements;

    /** The posts that are being delivered, by the identity of their message. */
    private final Map<Message, Post> running = new ConcurrentHashMap<>();

    /** The single attempts whose result no sender has got, by id. Guarded by itself. */
    private final LinkedHashMap<String, FutureTask<Receipt>> attempts = new LinkedHashMap<>();

    public SubscriberEndpoint(
            Dispatcher.Context dispatchContext,
            String topic,
            Receiver receiver,
            SubscriptionOptions options,
            DeadLetterStore store,
            List<Service> announcements) {
        this.queue = new Queue(topic, options.queue().orElse(""));
        this.receiver = receiver;
        this.turns = new Turns(topic, options);
        this.announcements = announcements;
        this.dispatcher = new Dispatcher(dispatchContext, topic, this::receive, options, store);
        dispatcher.whenUnreadable(this::unreadable);
    }

    public String topic() {
        return queue.topic();
    }

    /** Its queue; the name is empty for none. */
    public Queue queue() {
        return queue;
    }

    public List<Service> announcements() {
        return announcements;
    }

    public SubscriptionStatus status() {
        return dispatcher.status();
    }

    public int backlog() {
        return turns.size();
    }

    public DeadLetters deadLetters() {
        return dispatcher.deadLetters();
    }

    /**
     * Delivers a message with retries. Blocks until the result is known, or until failures have
     * delayed it for some seconds; then the delivery continues, as it does after an interrupt.
     *
     * @param hasOthers whether the publisher can still try another member
     */
    public Receipt deliver(Message message, boolean hasOthers) throws InterruptedException {
        var post = new Post(message, hasOthers);
        var delivery = new FutureTask<>(post::deliver);
        if (!turns.offer(message.key(), delivery)) {
            return Plain.BUSY;
        }
        var receipt = Optional.<Receipt>empty();
        try {
            while (receipt.isEmpty()) {
                receipt = await(delivery).or(post::failing);
            }
            return receipt.get();
        } finally {
            post.isAwaited = false;
        }
    }

    /**
     * Makes one attempt for a sender that keeps the message, or joins the attempt with this id.
     * Blocks for some seconds at most, so that a receiver may take longer than a request.
     */
    public Receipt attempt(Message message, Progress progress) throws InterruptedException {
        var attempt = begin(message, progress);
        if (attempt.isEmpty()) {
            return Plain.BUSY;
        }
        var receipt = await(attempt.get());
        if (receipt.isPresent()) {
            synchronized (attempts) {
                attempts.remove(progress.id());
            }
        }
        return receipt.orElse(Plain.RUNNING);
    }

    private Optional<FutureTask<Receipt>> begin(Message message, Progress progress) {
        synchronized (attempts) {
            var attempt = attempts.get(progress.id());
            if (attempt == null) {
                attempt = new FutureTask<>(() -> once(message, progress));
                if (!turns.offer(message.key(), attempt)) {
                    return Optional.empty();
                }
                if (attempts.size() > UNCOLLECTED_MAX + turns.size()) {
                    attempts.values().removeIf(FutureTask::isDone);
                }
                attempts.put(progress.id(), attempt);
            }
            return Optional.of(attempt);
        }
    }

    private Receipt once(Message message, Progress progress) {
        return dispatcher
                .attempt(message, progress)
                .<Receipt>map(end -> end instanceof Handled ? Plain.DONE : new Receipt.Failed(end))
                .orElse(Plain.GONE);
    }

    private Optional<Receipt> await(FutureTask<Receipt> delivery) throws InterruptedException {
        try {
            return Optional.of(delivery.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS));
        } catch (TimeoutException notYet) {
            return Optional.empty();
        } catch (ExecutionException bug) {
            throw new IllegalStateException("a delivery of " + topic() + " failed", bug);
        }
    }

    private void receive(Delivery delivery) throws Exception {
        var post = running.get(delivery.message());
        try {
            receiver.receive(delivery);
            if (post != null) {
                post.failure = null;
            }
        } catch (Throwable failure) {
            if (post != null) {
                post.failure = failure.toString();
            }
            throw failure;
        }
    }

    /** Only a publisher that still waits can take a message to another member. */
    private Dispatcher.Unreadable unreadable(Message message) {
        var post = running.get(message);
        if (post == null || !post.hasOthers || !post.isAwaited) {
            return Dispatcher.Unreadable.GIVE_UP;
        }
        post.isLeft = true;
        return Dispatcher.Unreadable.RETURN;
    }

    public void close() {
        dispatcher.close();
    }

    /** A message that this subscription retries by itself. */
    private final class Post {

        private final Message message;
        private final boolean hasOthers;
        private volatile boolean isLeft;
        private volatile boolean hasBegun;
        private volatile boolean isAwaited = true;

        /** That of its last attempt. */
        private volatile @Nullable String failure;

        Post(Message message, boolean hasOthers) {
            this.hasOthers = hasOthers;
            this.message = message;
        }

        Receipt deliver() {
            hasBegun = true;
            running.put(message, this);
            try {
                if (dispatcher.deliver(message) == Dispatcher.Result.DONE) {
                    return failure == null ? Plain.DONE : Plain.GIVEN_UP;
                }
            } finally {
                running.remove(message);
            }
            if (!isAwaited) {
                LOG.log(
                        Level.WARNING,
                        "{0}: closed while it retried the message {1}, which is lost; its publisher"
                                + " got an error. Publish through an outbox to lose none",
                        queue,
                        Message.clean(message.id().orElse("without an id")));
            }
            return isLeft ? Plain.LEFT : Plain.GONE;
        }

        Optional<Receipt> failing() {
            var reason = hasBegun ? Optional.ofNullable(failure) : dispatcher.status().failure();
            return reason.map(Receipt.Failing::new);
        }
    }
}
