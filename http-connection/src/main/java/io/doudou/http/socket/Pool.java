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
         *
         * @param home the preferred event loop; null if any will do
         */
        void open(@Nullable Object home, Consumer<Opened<C>> good, Consumer<ServiceException> bad);

        /** Calls {@code told} when the connection can serve no further request, for any reason. */
        void whenSpent(C connection, Runnable told);

        /** Closes a connection. Idempotent. */
        void close(C connection);
    }

    /**
     * A connection that has been opened.
     *
     * @param home the event loop of the connection
     * @param capacity how many callers it serves at a time
     */
    record Opened<C>(C connection, Object home, int capacity) {}

    /** A connection and its place in the pool. Its fields are guarded by the pool. */
    static final class Seat<C> {
        private final C connection;
        private final Object home;
        private final int capacity;
        private final long openedNanos;
        private int used;
        private int uses;
        private long idleSinceNanos;
        private boolean listed;
        private boolean lost;
        private boolean retired;

        /** Counts received parts of responses; confined to the connection's event loop. */
        int heard;

        /**
         * @param openedNanos the beginning of its lifetime
         */
        private Seat(Opened<C> opened, long openedNanos) {
            this.connection = opened.connection();
            this.home = opened.home();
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
    private final List<Seat<C>> free = new ArrayList<>();
    private final Deque<Ticket<C>> waiting = new ArrayDeque<>();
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
     * @param home the preferred event loop
     * @param endNanos when to give up
     * @throws Unreachable when no connection could be opened or became free in time, when too many
     *     callers wait, or when the pool is closed
     * @throws InterruptedException when the thread is interrupted
     */
    Seat<C> take(@Nullable Object home, long endNanos) throws InterruptedException {
        return take(home, endNanos, Long.MAX_VALUE);
    }

    /**
     * Takes a connection, skipping those that have been idle for too long: the node may be closing
     * them, and a request that is sent meanwhile is lost. Multiplexed connections are exempt,
     * because their protocol reports which requests were not read.
     *
     * @param silentNanosMax the longest time since the connection was opened or received a response
     */
    Seat<C> take(@Nullable Object home, long endNanos, long silentNanosMax)
            throws InterruptedException {
        var ticket = new Ticket<C>(home, ticker);
        boolean open;
        while (true) {
            Seat<C> seat;
            synchronized (this) {
                seat = freeSeat(home);
                if (seat == null) {
                    enqueue(ticket);
                    open = reserve();
                    break;
                }
                if (!isWorn(seat) && !isSilent(seat, silentNanosMax)) {
                    return seat;
                }
                seat.retired = true;
            }
            give(seat);
        }
        if (open) {
            openFor(ticket);
        }
        return awaited(ticket, endNanos);
    }

    private boolean isSilent(Seat<C> seat, long nanosMax) {
        return nanosMax != Long.MAX_VALUE
                && seat.capacity == 1
                && ticker.nanos() - seat.idleSinceNanos > nanosMax;
    }

    private void enqueue(Ticket<C> ticket) {
        if (closed || waiting.size() >= WAITING_MAX) {
            throw refused();
        }
        waiting.addLast(ticket);
    }

    /** Whether a caller would have to wait now. */
    boolean isFull() {
        return full;
    }

    /** Returns a usable connection to the pool, which closes it if its lifetime is over. */
    void give(Seat<C> seat) {
        boolean isLast;
        synchronized (this) {
            seat.used--;
            seat.uses++;
            var isOver = closed || isWorn(seat);
            isLast = isOver && seat.used == 0;
            if (isOver) {
                unlist(seat);
            } else if (!seat.lost) {
                handOut(seat);
            }
        }
        if (isLast) {
            lost(seat);
            connector.close(seat.connection);
        }
    }

    /**
     * Returns a connection whose exchange was broken off, and closes it. A multiplexed connection
     * stays in use, because only one of its streams has ended.
     */
    void drop(Seat<C> seat) {
        if (seat.capacity > 1) {
            give(seat);
        } else {
            lost(seat);
            connector.close(seat.connection);
        }
    }

    /**
     * Gives a connection to no further callers, because nothing arrives on it. It is closed when
     * its present callers have returned it.
     */
    synchronized void retire(Seat<C> seat) {
        seat.retired = true;
        unlist(seat);
    }

    /** Removes a connection that can serve nothing more. Idempotent. */
    void lost(Seat<C> seat) {
        Ticket<C> next;
        synchronized (this) {
            next = forget(seat);
        }
        if (next != null) {
            openFor(next);
        }
    }

    /** Closes connections unused since {@code sinceNanos} or beyond their lifetime. */
    void closeIdle(long sinceNanos) {
        var old = new ArrayList<Seat<C>>();
        synchronized (this) {
            for (var seat : free) {
                var isIdle = seat.idleSinceNanos - sinceNanos < 0;
                if (seat.used == 0 && (isIdle || isWorn(seat))) {
                    old.add(seat);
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
        List<Seat<C>> all;
        synchronized (this) {
            closed = true;
            all = List.copyOf(free);
            waiting.forEach(ticket -> ticket.fail(refused()));
            waiting.clear();
        }
        all.forEach(this::dropIfIdle);
    }

    private void dropIfIdle(Seat<C> seat) {
        synchronized (this) {
            if (seat.used > 0 || seat.lost) {
                return;
            }
            forget(seat);
        }
        connector.close(seat.connection);
    }

    /** A free connection of this event loop; of another only when no more may be opened. */
    private @Nullable Seat<C> freeSeat(@Nullable Object home) {
        for (int i = free.size() - 1; i >= 0; i--) {
            if (home == null || free.get(i).home == home) {
                return occupied(i);
            }
        }
        return free.isEmpty() || connections < connectionsMax ? null : occupied(free.size() - 1);
    }

    private Seat<C> occupied(int index) {
        var seat = free.get(index);
        seat.used++;
        if (seat.used == seat.capacity) {
            free.remove(index);
            seat.listed = false;
            noteFull();
        }
        return seat;
    }

    /** Whether to replace the connection as soon as it is not in use. */
    private boolean isWorn(Seat<C> seat) {
        return seat.retired
                || (lifetime != Lifetime.ENDLESS
                        && lifetime.isOver(ticker.nanos() - seat.openedNanos, seat.uses));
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

    private void openFor(Ticket<C> ticket) {
        connector.open(ticket.home, this::opened, failure -> notOpened(ticket, failure));
    }

    private void opened(Opened<C> opened) {
        Seat<C> seat;
        boolean late;
        synchronized (this) {
            seat = new Seat<>(opened, ticker.nanos() - lifetime.lessNanos(openedBefore++));
            late = closed;
            if (late) {
                forget(seat);
            } else {
                handOut(seat);
            }
        }
        if (late) {
            connector.close(seat.connection);
        } else {
            connector.whenSpent(seat.connection, () -> lost(seat));
        }
    }

    private void notOpened(Ticket<C> ticket, ServiceException failure) {
        Ticket<C> next;
        synchronized (this) {
            connections--;
            noteFull();
            waiting.remove(ticket);
            next = nextToOpenFor();
        }
        ticket.fail(failure);
        if (next != null) {
            openFor(next);
        }
    }

    /** Gives a connection to the callers that have waited longest, or marks it as free. */
    private void handOut(Seat<C> seat) {
        while (seat.used < seat.capacity && !waiting.isEmpty()) {
            seat.used++;
            waiting.removeFirst().fulfil(seat);
        }
        seat.idleSinceNanos = ticker.nanos();
        if (seat.used < seat.capacity && !seat.listed) {
            seat.listed = true;
            free.addLast(seat);
            noteFull();
        }
    }

    /** Removes a connection; returns a waiting caller for whom another may be opened. */
    private @Nullable Ticket<C> forget(Seat<C> seat) {
        if (seat.lost) {
            return null;
        }
        seat.lost = true;
        unlist(seat);
        connections--;
        noteFull();
        return nextToOpenFor();
    }

    /** Removes a connection from the free ones. */
    private void unlist(Seat<C> seat) {
        free.remove(seat);
        seat.listed = false;
        noteFull();
    }

    private @Nullable Ticket<C> nextToOpenFor() {
        return !waiting.isEmpty() && !closed && reserve() ? waiting.peekFirst() : null;
    }

    private Seat<C> awaited(Ticket<C> ticket, long endNanos) throws InterruptedException {
        try {
            if (!ticket.await(endNanos)) {
                giveUp(ticket);
                throw new Unreachable(
                        node
                                + ": no connection became free in time, all of "
                                + connectionsMax
                                + " are in use or being opened");
            }
        } catch (InterruptedException interrupted) {
            giveUp(ticket);
            throw interrupted;
        }
        return ticket.seat();
    }

    private void giveUp(Ticket<C> ticket) {
        synchronized (this) {
            waiting.remove(ticket);
        }
        // It may have been fulfilled a moment ago.
        var seat = ticket.seatOrNull();
        if (seat != null) {
            give(seat);
        }
    }

    private Unreachable refused() {
        return new Unreachable(
                closed
                        ? node + ": no calls are sent there any more"
                        : node + ": " + WAITING_MAX + " calls wait for a connection already");
    }

    /** The place of one caller in the queue. */
    private static final class Ticket<C> {
        private final @Nullable Object home;
        private final Ticker ticker;
        private final Waiting waiting = new Waiting();
        private volatile @Nullable Seat<C> seat;
        private volatile @Nullable ServiceException failure;

        Ticket(@Nullable Object home, Ticker ticker) {
            this.home = home;
            this.ticker = ticker;
        }

        void fulfil(Seat<C> granted) {
            seat = granted;
            waiting.wake();
        }

        void fail(ServiceException cause) {
            failure = cause;
            waiting.wake();
        }

        boolean await(long endNanos) throws InterruptedException {
            return waiting.until(() -> seat != null || failure != null, endNanos, ticker);
        }

        @Nullable Seat<C> seatOrNull() {
            return seat;
        }

        Seat<C> seat() {
            var granted = seat;
            if (granted != null) {
                return granted;
            }
            throw failure != null ? failure : new IllegalStateException("not awaited");
        }
    }
}
