package io.doudou.data.outbox;

import io.doudou.api.Api;
import io.doudou.api.Experimental;
import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.PublisherAware;
import io.doudou.broker.Receiver;
import io.doudou.broker.StoredQueue;
import io.doudou.broker.Subscription;
import io.doudou.broker.Terms;
import io.doudou.call.Attribution;
import io.doudou.call.CallScope;
import io.doudou.call.Tenant;
import io.doudou.call.once.OnceScope;
import io.doudou.data.Database;
import io.doudou.data.Housekeeping;
import io.doudou.data.StatementRefused;
import io.doudou.data.TransactionConflict;
import io.doudou.figure.Figure;
import io.doudou.health.Check;
import io.doudou.health.Resource;
import io.doudou.option.Settings;
import io.doudou.release.StricterRule;
import io.doudou.task.WorkerStatus;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;
import io.doudou.wiring.local.AdvancingClock;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * A transactional outbox: a broker that stores each event in the current database transaction, and
 * delivers it only if that transaction commits. Thread-safe.
 *
 * <pre>{@code
 * var outbox = app.use(Outbox.of(database, app.broker()));
 * OrderEvents events = OrderEventsTopics.publisher(outbox);
 *
 * database.transaction(() -> {
 *     orders.insert(order);
 *     events.placed(new OrderPlaced(order.id()));
 * });
 * }</pre>
 *
 * <p>Outside a transaction, an event is stored in a transaction of its own. {@code publish} then
 * returns once the event is durable, even if the broker is down. It throws a {@link
 * io.doudou.data.DatabaseException} if the event was not stored. Delivery is at least once: if a
 * process dies after delivering an event and before recording that, the event is delivered again.
 *
 * <p>Events with the same topic and {@link Message#KEY} are delivered in order; a slow or failing
 * event delays unrelated events only briefly.
 *
 * <p>Only processes with the same kind of broker deliver an event, and it waits up to 14 days for
 * the first queue of its topic; see {@link #unqueued}.
 *
 * <p>With the brokers {@code memory} and {@code http}, which store nothing, an event stays in the
 * database until each queue has handled it, and so do its dead letters; see {@link #queues}.
 */
@Api
public final class Outbox implements Broker, Resource, StoredQueue.Keeper, PublisherAware {

    private static final Logger LOG = System.getLogger(Outbox.class.getName());

    /** How long startup and {@code publish} wait for the table if the database is slow or down. */
    private static final Duration TABLE_WAIT = Duration.ofSeconds(3);

    /** How much longer {@code publish} waits if the database is up, and lacks the table. */
    private static final Duration CREATION_WAIT = Duration.ofSeconds(30);

    /** How long delivery continues at shutdown; other processes deliver the rest. */
    private static final Duration FLUSH_WAIT = Duration.ofSeconds(5);

    /** How many problems the health check names. */
    private static final int PROBLEMS_MAX = 10;

    private final Database database;
    private final OutboxTable table;
    private final Broker broker;
    private final Dispatcher dispatcher;
    private final Workers workers;
    private final ScheduledEvents scheduled;
    private final Optional<OutboxQueues> queues;
    private final EarlierNodes earlierNodes;
    private final OrderGuard guard;
    private final TenantLanes lanes;
    private final Retention retention;
    private final Census census;
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private final Ticker ticker;

    private Outbox(Database database, Broker broker, Ticker ticker) {
        this.database = database;
        this.broker = broker;
        this.ticker = ticker;
        this.table = new OutboxTable(database, Owner.of(broker), ticker);
        this.workers = new Workers(ticker);
        var sql = new OutboxSql(database);
        this.lanes =
                new TenantLanes(
                        sql, StricterRule.CLOSED_TENANTS.binds(Housekeeping.settings(database)));
        this.earlierNodes = new EarlierNodes(sql, table, ticker);
        this.guard = new OrderGuard(sql, table.owner(), earlierNodes, ticker);
        this.retention = new Retention(ticker);
        this.dispatcher =
                new Dispatcher(database, table, broker, ticker, earlierNodes, this::prepare);
        this.scheduled = new ScheduledEvents(sql, table, dispatcher::wake, workers, ticker);
        this.census =
                new Census(
                        sql,
                        table,
                        scheduled,
                        earlierNodes,
                        retention,
                        dispatcher::wake,
                        workers,
                        ticker);
        var direct = broker.direct();
        this.queues =
                direct.isPresent()
                        ? Optional.of(
                                new OutboxQueues(
                                        sql,
                                        direct.get(),
                                        QueueName.declaredFor(broker),
                                        this::store,
                                        guard,
                                        retention,
                                        workers,
                                        ticker))
                        : Optional.empty();
    }

    /**
     * Creates an outbox in this database, shared by all processes that use it. Creates the tables
     * {@code doudou_outbox...} that are missing, and starts delivering the pending events.
     *
     * @param broker receives the events; it is not closed with the outbox
     */
    public static Outbox of(Database database, Broker broker) {
        if (PublisherAware.clockOf(broker) instanceof AdvancingClock clock) {
            var outbox = of(database, broker, clock);
            clock.add(outbox.new OfTest());
            return outbox;
        }
        return of(database, broker, Ticker.system());
    }

    static Outbox of(Database database, Broker broker, Ticker ticker) {
        if (!broker.keepsMessages() && broker.direct().isEmpty()) {
            LOG.log(
                    Level.WARNING,
                    "the outbox keeps events until the broker has them, but this broker holds"
                            + " messages in memory, and loses them with the process: choose one"
                            + " that stores messages, such as GDD_BROKER=nats or redis");
        }
        var outbox = new Outbox(database, broker, ticker);
        outbox.dispatcher.start();
        outbox.dispatcher.awaitTable(TABLE_WAIT);
        return outbox;
    }

    private Optional<FanOut> prepare(boolean isTableNew) {
        scheduled.open();
        var schema = new OutboxSchema(new OutboxSql(database));
        var hasForeignQueues =
                queues.isEmpty()
                        && schema.exists(OutboxSchema.QUEUES)
                        && schema.exists(OutboxSchema.DELIVERIES);
        if (hasForeignQueues) {
            warnOfStrandedEvents();
        }
        var fanOut = queues.flatMap(OutboxQueues::open);
        fanOut.ifPresent(_ -> lanes.noteQueues());
        if (!isTableNew && knownQueues().isEmpty()) {
            earlierNodes.assume();
        }
        census.open(hasForeignQueues);
        return fanOut;
    }

    private void warnOfStrandedEvents() {
        if (!QueueCounts.read(new OutboxSql(database)).isEmpty()) {
            LOG.log(
                    Level.WARNING,
                    "{0} has events or dead letters, which only a process with the broker memory or"
                            + " http delivers; run one until the table is empty",
                    DeliveryTable.NAME);
        }
    }

    /**
     * Stores an event, in the current transaction if there is one. Its delivery begins right after
     * the commit.
     *
     * @throws io.doudou.data.DatabaseException when it was not stored
     * @throws IllegalArgumentException when the topic is blank or too long, or the key too long
     */
    @Override
    public void publish(String topic, Message message) {
        Broker.requireTopic(topic);
        withTables(() -> store(topic, sent(message)));
    }

    /**
     * An event that is rolled back with its attempt needs a new id each time: a key may expire
     * before it.
     */
    private Message sent(Message message) {
        Housekeeping.checkTenantOfEvent(database);
        var scope = publishingScope();
        return Housekeeping.isInTransaction(database)
                ? database.unchecked(() -> OnceScope.outside(() -> message.sentIn(scope)))
                : message.sentIn(scope);
    }

    /** A program with tenants marks an event without one, so that none adopts it as an old one. */
    private CallScope publishingScope() {
        var scope = CallScope.current();
        var attribution = Attribution.of(scope);
        return attribution.tenant() == null && Housekeeping.hasTenants(database)
                ? attribution.withTenant(Tenant.ALL).in(scope)
                : scope;
    }

    /** Runs an insert, again if it came before the creation of its table. */
    private void withTables(Runnable insert) {
        dispatcher.awaitTable(TABLE_WAIT);
        var wasReady = dispatcher.isReady();
        try {
            insert.run();
        } catch (StatementRefused refused) {
            if (wasReady || refused instanceof TransactionConflict) {
                throw refused;
            }
            dispatcher.awaitCreation(CREATION_WAIT);
            if (!dispatcher.isReady()) {
                throw new StatementRefused(
                        "the event is not stored, because the outbox has not created doudou_outbox"
                                + " and its other tables yet; try again, or create them by a"
                                + " migration if the log says that the database refuses: "
                                + refused.getMessage(),
                        refused);
            }
            insert.run();
        }
    }

    private void store(String topic, Message message) {
        table.add(topic, lanes.ofPublished(topic, key(message), message), message);
        database.afterCommit(() -> dispatcher.wake(topic));
    }

    private static String key(Message message) {
        var key = message.header(Message.KEY).orElse("");
        if (key.length() > OutboxSchema.KEY_CHARS_MAX) {
            throw new IllegalArgumentException(
                    "the key of a message has up to %s characters, but this one has %s"
                            .formatted(OutboxSchema.KEY_CHARS_MAX, key.length()));
        }
        return key;
    }

    /**
     * Returns a view that stores events like this outbox, but delivers each only after this delay.
     * Until then, it holds up no other event of its key. The view needs no closing.
     *
     * <pre>{@code
     * MailTasksTopics.publisher(outbox.after(Duration.ofDays(3))).remind(new Reminder(userId));
     * }</pre>
     */
    public Broker after(Duration delay) {
        return new DelayingBroker(this, () -> ticker.now().plus(delay));
    }

    /** As {@link #after}, at a time by the clocks of the processes; at once if it has passed. */
    public Broker at(Instant time) {
        return new DelayingBroker(this, () -> time);
    }

    void schedule(String topic, Message message, Instant due) {
        Broker.requireTopic(topic);
        // A delayed task acts as the program: a timeout is not the deed of the user who set it.
        var task = sent(message).without(Attribution.ACTOR_HEADER);
        withTables(() -> scheduled.add(topic, lanes.ofScheduled(key(message), task), task, due));
    }

    /**
     * The queues for which this database keeps events and dead letters; none with a broker that
     * stores them itself.
     */
    @Override
    public List<StoredQueue> queues() {
        return List.copyOf(queues.map(OutboxQueues::list).orElse(List.of()));
    }

    /**
     * The events that no queue has yet, by topic: those for a later time ({@code outbox:later}),
     * those without a subscriber ({@code outbox:unsubscribed}), and those of other brokers (such as
     * {@code outbox:redis}). Each entry is a snapshot.
     */
    @Experimental
    @Override
    public List<StoredQueue> unqueued() {
        return List.copyOf(census.list());
    }

    Census census() {
        return census;
    }

    private Collection<OutboxQueue> knownQueues() {
        return queues.map(OutboxQueues::known).orElse(List.of());
    }

    /** For the framework, which shows publishers in the console. */
    @Override
    public void notePublisher(String topic) {
        PublisherAware.tell(broker, topic);
    }

    /** For the framework, which takes the names of topics from them. */
    @Override
    public List<Settings> nameSettings() {
        return PublisherAware.settingsOf(broker);
    }

    /** Subscribes directly to the underlying broker. */
    @Override
    public Subscription subscribe(String topic, Receiver receiver, Terms options) {
        return broker.subscribe(topic, receiver, options);
    }

    @Override
    public boolean keepsMessages() {
        return broker.keepsMessages();
    }

    /** The status of the background tasks that deliver events. */
    @Override
    public List<WorkerStatus> workers() {
        return Stream.concat(dispatcher.statuses().stream(), workers.statuses().stream()).toList();
    }

    /**
     * A health check that reports undeliverable events. The program keeps running, because the
     * events are not lost.
     */
    @Override
    public List<Check> checks() {
        return List.of(Check.ping("outbox", this::requireDelivered).optional());
    }

    private void requireDelivered() {
        var backlog = dispatcher.backlog();
        if (backlog.failing() > 0) {
            throw new IllegalStateException(
                    "%s events could not be delivered, and will be retried: %s"
                            .formatted(backlog.failing(), backlog.failure()));
        }
        var problems = new ArrayList<String>();
        dispatcher.stall().ifPresent(problems::add);
        knownQueues()
                .forEach(each ->
                        each.worker().stall().or(each.status()::failure).ifPresent(problems::add));
        census.known().forEach(each -> each.status().failure().ifPresent(problems::add));
        if (!problems.isEmpty()) {
            int more = problems.size() - PROBLEMS_MAX;
            throw new IllegalStateException(
                    String.join("; ", problems.stream().limit(PROBLEMS_MAX).toList())
                            + (more > 0 ? "; doudou events lists " + more + " more" : ""));
        }
    }

    @Override
    @SuppressWarnings("deprecation") // Earlier programs call it; metrics() returns the same.
    public List<Figure> figures() {
        return Figure.listOf(
                new OutboxMetrics(dispatcher, knownQueues(), census.known(), retention.total())
                        .at(ticker.now()));
    }

    /** Follows the clock of a test, in the order in which events pass the tables. */
    private final class OfTest implements AdvancingClock.Follower {

        @Override
        public boolean hasCaughtUp() {
            if (isClosed.get()) {
                return true;
            }
            if (!dispatcher.isReady() || !scheduled.hasCaughtUp()) {
                return false;
            }
            if (table.hasDue(ticker.now())) {
                dispatcher.wake();
                return false;
            }
            return !dispatcher.isDelivering() && queues.map(OutboxQueues::hasCaughtUp).orElse(true);
        }

        @Override
        public String toString() {
            return "a receiver of " + Outbox.this;
        }
    }

    /** Delivers pending events for at most a few seconds, then stops delivering. */
    @Override
    public void flush() {
        long start = ticker.nanos();
        scheduled.close();
        dispatcher.finish(FLUSH_WAIT);
        queues.ifPresent(all -> all.awaitIdle(FLUSH_WAIT.minusNanos(ticker.nanos() - start)));
        queues.ifPresent(OutboxQueues::close);
    }

    /** Stops delivering. Pending events stay in the table for the next start or other processes. */
    @Override
    public void close() {
        scheduled.close();
        census.close();
        dispatcher.close();
        queues.ifPresent(OutboxQueues::close);
        if (!isClosed.getAndSet(true)
                && dispatcher.isReady()
                && !table.owner().equals(Owner.NONE)) {
            // A database that is down must not hold up the stop.
            var thread = Thread.startVirtualThread(this::handOver);
            Signal.poll(() -> !thread.isAlive(), FLUSH_WAIT);
        }
    }

    private void handOver() {
        try {
            guard.release();
            knownQueues().forEach(earlierNodes::warnOfBacklog);
            earlierNodes.handOver(scheduled.groups());
        } catch (RuntimeException failure) {
            if (!database.isClosed()) {
                LOG.log(
                        Level.WARNING,
                        "the outbox could not count its events at the stop; they stay for nodes of"
                                + " 0.3.0 or later",
                        failure);
            }
        }
    }

    @Override
    public String toString() {
        return "the outbox in the " + database;
    }
}
