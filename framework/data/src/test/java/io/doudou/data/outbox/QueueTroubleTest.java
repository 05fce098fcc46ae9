package io.doudou.data.outbox;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.doudou.broker.Broker;
import io.doudou.broker.DeadLetter;
import io.doudou.broker.Delivery;
import io.doudou.broker.DirectDelivery;
import io.doudou.broker.Message;
import io.doudou.broker.Receiver;
import io.doudou.broker.Subscription;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.broker.Terms;
import io.doudou.data.Bounded;
import io.doudou.data.Database;
import io.doudou.data.DatabaseOptions;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.option.Settings;
import io.doudou.testkit.Messaging;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** What the queues of an outbox do about outages, crashes and absent subscribers. */
@Tag("thorough")
class QueueTroubleTest {

    private static final SubscriptionOptions BILLING = SubscriptionOptions.queue("billing");
    private static final Duration STEP = Duration.ofSeconds(10);

    private final String url = Databases.create(Dialect.H2);
    private final List<String> handled = new CopyOnWriteArrayList<>();

    @AutoClose private OutboxRig program = new OutboxRig(url, Crashing::new);

    private void handle(Delivery delivery) {
        handled.add(delivery.message().text());
    }

    @Test
    void anEventStaysInTheDatabaseUntilItsReceiverIsDone() throws Exception {
        var begun = new CountDownLatch(1);
        program.broker.subscribe(
                "orders",
                _ -> {
                    begun.countDown();
                    Bounded.await(new CountDownLatch(1));
                },
                SubscriptionOptions.defaults().drain(Duration.ZERO));
        program.publish("a1", "a2");
        Bounded.await(begun);
        program.broker.close();
        program.outbox.flush();
        program.close();

        program = new OutboxRig(url);
        program.broker.subscribe("orders", this::handle, SubscriptionOptions.defaults());
        program.skipUntil(Duration.ofMillis(100), () -> handled.size() == 2);
        assertThat(handled).containsExactly("a1", "a2");
    }

    @Test
    void anEventWaitsForTheFirstSubscriptionOfAProgramThatIsStarting() {
        program.publish("a1", "a2");
        eventually(() -> !program.outbox.unqueued().isEmpty());
        program.broker.subscribe("orders", this::handle, SubscriptionOptions.defaults());
        eventually(() -> handled.size() == 2);
        assertThat(handled).containsExactly("a1", "a2");
    }

    @Test
    void anOutageMakesADeadLetterOnlyAfterTenMinutesOfAttempts() {
        program.broker.subscribe(
                "orders",
                _ -> {
                    throw new Unreachable("the bank is down");
                },
                BILLING.backoff(Duration.ofMinutes(1), Duration.ofMinutes(1)));
        program.publish("a1");
        var letters = program.queue("billing").deadLetters();
        // The time between the attempts does not count: only their pauses do.
        program.skipUntil(Duration.ofHours(1), () -> letters.count() == 1);
        var letter = letters.find(_ -> true, 1).getFirst();
        assertThat(Integer.parseInt(letter.header(DeadLetter.ATTEMPTS).orElseThrow()))
                .isBetween(11, 21);
    }

    @Test
    void attemptsAreCountedAcrossRestarts() {
        var attempts = new CopyOnWriteArrayList<Integer>();
        Receiver failing =
                delivery -> {
                    attempts.add(delivery.attempt());
                    throw new IllegalStateException("no");
                };
        var options = BILLING.attempts(3).backoff(Duration.ofHours(1), Duration.ofHours(1));
        program.broker.subscribe("orders", failing, options);
        program.publish("a1");
        eventually(() -> program.count("doudou_outbox_delivery where attempts = 1") == 1);
        program.close();

        program = new OutboxRig(url);
        program.broker.subscribe("orders", failing, options);
        program.skipUntil(
                Duration.ofHours(1), () -> program.queue("billing").deadLetters().count() == 1);
        assertThat(attempts).containsExactly(1, 2, 3);
    }

