package io.doudou.data.outbox;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.doudou.broker.Broker;
import io.doudou.data.Database;
import io.doudou.data.DatabaseUnavailable;
import io.doudou.data.OutcomeUnknown;
import io.doudou.data.StatementRefused;
import io.doudou.data.TransactionConflict;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.task.Worker;
import io.doudou.task.WorkerStatus;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Delivers stored events to the broker: sequentially within one topic and key, otherwise
 * concurrently, so that a slow event blocks no others. Runs when it is woken, when a retry is due,
 * and every few seconds to pick up the events of crashed processes.
 */
final class Dispatcher implements AutoCloseable {

    private static final Logger LOG = System.getLogger(Dispatcher.class.getName());

    /** The maximum number of events in flight. */
    private static final int EVENTS_MAX = 100;

    /** How long a round keeps its rows locked for the broker before it leaves events behind. */
    private static final Duration ROUND_TIMEOUT = Duration.ofSeconds(1);

    /** How long a round starts further events of a key, while new events of other keys wait. */
    private static final Duration TURN = Duration.ofMillis(100);

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);
    private static final Duration COUNT_INTERVAL = Duration.ofSeconds(1);

    /**
     * How often the last round is repeated for events that wait behind those of other processes.
     */
    private static final int LAST_ROUNDS_MAX = 10;

    private final Database database;
    private final OutboxTable table;
    private final BrokerHandover broker;
    private final EarlierNodes earlierNodes;
    private final StepTimer timer;
    private final Ticker ticker;
    private final Preparation preparation;
    private final Workers workers;
    private final Worker worker;
    private final AtomicLong delivered = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();

    /** Until the next delivery. */
    private final AtomicBoolean isOutageLogged = new AtomicBoolean();

    /** The ids of slow events that the broker is still processing. */
    private final Set<Long> leftBehind = ConcurrentHashMap.newKeySet();

    private final Set<LaneDelivery> deliveries = ConcurrentHashMap.newKeySet();

    /** When this process has last published on each topic, or found a backlog of it. */
    private final Map<String, Long> publishedNanos = new ConcurrentHashMap<>();

    private volatile Backlog backlog = Backlog.NONE;
    private volatile boolean isReady;
    private volatile boolean isTableRefused;
    private volatile boolean closed;

    // Guarded by this.
    private boolean isWoken;
    private boolean isLastRound;

    // Used by the worker only.
    private Optional<FanOut> fanOut = Optional.empty();
    private Instant heldUntil = Instant.MIN;
    private long leasedNanos;
    private long countedNanos;
    private boolean isCounted;
    private boolean isBrokerUnavailable;
    private boolean isDatabaseUnavailable;

    /** Runs once when the table exists. */
    interface Preparation {
        /** Returns what takes the events in place of the broker, if anything. */
        Optional<FanOut> run(boolean isTableNew);
    }

    Dispatcher(Database database, OutboxTable table, Broker broker, Ticker ticker) {
        this(
                database,
                table,
                broker,
                ticker,
                new EarlierNodes(new OutboxSql(database), table, ticker),
                _ -> Optional.empty());
    }

    Dispatcher(
            Database database,
            OutboxTable table,
            Broker broker,
            Ticker ticker,
            EarlierNodes earlierNodes,
            Preparation preparation) {
        this.earlierNodes = earlierNodes;
        this.timer = new StepTimer(ticker);
        this.preparation = preparation;
        this.database = database;
        this.table = table;
        this.broker = new BrokerHandover(broker);
        this.ticker = ticker;
        this.leasedNanos = ticker.nanos();
        this.countedNanos = ticker.nanos() - COUNT_INTERVAL.toNanos();
        this.workers = new Workers(ticker);
        this.worker = workers.create("outbox", this::work);
    }

    void start() {
        worker.start();
    }

    /** Signals that there are events to deliver. */
    synchronized void wake() {
        isWoken = true;
        notifyAll();
    }

    /** Signals that an event of this topic is committed. */
    void wake(String topic) {
        publishedNanos.put(topic, ticker.nanos());
        wake();
    }

    /** Waits until the table exists; it is created as soon as the database is reachable. */
    void awaitTable(Duration timeout) {
        if (!isReady) {
            await(() -> isReady, ticker.nanos() + timeout.toNanos());
        }
    }

    /** Whether the tables have been found or created. */
    boolean isReady() {
        return isReady;
    }

    /** As {@link #awaitTable}, but only while the database has not refused to create it. */
    void awaitCreation(Duration timeout) {
        await(() -> isReady || isTableRefused || closed, ticker.nanos() + timeout.toNanos());
    }

    /** Delivers the pending events and stops, waiting at most this long. */
    void finish(Duration timeout) {
        long deadline = ticker.nanos() + timeout.toNanos();
        synchronized (this) {
            isLastRound = true;
            notifyAll();
        }
        join(timeout);
        await(leftBehind::isEmpty, deadline);
    }

    /** As {@link #awaitInterruptibly}, but an interrupt only ends the wait and stays set. */
    private void await(BooleanSupplier condition, long deadline) {
        try {
            awaitInterruptibly(condition, deadline);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void awaitInterruptibly(BooleanSupplier condition, long deadline)
            throws InterruptedException {
        while (!condition.getAsBoolean()) {
            long millis = Duration.ofNanos(deadline - ticker.nanos()).toMillis();
            if (millis <= 0) {
                return;
            }
            wait(millis);
        }
    }

    /**
     * Stops delivering; undelivered events stay in the table. Interrupts calls to the broker, but
     * not database access, because H2 would close its file.
     */
    @Override
    public void close() {
        closed = true;
        wake();
        deliveries.forEach(LaneDelivery::cancel);
        join(POLL_INTERVAL);
        await(leftBehind::isEmpty, ticker.nanos() + POLL_INTERVAL.toNanos());
        worker.close();
    }

    private void join(Duration timeout) {
        try {
            worker.join(timeout);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    Backlog backlog() {
        return backlog;
    }

    long delivered() {
        return delivered.get();
    }

    long failed() {
        return failed.get();
    }

    long unconfirmed() {
        return broker.unconfirmed();
    }

    /** Whether a round has begun, and has not yet told the queues of their new events. */
    boolean isDelivering() {
        return timer.isRunning();
    }

    Optional<String> stall() {
        return timer.stall("the delivery of events");
    }

    List<WorkerStatus> statuses() {
        return workers.statuses();
    }

    private void work() throws InterruptedException {
        if (isClosed()) {
            worker.close();
            return;
        }
        boolean isLast = isLastRound();
        try {
            prepare();
            boolean hasFailed = isLast ? deliverLast() : deliver();
            refreshBacklog(hasFailed);
            databaseRecovered();
        } catch (DatabaseUnavailable | OutcomeUnknown | TransactionConflict failure) {
            databaseFailed(failure);
        }
        if (isLast || isClosed()) {
            worker.close();
        } else {
            awaitWork();
        }
    }

    private synchronized boolean isLastRound() {
        return isLastRound;
    }

    private boolean isClosed() {
        return closed || database.isClosed();
    }

    private void databaseRecovered() {
        if (isDatabaseUnavailable) {
            isDatabaseUnavailable = false;
            LOG.log(Level.INFO, "the outbox has resumed delivering events");
        }
    }

    private void databaseFailed(RuntimeException failure) {
        if (!isDatabaseUnavailable && !isClosed()) {
            isDatabaseUnavailable = true;
            LOG.log(
                    Level.WARNING,
                    "the outbox cannot deliver events until the database is available",
                    failure);
        }
    }

    private void prepare() {
        if (!isReady) {
            fanOut = preparation.run(createTable());
            synchronized (this) {
                isReady = true;
                notifyAll();
            }
        }
    }

    private boolean createTable() {
        try {
            var isNew = table.create();
            isTableRefused = false;
            return isNew;
        } catch (TransactionConflict passing) {
            throw passing;
        } catch (StatementRefused | IllegalStateException refused) {
            isTableRefused = true;
            wake();
            throw refused;
        }
    }

    /** Leaves as little as it can, because after a rollback no other node takes its rows. */
    private boolean deliverLast() throws InterruptedException {
        var start = ticker.now();
        table.unsubscribed().probeAllNow();
        boolean hasFailed = deliver();
        for (int i = 0; i < LAST_ROUNDS_MAX && !closed && table.hasDue(start); i++) {
            awaitInterruptibly(() -> closed, ticker.nanos() + TURN.toNanos());
            hasFailed = deliver();
        }
        return hasFailed;
    }

    /** Delivers all events that are due; returns true if any was not delivered. */
    private boolean deliver() {
        boolean hasFailed = false;
        var probes = timer.time(() -> table.probe(room(), this::deliver));
        report(probes, probes.stream().anyMatch(Attempt::isDelivered));
        var rounds = new Rounds(table, ticker, this::deliver);
        boolean hasOthers = moveQuickly();
        while (hasOthers && rounds.hasNext() && !closed) {
            renewLeases();
            var pace = Pace.beginStep();
            var attempts = timer.time(() -> rounds.next(room(), takeWakeUp()));
            boolean isSomeDelivered = attempts.stream().anyMatch(Attempt::isDelivered);
            hasFailed |= !attempts.stream().allMatch(Attempt::isDelivered);
            report(attempts, isSomeDelivered);
            if (isOrdinaryBacklog(attempts)) {
                attempts.forEach(it -> publishedNanos.put(it.event().topic(), ticker.nanos()));
                hasOthers = moveQuickly();
            } else if (rounds.hasCaughtUp()) {
                pace.rest(attempts.size());
            }
        }
        return hasFailed;
    }

    /** Further rounds would keep the queues locked, and their workers waiting. */
    private static boolean isOrdinaryBacklog(List<Attempt> round) {
        return round.size() >= EVENTS_MAX
                && round.stream()
                        .allMatch(it ->
                                it.isDelivered()
                                        && !(it.event().hasKey() && it.event().mayHaveFollowers()));
    }

    /** Takes the short way as far as it leads; returns whether events may be left. */
    private boolean moveQuickly() {
        while (!closed) {
            publishedNanos.values().removeIf(it -> ticker.nanos() - it > POLL_INTERVAL.toNanos());
            var topics =
                    publishedNanos.keySet().stream()
                            .filter(it -> !earlierNodes.mayPublish(it))
                            .toList();
            var pace = Pace.beginStep();
            var result =
                    fanOut.flatMap(
                            it -> timer.time(() -> it.moveQuickly(topics, table.searched())));
            if (result.isEmpty() || result.get().hasOthers()) {
                return true;
            }
            if (!result.get().mayHaveMore()) {
                pace.rest(result.get().moved());
                break;
            }
        }
        return false;
    }

    /** How many further events may be in flight. */
    private int room() {
        var isFull =
                !leftBehind.isEmpty()
                        && deliveries.stream().mapToLong(LaneDelivery::bytes).sum()
                                >= 4L * OutboxTable.ROUND_BYTES_MAX;
        return isFull ? 0 : EVENTS_MAX - leftBehind.size();
    }

    /** Clears the signal; the rounds always end with a search that begins after this. */
    private synchronized boolean takeWakeUp() {
        boolean wasWoken = isWoken;
        isWoken = false;
        return wasWoken;
    }

    private void renewLeases() {
        if (!leftBehind.isEmpty() && ticker.nanos() - leasedNanos >= POLL_INTERVAL.toNanos()) {
            table.lease(List.copyOf(leftBehind));
            leasedNanos = ticker.nanos();
        }
    }

    private List<Attempt> deliver(List<StoredEvent> events) {
        earlierNodes.note(events);
        if (fanOut.isEmpty()) {
            return publish(events);
        }
        var attempts = fanOut.get().copy(events);
        for (var attempt : attempts) {
            heldUntil = attempt.heldUntil().isAfter(heldUntil) ? attempt.heldUntil() : heldUntil;
        }
        return attempts;
    }

    private List<Attempt> publish(List<StoredEvent> events) {
        var lanes =
                events.stream()
                        .collect(groupingBy(StoredEvent::lane, LinkedHashMap::new, toList()));
        var done = new CountDownLatch(lanes.size());
        var started = new ArrayList<LaneDelivery>();
        long start = ticker.nanos();
        BooleanSupplier isTurnOver = () -> ticker.nanos() - start >= TURN.toNanos();
        for (var lane : lanes.values()) {
            var delivery =
                    new LaneDelivery(
                            lane, this::deliver, leftBehind, this::recordLate, isTurnOver, done);
            started.add(delivery);
            deliveries.add(delivery);
            Thread.ofVirtual().name("doudou-outbox-delivery").start(() -> run(delivery));
        }
        try {
            done.await(ROUND_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException stopped) {
            // The delivered events must still be removed from the table.
            closed = true;
        }
        return started.stream().flatMap(delivery -> delivery.outcomes().stream()).toList();
    }

    private void run(LaneDelivery delivery) {
        try {
            if (closed) {
                delivery.cancel();
            }
            delivery.run();
        } finally {
            deliveries.remove(delivery);
        }
    }

    private void recordLate(List<Attempt> attempts) {
        var attempt = attempts.getLast();
        failed.addAndGet(attempt.isFailed() ? 1 : 0);
        try {
            table.recordLate(attempts);
            if (attempt.isFailed() && attempt.event().attempts() == 0) {
                warn(attempt.event(), attempt.failure());
            }
        } catch (RuntimeException failure) {
            LOG.log(
                    Level.WARNING,
                    "the outcome of %s could not be recorded; it will be delivered again"
                            .formatted(attempt.event()),
                    failure);
        } finally {
            leftBehind.remove(attempt.event().id());
            wake();
        }
    }

    private Attempt deliver(StoredEvent event) {
        try {
            var attempt = broker.publish(event);
            if (attempt.isDelivered()) {
                delivered.incrementAndGet();
                isOutageLogged.set(false);
            }
            return attempt;
        } catch (Throwable failure) {
            // Errors too: the event is still stored, and the next one may succeed.
            return closed ? Attempt.postponed(event) : Attempt.failed(event, failure);
        }
    }

    /** Logs each failing event once, and a broker outage once for all events. */
    private void report(List<Attempt> attempts, boolean isSomeDelivered) {
        failed.addAndGet(attempts.stream().filter(Attempt::isFailed).count());
        if (isSomeDelivered && isBrokerUnavailable) {
            isBrokerUnavailable = false;
            LOG.log(Level.INFO, "the broker accepts outbox events again");
        }
        for (var attempt : attempts) {
            if (attempt.isFailed() && attempt.event().attempts() == 0 && !isBrokerUnavailable) {
                warn(attempt.event(), attempt.failure());
                isBrokerUnavailable = !isSomeDelivered;
            }
        }
    }

    private void warn(StoredEvent event, @Nullable Throwable failure) {
        if (failure instanceof Unreachable || failure instanceof Unknown) {
            if (!isOutageLogged.getAndSet(true)) {
                LOG.log(
                        Level.WARNING,
                        event
                                + " could not be delivered and will be retried; all events stay in"
                                + " the outbox until the broker takes them",
                        failure);
            }
            return;
        }
        LOG.log(
                Level.WARNING,
                "%s could not be delivered and will be retried; to discard it, delete it from %s"
                        .formatted(event, OutboxTable.NAME),
                failure);
    }

    /** Refreshes the backlog; at most once a second while all deliveries succeed. */
    private void refreshBacklog(boolean hasFailed) {
        isCounted =
                hasFailed
                        || backlog.failing() > 0
                        || ticker.nanos() - countedNanos >= COUNT_INTERVAL.toNanos();
        if (isCounted) {
            backlog = timer.time(table::backlog);
            countedNanos = ticker.nanos();
        }
    }

    private void awaitWork() throws InterruptedException {
        long deadline = ticker.nanos() + pause().toNanos();
        synchronized (this) {
            awaitInterruptibly(() -> isWoken || isLastRound, deadline);
            isWoken = false;
        }
    }

    private Duration pause() {
        if (heldUntil.plus(COUNT_INTERVAL).isAfter(ticker.now())) {
            return OrderGuard.PAUSE_MIN;
        }
        if (!isCounted) {
            return COUNT_INTERVAL;
        }
        // A probe stays due while the database is down, or too many events are in flight.
        var soonest = ticker.now().plus(TURN);
        var probe =
                table.unsubscribed().nextProbe().map(due -> due.isBefore(soonest) ? soonest : due);
        return Stream.concat(backlog.nextAttempt().stream(), probe.stream())
                .min(Comparator.naturalOrder())
                .map(next -> Duration.between(ticker.now(), next))
                .filter(until -> until.compareTo(POLL_INTERVAL) < 0)
                .orElse(POLL_INTERVAL);
    }
}
