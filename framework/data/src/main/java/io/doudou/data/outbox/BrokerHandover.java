package io.doudou.data.outbox;

import io.doudou.broker.Broker;
import io.doudou.broker.Handover;
import io.doudou.broker.Message;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicLong;

/** Gives an event to the broker, and learns whether a queue has it. Thread-safe. */
final class BrokerHandover {

    private static final Logger LOG = System.getLogger(Outbox.class.getName());

    private final Broker broker;
    private final AtomicLong unconfirmed = new AtomicLong();

    BrokerHandover(Broker broker) {
        this.broker = broker;
    }

    Attempt publish(StoredEvent event) {
        var message = event.message();
        // The span of this publication replaces that of the original transaction.
        var untraced = message.without("traceparent").without("tracestate");
        return switch (message.scope().call(() -> publish(event.topic(), untraced))) {
            case QUEUED -> Attempt.delivered(event);
            case NO_QUEUE -> Attempt.withoutQueue(event);
            case UNCONFIRMED -> unconfirmed(event);
        };
    }

    /** A broker that stores nothing comes here when the tables for its queues are missing. */
    private Handover publish(String topic, Message message) {
        return broker.direct().filter(direct -> direct.members(topic).isEmpty()).isPresent()
                ? Handover.NO_QUEUE
                : broker.publishToQueues(topic, message);
    }

    private Attempt unconfirmed(StoredEvent event) {
        // The start has warned of a broker that keeps no messages.
        if (unconfirmed.getAndIncrement() == 0 && broker.keepsMessages()) {
            LOG.log(
                    Level.WARNING,
                    "{0} does not tell whether a queue gets the events of {1}, so the outbox"
                        + " deletes each when it is accepted; start the subscribers of a topic once"
                        + " before its first event",
                    broker.systemName().orElse("the broker"),
                    Message.clean(event.topic()));
        }
        return Attempt.delivered(event);
    }

    long unconfirmed() {
        return unconfirmed.get();
    }
}
