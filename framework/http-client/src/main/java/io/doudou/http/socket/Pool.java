package io.doudou.http.socket;

import io.doudou.fault.ServiceException;
import io.doudou.fault.Unreachable;
import io.doudou.http.loop.Waiting;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * The pool of connections to one node. Each connection has one caller at a time, or several if its
 * protocol allows that. The pool opens connections up to a limit; then callers wait in order.
 * Thread-safe; one lock guards everything, and no code outside of the pool is called while it is
 * held.
 *
 * @param <C> a connection
 */
final class Pool<C> implements AutoCloseable {

    /** How many callers may wait; more are refused at once, because they would wait in vain. */
    static final int WAITING_MAX = 10_000;

    /** Opens and closes connections. */
    interface Connector<C> {

        /**
         * Starts to open a connection and returns at once; later calls one of the two consumers.
         */
        void open(Consumer<Opened<C>> onSuccess, Consumer<ServiceException> onFailure);

        /**
         * Calls {@code callback} when the connection can serve no further request, for any reason.
         */
        void onUnusable(C connection, Runnable callback);

        /** Closes a connection. Idempotent. */
        void close(C connection);
    }

    /**
     * A connection that has been opened.
     *
     * @param capacity how many callers it serves at a time
     */
    record Opened<C>(C connection, int capacity) {}

    /** A connection and its place in the pool. Its fields are guarded by the pool. */
    static final class PooledConnection<C> {
        private final C connection;
        private final int capacity;
        private final long openedNanos;
        private int used;
        private int uses;
        private long idleSinceNanos;
        private boolean listed;
        private boolean lost;
        private boolean retired;

        /** Counts received parts of responses; confined to the connection's event loop. */
        int receivedCount;

        /**
         * @param openedNanos the beginning of its lifetime
         */
        private PooledConnection(Opened<C> opened, long openedNanos) {
            this.connection = opened.connection();
            this.capacity = opened.capacity();
            this.openedNanos = openedNanos;
        }

        C connection() {
            return connection;
        }
    }

    private final String node;
    private final int connectionsMax;
    private final Lifetime lifetime;
    private final Connector<C> connector;
    private final Ticker ticker;

    // Connections that can take another caller, the last used one at the end, so that as few as
    // possible stay in use.
    private final List<PooledConnection<C>> free = new ArrayList<>();
    private final Deque<PoolWaiter<C>> waiting = new ArrayDeque<>();
    private int connections;
    private int openedBefore;
    private boolean closed;

    // Whether all allowed connections are in use; read without the lock.
    private volatile boolean full;

    Pool(
            String node,
            int connectionsMax,
            Lifetime lifetime,
            Connector<C> connector,
            Ticker ticker) {
        this.node = node;
        this.connectionsMax = connectionsMax;
        this.lifetime = lifetime;
        this.connector = connector;
        this.ticker = ticker;
    }

    /**
     * Takes a connection, and waits until there is one.
     *
     * @param endNanos when to give up
     * @throws Unreachable when no connection could be opened or became free in time, when too many
     *     callers wait, or when the pool is closed
     * @throws InterruptedException when the thread is interrupted
     */
    PooledConnection<C> acquire(long endNanos) throws InterruptedException {
        return acquire(endNanos, Long.MAX_VALUE);
    }

    /**
     * Takes a connection, skipping those that have been idle for too long: the node may be closing
     * them, and a request that is sent meanwhile is lost. Multiplexed connections are exempt,
     * because their protocol reports which requests were not read.
     *
     * @param idleNanosMax the longest time since the connection was opened or received a response
     */
    PooledConnection<C> acquire(long endNanos, long idleNanosMax) throws InterruptedException {
        var waiter = new PoolWaiter<C>(ticker);
        boolean open;
        while (true) {
            PooledConnection<C> pooled;
            synchronized (this) {
                pooled = takeFree();
                if (pooled == null) {
                    enqueue(waiter);
                    open = reserve();
                    break;
                }
                if (!isExpired(pooled) && !isIdleTooLong(pooled, idleNanosMax)) {
                    return pooled;
                }
                pooled.retired = true;
            }
            release(pooled);
        }
        if (open) {
            openFor(waiter);
        }
        return awaited(waiter, endNanos);
    }

