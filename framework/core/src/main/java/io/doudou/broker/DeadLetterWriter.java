package io.doudou.broker;

import io.doudou.broker.Dispatcher.Result;
import io.doudou.fault.Cancelled;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.task.Worker;
import io.doudou.task.Workers;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.function.Predicate;

/**
 * Stores the dead letters of a subscription, and sends a copy to the subscribers of the dead-letter
 * topic. Thread-safe.
 */
final class DeadLetterWriter implements AutoCloseable {

    private static final Logger LOG = FailureLog.LOG;

    private static final Duration RETRY_MIN = Duration.ofMillis(100);
    private static final Duration RETRY_MAX = Duration.ofSeconds(1);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

    private final Dispatcher.Context dispatchContext;
    private final String topic;
    private final SubscriptionOptions options;
    private final DeadLetterStore store;
    private final FailureLog log;
    private final Worker check;
    private volatile boolean isEnding;
    private volatile boolean hasWarnedOfCopy;

    DeadLetterWriter(
            Dispatcher.Context dispatchContext,
            String topic,
            SubscriptionOptions options,
            DeadLetterStore store,
            FailureLog log) {
        this.dispatchContext = dispatchContext;
        this.topic = topic;
        this.options = options;
        this.store = store;
        this.log = log;
        this.check =
                new Workers(dispatchContext.ticker())
                        .create("dead-letters-" + topic, this::checkAgain);
    }

    /** Prepares the store; while that fails, health says so and it is tried in the background. */
    void prepare() {
        if (!tryPrepare()) {
            check.start();
        }
    }

    private void checkAgain() throws InterruptedException {
        dispatchContext.ticker().sleep(CHECK_INTERVAL);
        if (tryPrepare()) {
            check.close();
        }
    }

    private boolean tryPrepare() {
        try {
            store.prepare();
            log.canStore();
            return true;
        } catch (RuntimeException failure) {
            if (!isEnding) {
                log.cannotStore(failure);
            }
            return false;
        }
    }

    /**
     * Stores a dead letter, and waits while the system is down.
     *
     * @param pause waits, and returns false when the message is to be handed back instead
     */
    Result bury(
            Delivery last, String reason, @Nullable Throwable failure, Predicate<Duration> pause) {
        for (var wait = RETRY_MIN; ; wait = RETRY_MAX) {
            try {
                var letter = add(last, reason);
                log.buried(last.attempt(), reason, failure);
                sendCopy(letter);
                return Result.DONE;
            } catch (Cancelled stopped) {
                return Result.RETURNED;
            } catch (Unreachable | Unknown down) {
                log.cannotStore(down);
                if (isEnding || !pause.test(wait)) {
                    return Result.RETURNED;
                }
            } catch (RuntimeException refused) {
                log.cannotStore(refused);
                return Result.STUCK;
            }
        }
    }

    /** The added headers may exceed a limit that the message itself is within. */
    private Message add(Delivery last, String reason) {
        try {
            var letter =
                    DeadLetter.of(last, options.queue(), reason, dispatchContext.ticker().now());
            store.add(letter);
            return letter;
        } catch (IllegalArgumentException tooLarge) {
            store.add(last.message());
            LOG.log(
                    Level.WARNING,
                    "a dead letter of {0} lacks the headers that say why: {1}; its id is {2}, and"
                            + " its reason: {3}",
                    topic,
                    tooLarge.getMessage(),
                    DeadLetter.id(last.message()),
                    Message.clean(reason));
            return last.message();
        }
    }

    private void sendCopy(Message letter) {
        if (DeadLetter.isTopic(topic)) {
            return;
        }
        try {
            dispatchContext.deadLetters().accept(DeadLetter.topic(topic), letter);
        } catch (RuntimeException unpublished) {
            LOG.log(
                    hasWarnedOfCopy ? Level.DEBUG : Level.WARNING,
                    "a dead letter is stored, but subscribers of {0} get no copy: {1}",
                    DeadLetter.topic(topic),
                    unpublished.getMessage());
            hasWarnedOfCopy = true;
        }
    }

    /** From now on, a dead letter is not tried again. */
    @Override
    public void close() {
        isEnding = true;
        check.close();
    }
}
