package io.doudou.nats;

import io.doudou.broker.DeadLetterStore;
import io.doudou.broker.DeadLetters;
import io.doudou.broker.Dispatcher;
import io.doudou.broker.Message;
import io.doudou.broker.MessageBudget;
import io.doudou.broker.Subscription;
import io.doudou.broker.SubscriptionStatus;
import io.doudou.fault.Unknown;
import io.doudou.option.Settings;
import io.doudou.task.Worker;
import io.doudou.time.Ticker;
import io.nats.client.Connection;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;

/**
 * Publishes and subscribes over core NATS: messages reach only the current subscribers, at most
 * once, at the full speed of NATS. Compatible with go-micro's NATS broker.
 */
final class CoreClient implements Carrier {

    private static final Logger LOG = System.getLogger(CoreClient.class.getName());

    private final ServerConnection link;
    private final NatsOptions.Form form;
    private final Dispatcher.Context dispatchContext;
    private final MessageBudget budget;

    CoreClient(
            ServerConnection link,
            Settings settings,
            Ticker ticker,
            RandomGenerator random,
            MessageBudget budget) {
        this.budget = budget;
        this.link = link;
        this.form = settings.get(NatsOptions.FORM);
        var connectTimeout = settings.get(NatsOptions.CONNECT_TIMEOUT);
        this.dispatchContext =
                new Dispatcher.Context(
                        (topic, outgoing) -> publish(topic, outgoing, connectTimeout),
                        ticker,
                        random);
    }

    @Override
    public void publish(String topic, Message message, Duration timeout) {
        var outgoing = MessageEncoding.encode(form, Subjects.of(topic), message, Map.of());
        var connection = link.connection(timeout);
        link.requireSize(outgoing);
        link.rights().publishes(outgoing.getSubject());
        connection.publish(outgoing);
    }

    @Override
    public Subscription subscribe(Wish spec) {
        if (spec.terms().start().isPresent() || spec.terms().deadLetterName().isPresent()) {
            throw new IllegalArgumentException(
                    spec.topic()
                            + ": core NATS stores nothing, so it has no start position and no place"
                            + " for dead letters; set GDD_NATS_DELIVERY=jetstream");
        }
        var queue =
                spec.terms()
                        .queue()
                        .map(name ->
                                spec.terms().isExactName() ? exact(name) : Subjects.name(name));
        var connection = link.connection();
        var subscription = new CoreSubscription(spec, queue);
        try {
            flush(connection, spec.topic());
            return subscription;
        } catch (Unknown failure) {
            subscription.close();
            throw failure;
        }
    }

    private static String exact(String queue) {
        if (!queue.matches("[!-~]+")) {
            throw new IllegalArgumentException(
                    "the queue \"%s\" cannot be a queue group of NATS, whose names are printable ASCII without spaces"
                            .formatted(queue));
        }
        return queue;
    }

    private void deliver(CoreMessageBuffer waiting, Dispatcher dispatcher, Wish spec)
            throws InterruptedException {
        var next = waiting.take();
        if (next.isEmpty()) {
            return;
        }
        Message message;
        try {
            message = MessageEncoding.read(next.get());
        } catch (IllegalArgumentException tooLarge) {
            LOG.log(
                    Level.WARNING,
                    spec.topic() + ": skipped an invalid or oversized message",
                    tooLarge);
            return;
        }
        if (spec.terms().concurrency() == 1) {
            dispatcher.deliver(message);
        } else {
            submit(dispatcher, message);
        }
    }

    /** The message may wait in the dispatcher, behind others of its key, so its memory counts. */
    private void submit(Dispatcher dispatcher, Message message) throws InterruptedException {
        long bytes = message.bytes();
        budget.count(bytes);
        try {
            dispatcher.submit(message, _ -> budget.giveBack(bytes));
        } catch (InterruptedException stopped) {
            budget.giveBack(bytes);
            throw stopped;
        }
    }

    private static void flush(Connection connection, String topic) {
        try {
            connection.flush(Duration.ofSeconds(2));
        } catch (TimeoutException timedOut) {
            throw new Unknown(topic + ": NATS did not confirm the subscription", timedOut);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /** A subscription without acknowledgements. */
    private final class CoreSubscription implements Subscription {

        private final Wish spec;
        private final Dispatcher dispatcher;
        private final CoreMessageBuffer waiting;
        private final SubjectSubscription listening;
        private final Worker delivering;
        private final AtomicBoolean closed = new AtomicBoolean();

        CoreSubscription(Wish spec, Optional<String> queue) {
            var topic = spec.topic();
            var store = DeadLetterStore.inMemory();
            this.spec = spec;
            this.dispatcher =
                    new Dispatcher(dispatchContext, topic, spec.receiver(), spec.terms(), store);
            this.waiting = new CoreMessageBuffer(topic, spec.terms().waitingMax(), budget);
            var interest =
                    new SubjectSubscription.Interest(List.of(Subjects.of(topic)), queue, -1, -1);
            this.listening = link.listen(interest, waiting::add);
            this.delivering =
                    link.workers()
                            .create(
                                    "nats-subscription-" + topic,
                                    () -> deliver(waiting, dispatcher, spec));
            delivering.start();
        }

        @Override
        public String topic() {
            return spec.topic();
        }

        @Override
        public SubscriptionStatus status() {
            return dispatcher.status();
        }

        @Override
        public Optional<DeadLetters> deadLetters() {
            return Optional.of(dispatcher.deadLetters());
        }

        @Override
        public void close() {
            if (closed.compareAndSet(false, true)) {
                link.forget(listening);
                listening.unsubscribe();
                dispatcher.close();
                listening.close();
                delivering.close();
                waiting.close();
                spec.whenClosed().accept(this);
            }
        }
    }
}
