package io.doudou.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.doudou.call.CallScope;
import io.doudou.figure.Metric;
import io.doudou.job.Job;
import io.doudou.job.Schedule;
import io.doudou.job.lease.Lease;
import io.doudou.job.lease.LeaseStore;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.testkit.LogLines;
import io.doudou.testkit.ManualTicker;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import program.CarriedScope;

import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;

/** Jobs on a clock that the test moves. */
@Timeout(60)
class JobsTest {

    private static final Duration HOUR = Duration.ofHours(1);

    private final ManualTicker clock = new ManualTicker();
    private final Jobs jobs = new Jobs(clock, new Random(1));
    private final BlockingQueue<String> done = new LinkedBlockingQueue<>();
    @AutoClose private final Registry registry = Registry.inMemory();

    @AfterEach
    void stop() throws InterruptedException {
        jobs.retire();
        jobs.close(clock.nanos());
    }

    @Test
    void aFailureIsCountedAndTheNextRunComes() throws Exception {
        Job.Task broken =
                () -> {
                    done.add(CallScope.current().requestId());
                    throw new AssertionError("as the test wants it");
                };
        jobs.add(Job.of("broken", Schedule.every(HOUR), broken).by(clock));
        try (var log = new LogLines("io.doudou.process.JobRuns")) {
            jobs.begin(registry, List.of());
            var requestIds = List.of(nextRun(), nextRun());
            clock.awaitSleepers(1);

            assertThat(requestIds).doesNotHaveDuplicates().doesNotContain("");
            assertThat(metric("doudou_job_failures_total")).containsExactly(2.0);
            log.await("the job broken failed");
        }
    }

    @Test
    void theScopeOfARunAllowsNoWriteOnAnotherThread() throws Exception {
        Job.Task task = () -> done.add(CarriedScope.isRefused() ? "refused" : "allowed");
        jobs.add(Job.of("carry", Schedule.every(HOUR), task).by(clock));
        jobs.begin(registry, List.of());

        assertThat(nextRun()).isEqualTo("refused");
    }

    @Test
    void aSingleNodeJobRunsOnlyWhileItsNodeHasTheLowestId() throws Exception {
        registry.register(node("a"));
        registry.register(node("b"));
        jobs.add(Job.of("report", Schedule.every(HOUR), () -> done.add("b")).by(clock).onOneNode());
        jobs.begin(registry, List.of(node("b")));

        clock.awaitSleepers(1);
        clock.advance(HOUR);
        clock.awaitSleepers(1);
        assertThat(done).isEmpty();

        registry.deregister(node("a"));
        assertThat(nextRun()).isEqualTo("b");
    }

    @Test
    void aLeaseReplacesTheRegistryAndAnOutageOfItsStoreDelaysTheRun() throws Exception {
        var store = new MemoryLeases();
        registry.register(node("a"));
        jobs.use(store);
        jobs.add(Job.of("report", Schedule.every(HOUR), () -> done.add("b")).by(clock).onOneNode());
        jobs.check(false);
        jobs.begin(registry, List.of(node("b")));
        assertThat(nextRun()).isEqualTo("b");
        assertThat(store.leases).containsOnlyKeys("jobsvc/report");

        clock.awaitSleepers(1);
        try (var log = new LogLines("io.doudou.process.JobRuns")) {
            store.isDown = true;
            clock.advance(HOUR);
            log.await("the job report does not run on this node until its lease is available");
        }
        clock.awaitSleepers(1);
        assertThat(done).isEmpty();
        store.isDown = false;
        clock.advance(JobLease.INTERVAL);
        assertThat(done.take()).isEqualTo("b");
        assertThatIllegalArgumentException().isThrownBy(() -> jobs.use(store));
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "false, 0"})
    void aLongRunWarnsOfTheTimesThatItSkips(boolean isCron, int warnings) throws Exception {
        var schedule = isCron ? Schedule.cron("@hourly", ZoneOffset.UTC) : Schedule.every(HOUR);
        Job.Task slow =
                () -> {
                    clock.advance(Duration.ofMinutes(90));
                    done.add("slow");
                };
        jobs.add(Job.of("slow", schedule, slow).by(clock));
        try (var log = new LogLines("io.doudou.process.JobRuns")) {
            jobs.begin(registry, List.of());
            nextRun();
            clock.awaitSleepers(1);

            assertThat(log.with("the job slow skips its run of")).hasSize(warnings);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "0 9 1-7 * mon, Spring",
        "0 9 ? * 2-6, Quartz",
        "0 9 ? * mon-fri,",
        "0 9 * * 1-5,",
        "0 9 1 * ?,"
    })
    void onlyAnExpressionThatMeansOtherDaysElsewhereGetsAWarning(
            String expression, @Nullable String library) {
        try (var log = new LogLines(Schedule.class)) {
            var _ = Schedule.cron(expression);

            assertThat(log.with(expression))
                    .hasSize(library == null ? 0 : 1)
                    .allMatch(line -> line.contains(String.valueOf(library)));
        }
    }

    private String nextRun() throws InterruptedException {
        clock.awaitSleepers(1);
        clock.advance(HOUR);
        return done.take();
    }

    private List<Double> metric(String name) {
        return jobs.metrics().stream()
                .filter(metric -> metric.name().equals(name))
                .map(Metric::value)
                .toList();
    }

    private static Service node(String id) {
        return Service.of("jobsvc", List.of(new Node(id, id + ":80", Map.of())));
    }

    /** Leases on the test's clock. */
    private final class MemoryLeases implements LeaseStore {

        private final Map<String, Lease> leases = new ConcurrentHashMap<>();
        private volatile boolean isDown;

        @Override
        public Reading read(String name) {
            if (isDown) {
                throw new IllegalStateException("the store is down");
            }
            return new Reading(leases.computeIfAbsent(name, _ -> Lease.NEW), clock.now());
        }

        @Override
        public boolean replace(String name, Lease expected, Lease next) {
            return leases.replace(name, expected, next);
        }
    }
}
