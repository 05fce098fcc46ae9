package io.doudou.mdns;

import io.doudou.api.Api;
import io.doudou.fault.Cancelled;
import io.doudou.figure.Metric;
import io.doudou.option.Settings;
import io.doudou.plugin.MachineName;
import io.doudou.registry.Registry;
import io.doudou.registry.Roster;
import io.doudou.registry.Service;
import io.doudou.registry.Watch;
import io.doudou.task.WorkerStatus;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/*
 * Threads and look-ups
 *
 * Callers register, query and wait. One thread receives packets and sends scheduled announcements
 * and liveness queries. All share one lock, this object, which no thread holds while it waits or
 * resolves names, so the receiving thread never waits for a caller.
 *
 * The first look-up of a service sends a query, and waits until the responses stop arriving, or for
 * the whole timeout if there are none. If the service is also watched, the first response is
 * enough, because the watch adds the others: clients watch, so their first call is sent as soon as
 * one node is known. From then on look-ups read an in-memory registry, which is kept up to date
 * until a minute after the service's last use; if it has no node, they query at most once a second.
 */
/**
 * A registry without a server: services are announced and looked up on the local network by
 * multicast DNS. It uses go-micro's records, so that programs of both frameworks find each other.
 * Thread-safe.
 *
 * <p>Sockets are opened at the first use. A registered node responds to queries at once, and
 * announces itself to other programs within a second. A deregistered node sends a goodbye; a
 * crashed one is removed within {@code GDD_MDNS_REFRESH} plus three seconds.
 */
@Api
public final class MdnsRegistry implements Registry {

    /** How long a look-up waits for further responses after the last one. */
    private static final long QUIET_NANOS = Duration.ofMillis(10).toNanos();

    /** The longest look-up, as a multiple of {@code GDD_MDNS_WAIT}. */
    private static final int BUSY_WAITS = 10;

    /**
     * How long a service without a response counts as absent; a node that starts meanwhile
     * announces itself.
     */
    private static final Duration ABSENT = Duration.ofSeconds(1);

    private final Settings settings;
    private final Ticker ticker;
    private final RandomGenerator random;
    private final Workers workers;
    private final long waitNanos;
    private final Registry view = Registry.inMemory();

    // All fields below are guarded by this, on which look-ups wait.
    private @Nullable MdnsLoop loop;
    private boolean closed;

    /**
     * Creates a registry that opens its sockets at the first use.
     *
     * @param settings the options of {@link MdnsOptions}
     * @param random adds jitter, so that machines do not all send at the same moment
     */
    public MdnsRegistry(Settings settings, Ticker ticker, RandomGenerator random) {
        this.settings = settings;
        this.ticker = ticker;
        this.random = random;
        this.workers = new Workers(ticker);
        this.waitNanos = settings.get(MdnsOptions.WAIT).toNanos();
    }

    /**
     * {@inheritDoc}
     *
     * <p>The address of a node is a base URL or {@code host:port}; a host name is resolved here.
     *
     * @throws IllegalArgumentException also when a name or an address cannot be announced
     */
    @Override
    public void register(Service service) {
        open();
        if (service.nodes().isEmpty()) {
            throw new IllegalArgumentException("service " + service.name() + " has no node");
        }
        var nodes = new ArrayList<Publication>();
        for (var node : service.nodes()) {
            var owner = "node " + node.id() + " of service " + service.name();
            nodes.add(Publication.of(service, node, NodeSocketAddress.of(node.address(), owner)));
        }
        synchronized (this) {
            var openLoop = open();
            var now = ticker.nanos();
            nodes.forEach(node -> openLoop.protocol().add(service, node, now));
            openLoop.wakeup();
        }
    }

    @Override
    public synchronized void deregister(Service service) {
        var openLoop = open();
        openLoop.send(openLoop.protocol().remove(service));
    }

    @Override
    public synchronized List<Service> lookup(String name) {
        open();
        search(name);
        return view.lookup(name);
    }

    @Override
    public synchronized List<Service> lookup(String name, Predicate<List<Service>> isEnough) {
        var known = lookup(name);
        var openLoop = open();
        if (!openLoop.protocol().isName(name)) {
            return known;
        }
        long end = openLoop.protocol().follow(name, ticker.nanos()).searchedNanos + waitNanos;
        for (long now = ticker.nanos();
                !isEnough.test(known) && now - end < 0;
                now = ticker.nanos()) {
            pause(end - now);
            requireOpen();
            known = view.lookup(name);
        }
        return known;
    }

