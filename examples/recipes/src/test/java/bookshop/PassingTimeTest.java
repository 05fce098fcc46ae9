package bookshop;

import static org.assertj.core.api.Assertions.assertThat;

import bookshop.MailTasks.Mail;

import io.doudou.app.TestSystem;
import io.doudou.data.Database;
import io.doudou.data.outbox.Outbox;
import io.doudou.job.Job;
import io.doudou.job.Schedule;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** The clock of a {@link TestSystem} moves tasks, jobs and retries. */
class PassingTimeTest {

    @AutoClose private final TestSystem system = TestSystem.of();
    private final List<Mail> sent = new CopyOnWriteArrayList<>();

    @Test
    void aTaskRunsWhenItsTimeHasCome() {
        remindInThreeDays(sent::add);

        // region: advance
        system.advance(Duration.ofDays(2));
        assertThat(sent).isEmpty();

        system.advance(Duration.ofDays(1));
        assertThat(sent).containsExactly(new Mail("ada@example.com"));
        // endregion
    }

    @Test
    void aFailedTaskIsRetried() {
        remindInThreeDays(mail -> {
            sent.add(mail);
            if (sent.size() < 4) {
                throw new IllegalStateException("the mail server is away");
            }
        });

        system.advance(Duration.ofDays(4));

        assertThat(sent).hasSize(4);
    }

    @Test
    void aTaskBecomesDueOnAStoppedClock() {
        // region: stop
        system.stopClock().setClock(Instant.parse("2024-02-29T12:00:00Z"));
        // endregion
        remindInThreeDays(sent::add);

        system.advance(Duration.ofDays(3).minusSeconds(1));
        assertThat(sent).isEmpty();
        system.advance(Duration.ofSeconds(1));
        assertThat(sent).hasSize(1);
    }

    @Test
    void aJobRunsAsOftenAsItIsDue() {
        var runs = new CopyOnWriteArrayList<Instant>();
        system.start(app ->
                app.job(
                        Job.of(
                                "report",
                                Schedule.every(Duration.ofHours(12)),
                                () -> runs.add(app.clock().instant()))));

        system.advance(Duration.ofDays(30));

        assertThat(runs).hasSize(60);
        assertThat(Duration.between(runs.getFirst(), runs.getLast()).toDays()).isEqualTo(29);
    }

    private void remindInThreeDays(Consumer<Mail> mailer) {
        system.start(app -> {
            var database = app.use(Database.of(app.settings()));
            var outbox = app.use(Outbox.of(database, app.broker()));
            app.subscribe(MailTasksTopics.onRemind(mailer::accept).queue("mailer"));
            MailTasksTopics.publisher(outbox.after(Duration.ofDays(3)))
                    .remind(new Mail("ada@example.com"));
        });
    }
}