    @Test
    void anEventThatKeepsCrashingItsReceiverIsADeadLetterAndNoOtherIs() {
        program.broker.subscribe("orders", this::handle, BILLING.concurrency(4));
        program.publish("a crash", "a2", "b1", "c1");
        program.skipUntil(STEP, () -> handled.size() == 3);
        var letters = program.queue("billing").deadLetters().find(_ -> true, 9);
        assertThat(letters).map(Message::text).containsExactly("a crash");
        assertThat(letters.getFirst().header(DeadLetter.REASON).orElseThrow()).contains("died");
    }

    @Test
    void anEventThatIsAlwaysRefusedIsKeptAndHoldsUpNoOther() {
        program.broker.subscribe("orders", this::handle, BILLING);
        program.publish("a refused", "b1");
        var billing = program.queue("billing");
        program.skipUntil(
                STEP, () -> billing.status().failedAttempts() > QueueWorker.UNANSWERED_MAX);
        assertThat(handled).containsExactly("b1");
        assertThat(billing.backlog()).isOne();
    }

    @Test
    void aSubscriptionWithoutAQueueGetsNoRetriesOfAnother() {
        program.broker.subscribe("orders", this::handle, SubscriptionOptions.defaults());
        program.broker.subscribe(
                "orders",
                _ -> {
                    throw new IllegalStateException("no");
                },
                SubscriptionOptions.defaults().attempts(3));
        program.publish("a1");
        program.skipUntil(STEP, () -> program.queue("").deadLetters().count() == 1);
        assertThat(handled).containsExactly("a1");
    }

    @Test
    void eventsWaitForAQueueWithoutALimitAndTwoWeeksForSubscriptionsWithoutOne() {
        try (var _ =
                        program.broker.subscribe(
                                "orders", this::handle, SubscriptionOptions.defaults());
                var _ = program.broker.subscribe("orders", this::handle, BILLING)) {
            program.publish("a1");
            eventually(() -> handled.size() == 2 && program.count("doudou_outbox_delivery") == 0);
        }
        // The metric is a snapshot, which may still count the first event.
        eventually(() -> program.metric("waiting") == 0);
        program.publish("a2");
        var billing = program.queue("billing");
        eventually(() ->
                program.count("doudou_outbox_delivery") == 2 && program.metric("waiting") == 2);
        program.clock.skip(Duration.ofDays(13));
        program.skipUntil(STEP, () -> program.queue("").status().failure().isPresent());
        assertThat(program.queue("").backlog()).isOne();
        program.clock.skip(Duration.ofDays(1));
        program.skipUntil(
                Duration.ofSeconds(30),
                () -> program.queues("").isEmpty() && billing.status().failure().isPresent());
        assertThat(billing.backlog()).isOne();
        assertThat(billing.status().failure().orElseThrow()).contains("doudou events forget");
    }

    @Test
    void theClaimOfATaskIsRenewedWhileItHoldsTheLastConnection() throws Exception {
        program.outbox.close();
        var settings =
                Settings.none()
                        .with(DatabaseOptions.URL, url)
                        .with(DatabaseOptions.CONNECTIONS_MAX, 1);
        var begun = new CountDownLatch(1);
        var done = new CountDownLatch(1);
        try (var database = Database.of(settings);
                var outbox = Outbox.of(database, program.broker, program.clock)) {
            Database.Action<InterruptedException> task =
                    () -> {
                        database.jooq().fetch("select 1");
                        begun.countDown();
                        assertThat(done.await(2, TimeUnit.MINUTES)).isTrue();
                    };
            program.broker.subscribe(
                    "orders",
                    _ -> database.transaction(task),
                    BILLING.timeLimit(Duration.ofMinutes(2)));
            outbox.publish("orders", Message.of("a1"));
            Bounded.await(begun);
            program.clock.skip(Duration.ofHours(1));
            var renewed =
                    "doudou_outbox_delivery where due_at > " + program.clock.now().toEpochMilli();
            try {
                eventually(() -> program.count(renewed) == 1);
            } finally {
                done.countDown();
            }
        }
    }

