package shop;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.data.Database;
import io.doudou.data.outbox.Outbox;
import io.doudou.fault.Unreachable;
import io.doudou.option.Settings;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

/** Tasks need a database, and nothing else. */
@Timeout(120)
class TasksTest {

    private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
    private final Mailer mailer = new Mailer();

    @Test
    void aTaskIsEnqueuedInATransactionAndRetried() {
        try (var app = Application.onFreePort(Settings.none())) {
            var database = app.use(Database.at(url));
            var outbox = app.use(Outbox.of(database, app.broker()));
            app.subscribe(MailTasksTopics.of(mailer).queue("mailer"));
            MailTasks mails = MailTasksTopics.publisher(outbox);
            app.start();
            mailer.isDownOnce.set(true);
            var address = "ada@example.com";
            database.transaction(() -> {
                register(address);
                mails.welcome(new MailTasks.Mail(address));
            });
            eventually(() -> mailer.sent.size() == 2);
            assertThat(mailer.sent).containsExactly("registered " + address, "welcome " + address);
        }
    }

    private void register(String address) {
        mailer.sent.add("registered " + address);
    }

    @Test
    void aTaskRunsAtItsTimeInTheNextProgram() {
        var trialEnd = Instant.now();
        try (var app = Application.onFreePort(Settings.none())) {
            var outbox = app.use(Outbox.of(app.use(Database.at(url)), app.broker()));
            // A program that is stopping still stores tasks.
            outbox.flush();
            var mail = new MailTasks.Mail("ada@example.com");
            MailTasksTopics.publisher(outbox.after(Duration.ofDays(3))).welcome(mail);
            MailTasksTopics.publisher(outbox.at(trialEnd)).remind(mail);
        }
        try (var app = Application.onFreePort(Settings.none())) {
            app.use(Outbox.of(app.use(Database.at(url)), app.broker()));
            app.subscribe(
                    MailTasksTopics.of(mailer)
                            .queue("mailer")
                            .options(usual ->
                                    usual.attempts(20)
                                            .backoff(Duration.ofSeconds(10), Duration.ofHours(1))
                                            .timeLimit(Duration.ofMinutes(5))
                                            .concurrency(8)));
            app.start();
            eventually(() -> !mailer.sent.isEmpty());
        }
        assertThat(mailer.sent).containsExactly("remind ada@example.com");
    }

    private static final class Mailer implements MailTasks {

        final List<String> sent = new CopyOnWriteArrayList<>();
        final AtomicBoolean isDownOnce = new AtomicBoolean();

        @Override
        public void welcome(Mail task) {
            if (isDownOnce.getAndSet(false)) {
                throw new Unreachable("the mail server is down");
            }
            sent.add("welcome " + task.address());
        }

        @Override
        public void remind(Mail task) {
            sent.add("remind " + task.address());
        }
    }
}
