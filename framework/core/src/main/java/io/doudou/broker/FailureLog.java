package io.doudou.broker;

import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Counts the failures of one subscription, and logs them at a bounded rate. Thread-safe. */
final class FailureLog {

    /** The log settings of users have this name. */
    static final Logger LOG = System.getLogger("io.doudou.broker.Courier");

    /** Each kind of line is logged at most once in this time. */
    private static final Duration INTERVAL = Duration.ofSeconds(30);

    /** The most headers that a line names. */
    private static final int NAMES_MAX = 20;

    private final String subject;
    private final Ticker ticker;

    // Guarded by this.
    private final Rate attempts = new Rate();
    private final Rate deadLetters = new Rate();
    private final Rate refusals = new Rate();
    private @Nullable Trouble unstored;
    private volatile @Nullable Trouble retrying;

    private final AtomicBoolean hasNamedHeaders = new AtomicBoolean();

    private record Trouble(Instant since, String reason) {}

    FailureLog(String topic, SubscriptionOptions options, Ticker ticker) {
        this.subject = topic + options.queue().map(name -> " in the queue " + name).orElse("");
        this.ticker = ticker;
    }

    /** Warns once of headers that may be lost metadata. Their values may be private. */
    void checkHeaders(Message message) {
        if (hasNamedHeaders.get()) {
            return;
        }
        var names = message.doubtfulHeaders();
        if (!names.isEmpty() && hasNamedHeaders.compareAndSet(false, true)) {
            LOG.log(
                    Level.WARNING,
                    "the headers {0} of a message of {1} are not metadata of the call, because no"
                        + " header Micro-Metadata lists them. If an earlier release of Doudou sent"
                        + " them as metadata, read them with Message.header. This is logged once"
                        + " for each subscription",
                    names.subList(0, Math.min(names.size(), NAMES_MAX)),
                    subject);
        }
    }

    /** Records a failed attempt that is followed by another. */
    synchronized void retrying(int attempt, Throwable failure) {
        retrying = continued(retrying, failure.toString());
        if (attempts.countAndIsDue()) {
            LOG.log(
                    Level.WARNING,
                    "attempt %s of a message of %s failed, retrying%s"
                            .formatted(attempt, subject, attempts.others()),
                    failure);
        }
    }

    /** Records that an event is left to newer members of the queue. */
    synchronized void leaving(Throwable failure) {
        retrying = continued(retrying, DirectDelivery.Retry.LEFT + failure);
        if (attempts.countAndIsDue()) {
            LOG.log(
                    Level.WARNING,
                    "a message of {0} is left to newer members for up to a minute{1}: {2}",
                    subject,
                    attempts.others(),
                    failure.getMessage());
        }
    }

    /** Records the failure of a last attempt, which the line about its dead letter reports. */
    synchronized void failedFinally() {
        attempts.total++;
        retrying = null;
    }

    /** Records that the message that was being retried has been handled or handed back. */
    void moved() {
        if (retrying != null) {
            retrying = null;
        }
    }

    synchronized void buried(int attempt, String reason, @Nullable Throwable failure) {
        unstored = null;
        if (deadLetters.countAndIsDue()) {
            var why = failure == null ? ": " + reason : "";
            LOG.log(
                    Level.WARNING,
                    "a message of %s is a dead letter after attempt %s%s%s"
                            .formatted(subject, attempt, deadLetters.others(), why),
                    failure);
        }
    }

    synchronized void cannotStore(RuntimeException cause) {
        var reason = "dead letters of " + subject + " cannot be stored: " + cause.getMessage();
        unstored = continued(unstored, reason);
        if (refusals.countAndIsDue()) {
            LOG.log(Level.WARNING, "{0}; a message that fails stays with the broker", reason);
        }
    }

    synchronized void canStore() {
        unstored = null;
    }

    private Trouble continued(@Nullable Trouble before, String reason) {
        return new Trouble(before == null ? ticker.now() : before.since(), reason);
    }

    synchronized SubscriptionStatus status() {
        var trouble = Optional.ofNullable(unstored != null ? unstored : retrying);
        return new SubscriptionStatus(
                attempts.total,
                deadLetters.total,
                trouble.map(Trouble::since),
                trouble.map(Trouble::reason));
    }

    /** One kind of line. */
    private final class Rate {

        private long total;
        private long unlogged;
        private long skipped;
        private long loggedNanos;
        private boolean isLogged;

        boolean countAndIsDue() {
            total++;
            var now = ticker.nanos();
            if (isLogged && now - loggedNanos < INTERVAL.toNanos()) {
                unlogged++;
                return false;
            }
            isLogged = true;
            loggedNanos = now;
            skipped = unlogged;
            unlogged = 0;
            return true;
        }

        String others() {
            return skipped == 0 ? "" : " (and " + skipped + " more since the last such line)";
        }
    }
}