    @Test
    void aKeyGoesOnWhenAnOperatorDeletesItsFirstEvent() {
        program.broker.subscribe("orders", this::handle, BILLING);
        program.publish("a refused", "a2");
        eventually(() -> program.queue("billing").backlog() == 2);
        program.database.jooq().execute("delete from doudou_outbox_delivery where state = 0");
        program.skipUntil(STEP, () -> handled.contains("a2"));
    }

    @Test
    void aUserWhoMayNotCreateTablesKeepsTheOutboxOfAnEarlierRelease() {
        var name = "jdbc:h2:mem:" + UUID.randomUUID() + ";USER=";
        try (var owner = Database.at(name + "owner;DATABASE_TO_LOWER=TRUE")) {
            new OutboxTable(owner, Owner.NONE, program.clock).create();
            owner.jooq().execute("create user clerk password ''");
            owner.jooq().execute("grant all on doudou_outbox to clerk");
            try (var clerk = new OutboxRig(name + "clerk;DATABASE_TO_LOWER=TRUE")) {
                var received = Messaging.received(clerk.broker, "orders", BILLING);
                clerk.publish("a1");
                eventually(() -> received.contains("a1"));
                assertThat(clerk.outbox.queues()).isEmpty();
                assertThatIllegalStateException()
                        .isThrownBy(
                                () -> clerk.outbox.after(STEP).publish("orders", Message.of("")))
                        .withMessageContainingAll("doudou_outbox_scheduled", "migration");
            }
        }
    }

    @Test
    void theMigrationInTheManualServesAUserWhoMayNotCreateTables() throws Exception {
        var manual = Files.readString(Path.of("../../docs/reference/outbox.md"));
        var migration = manual.substring(manual.indexOf("create table doudou_outbox ("));
        var name = "jdbc:h2:mem:" + UUID.randomUUID() + ";DATABASE_TO_LOWER=TRUE;USER=";
        try (var owner = Database.at(name + "owner")) {
            owner.jooq().execute(migration.substring(0, migration.indexOf("```")));
            owner.jooq().execute("create user clerk password ''");
            owner.jooq().execute("grant select, insert, update, delete on schema public to clerk");
            try (var clerk = new OutboxRig(name + "clerk")) {
                clerk.broker.subscribe("orders", this::handle, BILLING);
                clerk.outbox.after(Duration.ZERO).publish("orders", Message.of("a1"));
                eventually(() -> handled.contains("a1") && clerk.queue("billing").backlog() == 0);
            }
        }
    }

    /** Loses the connection at each message that ends in "crash", and refuses others. */
    private record Crashing(Broker broker) implements Broker, DirectDelivery {

        @Override
        public Optional<DirectDelivery> direct() {
            return Optional.of(this);
        }

        @Override
        public List<Member> members() {
            return broker.direct().orElseThrow().members();
        }

        @Override
        public List<Member> members(String topic) {
            return broker.direct().orElseThrow().members(topic);
        }

        @Override
        public Verdict deliver(Member member, Message message, Progress progress) {
            if (message.text().endsWith("crash")) {
                throw new Unknown("the connection was closed");
            }
            if (message.text().endsWith("refused")) {
                throw new Unreachable("too large");
            }
            return broker.direct().orElseThrow().deliver(member, message, progress);
        }

        @Override
        public void publish(String topic, Message message) {
            broker.publish(topic, message);
        }

        @Override
        public Subscription subscribe(String topic, Receiver receiver, Terms options) {
            return broker.subscribe(topic, receiver, options);
        }

        @Override
        public void close() {
            broker.close();
        }
    }
}
