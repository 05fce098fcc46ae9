package io.doudou.management;

import io.doudou.figure.Metric;
import io.doudou.http.Surface;
import io.doudou.management.console.Refreshed;
import io.doudou.time.Ticker;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The backlog of each queue, which only its broker or database knows. Thread-safe. */
final class QueueMetrics {

    /** A broker that hangs must not take the other metrics away. */
    private static final Duration WAIT_MAX = Duration.ofMillis(500);

    private static final Metric BACKLOG =
            Metric.gauge(
                    "doudou_queue_backlog",
                    "Events that wait in a queue, or are being handled.",
                    0);

    private final Refreshed<List<Metric>> backlogs;

    QueueMetrics(Surface.Mounted application, Ticker ticker) {
        this.backlogs = new Refreshed<>(() -> read(application), ticker);
    }

    List<Metric> all() throws InterruptedException {
        return backlogs.get(WAIT_MAX).orElse(List.of());
    }

    private static List<Metric> read(Surface.Mounted application) {
        var sums = new LinkedHashMap<Map<String, String>, Long>();
        for (var queue : NamedQueue.of(application)) {
            // The outbox has metrics of its own for the events that no queue has.
            if (!queue.name().startsWith("outbox:")) {
                var labels = Map.of("topic", queue.topic(), "queue", queue.name());
                queue.subscription().backlog().ifPresent(it -> sums.merge(labels, it, Long::sum));
            }
        }
        return sums.entrySet().stream()
                .map(it -> BACKLOG.labelled(it.getKey(), it.getValue().doubleValue()))
                .toList();
    }
}
