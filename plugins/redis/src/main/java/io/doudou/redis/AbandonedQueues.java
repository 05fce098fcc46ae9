package io.doudou.redis;

import static java.util.stream.Collectors.joining;

import io.doudou.broker.StoredQueue;
import io.doudou.fault.ServiceException;
import io.doudou.redis.stream.TopicStream;
import io.doudou.redis.wire.Command;
import io.doudou.redis.wire.Redis;
import io.doudou.redis.wire.Refusal;
import io.doudou.task.Worker;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;

/**
 * The background task that finds queues with messages and without members, which a rename of a
 * queue or topic leaves behind. It reports those that it finds twice in a row, so not those of a
 * service that restarts.
 */
final class AbandonedQueues {
    private static final Logger LOG = System.getLogger(AbandonedQueues.class.getName());

    /** A large database is searched for topics over many rounds. */
    private static final int KEYS_PER_ROUND = 2000;

    private static final int TOPICS_MAX = 1000;

    private final Redis redis;
    private final Function<String, TopicStream> streams;
    private final Duration pause;
    private final Ticker ticker;
    private final Worker worker;
    private final Set<String> topics = new ConcurrentSkipListSet<>();
    private final Set<String> ownTopics = ConcurrentHashMap.newKeySet();
    private final Set<String> ownQueues = ConcurrentHashMap.newKeySet();
    private volatile List<AbandonedQueue> reported = List.of();

    // Confined to the worker.
    private Map<Redis, String> cursors = Map.of();
    private Map<String, AbandonedQueue> lastFound = Map.of();
    private boolean hasWarnedOfScan;

    AbandonedQueues(
            Redis redis,
            Function<String, TopicStream> streams,
            Duration pause,
            Ticker ticker,
            Workers workers) {
        this.redis = redis;
        this.streams = streams;
        this.pause = pause;
        this.ticker = ticker;
        this.worker = workers.create("redis-queues", this::round);
    }

    /** Watches the other queues of this topic, and this queue's other topics. */
    void watch(String topic, String queue) {
        ownTopics.add(topic);
        ownQueues.add(queue);
        worker.start();
    }

    List<StoredQueue> list() {
        return List.copyOf(reported);
    }

    private void round() throws InterruptedException {
        ticker.sleep(pause);
        try {
            topics.addAll(ownTopics);
            findTopics();
            var found = new LinkedHashMap<String, AbandonedQueue>();
            for (var topic : topics) {
                of(topic)
                        .forEach(it ->
                                found.put(it.problem(), lastFound.getOrDefault(it.problem(), it)));
            }
            report(found.values().stream().filter(lastFound::containsValue).toList());
            lastFound = found;
        } catch (ServiceException unreachable) {
            // The subscriptions report the outage.
            lastFound = Map.of();
        }
    }

    private void findTopics() {
        var next = new HashMap<Redis, String>();
        for (var primary : redis.primaries()) {
            next.put(primary, findTopics(primary, cursors.getOrDefault(primary, "0")));
        }
        cursors = next;
    }

    /** Returns the cursor for the next round. */
    private String findTopics(Redis primary, String cursor) {
        var scan = Command.of("SCAN", cursor, "MATCH", TopicStream.STREAM + "*", "COUNT");
        try {
            var page = primary.execute(scan.add(KEYS_PER_ROUND)).list();
            for (var key : page.getLast().list()) {
                if (topics.size() < TOPICS_MAX) {
                    topics.add(key.text().substring(TopicStream.STREAM.length()));
                }
            }
            return page.getFirst().text();
        } catch (Refusal refusal) {
            LOG.log(
                    hasWarnedOfScan ? Level.DEBUG : Level.INFO,
                    "queues without members are only noticed in the topics of this process: {0}",
                    refusal.getMessage());
            hasWarnedOfScan = true;
            return cursor;
        }
    }

    private List<AbandonedQueue> of(String topic) {
        var stream = streams.apply(topic);
        if (stream.isForeign()) {
            return List.of();
        }
        try {
            return stream.unservedQueues().stream()
                    .filter(it ->
                            ownTopics.contains(topic)
                                    || ownQueues.contains(it.queue().orElseThrow()))
                    .map(queue -> new AbandonedQueue(redis, stream, topic, queue, ticker.now()))
                    .filter(queue -> queue.backlog() > 0)
                    .toList();
        } catch (Refusal goneOrForbidden) {
            topics.remove(topic);
            return List.of();
        }
    }

    private void report(List<AbandonedQueue> found) {
        for (var queue : found) {
            if (!reported.contains(queue)) {
                LOG.log(
                        Level.WARNING,
                        "{0}. If the topic or the queue was renamed, subscribe to the old one until"
                            + " it is empty, or drop the messages: doudou events forget {1} --topic"
                            + " {2}",
                        queue.problem(),
                        queue.queue().orElseThrow(),
                        queue.topic());
            }
        }
        if (found.isEmpty()) {
            worker.recovered();
        } else {
            worker.hindered(found.stream().map(AbandonedQueue::problem).collect(joining("; ")));
        }
        reported = found;
    }
}
