package io.doudou.data.outbox;

import static java.util.Comparator.comparingLong;

import io.doudou.broker.DirectDelivery;
import io.doudou.data.outbox.QueueTable.Row;
import io.doudou.data.outbox.StoredEvent.Lane;
import io.doudou.time.Ticker;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Copies each event of the outbox for every queue of its topic: those that have members, those that
 * the system declares, and those that the database remembers. Thread-safe.
 */
final class FanOut {

    private final OutboxSql sql;
    private final QueueTable queues;
    private final DirectDelivery direct;
    private final List<QueueName> declared;
    private final Consumer<QueueName> whenAdded;
    private final Ticker ticker;
    private final OrderGuard guard;
    private final LateQueues late;
    private final Optional<QuickMove> quickMove;

    /**
     * @param declared the queues of the system, which may not have subscribed yet
     * @param whenAdded is called after the commit, for each queue that has got events
     */
    FanOut(
            OutboxSql sql,
            DirectDelivery direct,
            List<QueueName> declared,
            Consumer<QueueName> whenAdded,
            OrderGuard guard,
            Ticker ticker) {
        this.sql = sql;
        this.queues = new QueueTable(sql);
        this.direct = direct;
        this.declared = declared;
        this.whenAdded = whenAdded;
        this.ticker = ticker;
        this.guard = guard;
        this.quickMove = sql.script().map(QuickMove::new);
        this.late = new LateQueues(ticker);
    }

    /** Copies the events of a round, in the round's transaction if it has one. */
    List<Attempt> copy(List<StoredEvent> events) {
        var present = new HashMap<String, List<QueueName>>();
        var stopped = new HashSet<Lane>();
        var attempts = new ArrayList<Attempt>();
        for (var event : events) {
            var attempt =
                    stopped.contains(event.lane())
                            ? Attempt.postponed(event)
                            : check(event, present);
            if (!attempt.isDelivered() && event.hasKey()) {
                stopped.add(event.lane());
            }
            attempts.add(attempt);
        }
        return present.isEmpty()
                ? attempts
                : sql.transaction(() -> guard.keepLast(store(attempts, present)));
    }

    /**
     * Moves the ordinary events of these topics, if the database is PostgreSQL.
     *
     * @param due the events that this process may take
     */
    Optional<QuickMove.Result> moveQuickly(Collection<String> topics, Selection due) {
        var result =
                quickMove
                        .filter(QuickMove::isUsable)
                        .map(it -> it.run(due, present(topics), ticker.now()));
        result.ifPresent(it -> it.queues().forEach(whenAdded));
        return result;
    }

    private Map<String, List<QueueName>> present(Collection<String> topics) {
        var present = new HashMap<String, List<QueueName>>();
        for (var topic : topics) {
            try {
                present.put(topic, queuesOf(topic));
            } catch (RuntimeException unknown) {
                // The usual way records it with each event.
            }
        }
        return present;
    }

    /** Finds the queues of an event; the registry may fail or take a while. */
    private Attempt check(StoredEvent event, Map<String, List<QueueName>> present) {
        try {
            event.message();
            present.computeIfAbsent(event.topic(), this::queuesOf);
            return Attempt.delivered(event);
        } catch (RuntimeException failure) {
            return Attempt.failed(event, failure);
        }
    }

    private List<QueueName> queuesOf(String topic) {
        var found =
                Stream.concat(
                                direct.members(topic).stream().map(QueueName::of),
                                declared.stream().filter(it -> it.topic().equals(topic)))
                        .distinct()
                        .toList();
        if (!found.stream().allMatch(QueueName::fits)) {
            throw new IllegalArgumentException(
                    "the name of a queue of %s has more than %s characters; give it a shorter one"
                            .formatted(topic, QueueName.CHARS_MAX));
        }
        return found;
    }

    private List<Attempt> store(List<Attempt> attempts, Map<String, List<QueueName>> present) {
        var rows = new ArrayList<Row>();
        present.forEach((topic, found) -> rows.addAll(remembered(topic, found)));
        // All processes lock queues in the same order.
        rows.sort(comparingLong(row -> row.queue().id()));
        var served = new HashSet<String>();
        for (var row : rows) {
            if (row.isUsed() ? queues.lock(row.queue()) : begin(row.queue(), rows)) {
                add(row.queue(), attempts);
                served.add(row.queue().topic());
            }
        }

        return attempts.stream()
                .map(each ->
                        each.isDelivered()
                                        && !each.event().isCopied()
                                        && !served.contains(each.event().topic())
                                ? Attempt.withoutQueue(each.event())
                                : each)
                .toList();
    }

    /** Marks a queue for its first event; false when it has been forgotten. */
    private boolean begin(QueueName queue, List<Row> rows) {
        var isKnown = queues.markUsed(queue);
        if (isKnown) {
            sql.database().afterCommit(() -> late.began(queue, rows));
        }
        return isKnown;
    }

    private List<Row> remembered(String topic, List<QueueName> present) {
        var rows = queues.of(topic);
        var known = rows.stream().map(Row::queue).toList();
        var fresh = present.stream().filter(queue -> !known.contains(queue)).toList();
        fresh.forEach(queues::remember);
        return fresh.isEmpty() ? rows : queues.of(topic);
    }

    private void add(QueueName queue, List<Attempt> attempts) {
        var events =
                attempts.stream()
                        .filter(Attempt::isDelivered)
                        .map(Attempt::event)
                        .filter(event -> !event.isCopied() && event.topic().equals(queue.topic()))
                        .toList();
        new DeliveryTable(sql, queue).add(events, ticker.now());
        sql.database().afterCommit(() -> whenAdded.accept(queue));
    }
}
