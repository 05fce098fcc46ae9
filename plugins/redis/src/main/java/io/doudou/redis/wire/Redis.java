package io.doudou.redis.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.fault.Cancelled;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.plugin.Trust;
import io.doudou.redis.option.RedisOptions;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Semaphore;

/**
 * A client of a Redis primary with a small connection pool, or of a cluster; it follows a failover.
 * Connects at first use. Thread-safe; calls block, so virtual threads suit it best.
 *
 * <p>A failed connection is a {@link ServiceException}: {@link Unreachable} when nothing was sent,
 * {@link Unknown} when the command may have been executed. An error reply is a {@link Refusal}, or
 * {@link Unreachable} if it is temporary.
 */
public final class Redis implements AutoCloseable {

    /** The size of the pool; further callers wait for a free connection. */
    static final int CONNECTIONS_MAX = 16;

    /** A connection that was idle for this long is tested before it is used again. */
    private static final long VALIDATE_AFTER_NANOS = Duration.ofSeconds(1).toNanos();

    private final Server server;
    private final Primary primary;
    private final @Nullable Cluster cluster;
    private final Ticker ticker;
    private final Semaphore permits = new Semaphore(CONNECTIONS_MAX);

    // Guarded by itself; the connection that was used last is on top.
    private final Deque<Idle> idle = new ArrayDeque<>();
    private volatile boolean closed;

    /** Creates a client, without waiting for a connection. */
    public Redis(Server server, Ticker ticker) {
        this.server = server;
        this.primary =
                server.sentinel()
                        .<Primary>map(sentinel -> new SentinelPrimary(server, sentinel, ticker))
                        .orElseGet(() -> new ListedPrimary(server));
        this.cluster = server.isCluster() ? new Cluster(server, ticker) : null;
        this.ticker = ticker;
        if (cluster != null) {
            cluster.discoverInBackground();
        }
    }

    public Server server() {
        return server;
    }

    /** Sends one command and returns the reply; an error reply is thrown. */
    public Reply execute(Command command) {
        return execute(List.of(command)).getFirst();
    }

    /** Sends commands together and returns the replies; the first error reply is thrown. */
    public List<Reply> execute(List<Command> commands) {
        var replies = send(commands);
        Connection.requireAll(server, commands, replies);
        return replies;
    }

    /** Sends one command and returns the reply, which may be an error. */
    public Reply executeUnchecked(Command command) {
        return send(List.of(command)).getFirst();
    }

    /**
     * Returns the reply to a command unless it is an error.
     *
     * @throws Refusal when the reply is a permanent error
     */
    public Reply require(String command, Reply reply) {
        return Connection.require(server, command, reply);
    }

    /**
     * The name for a key that scripts use together with another. In a cluster both must be in one
     * slot, which the part in braces decides.
     */
    public String beside(String key, String name) {
        return cluster == null ? name : name + "{" + key + "}";
    }

    /** A client of each primary, for commands without a key. */
    public List<Redis> primaries() {
        return cluster == null ? List.of(this) : cluster.primaries();
    }

    /** A client of the primary that has a key now, for commands without a key. */
    public Redis primaryOf(String key) {
        return cluster == null ? this : cluster.primaryOf(key.getBytes(UTF_8));
    }

    /** A client of the server at the other end of a connection. */
    public Redis serverOf(Connection connection) {
        return cluster == null ? this : cluster.node(connection.address());
    }

    /**
     * Opens a connection outside the pool, for commands that wait on a key; the caller closes it.
     */
    public Connection open(String key) {
        requireOpen();
        return cluster == null ? open() : cluster.open(key);
    }

    private Connection open() {
        requireOpen();
        try {
            return primary.open();
        } catch (IOException failure) {
            throw unreachable(failure);
        }
    }

    /** Like {@link #send}, but all commands follow the first one to its node. */
    List<Reply> sendTogether(List<Command> commands) {
        requireOpen();
        return cluster == null ? send(commands) : cluster.sendTogether(commands);
    }

