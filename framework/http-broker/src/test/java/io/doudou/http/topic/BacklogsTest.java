package io.doudou.http.topic;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.broker.DeadLetter;
import io.doudou.broker.Message;
import io.doudou.fault.Unreachable;
import io.doudou.http.topic.Backlogs.Queue;
import io.doudou.task.WorkerStatus;
import io.doudou.testkit.LogLines;
import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.LinkedBlockingQueue;

/** No message for a queue vanishes without a trace. */
@Timeout(60)
class BacklogsTest {

    private static final Set<String> BILLING = Set.of("billing");

    private final ManualTicker ticker = new ManualTicker();
    private final FakeSender sender = new FakeSender();
    private final Backlogs backlogs = new Backlogs(sender, ticker);

    /** A fake queue member, if present, and the subscribers of dead letters. */
    private static final class FakeSender implements Backlogs.Sender {
        private final LinkedBlockingQueue<Message> received = new LinkedBlockingQueue<>();
        private final LinkedBlockingQueue<Message> deadLetters = new LinkedBlockingQueue<>();
        private volatile boolean isMember;
        private volatile boolean isBusy;
        private volatile boolean isBroken;

        @Override
        public boolean send(Queue queue, Message message) {
            if (isBroken) {
                throw new IllegalStateException("a defect");
            }
            if (isBusy) {
                throw new Unreachable("busy");
            }
            return isMember && received.add(message);
        }

        @Override
        public boolean publish(String topic, Message message) {
            return topic.equals("orders.dead") && deadLetters.add(message);
        }
    }

    private Set<String> publish(String topic, Set<String> present, String text) {
        return backlogs.keep(topic, present, Message.of(text));
    }

    @Test
    void messagesWaitForTheNextMemberInTheirOrder() throws Exception {
        assertThat(publish("orders", BILLING, "0")).isEmpty();
        assertThat(publish("orders", Set.of(), "1")).isEqualTo(BILLING);
        ticker.awaitSleepers(1);
        sender.isBusy = true;
        assertThat(publish("orders", BILLING, "2")).isEqualTo(BILLING);
        sender.isMember = true;
        sender.isBusy = false;
        ticker.advance(Duration.ofSeconds(1));
        assertThat(sender.received.take().text()).isEqualTo("1");
        assertThat(sender.received.take().text()).isEqualTo("2");
    }

    @Test
    void anUnexpectedFailureEndsNeitherTheSendingNorTheMessagesAndIsShown() throws Exception {
        sender.isBroken = true;
        publish("orders", BILLING, "0");
        publish("orders", Set.of(), "1");
        ticker.awaitSleepers(1);
        assertThat(backlogs.workers())
                .singleElement()
                .returns("http-backlog", WorkerStatus::name)
                .returns(1L, WorkerStatus::restarts)
                .satisfies(status -> assertThat(status.lastFailure().get()).contains("a defect"));
        sender.isBroken = false;
        sender.isMember = true;
        ticker.advance(Duration.ofSeconds(1));
        assertThat(sender.received.take().text()).isEqualTo("1");
    }

    @Test
    void messagesOfAQueueThatHasEndedBecomeDeadLettersWithALineInTheLog() throws Exception {
        try (var log = new LogLines(Backlogs.class)) {
            publish("orders", BILLING, "0");
            publish("orders", Set.of(), "1");
            publish("orders", Set.of(), "2");
            ticker.awaitSleepers(1);
            ticker.advance(Backlogs.GRACE_PERIOD);
            var deadLetter = sender.deadLetters.take();
            assertThat(deadLetter.text()).isEqualTo("1");
            assertThat(deadLetter.header(DeadLetter.QUEUE)).contains("billing");
            assertThat(deadLetter.header(DeadLetter.REASON).orElseThrow())
                    .contains("the queue billing of orders has taken no message for 1m");
            assertThat(sender.deadLetters.take().text()).isEqualTo("2");
            eventually(() -> !log.with("2 are dead letters and 0 are lost").isEmpty());
        }
        assertThat(publish("orders", Set.of(), "3")).isEmpty();
    }

    @Test
    void aQueueThatMissesMessagesIsInTheLogAndInHealthUntilItIsBack() throws Exception {
        try (var log = new LogLines(Backlogs.class)) {
            publish("orders", BILLING, "0");
            publish("orders", Set.of(), "1");
            ticker.awaitSleepers(1);
            ticker.advance(Backlogs.GRACE_PERIOD);
            sender.deadLetters.take();
            publish("orders", Set.of("stock"), "2");
            publish("orders", Set.of("stock"), "3");
            assertThat(log.with("billing of orders has no member, and has missed")).hasSize(1);
        }
        assertThat(backlogs.workers())
                .filteredOn(each -> each.failingSince().isPresent())
                .singleElement()
                .asString()
                .contains("has missed 3 messages");
        publish("orders", Set.of("stock", "billing"), "4");
        assertThat(backlogs.workers()).noneMatch(each -> each.failingSince().isPresent());
    }

    @Test
    void aDeadLetterWithoutSubscribersIsLostAndLogged() {
        try (var log = new LogLines(Backlogs.class)) {
            publish("returns", BILLING, "0");
            publish("returns", Set.of(), "1");
            backlogs.close();
            assertThat(log.with("the queue billing of returns has no member"))
                    .singleElement()
                    .asString()
                    .startsWith("WARNING")
                    .endsWith("0 are dead letters and 1 are lost");
        }
    }

    @Test
    void messagesWithoutAKnownQueueAreNotKept() {
        assertThat(publish("orders", Set.of(), "0")).isEmpty();
        assertThat(publish("orders", Set.of(), "1")).isEmpty();
    }
}