    private boolean isIdleTooLong(PooledConnection<C> pooled, long nanosMax) {
        return nanosMax != Long.MAX_VALUE
                && pooled.capacity == 1
                && ticker.nanos() - pooled.idleSinceNanos > nanosMax;
    }

    private void enqueue(PoolWaiter<C> waiter) {
        if (closed || waiting.size() >= WAITING_MAX) {
            throw refused();
        }
        waiting.addLast(waiter);
    }

    /** Whether a caller would have to wait now. */
    boolean isFull() {
        return full;
    }

    /** Returns a usable connection to the pool, which closes it if its lifetime is over. */
    void release(PooledConnection<C> pooled) {
        boolean isLast;
        synchronized (this) {
            pooled.used--;
            pooled.uses++;
            var isOver = closed || isExpired(pooled);
            isLast = isOver && pooled.used == 0;
            if (isOver) {
                unlist(pooled);
            } else if (!pooled.lost) {
                handOut(pooled);
            }
        }
        if (isLast) {
            lost(pooled);
            connector.close(pooled.connection);
        }
    }

    /**
     * Returns a connection whose exchange was broken off, and closes it. A multiplexed connection
     * stays in use, because only one of its streams has ended.
     */
    void drop(PooledConnection<C> pooled) {
        if (pooled.capacity > 1) {
            release(pooled);
        } else {
            lost(pooled);
            connector.close(pooled.connection);
        }
    }

    /**
     * Gives a connection to no further callers, because nothing arrives on it. It is closed when
     * its present callers have returned it.
     */
    synchronized void retire(PooledConnection<C> pooled) {
        pooled.retired = true;
        unlist(pooled);
    }

    /** Removes a connection that can serve nothing more. Idempotent. */
    void lost(PooledConnection<C> pooled) {
        PoolWaiter<C> next;
        synchronized (this) {
            next = forget(pooled);
        }
        if (next != null) {
            openFor(next);
        }
    }

    /** Closes connections unused since {@code sinceNanos} or beyond their lifetime. */
    void closeIdle(long sinceNanos) {
        var old = new ArrayList<PooledConnection<C>>();
        synchronized (this) {
            for (var pooled : free) {
                var isIdle = pooled.idleSinceNanos - sinceNanos < 0;
                if (pooled.used == 0 && (isIdle || isExpired(pooled))) {
                    old.add(pooled);
                }
            }
        }
        old.forEach(this::dropIfIdle);
    }

    /** Whether the pool is closed and all connections have been returned. */
    synchronized boolean isOver() {
        return closed && connections == 0;
    }

    /** Connections that are open or being opened. */
    synchronized int connections() {
        return connections;
    }

    /**
     * Refuses new and waiting callers, so that they try another node at once, and closes unused
     * connections. The others are closed when they are returned.
     */
    @Override
    public void close() {
        List<PooledConnection<C>> all;
        synchronized (this) {
            closed = true;
            all = List.copyOf(free);
            waiting.forEach(waiter -> waiter.fail(refused()));
            waiting.clear();
        }
        all.forEach(this::dropIfIdle);
    }

    private void dropIfIdle(PooledConnection<C> pooled) {
        synchronized (this) {
            if (pooled.used > 0 || pooled.lost) {
                return;
            }
            forget(pooled);
        }
        connector.close(pooled.connection);
    }

    /** Takes the free connection that was used last; null if there is none. */
    private @Nullable PooledConnection<C> takeFree() {
        if (free.isEmpty()) {
            return null;
        }
        var pooled = free.getLast();
        pooled.used++;
        if (pooled.used == pooled.capacity) {
            free.removeLast();
            pooled.listed = false;
            noteFull();
        }
        return pooled;
    }

    /** Whether to replace the connection as soon as it is not in use. */
    private boolean isExpired(PooledConnection<C> pooled) {
        return pooled.retired
                || (lifetime != Lifetime.ENDLESS
                        && lifetime.isOver(ticker.nanos() - pooled.openedNanos, pooled.uses));
    }

    private boolean reserve() {
        if (connections >= connectionsMax) {
            return false;
        }
        connections++;
        noteFull();
        return true;
    }

    private void noteFull() {
        full = connections >= connectionsMax && free.isEmpty();
    }

