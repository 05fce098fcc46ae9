package io.doudou.management;

import io.doudou.fault.Unreachable;
import io.doudou.figure.Figure;
import io.doudou.figure.Metric;
import io.doudou.registry.Roster;
import io.doudou.registry.Sighting;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** A registry view that is set by the test. Thread-safe. */
final class FakeRoster implements Roster {

    private final Map<String, Sighting> states = new LinkedHashMap<>();
    private List<Metric> metrics = List.of();
    private String problem = "";

    /** The number of reads. */
    final AtomicInteger reads = new AtomicInteger();

    /** A node of a cluster with all details. */
    static Sighting node(String service, String node, Sighting.Status status) {
        return new Sighting(
                service,
                node,
                "http://10.0.0.5:6060/api",
                status,
                Map.of(
                        Sighting.REGISTERED, "2025-12-31T23:57:59.000Z",
                        Sighting.RUNTIME, "java 25.0.3",
                        Sighting.FRAMEWORK, "0.1.0",
                        Sighting.BUILD_USER, "ada",
                        Sighting.BUILD_TIME, "2025-12-01T12:00:00Z",
                        Sighting.NOTE, "{\"zone\":\"b\"}"));
    }

    synchronized void put(Sighting state) {
        states.put(state.node(), state);
    }

    synchronized void remove(String node) {
        states.remove(node);
    }

    synchronized void setMetrics(Metric... now) {
        metrics = List.of(now);
    }

    /** Makes reads fail with this message; an empty one ends that. */
    synchronized void failWith(String message) {
        problem = message;
    }

    @Override
    public synchronized List<Sighting> sightings() {
        reads.incrementAndGet();
        if (!problem.isEmpty()) {
            throw new Unreachable(problem);
        }
        return List.copyOf(states.values());
    }

    @Override
    public synchronized List<Figure> figures() {
        if (!problem.isEmpty()) {
            throw new Unreachable(problem);
        }
        return Figure.listOf(metrics);
    }
}
