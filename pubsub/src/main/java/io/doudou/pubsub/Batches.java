package io.doudou.pubsub;

import com.google.pubsub.v1.PubsubMessage;

import io.doudou.fault.Cancelled;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/*
 * Pub/Sub keeps the order of messages with the same key only if requests are sequential. So each
 * key of a topic has one request in flight, and messages published meanwhile go into the next. A
 * single publisher does not wait for a batch to fill.
 */
/** Publishes messages in batches, by topic and key. Thread-safe. */
final class Batches {

    /**
     * The <a href="https://cloud.google.com/pubsub/quotas#resource_limits">most messages</a> in a
     * request.
     */
    private static final int MESSAGES_MAX = 1000;

    /** A little less than 10 MB, because the request has a few bytes for each message. */
    private static final int BYTES_MAX = 9 << 20;

    private final Requests requests;
    private final Ticker ticker;

    /** The next batches; no entry while no request is in flight. Guarded by "this". */
    private final Map<Lane, Deque<Publication>> waiting = new HashMap<>();

    /** The scope within which messages keep their order. */
    private record Lane(String topic, String key) {}

    Batches(Requests requests, Ticker ticker) {
        this.requests = requests;
        this.ticker = ticker;
    }

    /** Publishes a message; returns when Pub/Sub has stored it. */
    void publish(String topic, PubsubMessage message) {
        var patience = requests.patience();
        var lane = new Lane(topic, message.getOrderingKey());
        var publication = new Publication(message, ticker.nanos() + patience.toNanos());
        if (isFirst(lane, publication)) {
            Thread.ofVirtual().name("doudou-pubsub-publishing").start(() -> send(lane));
        }
        try {
            if (!publication.done.await(patience.toNanos(), TimeUnit.NANOSECONDS)) {
                var late = requests.late(topic, patience);
                throw isWithdrawn(lane, publication) ? new Unreachable(late) : new Unknown(late);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            isWithdrawn(lane, publication);
            throw new Cancelled("interrupted while publishing to " + topic, stopped);
        }
        if (publication.refused != null) {
            throw publication.refused.explained();
        }
    }

    private synchronized boolean isFirst(Lane lane, Publication publication) {
        var isFirst = !waiting.containsKey(lane);
        waiting.computeIfAbsent(lane, _ -> new ArrayDeque<>()).add(publication);
        return isFirst;
    }

    private synchronized boolean isWithdrawn(Lane lane, Publication publication) {
        var queue = waiting.get(lane);
        return queue != null && queue.remove(publication);
    }

    private void send(Lane lane) {
        for (var batch = next(lane); !batch.isEmpty(); batch = next(lane)) {
            send(lane, batch);
        }
    }

    private synchronized List<Publication> next(Lane lane) {
        var queue = waiting.getOrDefault(lane, new ArrayDeque<>());
        var batch = new ArrayList<Publication>();
        for (int bytes = 0; !queue.isEmpty() && batch.size() < MESSAGES_MAX; ) {
            bytes += queue.getFirst().message.getSerializedSize();
            if (bytes > BYTES_MAX && !batch.isEmpty()) {
                return batch;
            }
            batch.add(queue.removeFirst());
        }
        if (batch.isEmpty()) {
            waiting.remove(lane);
        }
        return batch;
    }

    private void send(Lane lane, List<Publication> batch) {
        var end = batch.stream().mapToLong(each -> each.endNanos).max().orElseThrow();
        var messages = batch.stream().map(each -> each.message).toList();
        // Time out a little before the publishers do, so that they learn the reason.
        var patience = Duration.ofNanos(end - ticker.nanos()).multipliedBy(9).dividedBy(10);
        try {
            requests.publish(lane.topic, messages, patience);
        } catch (Requests.Refused refused) {
            if (batch.size() > 1 && refused.isOfMessages()) {
                // Split the batch, so that only the refused message fails.
                send(lane, batch.subList(0, batch.size() / 2));
                send(lane, batch.subList(batch.size() / 2, batch.size()));
                return;
            }
            batch.forEach(each -> each.refused = refused);
        } catch (RuntimeException unexpected) {
            // Later messages must still be sent.
            var refused = requests.new Refused(lane.topic, unexpected);
            batch.forEach(each -> each.refused = refused);
        }
        batch.forEach(each -> each.done.countDown());
    }

    /** A message for whose result its publisher waits. */
    private static final class Publication {

        private final PubsubMessage message;
        private final long endNanos;
        private final CountDownLatch done = new CountDownLatch(1);

        /** Written before {@link #done}. */
        private Requests.@Nullable Refused refused;

        Publication(PubsubMessage message, long endNanos) {
            this.message = message;
            this.endNanos = endNanos;
        }
    }
}
