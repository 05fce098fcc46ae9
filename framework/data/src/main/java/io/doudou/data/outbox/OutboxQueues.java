package io.doudou.data.outbox;

import io.doudou.broker.DirectDelivery;
import io.doudou.broker.Message;
import io.doudou.data.DatabaseUnavailable;
import io.doudou.data.OutcomeUnknown;
import io.doudou.data.outbox.QueueTable.Row;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * The queues that the outbox keeps for a broker that stores nothing. Remembers each queue as soon
 * as it has a member, runs a worker for each that has had events, and counts their rows.
 * Thread-safe.
 */
final class OutboxQueues implements AutoCloseable {

    private static final Logger LOG = System.getLogger(OutboxQueues.class.getName());

    private static final Duration WATCH_INTERVAL = Duration.ofSeconds(1);

    /** How often the tables are read while this process has nothing to do with them. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    /** How many times longer than the last count the pause before the next one is, at least. */
    private static final int PAUSE_PER_COUNT = 10;

    /** A count also seems long when the process was suspended, or the clock was set. */
    private static final Duration PAUSE_MAX = Duration.ofMinutes(5);

    private final OutboxSql sql;
    private final QueueTable table;
    private final DirectDelivery direct;
    private final BiConsumer<String, Message> outbox;
    private final Retention retention;
    private final Workers workers;
    private final Ticker ticker;
    private final List<QueueName> declared;
    private final FanOut fanOut;
    private final Loop watch;
    private final Map<QueueName, OutboxQueue> open = new ConcurrentHashMap<>();

    private volatile boolean isOpen;
    private volatile boolean hasChanged;

    // Guarded by this.
    private boolean isClosed;

    // Used by the watch only.
    private final Set<QueueName> remembered = new HashSet<>();
    private Instant countFrom = Instant.MIN;
    private Instant countBy = Instant.MIN;

    /**
     * @param outbox stores an event in the outbox
     */
    OutboxQueues(
            OutboxSql sql,
            DirectDelivery direct,
            List<QueueName> declared,
            BiConsumer<String, Message> outbox,
            OrderGuard guard,
            Retention retention,
            Workers workers,
            Ticker ticker) {
        this.sql = sql;
        this.table = new QueueTable(sql);
        this.direct = direct;
        this.outbox = outbox;
        this.retention = retention;
        this.workers = workers;
        this.ticker = ticker;
        this.declared = declared;
        this.fanOut = new FanOut(sql, direct, declared, this::added, guard, ticker);
        this.watch = new Loop(workers, "outbox-queues", sql.database(), this::watch);
    }

    /** Creates the tables if they are missing, and starts; empty when they cannot be created. */
    Optional<FanOut> open() {
        var refusal = new OutboxSchema(sql).tryCreate(OutboxSchema.QUEUES, OutboxSchema.DELIVERIES);
        if (refusal.isPresent()) {
            LOG.log(
                    Level.WARNING,
                    "the outbox keeps events only until the broker has them, which loses them with"
                            + " the process; create the tables doudou_outbox_queue and"
                            + " doudou_outbox_delivery by a migration and restart, because the"
                            + " outbox cannot: {0}",
                    refusal.get());
            return Optional.empty();
        }
        isOpen = true;
        list();
        watch.start();
        return Optional.of(fanOut);
    }

    /** Reads the queues that have had events; the last known ones while the database is down. */
    List<OutboxQueue> list() {
        try {
            return isOpen ? used(table.all()) : List.of();
        } catch (DatabaseUnavailable | OutcomeUnknown down) {
            return List.copyOf(known());
        }
    }

    /** The queues that this process has seen in use. Does not block. */
    Collection<OutboxQueue> known() {
        return open.values();
    }

    private List<OutboxQueue> used(List<Row> rows) {
        return rows.stream().filter(Row::isUsed).map(row -> queue(row.queue())).toList();
    }

    private synchronized OutboxQueue queue(QueueName name) {
        var queue =
                open.computeIfAbsent(
                        name,
                        _ ->
                                new OutboxQueue(
                                        name,
                                        declared.contains(name),
                                        sql,
                                        direct,
                                        outbox,
                                        workers,
                                        ticker));
        if (!isClosed) {
            queue.worker().start();
        }
        return queue;
    }

    private void added(QueueName name) {
        hasChanged = true;
        queue(name).worker().wake();
    }

    private Duration watch() {
        var now = ticker.now();
        var isBusy = hasChanged || known().stream().anyMatch(each -> each.counts().waiting() > 0);
        if (!now.isBefore(countFrom) && (isBusy || !now.isBefore(countBy))) {
            count(now);
        }
        rememberNewQueues();
        known().forEach(queue -> queue.heartbeat().renew());

        return WATCH_INTERVAL;
    }

    private void count(Instant start) {
        hasChanged = false;
        var rows = table.all();
        remembered.clear();
        rows.forEach(row -> remembered.add(row.queue()));
        used(rows);
        var counts = QueueCounts.read(sql);
        var end = ticker.now();
        var pause = Duration.between(start, end).multipliedBy(PAUSE_PER_COUNT);
        countFrom = end.plus(pause.compareTo(PAUSE_MAX) < 0 ? pause : PAUSE_MAX);
        countBy = end.plus(POLL_INTERVAL);
        open.forEach((name, queue) ->
                queue.update(counts.getOrDefault(name.id(), QueueCounts.NONE), retention));
    }

    /** Before its first event, so that a queue whose members are down by then still gets it. */
    private void rememberNewQueues() {
        for (var member : direct.members()) {
            var name = QueueName.of(member);
            if (name.queue().isPresent() && name.fits() && !remembered.contains(name)) {
                table.remember(name);
                remembered.add(name);
            }
        }
    }

    /** Whether no event is running or due in any queue that has members. */
    boolean hasCaughtUp() {
        return known().stream().filter(it -> !it.worker().hasCaughtUp()).toList().isEmpty();
    }

    /** Waits at most this long until no queue has an event that a member could take. */
    void awaitIdle(Duration max) {
        var conditions = new ArrayList<BooleanSupplier>();
        for (var queue : known()) {
            long wakeUp = queue.worker().wake();
            conditions.add(() -> queue.worker().isIdleAfter(wakeUp));
        }
        Signal.poll(() -> conditions.stream().allMatch(BooleanSupplier::getAsBoolean), max);
    }

    @Override
    public void close() {
        synchronized (this) {
            if (isClosed) {
                return;
            }
            isClosed = true;
        }
        watch.stop();
        known().forEach(queue -> queue.worker().beginClosing());
        var closing =
                known().stream()
                        .map(queue -> Thread.startVirtualThread(queue.worker()::close))
                        .toList();
        try {
            for (var thread : closing) {
                thread.join();
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        watch.join(POLL_INTERVAL);
    }
}
