package io.doudou.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.health.Resource;
import io.doudou.http.HttpOptions;
import io.doudou.http.Routes;
import io.doudou.job.Job;
import io.doudou.job.Schedule;
import io.doudou.job.lease.Lease;
import io.doudou.job.lease.LeaseStore;
import io.doudou.option.Settings;
import io.doudou.testkit.LogLines;
import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/** Jobs of applications whose clock the test moves. */
@SuppressWarnings("deprecation") // Backbone
class ApplicationJobsTest {

    private static final Schedule HOURLY = Schedule.every(Duration.ofHours(1));
    private static final Settings SETTINGS =
            Settings.none().with(HttpOptions.GRACE_TIMEOUT, Duration.ofMillis(200));

    private final ManualTicker clock = new ManualTicker();
    private final BlockingQueue<String> done = new LinkedBlockingQueue<>();
    @AutoClose private final Backbone backbone = Backbone.inMemory();

    @Test
    void aJobRunsAtItsTimesAndEndsWithTheApplication() throws Exception {
        var app = application().job(job("hourly", HOURLY));
        var nightly = Schedule.cron("30 0 * * *", ZoneOffset.UTC);
        try (var _ = app.job(job("nightly", nightly)).start()) {
            clock.awaitSleepers(2);
            clock.advance(Duration.ofMinutes(31));
            assertThat(next()).isEqualTo("nightly");
            clock.awaitSleepers(2);
            clock.advance(Duration.ofMinutes(30));
            assertThat(next()).isEqualTo("hourly");
            clock.awaitSleepers(2);
        }
        clock.advance(Duration.ofDays(3));
        assertThat(done).isEmpty();
    }

    @Test
    void aSingleNodeJobMovesToAnotherNodeWhenItsNodeStops() throws Exception {
        var first = application("a").job(job("first", HOURLY).onOneNode()).start();
        try (var _ = application("b").job(job("second", HOURLY).onOneNode()).start()) {
            clock.awaitSleepers(2);
            clock.advance(Duration.ofHours(1));
            assertThat(next()).isEqualTo("first");
            clock.awaitSleepers(2);
            first.close();
            clock.advance(Duration.ofHours(1));
            assertThat(next()).isEqualTo("second");
            assertThat(done).isEmpty();
        }
    }

    @Test
    void theStopWaitsForARunAndThenInterruptsIt() throws Exception {
        var began = new CountDownLatch(1);
        var endless =
                Job.of(
                        "endless",
                        HOURLY,
                        () -> {
                            began.countDown();
                            try {
                                new CountDownLatch(1).await();
                            } finally {
                                done.add("interrupted");
                            }
                        });
        var app = application().job(endless.by(clock)).start();
        clock.awaitSleepers(1);
        clock.advance(Duration.ofHours(1));
        began.await();
        app.close();
        assertThat(next()).isEqualTo("interrupted");
    }

    @Test
    void aJobNeedsANameOfItsOwnAndAServiceToAgreeOnANode() {
        try (var app = Application.with(SETTINGS, backbone)) {
            app.job(job("report", HOURLY).onOneNode());
            assertThatThrownBy(() -> app.job(job("report", HOURLY)))
                    .hasMessage("two jobs are named \"report\"");
            assertThatThrownBy(app::start)
                    .hasMessageContaining("for one node of a service, and this program serves");
        }
    }

    @Test
    void aSingleNodeJobWithoutLeaseOrSharedRegistryCausesAWarning() {
        try (var log = new LogLines("io.doudou.jobs.Jobs");
                var alone = withoutRegistry().job(job("alone", HOURLY).onOneNode());
                var leased = withoutRegistry().job(job("leased", HOURLY).onOneNode());
                var shared = application().job(job("shared", HOURLY).onOneNode())) {
            leased.use(new OneLease());
            alone.job(job("everywhere", HOURLY)).start();
            leased.start();
            shared.start();
            assertThat(log.with("each process will run it"))
                    .singleElement()
                    .asString()
                    .startsWith("WARNING the job alone ");
        }
    }

    private static Application withoutRegistry() {
        return Application.with(
                        SETTINGS.with(HttpOptions.HOST, "127.0.0.1").with(HttpOptions.PORT, 0))
                .serve(Routes.of("jobsvc", ApplicationJobsTest.class));
    }

    @Test
    void theDocumentedExampleWorks() {
        try (var app = application()) {
            app.job(Job.of("cleaning", Schedule.every(Duration.ofMinutes(10)), this::clean));

            var mornings = Schedule.cron("30 6 * * mon-fri", ZoneId.of("Europe/Vienna"));
            app.job(Job.of("report", mornings, this::sendReport).onOneNode());
            assertThat(app.start().address()).isNotEmpty();
        }
    }

    private void clean() {}

    private void sendReport() {}

    private Job job(String name, Schedule schedule) {
        return Job.of(name, schedule, () -> done.add(name)).by(clock);
    }

    private Application application() {
        return application("a");
    }

    private Application application(String node) {
        return Application.with(SETTINGS.with(ApplicationOptions.NODE_ID, node), backbone)
                .serve(Routes.of("jobsvc", ApplicationJobsTest.class));
    }

    private String next() throws InterruptedException {
        return done.poll(10, TimeUnit.SECONDS);
    }

    /** The lease of a single job. */
    private final class OneLease implements LeaseStore, Resource {

        private final AtomicReference<Lease> lease = new AtomicReference<>(Lease.NEW);

        @Override
        public Reading read(String name) {
            return new Reading(lease.get(), clock.now());
        }

        @Override
        public boolean replace(String name, Lease expected, Lease next) {
            return lease.compareAndSet(expected, next);
        }

        @Override
        public void close() {}
    }
}
