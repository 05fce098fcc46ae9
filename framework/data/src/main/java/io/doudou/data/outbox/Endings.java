package io.doudou.data.outbox;

import io.doudou.broker.DeadLetter;
import io.doudou.broker.DirectDelivery.GivenUp;
import io.doudou.broker.DirectDelivery.Handled;
import io.doudou.broker.DirectDelivery.Retry;
import io.doudou.broker.Message;
import io.doudou.time.Ticker;
import io.doudou.time.pace.Backoff;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;

/**
 * Records how the attempts for one queue have ended: in the table, and after the commit in the
 * counters and the log. One thread records; any may read the counters.
 */
final class Endings {

    private static final Logger LOG = System.getLogger(Endings.class.getName());

    /** Failed attempts are logged at most once in this time, and so are dead letters. */
    private static final Duration LOG_INTERVAL = Duration.ofSeconds(30);

    private static final Duration REFUSAL_PAUSE = Duration.ofSeconds(2);
    private static final Backoff SILENCE = Backoff.ofMillis(1_000, 120_000);

    private final DeliveryTable table;
    private final BiConsumer<String, Message> outbox;
    private final Ticker ticker;
    private final AtomicLong handled = new AtomicLong();
    private final Counter failures = new Counter();
    private final Counter deadLetters = new Counter();

    /**
     * @param outbox publishes the copy of a dead letter, in the current transaction
     */
    Endings(DeliveryTable table, BiConsumer<String, Message> outbox, Ticker ticker) {
        this.table = table;
        this.outbox = outbox;
        this.ticker = ticker;
    }

    void record(PendingDelivery delivery, Ending ending) {
        switch (ending) {
            case Ending.Judged(Handled _) -> {
                table.remove(delivery);
                afterCommit(handled::incrementAndGet);
            }
            case Ending.Judged(Retry retry) -> {
                table.retry(delivery, retry, ticker.now());
                failed(delivery, retry.reason());
            }
            case Ending.Judged(GivenUp(var reason)) -> {
                afterCommit(failures.total::incrementAndGet);
                bury(delivery, delivery.progress().failed() + 1, reason);
            }
            case Ending.Refused(var reason) -> {
                // Others go first, because a member may refuse this event only.
                table.release(delivery, ticker.now().plus(REFUSAL_PAUSE));
                table.noteFailure(delivery, reason);
                failed(delivery, reason);
            }
            case Ending.Unanswered(var reason) -> {
                table.postpone(delivery, ticker.now(), silencePause(delivery));
                table.noteFailure(delivery, reason);
                failed(delivery, reason);
            }
            case Ending.Cancelled _ ->
                    table.release(delivery, Instant.ofEpochMilli(delivery.dueAt()));
        }
    }

    /** Counts events that are handled and deleted already. */
    void countHandled(int events) {
        handled.addAndGet(events);
    }

    private static Duration silencePause(PendingDelivery delivery) {
        return SILENCE.after(delivery.unanswered() + 1L);
    }

    private void failed(PendingDelivery delivery, String reason) {
        afterCommit(() -> failures.count(describe(delivery) + " failed, and is kept: " + reason));
    }

    void bury(PendingDelivery delivery, int attempts, String reason) {
        var queue = table.queue();
        var letter =
                DeadLetterRows.letter(queue, delivery.message(), attempts, reason, ticker.now());
        if (table.bury(delivery, letter, reason, ticker.now())) {
            var copyTopic = new QueueName(DeadLetter.topic(queue.topic()), "");
            if (!DeadLetter.isTopic(queue.topic()) && copyTopic.fits()) {
                outbox.accept(copyTopic.topic(), letter);
            }
            afterCommit(
                    () -> deadLetters.count(describe(delivery) + " is a dead letter: " + reason));
        }
    }

    private String describe(PendingDelivery delivery) {
        return "row %s of %s, for %s,".formatted(delivery.id(), DeliveryTable.NAME, table.queue());
    }

    private void afterCommit(Runnable action) {
        table.sql().database().afterCommit(action);
    }

    long handled() {
        return handled.get();
    }

    long failures() {
        return failures.total.get();
    }

    long deadLetters() {
        return deadLetters.total.get();
    }

    /** Counts one kind of trouble, and logs it at a bounded rate. */
    private final class Counter {

        private final AtomicLong total = new AtomicLong();
        private boolean hasLogged;
        private long loggedNanos;

        void count(String line) {
            long count = total.incrementAndGet();
            if (!hasLogged || ticker.nanos() - loggedNanos >= LOG_INTERVAL.toNanos()) {
                hasLogged = true;
                loggedNanos = ticker.nanos();
                LOG.log(Level.WARNING, "{0} ({1} so far)", Message.clean(line), count);
            }
        }
    }
}
