package io.doudou.app;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.health.warm.Training;
import io.doudou.job.Job;
import io.doudou.job.Schedule;
import io.doudou.option.Settings;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The program that {@code svc pack --train-main} starts. */
@Isolated("sets a system property")
class TrainingRunTest {

    @Test
    void itRunsNoJobAndNoReceiver() {
        Set<String> inTraining = ConcurrentHashMap.newKeySet();
        Set<String> otherwise = ConcurrentHashMap.newKeySet();

        try (var _ = startInTraining(inTraining);
                var _ = start(otherwise)) {
            eventually(() -> otherwise.size() == 2);
        }

        assertThat(inTraining).isEmpty();
    }

    private static Application startInTraining(Set<String> ran) {
        System.setProperty(Training.PROPERTY, "true");
        try {
            return start(ran);
        } finally {
            System.clearProperty(Training.PROPERTY);
        }
    }

    private static Application start(Set<String> ran) {
        var often = Schedule.every(Duration.ofSeconds(1));
        var application =
                Application.onFreePort(Settings.none())
                        .job(Job.of("reminders", often, () -> ran.add("job")))
                        .subscribe("bills", _ -> ran.add("event"), SubscriptionOptions.queue("a"))
                        .start();
        application.broker().publish("bills", Message.of("tea"));
        return application;
    }
}