    private void openFor(PoolWaiter<C> waiter) {
        connector.open(this::opened, failure -> notOpened(waiter, failure));
    }

    private void opened(Opened<C> opened) {
        PooledConnection<C> pooled;
        boolean late;
        synchronized (this) {
            pooled =
                    new PooledConnection<>(
                            opened, ticker.nanos() - lifetime.jitterNanos(openedBefore++));
            late = closed;
            if (late) {
                forget(pooled);
            } else {
                handOut(pooled);
            }
        }
        if (late) {
            connector.close(pooled.connection);
        } else {
            connector.onUnusable(pooled.connection, () -> lost(pooled));
        }
    }

    private void notOpened(PoolWaiter<C> waiter, ServiceException failure) {
        PoolWaiter<C> next;
        synchronized (this) {
            connections--;
            noteFull();
            waiting.remove(waiter);
            next = nextToOpenFor();
        }
        waiter.fail(failure);
        if (next != null) {
            openFor(next);
        }
    }

    /** Gives a connection to the callers that have waited longest, or marks it as free. */
    private void handOut(PooledConnection<C> pooled) {
        while (pooled.used < pooled.capacity && !waiting.isEmpty()) {
            pooled.used++;
            waiting.removeFirst().fulfil(pooled);
        }
        pooled.idleSinceNanos = ticker.nanos();
        if (pooled.used < pooled.capacity && !pooled.listed) {
            pooled.listed = true;
            free.addLast(pooled);
            noteFull();
        }
    }

    /** Removes a connection; returns a waiting caller for whom another may be opened. */
    private @Nullable PoolWaiter<C> forget(PooledConnection<C> pooled) {
        if (pooled.lost) {
            return null;
        }
        pooled.lost = true;
        unlist(pooled);
        connections--;
        noteFull();
        return nextToOpenFor();
    }

    /** Removes a connection from the free ones. */
    private void unlist(PooledConnection<C> pooled) {
        free.remove(pooled);
        pooled.listed = false;
        noteFull();
    }

    private @Nullable PoolWaiter<C> nextToOpenFor() {
        return !waiting.isEmpty() && !closed && reserve() ? waiting.peekFirst() : null;
    }

    private PooledConnection<C> awaited(PoolWaiter<C> waiter, long endNanos)
            throws InterruptedException {
        try {
            if (!waiter.await(endNanos)) {
                giveUp(waiter);
                throw new Unreachable(
                        node
                                + (connections() < connectionsMax
                                        ? ": the connection was not opened in time"
                                        : ": no connection became free in time, all of "
                                                + connectionsMax
                                                + " are in use or being opened"));
            }
        } catch (InterruptedException interrupted) {
            giveUp(waiter);
            throw interrupted;
        }
        return waiter.pooled();
    }

    private void giveUp(PoolWaiter<C> waiter) {
        synchronized (this) {
            waiting.remove(waiter);
        }
        // It may have been fulfilled a moment ago.
        var pooled = waiter.pooledOrNull();
        if (pooled != null) {
            release(pooled);
        }
    }

    private Unreachable refused() {
        return new Unreachable(
                closed
                        ? node + ": the node no longer receives calls"
                        : node
                                + ": "
                                + WAITING_MAX
                                + " calls are already waiting for a connection");
    }

    /** The place of one caller in the queue. */
    private static final class PoolWaiter<C> {
        private final Ticker ticker;
        private final Waiting waiting = new Waiting();
        private volatile @Nullable PooledConnection<C> pooled;
        private volatile @Nullable ServiceException failure;

        PoolWaiter(Ticker ticker) {
            this.ticker = ticker;
        }

        void fulfil(PooledConnection<C> granted) {
            pooled = granted;
            waiting.wake();
        }

        void fail(ServiceException cause) {
            failure = cause;
            waiting.wake();
        }

        boolean await(long endNanos) throws InterruptedException {
            return waiting.until(() -> pooled != null || failure != null, endNanos, ticker);
        }

        @Nullable PooledConnection<C> pooledOrNull() {
            return pooled;
        }

        PooledConnection<C> pooled() {
            var granted = pooled;
            if (granted != null) {
                return granted;
            }
            throw failure != null ? failure : new IllegalStateException("not awaited");
        }
    }
}
