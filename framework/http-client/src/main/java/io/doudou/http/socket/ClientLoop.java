package io.doudou.http.socket;

import io.doudou.time.Ticker;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.EventLoop;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * An event loop and its client connections. Confined to that loop, except for {@link #run} and
 * {@link #watch}.
 *
 * <p>Nearly every call ends long before its timeout, so calls have no timers of their own. Instead,
 * while any call runs, the loop checks all timeouts a hundred times a second. A call may therefore
 * exceed its timeout by one such interval.
 */
final class ClientLoop {

    /** The time between two checks of the time limits. */
    static final Duration CHECK_INTERVAL = Duration.ofMillis(10);

    private static final Logger LOG = System.getLogger(ClientLoop.class.getName());

    private final EventLoop loop;
    private final Function<InetSocketAddress, Channel> connections;
    private final Ticker ticker;
    private final RequestEncoder encoder = new RequestEncoder();
    private final Queue<Exchange> running = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isCheckScheduled = new AtomicBoolean();

    /**
     * @param connections creates a channel to a server, for this loop
     */
    ClientLoop(EventLoop loop, Function<InetSocketAddress, Channel> connections, Ticker ticker) {
        this.loop = loop;
        this.connections = connections;
        this.ticker = ticker;
    }

    EventLoop eventLoop() {
        return loop;
    }

    ChannelFactory<? extends Channel> connections(InetSocketAddress server) {
        return () -> connections.apply(server);
    }

    RequestEncoder encoder() {
        return encoder;
    }

    /**
     * Runs {@code task} on the loop, soon.
     *
     * @return false when the loop has ended with its application, and so have its connections
     */
    boolean run(Runnable task) {
        try {
            loop.execute(task);
            return true;
        } catch (RejectedExecutionException ended) {
            return false;
        }
    }

    /** Watches the time limit of an exchange until it is over. */
    void watch(Exchange exchange) {
        running.add(exchange);
        scheduleCheck();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // A closed loop has no exchanges.
    private void scheduleCheck() {
        if (!isCheckScheduled.get() && isCheckScheduled.compareAndSet(false, true)) {
            try {
                loop.schedule(this::check, CHECK_INTERVAL.toNanos(), TimeUnit.NANOSECONDS);
            } catch (RejectedExecutionException ended) {
                // The loop has closed its connections, which has ended their exchanges.
                running.clear();
            }
        }
    }

    private void check() {
        isCheckScheduled.set(false);
        var now = ticker.nanos();
        running.removeIf(exchange -> isOver(exchange, now));
        if (!running.isEmpty()) {
            scheduleCheck();
        }
    }

    /** A bug ends the affected exchange, but not the checks of the others. */
    private static boolean isOver(Exchange exchange, long nowNanos) {
        try {
            return exchange.isOver(nowNanos);
        } catch (RuntimeException defect) {
            LOG.log(Level.ERROR, "watching a call failed unexpectedly", defect);
            exchange.broken(defect);
            return true;
        }
    }
}
