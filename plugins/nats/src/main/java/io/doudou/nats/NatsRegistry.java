package io.doudou.nats;

import io.doudou.api.Api;
import io.doudou.fault.Cancelled;
import io.doudou.fault.Unreachable;
import io.doudou.option.Settings;
import io.doudou.plugin.PluginOptions;
import io.doudou.registry.MicroForm;
import io.doudou.registry.MicroJson;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.registry.SnapshotWatch;
import io.doudou.registry.Watch;
import io.doudou.task.Worker;
import io.doudou.task.WorkerStatus;
import io.doudou.time.Ticker;
import io.nats.client.Connection;
import io.nats.client.Message;
import io.nats.client.impl.Headers;
import io.nats.client.impl.NatsMessage;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/*
 * How nodes are found
 *
 * There is no central list. A look-up publishes a query on a subject to which all nodes are
 * subscribed, and the nodes of the service respond. Nodes that start or stop publish that on
 * another subject. The first look-up of a service waits until no more responses follow, or for the
 * whole timeout when there are none. From then on a background task repeats the query, and look-ups
 * use its last result, until the service was not looked up for a minute.
 *
 * Announcements and responses carry their sender's inbox as the reply-to subject. A program that
 * crashes loses its connection, and with it the subscription to that inbox. So when a node does not
 * respond, an empty message is sent there, and the servers report whether there is still a
 * subscriber. This tells a slow program from a crashed one.
 *
 * One lock, this object, guards everything. It is never held while waiting for a connection.
 */
/**
 * A registry that finds nodes by queries over NATS. It uses the messages of go-micro, so that
 * programs of both frameworks find each other. Thread-safe.
 *
 * <p>A deregistered node disappears at once, and one that crashes after {@code
 * GDD_NATS_REGISTRY_REFRESH} and two seconds. While the servers cannot be reached the last known
 * nodes are used; own nodes are announced again afterwards.
 */
@Api
public final class NatsRegistry implements Registry {

    private static final Logger LOG = System.getLogger(NatsRegistry.class.getName());

    /** The subject of queries. */
    static final String QUERY = "micro.nats.query";

    /** The subject on which nodes announce that they start or stop. */
    static final String WATCH = "micro.nats.watch";

    /** The same subjects in go-micro 1. */
    private static final String QUERY_OLD = "micro.registry.nats.query";

    private static final String WATCH_OLD = "micro.registry.nats.watch";

    /** A header of messages on the old subjects: the same message was sent on the new one. */
    private static final String DUPLICATE = MessageEncoding.DOUDOU_PREFIX + "Twice";

    /** A look-up ends when no further response arrives for this time. */
    private static final Duration QUIET_PERIOD = Duration.ofMillis(20);

    /** How long the result "no nodes" is kept. Nodes that start meanwhile announce themselves. */
    private static final Duration EMPTY_RESULT_TTL = Duration.ofSeconds(1);

