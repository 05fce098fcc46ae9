package io.doudou.data.outbox;

import io.doudou.data.DatabaseUnavailable;
import io.doudou.data.OutcomeUnknown;
import io.doudou.data.outbox.UnqueuedEvents.Kind;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Counts the rows of the outbox that are in no queue, reports those that should be, and applies the
 * retention. Thread-safe.
 */
final class Census implements AutoCloseable {

    private static final Logger LOG = System.getLogger(Census.class.getName());

    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /**
     * For this many rows the pause between counts grows by a second. Fewer are also counted on
     * demand.
     */
    private static final int ROWS_PER_SECOND = 50_000;

    private final OutboxSql sql;
    private final OutboxTable table;
    private final ScheduledEvents scheduled;
    private final EarlierNodes earlierNodes;
    private final Retention retention;
    private final Runnable wakeOutbox;
    private final Ticker ticker;
    private final Loop loop;

    private volatile List<UnqueuedEvents> known = List.of();
    private volatile boolean isOpen;
    private volatile boolean hasForeignQueues;
    private volatile long size;

    /** Used by the loop only. */
    private final Set<String> logged = new HashSet<>();

    Census(
            OutboxSql sql,
            OutboxTable table,
            ScheduledEvents scheduled,
            EarlierNodes earlierNodes,
            Retention retention,
            Runnable wakeOutbox,
            Workers workers,
            Ticker ticker) {
        this.sql = sql;
        this.table = table;
        this.scheduled = scheduled;
        this.earlierNodes = earlierNodes;
        this.retention = retention;
        this.wakeOutbox = wakeOutbox;
        this.ticker = ticker;
        this.loop = new Loop(workers, "outbox-census", sql.database(), this::step);
    }

    /**
     * @param hasForeignQueues whether the database has queues that this process does not serve
     */
    void open(boolean hasForeignQueues) {
        this.hasForeignQueues = hasForeignQueues;
        isOpen = true;
        loop.start();
    }

    Owner owner() {
        return table.owner();
    }

    Instant now() {
        return ticker.now();
    }

    /** The result of the last count. Does not block. */
    List<UnqueuedEvents> known() {
        return known;
    }

    /** Counts again if that is cheap, and the database is up. */
    List<UnqueuedEvents> list() {
        try {
            if (isOpen && size < ROWS_PER_SECOND) {
                count();
            }
        } catch (DatabaseUnavailable | OutcomeUnknown down) {
            // The dispatcher reports it.
        }
        return known;
    }

    /** An operator has changed rows. */
    void changed() {
        count();
        scheduled.wake();
        wakeOutbox.run();
    }

    void wake() {
        loop.wake();
    }

    private Duration step() {
        count().forEach(this::expire);
        logProblems();
        return INTERVAL.plusSeconds(size / ROWS_PER_SECOND);
    }

    private synchronized List<RowGroup> count() {
        var waiting = RowGroup.ofOutbox(sql);
        table.unsubscribed().counted(waiting);
        waiting.forEach(group -> earlierNodes.note(group.topic(), group.lastOfEarlierRelease()));
        var later = scheduled.groups();
        size = Stream.concat(waiting.stream(), later.stream()).mapToLong(RowGroup::count).sum();
        var all = new TreeMap<String, UnqueuedEvents>();
        Stream.concat(
                        waiting.stream().flatMap(group -> waiting(group).stream()),
                        later.stream().map(this::later))
                .forEach(each ->
                        all.merge(each.name() + " " + each.topic(), each, UnqueuedEvents::plus));
        known = Stream.concat(all.values().stream(), inForeignQueues().stream()).toList();
        return waiting;
    }

    private Optional<UnqueuedEvents> waiting(RowGroup group) {
        return owner().delivers(group.owner())
                ? table.unsubscribed()
                        .since(group.topic())
                        .map(since -> events(Kind.UNSUBSCRIBED, OutboxTable.NAME, group, since))
                : Optional.of(events(Kind.OTHER_BROKER, OutboxTable.NAME, group, group.oldest()));
    }

    private UnqueuedEvents later(RowGroup group) {
        var kind = owner().delivers(group.owner()) ? Kind.LATER : Kind.OTHER_BROKER;
        return events(kind, ScheduledEvents.NAME, group, group.oldest());
    }

    /**
     * They are left over after a change of the broker, unless another program still serves them.
     */
    private List<UnqueuedEvents> inForeignQueues() {
        if (!hasForeignQueues) {
            return List.of();
        }
        var queues = new QueueTable(sql);
        var counts = QueueCounts.read(sql);
        var all = new TreeMap<String, UnqueuedEvents>();
        for (var row : queues.all()) {
            var queue = row.queue();
            var count = counts.getOrDefault(queue.id(), QueueCounts.NONE);
            if (count.waiting() > 0) {
                var rows =
                        new TopicRows(
                                sql,
                                DeliveryTable.NAME,
                                Selection.of(
                                        "[queue_id] = ? and [state] < ?",
                                        queue.id(),
                                        DeliveryTable.DEAD));
                var since =
                        Collections.max(
                                List.of(
                                        count.oldest().orElseThrow(),
                                        Instant.ofEpochMilli(queues.servedAt(queue))));
                all.merge(
                        queue.topic(),
                        new UnqueuedEvents(
                                this,
                                Kind.FOREIGN_QUEUE,
                                Owner.NONE,
                                queue.topic(),
                                count.waiting(),
                                since,
                                List.of(rows)),
                        UnqueuedEvents::plus);
            }
        }
        return List.copyOf(all.values());
    }

    /** An operator changes only the rows that were counted. */
    private UnqueuedEvents events(Kind kind, String tableName, RowGroup group, Instant since) {
        var rows =
                TopicRows.of(sql, tableName, group.owner(), group.topic())
                        .where("[id] <= ?", group.lastId());
        return new UnqueuedEvents(
                this, kind, group.owner(), group.topic(), group.count(), since, List.of(rows));
    }

    private void logProblems() {
        var problems = new HashMap<String, String>();
        known.forEach(each ->
                each.status()
                        .failure()
                        .ifPresent(problem -> problems.put(each.toString(), problem)));
        logged.retainAll(problems.keySet());
        problems.forEach((name, problem) -> {
            if (logged.add(name)) {
                LOG.log(Level.WARNING, "{0}", problem);
            }
        });
    }

    private void expire(RowGroup group) {
        var since = table.unsubscribed().since(group.topic());
        if (since.isPresent() && owner().delivers(group.owner())) {
            var rows = TopicRows.of(sql, OutboxTable.NAME, group.owner(), group.topic());
            retention.apply(
                    group.topic(),
                    since.get(),
                    group.oldest(),
                    limit -> rows.where("[published_at] < ?", limit.toEpochMilli()).delete());
        }
    }

    @Override
    public void close() {
        loop.stop();
        loop.join(INTERVAL);
    }
}