    @Override
    public synchronized List<String> list() {
        var openLoop = open();
        var listed = openLoop.protocol().listed();
        openLoop.send(openLoop.protocol().queryList(ticker.nanos()));
        long began = ticker.nanos();
        await(openLoop, began, QUIET_NANOS, listed::receivedNanos);
        requireOpen();
        var names = new TreeSet<>(listed.names());
        names.addAll(openLoop.protocol().ownServices());
        return List.copyOf(names);
    }

    @Override
    public synchronized Watch watch(String name) {
        var openLoop = open();
        if (!openLoop.protocol().isName(name)) {
            return view.watch(name);
        }
        openLoop.protocol().follow(name, ticker.nanos()).watches++;
        search(name);
        return new FollowingWatch(view.watch(name), () -> unwatched(name));
    }

    /** {@inheritDoc} It belongs to an interface in {@code GDD_MDNS_INTERFACES}, if that is set. */
    @Override
    public Optional<String> host() {
        var names = settings.get(MdnsOptions.INTERFACES);
        return names.isBlank() ? Optional.empty() : Interfaces.find(names).address();
    }

    private synchronized void unwatched(String name) {
        if (!closed && loop != null) {
            loop.protocol().follow(name, ticker.nanos()).watches--;
        }
    }

    @Override
    public Roster roster() {
        return new MdnsRoster(Roster.of(this), this::metrics);
    }

    private synchronized List<Metric> metrics() {
        return open().protocol().metrics();
    }

    @Override
    public List<WorkerStatus> workers() {
        return workers.statuses();
    }

    @Override
    public void close() {
        MdnsLoop last;
        synchronized (this) {
            last = loop;
            if (closed) {
                return;
            }
            closed = true;
            if (last != null) {
                last.send(last.protocol().removeAll());
            }
            view.close();
            notifyAll();
        }
        if (last != null) {
            last.close();
        }
    }

    /** Sends a query and waits for responses, unless the cached result is sufficient. */
    private void search(String name) {
        var openLoop = open();
        if (!openLoop.protocol().isName(name)) {
            return;
        }
        long now = ticker.nanos();
        var service = openLoop.protocol().follow(name, now);
        var isLongAgo = now - service.searchedNanos >= ABSENT.toNanos();
        if (!service.isSearched || (isLongAgo && view.lookup(name).isEmpty())) {
            service.isSearched = true;
            openLoop.send(openLoop.protocol().query(service, now));
            service.searchedNanos = ticker.nanos();
        }
        long began = service.searchedNanos;
        // When this program offers the service itself, do not wait the whole timeout for others.
        var isLocal = openLoop.protocol().isLocal(name);
        var quietNanos = service.watches > 0 && !isLocal ? 0 : QUIET_NANOS;
        await(
                openLoop,
                began,
                quietNanos,
                () -> isLocal ? Math.max(began, service.receivedNanos) : service.receivedNanos);
    }

    /**
     * Waits until no more responses arrive, or for the whole time without any.
     *
     * @param began when the query was sent
     * @param quietNanos how long there must be no further response
     * @param lastResponse when the last response arrived; before {@code began}: none
     */
    private void await(MdnsLoop openLoop, long began, long quietNanos, LongSupplier lastResponse) {
        while (!closed) {
            long now = ticker.nanos();
            long last = lastResponse.getAsLong();
            var isAnswered = last - began >= 0;
            long end = Math.min(began + waitNanos, isAnswered ? last + quietNanos : Long.MAX_VALUE);
            if (now - end < 0) {
                pause(end - now);
            } else if (isAnswered || openLoop.hasReadAll(end) || isTooLate(began, now)) {
                return;
            } else {
                openLoop.wakeup();
                pause(QUIET_NANOS);
            }
        }
        requireOpen();
    }

    /** On a busy machine, responses that arrived in time may be unread; wait briefly for those. */
    private boolean isTooLate(long began, long now) {
        return now - began >= BUSY_WAITS * waitNanos;
    }

    private void pause(long nanos) {
        try {
            TimeUnit.NANOSECONDS.timedWait(this, nanos);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Cancelled(
                    "interrupted while waiting for responses of multicast DNS", stopped);
        }
    }

    /**
     * Opens the sockets and starts receiving, unless that was done.
     *
     * @throws io.doudou.fault.Unreachable when the sockets cannot be opened
     */
    synchronized MdnsLoop open() {
        requireOpen();
        if (loop == null) {
            var protocol = new MdnsProtocol(view, settings, MachineName.label() + ".", random);
            var interfaces = settings.get(MdnsOptions.INTERFACES);
            loop = MdnsLoop.start(this, protocol, interfaces, ticker, workers);
        }
        return loop;
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("the registry is closed");
        }
    }
}
