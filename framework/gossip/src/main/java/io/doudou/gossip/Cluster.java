package io.doudou.gossip;

import io.doudou.api.Api;
import io.doudou.gossip.wire.Bytes;
import io.doudou.gossip.wire.KeyRing;
import io.doudou.option.Settings;
import io.doudou.task.Worker;
import io.doudou.task.WorkerStatus;
import io.doudou.task.Workers;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * A member of a gossip cluster: this process, connected to the others. Thread-safe.
 *
 * <pre>{@code
 * try (var cluster = Cluster.with(settings).meta(meta).start()) {
 *     cluster.watch(event -> log(event.member().name()));
 *     cluster.members();
 * }
 * }</pre>
 *
 * <p>{@link #members} never blocks; most other methods wait briefly for the member's event loop.
 * Closing leaves the cluster and gives the others time to learn it. Closing twice does no harm;
 * after that, methods that need the event loop throw {@link IllegalStateException}.
 */
@Api
public final class Cluster implements AutoCloseable {

    /** Time for the last leave messages to arrive. */
    private static final Duration LINGER = Duration.ofMillis(500);

    /** Pings have their own timeout; this only limits the wait in case of a bug. */
    private static final Duration PING_TIMEOUT = Duration.ofSeconds(30);

    /** How long closing waits for the event loop, which normally takes milliseconds. */
    private static final Duration END_TIMEOUT = Duration.ofSeconds(5);

    private final ClusterConfig config;
    private final ClusterLoop loop;
    private final MemberDriver driver;
    private final Workers workers;
    private final Worker worker;
    private boolean hasLeft;

    Cluster(
            ClusterConfig config,
            ClusterLoop loop,
            MemberDriver driver,
            Workers workers,
            Worker worker) {
        this.config = config;
        this.loop = loop;
        this.driver = driver;
        this.workers = workers;
        this.worker = worker;
    }

    /** Returns a builder that uses the options of {@link GossipOptions}. */
    public static ClusterBuilder with(Settings settings) {
        return new ClusterBuilder(settings);
    }

    /** This node, as others see it. */
    public Member self() {
        return call(() -> driver.membership().self());
    }

    /** The advertised host, as configured or detected. */
    public String host() {
        return config.host();
    }

    /**
     * A snapshot of all known members, including this node and those that are dead or have left.
     */
    public List<Member> members() {
        return driver.changes().members();
    }

    /**
     * Calls a listener for all present members, and then for their changes, in order, on a thread
     * of its own; a listener that falls far behind skips some.
     *
     * @return the watch; close it to unsubscribe
     */
    public Watch watch(Consumer<? super MemberEvent> listener) {
        return call(() -> driver.watch(listener));
    }

    /**
     * Joins through these additional seeds, and keeps trying until one responds.
     *
     * @param seeds a list as in {@link GossipOptions#SEED}
     * @throws IllegalArgumentException when the list is invalid
     */
    public void join(String seeds) {
        var parsed = Seeds.of(seeds);
        act(() -> driver.join(parsed));
    }

    /**
     * Waits until a join succeeded or all seeds have failed once; returns whether one succeeded.
     */
    boolean awaitTried(Duration timeout) {
        return await(driver.seedJoiner().tried(), timeout).orElse(false);
    }

    /**
     * The reason why this member is alone although a seed accepts its connections. Never blocks.
     */
    public Optional<String> rejection() {
        return driver.seedJoiner()
                .rejection()
                .filter(_ -> !config.seeds().isEmpty() && !hasOthers());
    }

    private boolean hasOthers() {
        return !driver.changes().others().isEmpty();
    }

    /** Waits until a join succeeded; returns false on timeout. */
    public boolean awaitJoined(Duration timeout) {
        return await(driver.seedJoiner().joined(), timeout).orElse(false);
    }

    /**
     * Changes the metadata of this node, and sends them to all members. After {@link #leave} they
     * are not sent until {@link #rejoin}.
     *
     * @throws IllegalArgumentException over {@link Identity#META_BYTES_MAX}
     */
    public void updateMeta(Bytes meta) {
        run(membership -> membership.updateMeta(driver.nanos(), meta));
    }

    /**
     * Sends a message to the applications of all members by gossip: most receive it once, some
     * twice or never.
     *
     * @throws IllegalArgumentException if it does not fit into a datagram
     */
    public void broadcast(Bytes payload) {
        run(membership -> membership.broadcast(driver.nanos(), payload));
    }

    /** Sends a message to one member's application over UDP (TCP if too long); it may get lost. */
    public void tell(String member, Bytes payload) {
        run(membership -> membership.tell(driver.nanos(), member, payload));
    }

    /** Sends a message to the application of one member over TCP. */
    public void tellReliably(String member, Bytes payload) {
        run(membership -> membership.tellReliably(driver.nanos(), member, payload));
    }

    /** Pings a member; returns the round-trip time, or empty on timeout or for an unknown name. */
    public Optional<Duration> ping(String member) {
        var result = call(() -> driver.ping(member));
        return await(result, PING_TIMEOUT).filter(nanos -> nanos >= 0).map(Duration::ofNanos);
    }

    /** The encryption keys, which may be changed at any time; none in an unencrypted cluster. */
    public KeyRing keys() {
        return config.envelope().keyRing();
    }

    /** The metrics of this member. */
    public ClusterStats stats() {
        return call(driver::stats);
    }

    /** The status of the threads for gossip and listeners; empty once this is closed. */
    public List<WorkerStatus> workers() {
        return workers.statuses();
    }

    /**
     * Leaves the cluster. If there are other members, waits until they very probably know it (at
     * most {@code GDD_MEM_LEAVE_TIMEOUT}), and then half a second more. This member responds until
     * it is closed. A second call does nothing.
     */
    public synchronized void leave() {
        requireOtherThread();
        if (hasLeft) {
            return;
        }
        hasLeft = true;
        var others = hasOthers();
        act(driver::leave);
        if (others) {
            await(driver.leaveSpread(), config.leaveTimeout());
            await(new CompletableFuture<>(), LINGER); // Never completes, so this is a sleep.
        }
    }

    /** Rejoins after {@link #leave}; otherwise it does nothing. */
    public synchronized void rejoin() {
        if (hasLeft) {
            act(driver::rejoin);
            hasLeft = false;
        }
    }

    /**
     * Leaves the cluster and stops, also on an interrupted thread. In a method of a {@link
     * ClusterApplication} it returns at once, and the rest happens in the background.
     */
    @Override
    public void close() {
        if (worker.isCurrent()) {
            // Leaving waits for the event loop, which is this thread.
            Thread.startVirtualThread(this::close);
            return;
        }
        var wasInterrupted = Thread.interrupted();
        try {
            leave();
        } catch (IllegalStateException closedOrInterrupted) {
            // There is nothing more to wait for.
        } finally {
            end();
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Stops at once without telling the others, like a killed process. */
    public void abandon() {
        end();
    }

    /**
     * Lets the event loop close its own worker, so that it finishes its current iteration. Closing
     * the worker from another thread interrupts it, and is only the fallback.
     */
    private void end() {
        try {
            loop.execute(worker::close);
            if (!worker.join(END_TIMEOUT)) {
                worker.close();
                worker.join();
            }
        } catch (RejectedExecutionException endedAlready) {
            // Closing twice is harmless.
        } catch (InterruptedException e) {
            worker.close();
            Thread.currentThread().interrupt();
        }
    }

    private void run(Consumer<Membership> action) {
        act(() -> action.accept(driver.membership()));
    }

    private void act(Runnable action) {
        call(Executors.callable(action));
    }

    /** Runs a task on the event loop, and waits for it. */
    private <T> T call(Callable<T> task) {
        requireOtherThread();
        var future = new FutureTask<>(task);
        try {
            loop.execute(future);
        } catch (RejectedExecutionException closed) {
            throw new IllegalStateException("member " + driver.name() + " is closed", closed);
        }
        try {
            return future.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException problem) {
                throw problem;
            }
            throw new IllegalStateException(e.getCause());
        }
    }

    private void requireOtherThread() {
        if (worker.isCurrent()) {
            throw new IllegalStateException(
                    "a ClusterApplication must not call the cluster from within its methods, which"
                            + " run on the cluster's own thread: use another one");
        }
    }

    private static <T> Optional<T> await(Future<T> future, Duration timeout) {
        try {
            return Optional.of(future.get(timeout.toNanos(), TimeUnit.NANOSECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (TimeoutException late) {
            return Optional.empty();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        }
    }
}
