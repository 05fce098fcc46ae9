package io.doudou.http.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.selector.Selector;
import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;

/** Simulates random arrivals at nodes with one core each, which serve their calls in order. */
@Tag("thorough")
class SlowStartSimulationTest {

    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1000 * MILLI;

    /** The calls per second of a warm node. */
    private static final int CAPACITY = 4000;

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void callersHardlyNoticeThatAColdNodeReplacesOneOfTwo(long seed) {
        try (var cluster = new Cluster(seed, true)) {
            var usual = cluster.replaceOneOfTwo("cold");
            var during = cluster.run(120, 0.6);
            assertThat(during.quantile(0.99)).isLessThan(4 * usual.quantile(0.99));
            assertThat(during.quantile(1)).isLessThan(SECOND / 10);
            assertThat(cluster.run(5, 0.6).shareOfNew()).isGreaterThan(0.45);
        }
    }

    @Test
    void withoutSlowStartCallersWaitForSeconds() {
        try (var cluster = new Cluster(1, false)) {
            cluster.replaceOneOfTwo("cold");
            assertThat(cluster.run(20, 0.6).quantile(0.99)).isGreaterThan(2 * SECOND);
        }
    }

    @Test
    void aDistantNodeGetsItsFullShareAfterTwoMinutes() {
        try (var cluster = new Cluster(1, true)) {
            cluster.replaceOneOfTwo("distant");
            assertThat(cluster.run(100, 0.1).shareOfNew()).isBetween(0.01, 0.1);
            assertThat(cluster.run(20, 0.1).shareOfNew()).isBetween(0.2, 0.4);
            assertThat(cluster.run(5, 0.1).shareOfNew()).isBetween(0.49, 0.51);
        }
    }

    @Test
    void aSlowerNodeRelievesAnOverloadedOneAtOnce() {
        try (var cluster = new Cluster(1, true)) {
            cluster.replaceOneOfTwo("distant");
            assertThat(cluster.run(10, 1.5).quantile(0.99)).isLessThan(SECOND / 4);
        }
    }

    private record Period(List<Long> sortedNanos, double shareOfNew) {
        long quantile(double part) {
            return sortedNanos.get((int) ((sortedNanos.size() - 1) * part));
        }
    }

    private record Response(long atNanos, long nanos, Candidate from, Ramp.Attempt ramped) {}

    private static final class Cluster implements AutoCloseable {

        private final InMemoryNodes nodes =
                new InMemoryNodes(
                        Map.of("warm1", 1, "warm2", 1, "cold", 1, "distant", 1), _ -> null);
        private final ManualTicker clock = nodes.clock;
        private final CalledMethod method =
                new CalledMethod(
                        "",
                        () -> false,
                        nodes.peers,
                        Balancing.standard(Selector::roundRobin, InMemoryNodes.RULES),
                        clock);
        private final PriorityQueue<Response> pending =
                new PriorityQueue<>(Comparator.comparingLong(Response::atNanos));
        private final Map<String, Long> busyUntil = new HashMap<>();
        private final Random random;
        private final SlowStart slowStart;
        private int coldCalls;

        Cluster(long seed, boolean hasSlowStart) {
            random = new Random(seed);
            slowStart = new SlowStart(hasSlowStart, Selector.roundRobin(), clock);
        }

        /** Returns the period before, in which both nodes are 30 % busy. */
        Period replaceOneOfTwo(String name) {
            nodes.join("warm1");
            nodes.join("warm2");
            var usual = run(11, 0.6);
            nodes.leave("warm2");
            nodes.join(name);
            return usual;
        }

        /** A load of 1 is the capacity of one warm node. */
        Period run(int seconds, double load) {
            var times = new ArrayList<Long>();
            double ofNew = 0;
            for (long end = clock.nanos() + seconds * SECOND; clock.nanos() < end; ) {
                advanceTo(
                        clock.nanos()
                                + (long) (random.nextExponential() * SECOND / CAPACITY / load));
                var response = call();
                pending.add(response);
                times.add(response.nanos());
                ofNew += response.from().node().id().startsWith("warm") ? 0 : 1;
            }
            Collections.sort(times);
            return new Period(times, ofNew / times.size());
        }

        private void advanceTo(long nanos) {
            while (!pending.isEmpty() && pending.peek().atNanos() <= nanos) {
                receive(pending.remove());
            }
            clock.advance(Duration.ofNanos(nanos - clock.nanos()));
        }

        private void receive(Response response) {
            clock.advance(Duration.ofNanos(response.atNanos() - clock.nanos()));
            response.from().health().succeeded(response.nanos());
            if (response.ramped() != null) {
                slowStart.judge(method.candidates(), response.ramped(), Verdict.SUCCEEDED);
                response.ramped().end();
            }
            slowStart.ended(response.from(), Verdict.SUCCEEDED);
        }

        private Response call() {
            var all = method.candidates();
            var chosen = all.get(all.selector().select(all.nodes(), Set.of()));
            var to = Optional.ofNullable(slowStart.standIn(all, chosen, Set.of())).orElse(chosen);
            var name = to.node().id();
            long done = Math.max(clock.nanos(), busyUntil.getOrDefault(name, 0L)) + work(name);
            busyUntil.put(name, done);
            long at = done + (name.equals("distant") ? 20 * MILLI : MILLI / 5);
            return new Response(at, at - clock.nanos(), to, slowStart.begin(nodes.peers, to));
        }

        /** A cold node is 20 times slower at first, and its compiler delays some calls. */
        private long work(String name) {
            double coldness = name.equals("cold") ? Math.exp(-coldCalls++ / 2000.0) : 0;
            long delay = random.nextDouble() < Math.sqrt(coldness) / 10 ? 4 * MILLI : 0;
            return delay
                    + (long)
                            ((1 + 19 * coldness) * random.nextDouble(0.5, 1.5) * SECOND / CAPACITY);
        }

        @Override
        public void close() {
            nodes.close();
        }
    }
}
