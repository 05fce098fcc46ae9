package io.doudou.data.outbox;

import io.doudou.figure.Metric;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The metrics of an outbox. Where it keeps queues, an event counts once for each of them. */
record OutboxMetrics(
        Dispatcher dispatcher,
        Collection<OutboxQueue> queues,
        List<UnqueuedEvents> unqueued,
        long expired) {

    List<Metric> at(Instant now) {
        var backlog = dispatcher.backlog();
        return List.of(
                Metric.gauge(
                        "doudou_outbox_waiting",
                        "Events that are stored and not delivered yet.",
                        sum(backlog.waiting(), queue -> queue.counts().waiting())),
                Metric.gauge(
                        "doudou_outbox_oldest_seconds",
                        "The age of the oldest undelivered event.",
                        age(backlog, now)),
                Metric.gauge(
                        "doudou_outbox_failing",
                        "Events whose last delivery failed.",
                        sum(backlog.failing(), queue -> queue.counts().failing())),
                Metric.gauge(
                        "doudou_outbox_dead_letters",
                        "Dead letters in the database.",
                        sum(0, queue -> queue.counts().dead())),
                Metric.gauge(
                        "doudou_outbox_scheduled",
                        "Events for a later time.",
                        count(UnqueuedEvents.Kind.LATER)),
                Metric.gauge(
                        "doudou_outbox_unsubscribed",
                        "Events whose topic has no queue.",
                        count(UnqueuedEvents.Kind.UNSUBSCRIBED)),
                Metric.gauge(
                        "doudou_outbox_other_brokers",
                        "Events that were stored for another broker.",
                        count(UnqueuedEvents.Kind.OTHER_BROKER)
                                + count(UnqueuedEvents.Kind.FOREIGN_QUEUE)),
                Metric.counter(
                        "doudou_outbox_expired_total",
                        "Events that this process has deleted because no subscriber came.",
                        (double) expired),
                Metric.counter(
                        "doudou_outbox_unconfirmed_total",
                        "Delivered events of which the broker did not tell whether a queue has"
                                + " them.",
                        (double) dispatcher.unconfirmed()),
                Metric.counter(
                        "doudou_outbox_delivered_total",
                        "Events that this process has delivered.",
                        sum(dispatcher.delivered(), queue -> queue.worker().endings().handled())),
                Metric.counter(
                        "doudou_outbox_failed_attempts_total",
                        "Attempts of this process to deliver an event that have failed.",
                        sum(dispatcher.failed(), queue -> queue.worker().endings().failures())));
    }

    private double count(UnqueuedEvents.Kind kind) {
        return unqueued.stream()
                .filter(each -> each.kind() == kind)
                .mapToDouble(UnqueuedEvents::backlog)
                .sum();
    }

    private double sum(long own, ToLongFunction<OutboxQueue> metric) {
        return (double) (own + queues.stream().mapToLong(metric).sum());
    }

    private double age(Backlog backlog, Instant now) {
        return Stream.concat(
                        backlog.oldest().stream(),
                        queues.stream().flatMap(queue -> queue.counts().oldest().stream()))
                .mapToDouble(since -> Math.max(0, Duration.between(since, now).toMillis() / 1e3))
                .max()
                .orElse(0);
    }
}
