package io.doudou.data.outbox;

import io.doudou.broker.Broker;
import io.doudou.broker.Handover;
import io.doudou.broker.Message;
import io.doudou.broker.Receiver;
import io.doudou.broker.Subscription;
import io.doudou.broker.Terms;

import java.util.Optional;

/** A broker that the outbox takes for a server with queues of its own. They are in memory. */
record ServerBroker(Broker memory) implements Broker {

    @Override
    public Optional<String> systemName() {
        return Optional.of("redis");
    }

    @Override
    public boolean keepsMessages() {
        return true;
    }

    @Override
    public Handover publishToQueues(String topic, Message message) {
        if (memory.direct().orElseThrow().members(topic).isEmpty()) {
            return Handover.NO_QUEUE;
        }
        publish(topic, message);
        return Handover.QUEUED;
    }

    @Override
    public void publish(String topic, Message message) {
        memory.publish(topic, message);
    }

    @Override
    public Subscription subscribe(String topic, Receiver receiver, Terms options) {
        return memory.subscribe(topic, receiver, options);
    }

    @Override
    public void close() {
        memory.close();
    }
}
