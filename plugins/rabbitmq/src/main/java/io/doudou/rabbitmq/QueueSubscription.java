package io.doudou.rabbitmq;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ShutdownSignalException;

import io.doudou.broker.DeadLetters;
import io.doudou.broker.Dispatcher;
import io.doudou.broker.Receiver;
import io.doudou.broker.Reception;
import io.doudou.broker.Subscription;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.broker.SubscriptionStatus;
import io.doudou.fault.ServiceException;
import io.doudou.rabbitmq.Arrivals.Arrival;
import io.doudou.task.Worker;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;

/*
 * A subscription is a background task that takes the messages of one channel and delivers them.
 * When the channel closes, for whatever reason, the server returns unacknowledged messages to the
 * queue (https://www.rabbitmq.com/docs/confirms#automatic-requeueing); the task then creates the
 * queue again if it is gone, and goes on with a new channel.
 */
/** A subscription: one consumer of a private or shared RabbitMQ queue. */
final class QueueSubscription implements Subscription {

    private static final Logger LOG = System.getLogger(QueueSubscription.class.getName());

    /** The divisor of the prefetch count after memory has run out. */
    private static final int PREFETCH_DIVISOR = 8;

    /**
     * How often the queue is rebound to its topic. Deleting the exchange silently deletes the
     * binding, too.
     */
    private static final Duration REBIND_INTERVAL = Duration.ofSeconds(1);

    private static final Duration RETRY_PAUSE = Duration.ofMillis(100);

    /** How long closing may take after the receiver has been interrupted. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private final RabbitmqBroker broker;
    private final String topic;
    private final SubscriptionOptions options;
    private final SourceQueue queue;
    private final DeadLetterQueue store;
    private final Dispatcher dispatcher;
    private final Worker worker;
    private final Reception reception;
    private final AtomicBoolean closing = new AtomicBoolean();
    private volatile @Nullable Arrivals arrivals;

    // Confined to the worker once it has started.
    private int prefetchMax;
    private boolean isCreated;
    private long boundNanos;

    QueueSubscription(
            RabbitmqBroker broker,
            SourceQueue queue,
            Receiver receiver,
            SubscriptionOptions options) {
        this.broker = broker;
        this.topic = queue.topic();
        this.options = options;
        this.prefetchMax = Prefetch.max(options);
        this.queue = queue;
        this.isCreated = queue.hasPosition();
        this.store = new DeadLetterQueue(broker, queue);
        this.dispatcher = new Dispatcher(broker.dispatchContext(), topic, receiver, options, store);
        this.worker =
                broker.background()
                        .create("rabbitmq-subscription-" + topic, this::work)
                        .atEnd(this::end);
        this.reception = new Reception(topic, worker, broker.ticker());
    }

    @Override
    public String topic() {
        return topic;
    }

    @Override
    public boolean hasPosition() {
        return queue.hasPosition();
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
    public OptionalLong backlog() {
        try {
            return broker.topology().length(queue.name());
        } catch (IOException failure) {
            if (ServerConnection.isRefusal(failure)) {
                return OptionalLong.empty();
            }
            throw broker.receiving().explained(failure);
        }
    }

    /** Whether it takes the messages of the exact queue with this name. */
    boolean consumes(String exactName) {
        return !closing.get() && queue.isExact() && queue.name().equals(exactName);
    }

    void start() {
        worker.start();
    }

    /** Receives messages on one channel until that closes or the subscription ends. */
    private void work() throws InterruptedException {
        try {
            if (!isCreated) {
                queue.create();
                restoreStore();
            }
            isCreated = false;
            if (!closing.get() || queue.isPrivate()) {
                receive(broker.receiving().channel());
            }
        } catch (ServiceException unreachable) {
            failed(unreachable);
        } catch (IOException | ShutdownSignalException broken) {
            failed(broker.receiving().explained(broken));
        }
        if (closing.get()) {
            worker.close();
        }
    }

    /** The server may have lost its data, and then drops the dead letters that it makes. */
    private void restoreStore() {
        try {
            store.prepare();
        } catch (IllegalStateException | ServiceException failure) {
            LOG.log(Level.DEBUG, "the next dead letter tries again, and reports this", failure);
        }
    }

    void warn(ServiceException unreachable) {
        reception.failed(unreachable);
    }

    private void failed(ServiceException unreachable) throws InterruptedException {
        if (!closing.get()) {
            broker.missingRights().failed(this, unreachable);
            reception.failedAndPause(unreachable);
        }
    }

