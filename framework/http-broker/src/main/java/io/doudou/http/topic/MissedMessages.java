package io.doudou.http.topic;

import io.doudou.broker.Message;
import io.doudou.http.topic.Backlogs.Queue;
import io.doudou.task.WorkerStatus;
import io.doudou.time.Ticker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reports the messages that a queue misses after its backlog was given up, until it has a member
 * again. Not thread-safe.
 */
final class MissedMessages {

    private static final Logger LOG = System.getLogger(Backlogs.class.getName());

    private static final int QUEUES_MAX = 1000;
    private static final Duration LOG_INTERVAL = Duration.ofMinutes(10);

    private final Ticker ticker;
    private final LinkedHashMap<Queue, Missed> queues = new LinkedHashMap<>();

    private record Missed(long count, Instant since, Instant logFrom) {}

    MissedMessages(Ticker ticker) {
        this.ticker = ticker;
    }

    void givenUp(Queue queue, int waiting) {
        queues.put(queue, new Missed(waiting, ticker.now(), Instant.MIN));
        if (queues.size() > QUEUES_MAX) {
            queues.pollFirstEntry();
        }
    }

    /** A message is published to a topic, of whose queues these have members. */
    void published(String topic, Set<String> present) {
        if (!queues.isEmpty()) {
            queues.keySet()
                    .removeIf(
                            queue -> queue.topic().equals(topic) && present.contains(queue.name()));
            queues.replaceAll((queue, missed) ->
                    queue.topic().equals(topic) ? oneMore(queue, missed) : missed);
        }
    }

    private Missed oneMore(Queue queue, Missed before) {
        var now = ticker.now();
        var isLogged = !now.isBefore(before.logFrom());
        var missed =
                new Missed(
                        before.count() + 1,
                        before.since(),
                        isLogged ? now.plus(LOG_INTERVAL) : before.logFrom());
        if (isLogged) {
            LOG.log(Level.WARNING, "{0}", problem(queue, missed));
        }
        return missed;
    }

    List<WorkerStatus> statuses() {
        var all = new ArrayList<WorkerStatus>();
        queues.forEach((queue, missed) ->
                all.add(
                        new WorkerStatus(
                                "http-backlog",
                                true,
                                0,
                                Optional.of(missed.since()),
                                Optional.of(problem(queue, missed)))));
        return all;
    }

    private static String problem(Queue queue, Missed missed) {
        return "%s has no member, and has missed %s messages; start one, and publish through an outbox to lose none"
                .formatted(Message.clean(queue.toString()), missed.count());
    }
}
