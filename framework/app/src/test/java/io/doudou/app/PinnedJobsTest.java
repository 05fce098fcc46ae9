package io.doudou.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.http.Routes;
import io.doudou.job.Job;
import io.doudou.job.Schedule;
import io.doudou.option.Settings;
import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Jobs that keep their platform threads while they wait, in a program that gets no requests. */
@SuppressWarnings("deprecation") // Backbone
class PinnedJobsTest {

    private static final int JOBS = Runtime.getRuntime().availableProcessors() + 1;
    private static final CountDownLatch BEGUN = new CountDownLatch(JOBS);

    /** A thread in a class initializer is pinned, and so is each that waits for it. */
    private static final class Library {
        static final boolean HAVE_ALL_BEGUN = awaitAll();

        private static boolean awaitAll() {
            try {
                return BEGUN.await(1, TimeUnit.MINUTES);
            } catch (InterruptedException stopped) {
                return false;
            }
        }
    }

    @Test
    void theJobThatTheOthersWaitForStillRuns() throws Exception {
        var clock = new ManualTicker();
        var results = new LinkedBlockingQueue<Boolean>();
        Job.Task task =
                () -> {
                    BEGUN.countDown();
                    results.add(Library.HAVE_ALL_BEGUN);
                };
        try (var backbone = Backbone.inMemory();
                var app = Application.with(Settings.none(), backbone)) {
            for (int i = 0; i < JOBS; i++) {
                app.job(Job.of("job-" + i, Schedule.every(Duration.ofHours(1)), task).by(clock));
            }
            app.serve(Routes.of("jobsvc", PinnedJobsTest.class)).start();
            clock.awaitSleepers(JOBS);
            clock.advance(Duration.ofHours(1));

            assertThat(results.take()).isTrue();
        }
    }
}
