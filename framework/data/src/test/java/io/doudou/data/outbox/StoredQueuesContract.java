package io.doudou.data.outbox;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.doudou.broker.DeadLetter;
import io.doudou.broker.Delivery;
import io.doudou.broker.LentSettings;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.fault.Malformed;
import io.doudou.fault.Unreachable;
import io.doudou.option.Settings;
import io.doudou.system.SystemOptions;
import io.doudou.testkit.Messaging;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/** The statements by which each database keeps queues and scheduled events. */
abstract class StoredQueuesContract {

    private static final Duration SECOND = Duration.ofSeconds(1);

    @Parameter private Dialect dialect;

    private final List<String> billed = new CopyOnWriteArrayList<>();
    private volatile boolean isMended;
    private String url;

    @AutoClose private OutboxRig program;

    @BeforeEach
    void open() {
        url = Databases.create(dialect);
        program = new OutboxRig(url);
    }

    private void bill(Delivery delivery) {
        var text = delivery.message().text();
        if (!isMended && text.endsWith("bad")) {
            throw new Malformed("no price");
        }
        if (!isMended && text.endsWith("down")) {
            throw new Unreachable("the bank is down");
        }
        billed.add(text);
    }

    @Test
    void aFailingEventStaysInTheTableAndHoldsUpOnlyItsKeyInItsQueue() {
        program.broker.subscribe("orders", this::bill, SubscriptionOptions.queue("billing"));
        // A database may ignore the case of names.
        var stocked =
                Messaging.received(program.broker, "orders", SubscriptionOptions.queue("Billing"));
        program.publish("a down", "a2", "b1", "a3");
        eventually(() -> stocked.size() == 4 && billed.contains("b1"));
        eventually(() -> program.queue("billing").status().failure().isPresent());
        eventually(() -> program.queue("billing").backlog() == 3);
        assertThat(
                        program.count(
                                "doudou_outbox_delivery where attempts > 0 and failure like"
                                        + " '%bank%'"))
                .isOne();
        assertThat(program.metric("failing")).isOne();
        assertThat(program.metric("failed_attempts_total")).isPositive();
        assertThatIllegalStateException()
                .isThrownBy(() -> program.outbox.checks().getFirst().inspection().look(null))
                .withMessageContainingAll("the queue billing of orders", "the bank is down");

        isMended = true;
        program.skipUntil(SECOND, () -> program.queue("billing").backlog() == 0);
        assertThat(billed).containsExactly("b1", "a down", "a2", "a3");
        assertThat(stocked).hasSize(4).containsSubsequence("a down", "a2", "a3");
    }

    @Test
    void deadLettersOutliveTheProgramAndAreReplayedToOneQueue() {
        program.broker.subscribe("orders", this::bill, SubscriptionOptions.queue("billing"));
        var copies =
                Messaging.received(
                        program.broker, "orders.dead", SubscriptionOptions.queue("alarm"));
        var bad = IntStream.range(0, 25).mapToObj(i -> "a" + i + " bad").toList();
        program.database.transaction(() -> bad.forEach(program::publish));
        program.publish("a good");
        eventually(() -> billed.contains("a good") && copies.size() == bad.size());
        program.close();

        program = new OutboxRig(url);
        var letters = program.queue("billing").deadLetters();
        var all = letters.find(_ -> true, 100);
        assertThat(all).map(Message::text).isEqualTo(bad);
        assertThat(all.getFirst().key()).contains("a");
        assertThat(all.getFirst().header(DeadLetter.REASON).orElseThrow()).contains("no price");
        assertThat(letters.replay(_ -> true).firstFailure().orElseThrow()).contains("no process");

        program.broker.subscribe("orders", this::bill, SubscriptionOptions.queue("billing"));
        var stocked =
                Messaging.received(program.broker, "orders", SubscriptionOptions.queue("stock"));
        isMended = true;
        assertThat(letters.delete(each -> each.text().equals("a0 bad"))).isOne();
        assertThat(letters.replay(_ -> true).handled()).isEqualTo(24);
        assertThat(billed.subList(1, billed.size())).isEqualTo(bad.subList(1, 25));
        assertThat(letters.count()).isZero();
        assertThat(stocked).isEmpty();
    }

