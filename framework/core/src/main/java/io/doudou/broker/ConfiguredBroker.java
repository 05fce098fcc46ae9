package io.doudou.broker;

import io.doudou.option.Settings;
import io.doudou.task.WorkerStatus;
import io.doudou.time.Ticker;

import java.util.List;
import java.util.Optional;

/** A broker with the settings from which its publishers take the names of their topics. */
record ConfiguredBroker(Broker broker, Settings settings) implements Broker, PublisherAware {

    @Override
    public Ticker clock() {
        return PublisherAware.clockOf(broker);
    }

    @Override
    public List<Settings> nameSettings() {
        return List.of(settings);
    }

    @Override
    public void notePublisher(String topic) {
        PublisherAware.tell(broker, topic);
    }

    @Override
    public void publish(String topic, Message message) {
        broker.publish(topic, message);
    }

    @Override
    public Handover publishToQueues(String topic, Message message) {
        return broker.publishToQueues(topic, message);
    }

    @Override
    public Optional<String> systemName() {
        return broker.systemName();
    }

    @Override
    public Subscription subscribe(String topic, Receiver receiver, Terms options) {
        return broker.subscribe(topic, receiver, options);
    }

    @Override
    public boolean keepsMessages() {
        return broker.keepsMessages();
    }

    @Override
    public Optional<DirectDelivery> direct() {
        return broker.direct();
    }

    @Override
    public List<StoredQueue> abandonedQueues() {
        return broker.abandonedQueues();
    }

    @Override
    public boolean hidesAbandonedQueues() {
        return broker.hidesAbandonedQueues();
    }

    @Override
    public List<WorkerStatus> workers() {
        return broker.workers();
    }

    @Override
    public Optional<Incidents> incidents() {
        return broker.incidents();
    }

    @Override
    public void close() {
        broker.close();
    }

    @Override
    public String toString() {
        return broker.toString();
    }
}
