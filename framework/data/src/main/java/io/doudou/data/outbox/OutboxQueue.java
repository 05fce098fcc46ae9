package io.doudou.data.outbox;

import io.doudou.broker.DeadLetters;
import io.doudou.broker.DirectDelivery;
import io.doudou.broker.DirectDelivery.GivenUp;
import io.doudou.broker.DirectDelivery.Handled;
import io.doudou.broker.DirectDelivery.Progress;
import io.doudou.broker.DirectDelivery.Retry;
import io.doudou.broker.Message;
import io.doudou.broker.StoredQueue;
import io.doudou.broker.SubscriptionStatus;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.option.Durations;
import io.doudou.system.SystemOptions;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;

/** One queue of the outbox: its worker, its state, and what operators can do. Thread-safe. */
final class OutboxQueue implements StoredQueue {

    private static final Logger LOG = System.getLogger(OutboxQueue.class.getName());

    /** A queue whose events wait this long without a member counts as failing. */
    private static final Duration ABSENCE_MAX = Duration.ofSeconds(10);

    private final QueueName name;
    private final boolean isDeclared;
    private final OutboxSql sql;
    private final QueueTable queues;
    private final DeliveryTable table;
    private final MemberChoice members;
    private final Heartbeat heartbeat;
    private final QueueWorker worker;
    private final DeadLetters deadLetters;
    private final Ticker ticker;

    private volatile QueueCounts counts = QueueCounts.NONE;
    private volatile Optional<Trouble> trouble = Optional.empty();

    /** Used by the thread that calls {@link #update}. */
    private Instant servedAt;

    private record Trouble(Instant since, String reason) {}

    /**
     * @param isDeclared whether the settings name it, so that it would come back if it were
     *     forgotten
     */
    OutboxQueue(
            QueueName name,
            boolean isDeclared,
            OutboxSql sql,
            DirectDelivery direct,
            BiConsumer<String, Message> outbox,
            Workers workers,
            Ticker ticker) {
        this.name = name;
        this.isDeclared = isDeclared;
        this.sql = sql;
        this.ticker = ticker;
        this.queues = new QueueTable(sql);
        this.table = new DeliveryTable(sql, name);
        this.members = new MemberChoice(name, direct, ticker);
        this.heartbeat = new Heartbeat(queues, name, members, ticker);
        this.worker =
                new QueueWorker(
                        table, members, new Endings(table, outbox, ticker), workers, ticker);
        this.deadLetters = new DeadLetters(new DeadLetterRows(sql, name), this::replay);
        this.servedAt = ticker.now();
    }

    QueueWorker worker() {
        return worker;
    }

    Heartbeat heartbeat() {
        return heartbeat;
    }

    QueueCounts counts() {
        return counts;
    }

    /** Takes a new snapshot of its rows. */
    void update(QueueCounts latest, Retention retention) {
        counts = latest;
        var now = ticker.now();
        if (latest.waiting() == 0 || members.capacity() > 0 || heartbeat.isServedElsewhere()) {
            servedAt = now;
        }
        var absence = Duration.between(servedAt, now);
        if (latest.failing() > 0) {
            troubled(
                    "%s events for %s have failed, and will be retried: %s"
                            .formatted(latest.failing(), name, latest.failure()));
        } else if (absence.compareTo(ABSENCE_MAX) >= 0 && isOverdue(ABSENCE_MAX)) {
            absent(latest.waiting());
        } else {
            trouble = Optional.empty();
        }
        // Subscriptions without a queue need never come back.
        if (name.queue().isEmpty() && latest.oldest().isPresent()) {
            retention.apply(
                    name.topic(),
                    servedAt,
                    latest.oldest().get(),
                    limit -> delete(DeliveryTable.PARKED, limit.toEpochMilli()));
        }
    }

    /** With a broker in memory, another process that shares the outbox may have the members. */
    private boolean isOverdue(Duration time) {
        return table.nextDue().filter(due -> !due.plus(time).isAfter(ticker.now())).isPresent();
    }

    private void absent(long waiting) {
        var reason =
                ("%s events wait for %s, which no process serves; if it is gone for good, run"
                                + " doudou events forget")
                        .formatted(waiting, name);
        if (trouble.isEmpty()) {
            LOG.log(Level.WARNING, "{0}", reason);
        }
        troubled(reason);
    }

    private void troubled(String reason) {
        trouble =
                Optional.of(new Trouble(trouble.map(Trouble::since).orElse(ticker.now()), reason));
    }

    /** Deletes the rows from before a time up to this state, and the queue if none is left. */
    private int delete(long lastState, long beforeMillis) {
        return sql.transaction(() -> {
            queues.lock(name);
            int deleted = table.clear(lastState, beforeMillis);
            table.repair();
            if (deadLetters.count() == 0 && table.waiting() == 0) {
                queues.delete(name);
            }
            return deleted;
        });
    }

    @Override
    public String topic() {
        return name.topic();
    }

    @Override
    public Optional<String> queue() {
        return name.queue();
    }

    @Override
    public SubscriptionStatus status() {
        var current = trouble;
        return new SubscriptionStatus(
                worker.endings().failures(),
                worker.endings().deadLetters(),
                current.map(Trouble::since),
                current.map(Trouble::reason));
    }

    @Override
    public long backlog() {
        return table.waiting();
    }

    @Override
    public DeadLetters deadLetters() {
        return deadLetters;
    }

    private Optional<String> replay(Message message) {
        var id = UUID.randomUUID().toString();
        try {
            return switch (members.send(
                    message,
                    id,
                    new Progress(id, 0, Duration.ZERO, false, true),
                    new AtomicReference<>(""))) {
                case Handled _ -> Optional.empty();
                case Retry retry -> Optional.of(retry.reason());
                case GivenUp givenUp -> Optional.of(givenUp.reason());
            };
        } catch (Unreachable | Unknown absent) {
            return Optional.of(absent.toString());
        }
    }

    @Override
    public void forget() {
        if (members.capacity() > 0) {
            throw new IllegalStateException(
                    "a process still serves " + name + "; stop it, and then forget the queue");
        }
        if (heartbeat.isServedElsewhere()) {
            throw new IllegalStateException(
                    "another process serves %s; stop it, wait %s, and then forget the queue"
                            .formatted(name, Durations.format(Heartbeat.TTL)));
        }
        if (isDeclared) {
            throw new IllegalStateException(
                    "%s would fill again, because %s names it; remove the subscription, or write 'never receives %s %s' into its program's contract, then deploy this publisher, and forget the queue"
                            .formatted(
                                    name, SystemOptions.QUEUES.key(), name.topic(), name.name()));
        }
        int deleted = delete(DeliveryTable.DEAD, Long.MAX_VALUE);
        LOG.log(
                Level.INFO,
                "the outbox has forgotten {0}, with {1} events and dead letters",
                name,
                deleted);
    }

    @Override
    public String toString() {
        return name.toString();
    }
}