    private void receive(Channel channel) throws IOException, InterruptedException {
        var buffer = new Arrivals(channel, queue, broker.budget());
        var window =
                new ConsumerWindow(
                        buffer, queue.name(), options.concurrency(), prefetchMax, broker.ticker());
        channel.addShutdownListener(this::channelClosed);
        arrivals = buffer;
        try {
            window.consume();
            broker.missingRights().clear(this);
            reception.recovered();
            if (closing.get()) {
                buffer.leave();
            }
            deliverAll(
                    buffer, window, new Deliveries(broker, window, dispatcher, store, reception));
            dispatcher.recall();
            if (channel.isOpen()) {
                window.acknowledge();
            }
        } finally {
            arrivals = null;
            buffer.drop();
            Topology.closeQuietly(channel);
            dispatcher.recall();
        }
    }

    /** The server has taken the messages back, so their retries end. */
    private void channelClosed(ShutdownSignalException cause) {
        if (!cause.isInitiatedByApplication()) {
            Thread.ofVirtual().name("doudou-rabbitmq-recall").start(this::recall);
        }
    }

    private void recall() {
        try {
            dispatcher.recall();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void deliverAll(Arrivals buffer, ConsumerWindow window, Deliveries deliveries)
            throws IOException, InterruptedException {
        var channel = buffer.getChannel();
        while (!closing.get() || (queue.isPrivate() && !deliveries.isHeldUp())) {
            if (!channel.isOpen()) {
                throw new IOException(channel.getCloseReason());
            }
            bindIfDue(channel);
            if (deliveries.isHeldUp()) {
                deliveries.retry();
                continue;
            }
            switch (buffer.poll(window.isEmpty() ? REBIND_INTERVAL : ConsumerWindow.ACK_INTERVAL)) {
                case null -> window.acknowledge();
                case Arrival.Delivered next -> deliveries.deliver(next);
                case Arrival.Leave() -> {
                    if (queue.isPrivate()) {
                        queue.unbind();
                        window.cancel();
                    }
                }
                case Arrival.End() -> {
                    if (closing.get() && queue.isPrivate() && channel.isOpen()) {
                        deliverRest(buffer, deliveries);
                    }
                    awaitRetry();
                    return;
                }
                case Arrival.Overflow() -> {
                    prefetchMax = Math.max(1, prefetchMax / PREFETCH_DIVISOR);
                    awaitRetry();
                    return;
                }
            }
        }
    }

    /** If the exchange is gone, this closes the channel, and the next one redeclares everything. */
    private void bindIfDue(Channel channel) throws IOException {
        var now = broker.ticker().nanos();
        if (!closing.get() && now - boundNanos >= REBIND_INTERVAL.toNanos()) {
            boundNanos = now;
            queue.rebind(channel);
        }
    }

    /** Pauses, so that a queue that is deleted repeatedly does not overload the server. */
    private void awaitRetry() throws InterruptedException {
        if (!closing.get()) {
            broker.ticker().sleep(RETRY_PAUSE);
        }
    }

    /** Delivers the messages that were not prefetched before the subscription ends. */
    private void deliverRest(Arrivals buffer, Deliveries deliveries)
            throws IOException, InterruptedException {
        while (!deliveries.isHeldUp()) {
            var next = buffer.getChannel().basicGet(queue.name(), false);
            if (next == null) {
                break;
            }
            deliveries.deliver(buffer.read(next.getEnvelope(), next.getProps(), next.getBody()));
        }
        dispatcher.awaitIdle();
    }

    @Override
    public void close() {
        if (!closing.compareAndSet(false, true)) {
            return;
        }
        dispatcher.end();
        wake();
        if (dispatcher.isReceiver() || !queue.isPrivate()) {
            dispatcher.close();
        }
        if (!dispatcher.isReceiver()) {
            awaitWorker();
        }
    }

    private void awaitWorker() {
        try {
            if (!worker.join(options.drain())) {
                dispatcher.close(Duration.ZERO);
                if (!worker.join(CLOSE_TIMEOUT)) {
                    worker.close();
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } finally {
            dispatcher.close(Duration.ZERO);
        }
    }

    private void wake() {
        var buffer = arrivals;
        if (buffer != null) {
            buffer.leave();
        }
    }

    private void end() {
        try {
            if (queue.isPrivate()) {
                queue.delete();
            }
        } catch (IOException | ServiceException | IllegalStateException unreachable) {
            LOG.log(Level.DEBUG, "the queue {0} is deleted later by the server", queue.name());
        } finally {
            broker.missingRights().clear(this);
            broker.forget(this);
        }
    }
}