    @Test
    void aQueueGetsWhatWasPublishedWhileItWasDownUntilItIsForgotten() {
        program.broker.subscribe("orders", this::bill, SubscriptionOptions.queue("billing"));
        program.broker.subscribe("orders", _ -> {}, SubscriptionOptions.queue("gone"));
        eventually(() -> program.count("doudou_outbox_queue") == 2);
        program.close();

        program = new OutboxRig(url);
        program.publish("a1", "a2");
        eventually(() -> program.queue("gone").backlog() == 2);
        program.broker.subscribe("orders", this::bill, SubscriptionOptions.queue("billing"));
        eventually(() -> billed.size() == 2);
        assertThatIllegalStateException().isThrownBy(program.queue("billing")::forget);

        program.clock.skip(Duration.ofMinutes(1));
        program.queue("gone").forget();
        program.publish("a3");
        eventually(() -> billed.size() == 3 && program.count("doudou_outbox_delivery") == 0);
        assertThat(billed).containsExactly("a1", "a2", "a3");
        assertThat(program.queues("gone")).isEmpty();
    }

    @Test
    void aQueueThatTheSystemDeclaresIsNotForgottenOnlyToFillAgain() {
        program.close();
        try (var lent =
                new LentSettings(Settings.none().with(SystemOptions.QUEUES, "orders=mail"))) {
            program = new OutboxRig(url, lent::lendTo);
            program.publish("a1");
            eventually(() -> program.queue("mail").backlog() == 1);
            program.clock.skip(Duration.ofMinutes(1));

            assertThatIllegalStateException()
                    .isThrownBy(program.queue("mail")::forget)
                    .withMessageContaining("never receives orders mail");
        }
        program.close();

        program = new OutboxRig(url);
        program.clock.skip(Duration.ofMinutes(2));
        program.queue("mail").forget();
        assertThat(program.queues("mail")).isEmpty();
    }

    @Test
    void aPublisherDoesNotForgetAQueueThatAnotherProcessServes() {
        try (var worker = new OutboxRig(url)) {
            worker.broker.subscribe("orders", this::bill, SubscriptionOptions.queue("billing"));
            worker.publish("a bad");
            var billing = program.queue("billing");
            eventually(() -> billing.deadLetters().count() == 1);
            eventually(() -> program.count("doudou_outbox_queue where served_at > 0") == 1);
            assertThatIllegalStateException()
                    .isThrownBy(billing::forget)
                    .withMessageContaining("another process");
            assertThat(billing.deadLetters().replay(_ -> true).firstFailure().orElseThrow())
                    .contains("ask a node that subscribes");
            assertThat(billing.deadLetters().count()).isOne();
        }
        program.clock.skip(Duration.ofMinutes(1));
        program.queue("billing").forget();
        assertThat(program.queues("billing")).isEmpty();
    }

    @Test
    void severalProgramsDeliverEachEventOnceAndInTheOrderOfItsKey() {
        try (var other = new OutboxRig(url)) {
            var both = List.of(program, other);
            var options = SubscriptionOptions.queue("billing").concurrency(3);
            both.forEach(each -> each.broker.subscribe("orders", this::bill, options));
            var sent = IntStream.range(0, 80).mapToObj(i -> i % 4 + ":" + (100 + i)).toList();
            IntStream.range(0, 80).forEach(i -> both.get(i % 3 % 2).publish(sent.get(i)));
            eventually(() -> billed.size() >= 80 && program.queue("billing").backlog() == 0);
            assertThat(billed).containsExactlyInAnyOrderElementsOf(sent);
            for (var key : List.of("0", "1", "2", "3")) {
                assertThat(billed.stream().filter(text -> text.startsWith(key))).isSorted();
            }
        }
    }

    @Test
    void aScheduledEventIsPartOfItsTransactionAndWaitsForItsTimeAcrossARestart() {
        var tomorrow = program.outbox.after(Duration.ofDays(1));
        assertThatIllegalStateException()
                .isThrownBy(() ->
                        program.database.transaction(() -> {
                            tomorrow.publish("orders", Message.of("undone"));
                            throw new IllegalStateException("changed my mind");
                        }));
        tomorrow.publish("orders", Message.of("a tomorrow").with(Message.KEY, "a"));
        program.close();

        program = new OutboxRig(url);
        program.broker.subscribe("orders", this::bill, SubscriptionOptions.queue("billing"));
        program.publish("a now");
        eventually(() -> billed.contains("a now") && program.queue("billing").backlog() == 0);
        assertThat(program.count("doudou_outbox_scheduled")).isOne();

        var before = program.clock.now();
        program.clock.skip(Duration.ofDays(1));
        program.outbox.at(before).publish("orders", Message.of("overdue"));
        eventually(() -> billed.size() == 3);
        assertThat(billed).containsExactlyInAnyOrder("a now", "overdue", "a tomorrow");
    }
}
