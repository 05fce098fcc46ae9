package io.doudou.rabbitmq;

import com.rabbitmq.client.ShutdownSignalException;

import io.doudou.broker.Dispatcher;
import io.doudou.broker.Dispatcher.Result;
import io.doudou.broker.Message;
import io.doudou.broker.Reception;
import io.doudou.rabbitmq.Arrivals.Arrival;
import io.doudou.rabbitmq.Arrivals.Arrival.Delivered;
import io.doudou.time.Ticker;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;

/**
 * Passes the messages of one channel to the dispatcher. A message that can be neither handled nor
 * stored is kept and tried again here, because returning it would count against it. One thread
 * calls all methods.
 */
final class Deliveries {

    private static final Logger LOG = System.getLogger(Deliveries.class.getName());

    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

    private final RabbitmqBroker broker;
    private final Ticker ticker;
    private final ConsumerWindow window;
    private final Dispatcher dispatcher;
    private final DeadLetterQueue store;
    private final Reception reception;
    private volatile boolean isHeldUp;

    Deliveries(
            RabbitmqBroker broker,
            ConsumerWindow window,
            Dispatcher dispatcher,
            DeadLetterQueue store,
            Reception reception) {
        this.broker = broker;
        this.ticker = broker.ticker();
        this.window = window;
        this.dispatcher = dispatcher;
        this.store = store;
        this.reception = reception;
    }

    void deliver(Delivered next) throws IOException, InterruptedException {
        window.begin(next);
        submit(next);
    }

    /** Whether a delivery has ended without a result; call {@link #retry} before the next one. */
    boolean isHeldUp() {
        return isHeldUp;
    }

    /** Delivers the unfinished messages again after a pause, in their order. */
    void retry() throws IOException, InterruptedException {
        dispatcher.recall();
        window.acknowledge();
        ticker.sleep(RETRY_PAUSE);
        isHeldUp = false;
        for (var next : window.unfinished()) {
            if (!isHeldUp) {
                submit(next);
            }
        }
    }

    private void submit(Delivered next) throws InterruptedException {
        var beginNanos = ticker.nanos();
        switch (next) {
            case Arrival.Oversized oversized -> ended(next, store(oversized), beginNanos);
            case Arrival.Misrouted misrouted -> ended(next, store(misrouted), beginNanos);
            case Arrival.Received received -> submit(received, beginNanos);
        }
    }

    private void submit(Arrival.Received next, long beginNanos) throws InterruptedException {
        if (next.returns() >= SourceQueue.DELIVERY_LIMIT) {
            // At its next return, the server might drop it, or send it to other programs' queues.
            var reason =
                    "delivery_limit: it came back %s times, and probably ends its receiver's process"
                            .formatted(next.returns());
            var attempts = (int) Math.min(next.returns(), Integer.MAX_VALUE);
            ended(next, dispatcher.bury(next.message(), attempts, reason), beginNanos);
            return;
        }
        var budget = broker.budget();
        dispatcher.submit(
                next.message(),
                result -> {
                    budget.giveBack(next.bytes());
                    ended(next, result, beginNanos);
                });
        budget.count(next.bytes());
    }

    private Result store(Arrival.Oversized next) {
        return store(() -> store.addOversized(next.properties(), next.body()), next.reason());
    }

    private Result store(Arrival.Misrouted next) {
        var reason =
                "it belongs to the topic %s, but a subscriber of another topic consumes its queue; use one queue for each topic and remove the binding, or add its key to that subscriber's topic in GDD_RABBITMQ_ROUTES"
                        .formatted(Message.clean(next.topic()));
        return store(
                () -> store.addMisrouted(next.topic(), reason, next.properties(), next.body()),
                reason);
    }

    private Result store(Runnable addition, String reason) {
        try {
            addition.run();
            reception.recovered();
            LOG.log(Level.WARNING, "a message is moved to {0}: {1}", store, reason);
            return Result.DONE;
        } catch (RuntimeException failure) {
            reception.failed(failure);
            return Result.STUCK;
        }
    }

    private void ended(Delivered message, Result result, long beginNanos) {
        if (result != Result.DONE) {
            isHeldUp = true;
            return;
        }
        try {
            window.finish(message.tag(), ticker.nanos() - beginNanos);
        } catch (IOException | ShutdownSignalException broken) {
            // The subscription reports why the channel is closed, and opens another one.
            LOG.log(Level.DEBUG, "a message is delivered again", broken);
            window.abort();
        }
    }
}
