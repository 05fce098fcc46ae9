package io.doudou.app;

import io.doudou.broker.Broker;
import io.doudou.broker.DirectDelivery;
import io.doudou.broker.Handover;
import io.doudou.broker.Incidents;
import io.doudou.broker.Message;
import io.doudou.broker.PublisherAware;
import io.doudou.broker.Receiver;
import io.doudou.broker.StoredQueue;
import io.doudou.broker.Subscription;
import io.doudou.broker.Terms;
import io.doudou.http.NodeRecorder;
import io.doudou.http.Tracing;
import io.doudou.option.Settings;
import io.doudou.task.WorkerStatus;
import io.doudou.time.Ticker;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A broker decorator that records a span for each publication and delivery. The trace travels in
 * the message headers, as it does without tracing.
 *
 * @param name of the broker in settings
 * @param topics gets that of each event that is sent
 */
record TracedBroker(
        Tracing tracing,
        Optional<NodeRecorder> recorder,
        String name,
        Broker broker,
        Consumer<String> topics)
        implements Broker, PublisherAware {

    private static final ScopedValue<Tracing.Span> DELIVERY = ScopedValue.newInstance();

    @Override
    public void notePublisher(String topic) {
        if (recorder.isPresent()) {
            recorder.get().notePublisher(topic);
        }
        PublisherAware.tell(broker, topic);
    }

    @Override
    public Ticker clock() {
        return PublisherAware.clockOf(broker);
    }

    @Override
    public List<Settings> nameSettings() {
        return PublisherAware.settingsOf(broker);
    }

    @Override
    public void publish(String topic, Message message) {
        topics.accept(topic);
        traced(
                new Tracing.Published(name, topic),
                () -> {
                    broker.publish(topic, message);
                    return topic;
                });
    }

    @Override
    public Handover publishToQueues(String topic, Message message) {
        topics.accept(topic);
        return traced(
                new Tracing.Published(name, topic), () -> broker.publishToQueues(topic, message));
    }

    @Override
    public Optional<String> systemName() {
        return broker.systemName();
    }

    @Override
    public Subscription subscribe(String topic, Receiver receiver, Terms options) {
        var own =
                recorder.isPresent()
                        ? new TracedBroker(
                                recorder.get().deliveries(topic, options.queue(), receiver),
                                recorder,
                                name,
                                broker,
                                topics)
                        : this;
        return broker.subscribe(
                topic,
                delivery ->
                        own.deliver(
                                new Tracing.Delivered(name, delivery, options.queue()), receiver),
                options);
    }

    private void deliver(Tracing.Delivered work, Receiver receiver) throws Exception {
        try (var span = tracing.begin(work)) {
            within(
                    span,
                    () ->
                            ScopedValue.where(DELIVERY, span)
                                    .call(() -> {
                                        receiver.receive(work.delivery());
                                        return work;
                                    }));
        }
    }

    /** Marks the span of this thread's delivery, if it has one: the event took effect before. */
    static void markRepeat() {
        if (DELIVERY.isBound()) {
            DELIVERY.get().replayed();
        }
    }

    private <T, X extends Throwable> T traced(Tracing.Work work, ScopedValue.CallableOp<T, X> step)
            throws X {
        try (var span = tracing.begin(work)) {
            return within(span, step);
        }
    }

    private static <T, X extends Throwable> T within(
            Tracing.Span span, ScopedValue.CallableOp<T, X> step) throws X {
        try {
            return span.call(step);
        } catch (Throwable failure) {
            span.failed(failure);
            throw failure;
        }
    }

    @Override
    public boolean keepsMessages() {
        return broker.keepsMessages();
    }

    @Override
    public Optional<DirectDelivery> direct() {
        return broker.direct().map(direct -> new TracedDelivery(this, direct));
    }

    /** Records each attempt as a publication. */
    private record TracedDelivery(TracedBroker owner, DirectDelivery direct)
            implements DirectDelivery {

        @Override
        public List<Member> members() {
            return direct.members();
        }

        @Override
        public List<Member> members(String topic) {
            return direct.members(topic);
        }

        @Override
        public Verdict deliver(Member member, Message message, Progress progress) {
            owner.topics.accept(member.topic());
            return owner.traced(
                    new Tracing.Published(owner.name, member.topic()),
                    () -> direct.deliver(member, message, progress));
        }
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
}