    /** A replica has executed no write, so the commands are sent again on a new connection. */
    List<Reply> send(List<Command> commands) {
        requireOpen();
        if (cluster != null) {
            return cluster.send(commands);
        }
        acquire();
        try {
            var replies = send(commands, borrow());
            return isFromReplica(replies) ? send(commands, open()) : replies;
        } finally {
            permits.release();
        }
    }

    private static boolean isFromReplica(List<Reply> replies) {
        for (var reply : replies) {
            if (Refusal.isFromReplica(reply)) {
                return true;
            }
        }
        return false;
    }

    private void acquire() {
        try {
            permits.acquire();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Cancelled("interrupted while waiting for redis at " + server.name(), stopped);
        }
    }

    private List<Reply> send(List<Command> commands, Connection connection) {
        var isReusable = false;
        try {
            var replies = connection.execute(commands);
            isReusable = !isFromReplica(replies);
            return replies;
        } catch (IOException failure) {
            throw lost(failure);
        } finally {
            giveBack(connection, isReusable);
        }
    }

    private void giveBack(Connection connection, boolean isReusable) {
        synchronized (idle) {
            if (isReusable && !closed) {
                idle.push(new Idle(connection, ticker.nanos()));
                return;
            }
        }
        connection.close();
        closeIdle();
    }

    /** What is wrong with one connection is likely to be wrong with the others. */
    void closeIdle() {
        synchronized (idle) {
            idle.forEach(each -> each.connection.close());
            idle.clear();
        }
    }

    /** A pooled connection that was used just now or still responds, else a new one. */
    private Connection borrow() {
        while (true) {
            Idle next;
            synchronized (idle) {
                next = idle.poll();
            }
            if (next == null) {
                return open();
            }
            var isRecent = ticker.nanos() - next.sinceNanos < VALIDATE_AFTER_NANOS;
            if (!next.connection.isClosed() && (isRecent || next.connection.isAlive())) {
                return next.connection;
            }
            next.connection.close();
            closeIdle();
        }
    }

    /** The exception for a connection that failed before a command was sent. */
    private ServiceException unreachable(IOException failure) {
        if (isInterrupted()) {
            return cancelled(failure);
        }
        return new Unreachable(
                "redis at %s cannot be reached (%s)%s"
                        .formatted(server.name(), failure.getMessage(), remedy(failure)),
                failure);
    }

    private String remedy(IOException failure) {
        var hint = Trust.hint(failure, RedisOptions.TRUST, RedisOptions.TLS_CERTIFICATE);
        if (!hint.isEmpty()) {
            return hint;
        }
        var addresses =
                server.sentinel().isPresent() ? RedisOptions.SENTINELS : RedisOptions.ADDRESS;
        // A server that refuses a certificate may reset the connection before its alert is read.
        var certificate = server.tls().isPresent() ? ", GDD_REDIS_TLS_CERTIFICATE" : "";
        return "; start it, or check " + addresses.key() + certificate + " and GDD_REDIS_TLS";
    }

    /** The exception for a connection that broke after a command was sent. */
    public ServiceException lost(IOException failure) {
        return isInterrupted()
                ? cancelled(failure)
                : new Unknown(
                        "redis at %s did not respond (%s)"
                                .formatted(server.name(), failure.getMessage()),
                        failure);
    }

    private ServiceException cancelled(IOException failure) {
        return new Cancelled("interrupted while waiting for redis at " + server.name(), failure);
    }

    private static boolean isInterrupted() {
        return Thread.currentThread().isInterrupted();
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("the connections to redis are closed");
        }
    }

    /** Closes the pool; connections in use close when they are returned. */
    @Override
    public void close() {
        closed = true;
        if (cluster != null) {
            cluster.close();
        }
        primary.close();
        closeIdle();
    }

    private record Idle(Connection connection, long sinceNanos) {}
}
