package io.doudou.redis;

import io.doudou.fault.Cancelled;
import io.doudou.fault.Unreachable;
import io.doudou.redis.stream.NewMessage;
import io.doudou.redis.stream.Stored;
import io.doudou.redis.stream.TopicStream;
import io.doudou.time.Ticker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;

/**
 * Batches published messages. Each topic has at most one request in flight, and messages that
 * arrive meanwhile are sent together in the next one, so a single publisher does not wait for a
 * batch to fill. Thread-safe.
 */
final class Publishing {

    private static final Logger LOG = System.getLogger(RedisBroker.class.getName());

    private static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);

    private static final int MESSAGES_MAX = 100;

    /** The maximum size of a batch; only a single message may exceed it. */
    private static final int BYTES_MAX = 1 << 20;

    /** The next batch of each topic that has a request in flight. Guarded by "this". */
    private final Map<String, Deque<Publication>> waiting = new HashMap<>();

    private final BiFunction<TopicStream, List<NewMessage>, Stored> request;
    private final Ticker ticker;
    private volatile long warningDueNanos;

    /**
     * A queued message and its result.
     *
     * @param fullGroup the name of the consumer group that is full; empty when the message was
     *     stored
     */
    private record Publication(NewMessage message, CompletableFuture<String> fullGroup) {}

    Publishing(BiFunction<TopicStream, List<NewMessage>, Stored> request, Ticker ticker) {
        this.request = request;
        this.ticker = ticker;
        this.warningDueNanos = ticker.nanos();
    }

    /**
     * Stores a message, unless a consumer group is full.
     *
     * @param timeout how long to wait for earlier requests
     * @return the name of the full group; empty when the message was stored
     * @throws Unreachable when the timeout expires; the message is not stored then
     */
    String publish(TopicStream stream, NewMessage message, Duration timeout) {
        var own = new Publication(message, new CompletableFuture<>());
        if (!claimOrEnqueue(stream, own)) {
            return result(stream, own, timeout);
        }
        try {
            return store(stream, List.of(message)).fullGroup();
        } finally {
            var next = next(stream);
            if (!next.isEmpty()) {
                Thread.ofVirtual()
                        .name("doudou-redis-publishing")
                        .start(() -> sendAll(stream, next));
            }
        }
    }

    /** Whether no request is running; otherwise the message waits for the next one. */
    private synchronized boolean claimOrEnqueue(TopicStream stream, Publication own) {
        var queue = waiting.get(stream.stream());
        if (queue == null) {
            waiting.put(stream.stream(), new ArrayDeque<>());
            return true;
        }
        queue.add(own);
        return false;
    }

    private String result(TopicStream stream, Publication own, Duration timeout) {
        try {
            return awaited(stream, own, timeout);
        } catch (InterruptedException stopped) {
            withdraw(stream, own);
            Thread.currentThread().interrupt();
            throw new Cancelled("interrupted while publishing to " + stream.stream(), stopped);
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof RuntimeException known
                    ? known
                    : new IllegalStateException(failed.getCause());
        }
    }

    private String awaited(TopicStream stream, Publication own, Duration timeout)
            throws InterruptedException, ExecutionException {
        try {
            return own.fullGroup.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException late) {
            if (withdraw(stream, own)) {
                throw new Unreachable("Redis is too slow for " + stream.stream(), late);
            }
            // The request in flight has its own timeout.
            return own.fullGroup.get();
        }
    }

    /** Removes a message from the queue; false when it was already sent. */
    private synchronized boolean withdraw(TopicStream stream, Publication own) {
        return waiting.getOrDefault(stream.stream(), new ArrayDeque<>()).remove(own);
    }

    private void sendAll(TopicStream stream, List<Publication> first) {
        for (var batch = first; !batch.isEmpty(); batch = next(stream)) {
            send(stream, batch);
        }
    }

    /** Takes the next batch. After an empty one, the next publisher sends directly again. */
    private synchronized List<Publication> next(TopicStream stream) {
        var queue = waiting.getOrDefault(stream.stream(), new ArrayDeque<>());
        var batch = new ArrayList<Publication>();
        long bytes = 0;
        while (!queue.isEmpty() && batch.size() < MESSAGES_MAX) {
            bytes += queue.getFirst().message.bytes();
            if (bytes > BYTES_MAX && !batch.isEmpty()) {
                break;
            }
            batch.add(queue.removeFirst());
        }
        if (batch.isEmpty()) {
            waiting.remove(stream.stream());
        }
        return batch;
    }

    private void send(TopicStream stream, List<Publication> batch) {
        try {
            var stored = store(stream, batch.stream().map(Publication::message).toList());
            for (int i = 0; i < batch.size(); i++) {
                batch.get(i).fullGroup.complete(i < stored.count() ? "" : stored.fullGroup());
            }
        } catch (Throwable failure) {
            // Errors, too: otherwise the publishers would wait for ever.
            batch.forEach(each -> each.fullGroup.completeExceptionally(failure));
        }
    }

    private Stored store(TopicStream stream, List<NewMessage> messages) {
        var stored = request.apply(stream, messages);
        if (!stored.overflowedGroup().isEmpty() && ticker.nanos() - warningDueNanos >= 0) {
            warningDueNanos = ticker.nanos() + WARNING_INTERVAL.toNanos();
            LOG.log(
                    Level.WARNING,
                    "the oldest messages of {0} are dropped, because a group without members ({1})"
                            + " has more than GDD_REDIS_KEPT: start a member, raise the limit, or"
                            + " remove the group with XGROUP DESTROY",
                    stream.stream(),
                    stored.overflowedGroup());
        }
        return stored;
    }
}
