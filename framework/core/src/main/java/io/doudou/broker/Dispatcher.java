package io.doudou.broker;

import io.doudou.api.Experimental;
import io.doudou.api.Spi;
import io.doudou.fault.Cancelled;
import io.doudou.time.Ticker;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Delivers the messages of one subscription by its {@link SubscriptionOptions}, for broker
 * implementations: retries, timeouts, several messages at a time, dead letters and their replay.
 * The broker passes messages in, and acknowledges those that are {@link Result#DONE}. Thread-safe.
 *
 * <pre>{@code
 * dispatcher.submit(message, result -> {
 *     if (result == Result.DONE) server.acknowledge(id);
 * });
 * }</pre>
 *
 * <p>A delivery can take minutes while a dependency is down; the broker keeps its claim on the
 * message meanwhile.
 */
@Spi
@SuppressWarnings("InlineMeSuggester") // That annotation would be a new dependency.
public final class Dispatcher implements AutoCloseable {

    private final String topic;
    private final SubscriptionOptions options;
    private final Ticker ticker;
    private final FailureLog log;
    private final AttemptPool pool;
    private final KeyLanes lanes;
    private final NewerEvents newer;
    private final DeadLetterWriter writer;
    private final DeadLetters deadLetters;

    /**
     * The dependencies that all dispatchers of one broker share.
     *
     * @param deadLetters publishes a message to a topic
     * @param random adds jitter to retry delays; must be thread-safe
     */
    public record Context(
            BiConsumer<String, Message> deadLetters, Ticker ticker, RandomGenerator random) {}

    /** The result of a delivery. */
    public enum Result {
        /** The message was handled, or is a stored dead letter: acknowledge it. */
        DONE,
        /** The dispatcher was closed, recalled or interrupted first: leave it with the broker. */
        RETURNED,
        /**
         * The message failed, and the store refuses its dead letter, which health reports. Never
         * acknowledge it; deliver it again after a pause.
         */
        STUCK
    }

    /** What a member of a queue does with an event that only a newer member may be able to read. */
    @Experimental
    public enum Unreadable {
        /** It keeps the event for up to a minute, and hands it back if it is closed meanwhile. */
        HOLD,

        /**
         * The result is {@link Result#RETURNED}, and the broker offers the event to other members.
         * For a message with an offset this ends after a minute; for others, the broker must end
         * it.
         */
        RETURN,

        /** The event is a dead letter. */
        GIVE_UP
    }

    /**
     * Creates a dispatcher, and {@linkplain DeadLetterStore#prepare prepares} the store. When that
     * fails, {@link #status} says so until it succeeds.
     *
     * @param dispatchContext publishes the copy of a stored dead letter to the dead-letter topic
     */
    public Dispatcher(
            Context dispatchContext,
            String topic,
            Receiver receiver,
            SubscriptionOptions options,
            DeadLetterStore store) {
        var clock = dispatchContext.ticker();
        var failures = new FailureLog(topic, options, clock);
        var policy = new RetryPolicy(options, clock, dispatchContext.random());
        var usual = store instanceof MemoryDeadLetters ? Unreadable.GIVE_UP : Unreadable.HOLD;
        var newerEvents = new NewerEvents(options, usual, clock);
        this.newer = newerEvents;
        this.topic = topic;
        this.options = options;
        this.ticker = clock;
        this.log = failures;
        this.pool =
                new AttemptPool(
                        options.concurrency(),
                        () ->
                                new Attempts(
                                        topic,
                                        receiver,
                                        options.timeLimit(),
                                        policy,
                                        newerEvents,
                                        failures,
                                        clock));
        this.lanes = new KeyLanes(topic, options, this::deliver);
        this.writer = new DeadLetterWriter(dispatchContext, topic, options, store, failures);
        var isShared = options.deadLetterName().isPresent();
        this.deadLetters =
                new DeadLetters(
                        isShared ? new SharedStore(store, topic, options.queue()) : store,
                        this::replay);
        writer.prepare();
    }

    /**
     * Creates a dispatcher from the earlier form of a context.
     *
     * @deprecated pass a {@link Context}
     */
    @Deprecated
    public Dispatcher(
            Courier.Office office,
            String topic,
            Receiver receiver,
            SubscriptionOptions options,
            DeadLetterStore store) {
        this(
                new Context(office.deadLetters(), office.ticker(), office.random()),
                topic,
                receiver,
                options,
                store);
    }

    /**
     * The same, for plugins that were compiled against this signature.
     *
     * @deprecated pass a {@link Context}
     */
    @Deprecated
    public Dispatcher(
            Courier.Office office,
            String topic,
            Receiver receiver,
            Terms options,
            DeadLetterStore store) {
        this(office, topic, receiver, (SubscriptionOptions) options, store);
    }

    /**
     * Chooses what happens to an event with an unknown constant or subtype. By default it is held,
     * unless the dead letters are in memory: such a broker would lose it with the member.
     */
    @Experimental
    public void whenUnreadable(Function<Message, Unreadable> choice) {
        newer.chooseBy(choice);
    }

    /**
     * Delivers a message in order with the others of its key. With a {@linkplain
     * SubscriptionOptions#concurrency concurrency} of one, this does all the work before it
     * returns. Otherwise it only waits for room, and {@code done} runs on another thread, before
     * the next message of the key begins. After one result that is not {@code DONE}, the other
     * threads return all messages of that key until {@link #resume} or {@link #recall}.
     *
     * @param done is called exactly once, unless this method throws
     */
    public void submit(Message message, Consumer<Result> done) throws InterruptedException {
        if (options.concurrency() == 1) {
            done.accept(deliver(message));
        } else {
            lanes.submit(message, done);
        }
    }

    /**
     * Delivers a message on this thread. Threads beyond the concurrency wait for their turn; the
     * order of a key is up to the caller.
     */
    public Result deliver(Message message) {
        var attempts = pool.borrow().orElse(null);
        if (attempts == null) {
            return Result.RETURNED;
        }
        try {
            var end = attempts.retrying(message);
            if (end instanceof Attempts.Failed(var last, var failure)) {
                return writer.bury(last, failure.toString(), failure, attempts::pause);
            }
            return end == Attempts.Plain.HANDLED ? Result.DONE : Result.RETURNED;
        } finally {
            pool.giveBack(attempts);
        }
    }

    /**
     * Makes one attempt on this thread for {@link DirectDelivery}, and stores no dead letter.
     *
     * @return empty when the dispatcher was closed, recalled or interrupted first
     */
    public Optional<DirectDelivery.Verdict> attempt(
            Message message, DirectDelivery.Progress progress) {
        var attempts = pool.borrow().orElse(null);
        if (attempts == null) {
            return Optional.empty();
        }
        try {
            return attempts.next(message, progress);
        } finally {
            pool.giveBack(attempts);
        }
    }

    /**
     * Makes a dead letter of a message without delivering it, such as one that has crashed several
     * processes.
     *
     * @param attempts how often a receiver has seen it
     */
    public Result bury(Message message, int attempts, String reason) {
        var turn = pool.borrow().orElse(null);
        if (turn == null) {
            return Result.RETURNED;
        }
        try {
            return writer.bury(new Delivery(topic, message, attempts), reason, null, turn::pause);
        } finally {
            pool.giveBack(turn);
        }
    }

    private Optional<String> replay(Message message) {
        var attempts = pool.borrow().orElseThrow(this::replayCancelled);
        try {
            var end = attempts.once(message);
            if (end == Attempts.Plain.RETURNED) {
                throw replayCancelled();
            }
            return end instanceof Attempts.Failed failed
                    ? Optional.of(failed.failure().toString())
                    : Optional.empty();
        } finally {
            pool.giveBack(attempts);
        }
    }

    private Cancelled replayCancelled() {
        return new Cancelled(
                "the replay of " + topic + " was interrupted; the remaining dead letters are kept");
    }

    /** Waits until all messages that were submitted have a result. */
    public void awaitIdle() throws InterruptedException {
        lanes.awaitIdle();
    }

    /**
     * Takes back all messages, for when the broker has lost its claim on them or is about to give
     * it up. Those that wait, for their turn or for a retry, are {@code RETURNED}; running attempts
     * finish. When this returns, no receiver runs, and messages can be submitted again. The
     * receiver must not call it.
     */
    public void recall() throws InterruptedException {
        pool.suspend();
        try {
            lanes.awaitIdle();
            pool.awaitIdle();
            lanes.releaseKeys();
        } finally {
            pool.unsuspend();
        }
    }

    /** Accepts the keys again whose messages were handed back, for their redelivery in order. */
    public void resume() {
        lanes.releaseKeys();
    }

    /** For {@link Subscription#status}. */
    public SubscriptionStatus status() {
        return log.status();
    }

    /** For {@link Subscription#deadLetters}. */
    public DeadLetters deadLetters() {
        return deadLetters;
    }

    /** Whether the calling thread is within the receiver. */
    public boolean isReceiver() {
        return pool.isReceiver();
    }

    /** Signals that the subscription is ending: from now on, storing is not tried again. */
    public void end() {
        writer.close();
    }

    /**
     * Stops accepting messages. Waits up to {@link SubscriptionOptions#drain()} for the running
     * attempts, then interrupts them. When the receiver itself calls this, it returns at once.
     */
    @Override
    public void close() {
        close(options.drain());
    }

    /** Like {@link #close()}, but waits at most {@code grace}. */
    public void close(Duration grace) {
        end();
        var all = pool.stop();
        if (!isReceiver()) {
            try (var _ = Alarm.after(grace, ticker, () -> all.forEach(Attempts::abandon))) {
                all.forEach(Attempts::awaitIdle);
            }
        }
    }
}