    /** How long nodes may be silent after the connection was restored. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    /** An unwatched service that was not looked up for this time is no longer followed. */
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);

    private static final Duration TICK_INTERVAL = Duration.ofMillis(500);

    /** The status with which the servers respond to a message without subscribers. */
    private static final int NO_RESPONDERS = 503;

    private static final byte[] EMPTY_BODY = {};

    private final ServerConnection link;
    private final Duration responseWait;
    private final Duration refresh;
    private final Ticker ticker;
    private final Worker worker;
    private final Runnable onConnected = this::connected;

    /** The subjects for responses about one service, and about all services. */
    private final String responseInbox;

    private final String listInbox;

    /** The prefix of the subjects on which the servers report an inbox without a subscriber. */
    private final String probeInboxPrefix;

    // Guarded by "this", on which look-ups wait.
    private final Map<Key, Service> own = new LinkedHashMap<>();
    private final Map<String, ServiceNodes> followed = new LinkedHashMap<>();

    /** The service names that each running {@link #list} has received, by its thread. */
    private final Map<Thread, Set<String>> listings = new HashMap<>();

    private long graceEndNanos;
    private boolean closed;

    /** One node of one service. */
    private record Key(String service, String node) {}

    /**
     * Creates the registry, which connects in the background.
     *
     * @param settings the options of {@link NatsOptions}
     */
    public NatsRegistry(Settings settings, Ticker ticker) {
        this.link =
                ServerConnection.open(settings, PluginOptions.REGISTRY_ADDRESS, "registry", ticker);
        this.responseWait = settings.get(NatsOptions.REGISTRY_WAIT);
        this.refresh = settings.get(NatsOptions.REGISTRY_REFRESH);
        this.ticker = ticker;
        this.responseInbox = link.inbox();
        this.listInbox = link.inbox();
        this.probeInboxPrefix = link.inbox() + ".";
        this.worker = link.workers().create("nats-registry", this::run);
        link.listen(
                SubjectSubscription.Interest.all(
                        QUERY,
                        QUERY_OLD,
                        WATCH,
                        WATCH_OLD,
                        responseInbox,
                        listInbox,
                        probeInboxPrefix + "*"),
                this::onMessage);
        link.whenConnected(onConnected);
        worker.start();
    }

    /** After a new connection: announces own nodes, and queries followed services again. */
    private synchronized void connected() {
        if (link.generation() > 1) {
            graceEndNanos = ticker.nanos() + GRACE.toNanos();
        }
        own.values().forEach(each -> announce(ServiceJson.CREATE, each));
        followed.values().forEach(each -> each.nextNanos = ticker.nanos());
    }

    /** Sends nothing without a connection: all own nodes are announced on the next one. */
    private void announce(String action, Service service) {
        var json = ServiceJson.write(action, service);
        link.ifConnected(connection -> {
            publish(connection, WATCH, responseInbox, json);
            link.rights().publishes(WATCH_OLD);
            connection.publish(duplicate(WATCH_OLD).data(json).build());
        });
    }

    private void sendQuery(Connection connection, String inbox, byte[] query) {
        publish(connection, QUERY, inbox, query);
        link.rights().publishes(QUERY_OLD);
        connection.publish(duplicate(QUERY_OLD).replyTo(inbox).data(query).build());
    }

    private void publish(Connection connection, String subject, String replyTo, byte[] body) {
        link.rights().publishes(subject);
        connection.publish(subject, replyTo, body);
    }

    private static NatsMessage.Builder duplicate(String subject) {
        return NatsMessage.builder().subject(subject).headers(new Headers().put(DUPLICATE, "true"));
    }

    @Override
    public synchronized void register(Service service) {
        requireOpen();
        if (service.nodes().isEmpty()) {
            throw new IllegalArgumentException("service " + service.name() + " has no node");
        }
        for (var node : service.nodes()) {
            var announced = MicroForm.of(service, node, "nats");
            own.put(new Key(service.name(), node.id()), announced);
            announce(ServiceJson.CREATE, announced);
        }
        notifyWatches(service.name());
    }

    @Override
    public synchronized void deregister(Service service) {
        requireOpen();
        for (var node : service.nodes()) {
            var announced = own.remove(new Key(service.name(), node.id()));
            if (announced != null) {
                announce(ServiceJson.DELETE, announced);
            }
        }
        notifyWatches(service.name());
    }

    /**
     * {@inheritDoc}
     *
     * @throws Unreachable when the servers cannot be reached and no node of the service is known
     */
    @Override
    public List<Service> lookup(String name) {
        requireOpen();
        if (isQueryDue(name)) {
            try {
                search(name);
            } catch (Unreachable unreachable) {
                if (known(name).isEmpty()) {
                    throw unreachable;
                }
            }
        }
        return known(name);
    }

    private synchronized List<Service> known(String name) {
        return snapshot(follow(name));
    }

    private synchronized boolean isQueryDue(String name) {
        var known = follow(name);
        var isStale = ticker.nanos() - known.queriedNanos >= EMPTY_RESULT_TTL.toNanos();
        return !known.isQueried || (known.isEmpty() && isStale);
    }

    private void search(String name) {
        var connection = link.connection();
        synchronized (this) {
            requireOpen();
            var known = follow(name);
            sendQuery(connection, known);
            var hasOwnNode = own.keySet().stream().anyMatch(each -> each.service().equals(name));
            await(
                    known.queriedNanos,
                    () ->
                            hasOwnNode
                                    ? Math.max(known.queriedNanos, known.respondedNanos)
                                    : known.respondedNanos);
            if (known.isEmpty() && !hasOwnNode && !link.isConnected()) {
                throw new Unreachable(
                        "the connection to NATS broke while nodes of " + name + " were looked up");
            }
        }
    }

    private void sendQuery(Connection connection, ServiceNodes known) {
        known.querySent(ticker.nanos());
        sendQuery(connection, responseInbox, ServiceJson.query(known.name));
    }

    /**
     * Waits until no more responses follow, or for the whole time limit when there are none.
     *
     * @param lastResponseNanos the time of the last response
     */
    private void await(long began, LongSupplier lastResponseNanos) {
        while (!closed) {
            var last = lastResponseNanos.getAsLong();
            var deadline = began + responseWait.toNanos();
            var hasResponse = last - began >= 0;
            var end = hasResponse ? Math.min(deadline, last + QUIET_PERIOD.toNanos()) : deadline;
            var left = end - ticker.nanos();
            if (left <= 0) {
                return;
            }
            pause(left);
        }
        requireOpen();
    }

    @SuppressWarnings("WaitNotInLoop") // The caller loops.
    private void pause(long nanos) {
        try {
            TimeUnit.NANOSECONDS.timedWait(this, nanos);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Cancelled("interrupted while waiting for responses over NATS", stopped);
        }
    }

    @Override
    public List<String> list() {
        requireOpen();
        var connection = link.connection();
        synchronized (this) {
            requireOpen();
            var listed = new TreeSet<String>();
            listings.put(Thread.currentThread(), listed);
            try {
                sendQuery(connection, listInbox, ServiceJson.query());
                await(ticker.nanos(), () -> Long.MIN_VALUE / 2 + ticker.nanos());
            } finally {
                listings.remove(Thread.currentThread());
            }
            own.keySet().forEach(each -> listed.add(each.service()));
            return List.copyOf(listed);
        }
    }

    @Override
    public synchronized Watch watch(String name) {
        requireOpen();
        var known = follow(name);
        var isNew = !known.isQueried;
        var watch = new SnapshotWatch(ended -> unwatched(name, ended));
        known.watches.add(watch);
        if (!isNew || !link.isConnected()) {
            watch.offer(snapshot(known));
        } else {
            Thread.ofVirtual().start(() -> begin(name, watch));
        }
        return watch;
    }

    /** Looks the service up for the first snapshot of a watch. */
    private void begin(String name, SnapshotWatch watch) {
        try {
            watch.offer(lookup(name));
        } catch (RuntimeException failure) {
            LOG.log(
                    Level.DEBUG,
                    "a watch of " + name + " begins with the known nodes, because a look-up failed",
                    failure);
            synchronized (this) {
                watch.offer(snapshot(follow(name)));
            }
        }
    }

    @Override
    public Optional<String> host() {
        return link.localAddress();
    }

    private synchronized void unwatched(String name, SnapshotWatch watch) {
        var known = followed.get(name);
        if (known != null) {
            known.watches.remove(watch);
        }
    }

    private ServiceNodes follow(String name) {
        var now = ticker.nanos();
        var known = followed.computeIfAbsent(name, fresh -> new ServiceNodes(fresh, now));
        known.usedNanos = now;
        return known;
    }

    private List<Service> snapshot(ServiceNodes known) {
        var ownNodes =
                own.entrySet().stream()
                        .filter(each -> each.getKey().service().equals(known.name))
                        .map(each -> MicroForm.restored(each.getValue()))
                        .toList();
        return known.snapshot(ownNodes);
    }

    private void notifyWatches(String name) {
        var known = followed.get(name);
        if (known != null) {
            var snapshot = snapshot(known);
            known.watches.forEach(watch -> watch.offer(snapshot));
        }
        notifyAll();
    }

    /** Receives all messages, on the library's thread. */
    private synchronized void onMessage(Message message) {
        var subject = message.getSubject();
        if (closed || !MessageEncoding.controlHeader(message, DUPLICATE).isEmpty()) {
            return;
        }
        if (subject.startsWith(probeInboxPrefix) && isWithoutSubscriber(message)) {
            removeCrashed(lastToken(subject));
            return;
        }
        if (message.isStatusMessage() || message.getData().length == 0) {
            return;
        }
        if (subject.equals(QUERY) || subject.equals(QUERY_OLD)) {
            ServiceJson.readMessage(message.getData()).ifPresent(query -> respond(message, query));
        } else if (subject.equals(WATCH) || subject.equals(WATCH_OLD)) {
            ServiceJson.readMessage(message.getData())
                    .ifPresent(change -> changed(change, senderInbox(message)));
        } else if (subject.equals(listInbox)) {
            MicroJson.read(message.getData())
                    .ifPresent(
                            service -> listings.values().forEach(each -> each.add(service.name())));
        } else {
            MicroJson.read(message.getData())
                    .ifPresent(service -> addNodes(service, senderInbox(message)));
        }
    }

    private static boolean isWithoutSubscriber(Message message) {
        return message.isStatusMessage() && message.getStatus().getCode() == NO_RESPONDERS;
    }

    /** The inbox of the program that sent a message. */
    private static String senderInbox(Message message) {
        var to = message.getReplyTo();
        return to == null || lastToken(to).isEmpty() ? "" : to;
    }

    private static String lastToken(String subject) {
        return subject.substring(subject.lastIndexOf('.') + 1);
    }

    private void removeCrashed(String inbox) {
        for (var known : followed.values()) {
            if (known.removeUnsubscribed(each -> lastToken(each).equals(inbox))) {
                notifyWatches(known.name);
            }
        }
    }

    private void respond(Message message, ServiceJson.RegistryMessage query) {
        var to = message.getReplyTo();
        if (to == null || to.equals(responseInbox) || to.equals(listInbox)) {
            return;
        }
        for (var service : own.values()) {
            if (query.action().equals(ServiceJson.LIST)
                    || (query.action().equals(ServiceJson.GET)
                            && query.service().name().equals(service.name()))) {
                link.ifConnected(connection ->
                        publish(connection, to, responseInbox, MicroJson.write(service)));
            }
        }
    }

    private void changed(ServiceJson.RegistryMessage change, String inbox) {
        if (change.action().equals(ServiceJson.DELETE)) {
            var known = followed.get(change.service().name());
            if (known != null) {
                known.remove(change.service());
                notifyWatches(known.name);
            }
        } else {
            addNodes(change.service(), inbox);
        }
    }

    private void addNodes(Service service, String inbox) {
        var known = followed.get(service.name());
        if (known != null) {
            known.update(service.withNodes(others(service)), inbox, ticker.nanos());
            notifyWatches(known.name);
        }
    }

    /** The nodes of a service that are not registered in this process. */
    private List<Node> others(Service service) {
        return service.nodes().stream()
                .filter(node -> !own.containsKey(new Key(service.name(), node.id())))
                .toList();
    }

    private void run() throws InterruptedException {
        ticker.sleep(TICK_INTERVAL);
        synchronized (this) {
            if (!closed) {
                link.ifConnected(this::tick);
            }
        }
    }

    private void tick(Connection connection) {
        if (link.rights().isDenied(WATCH) || link.rights().isDenied(WATCH_OLD)) {
            own.values().forEach(each -> announce(ServiceJson.CREATE, each));
        }
        var now = ticker.nanos();
        followed.values()
                .removeIf(each ->
                        each.watches.isEmpty() && now - each.usedNanos >= IDLE_TIMEOUT.toNanos());
        for (var known : followed.values()) {
            if (now - known.nextNanos >= 0) {
                refresh(connection, known, now);
            }
        }
    }

    /** Removes nodes that did not respond to the last query, and sends the next one. */
    private void refresh(Connection connection, ServiceNodes known, long now) {
        if (known.isQueried) {
            known.countMisses(now, refresh, now - graceEndNanos >= 0);
            notifyWatches(known.name);
        }
        if (now - known.nextNanos >= 0) {
            sendQuery(connection, known);
            known.silentInboxes()
                    .forEach(inbox ->
                            publish(
                                    connection,
                                    inbox,
                                    probeInboxPrefix + lastToken(inbox),
                                    EMPTY_BODY));
        }
    }

    @Override
    public List<WorkerStatus> workers() {
        return link.statuses();
    }

    @Override
    public void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            own.values().forEach(each -> announce(ServiceJson.DELETE, each));
            followed.values().forEach(each -> each.watches.forEach(SnapshotWatch::end));
            followed.clear();
            own.clear();
            notifyAll();
        }
        link.forget(onConnected);
        worker.close();
        link.close();
    }

    private synchronized void requireOpen() {
        if (closed) {
            throw new IllegalStateException("the registry is closed");
        }
    }
}
