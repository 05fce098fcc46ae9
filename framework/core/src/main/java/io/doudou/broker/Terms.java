package io.doudou.broker;

import io.doudou.api.Spi;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The implementation of {@link SubscriptionOptions}, which some released signatures name, such as
 * the method that brokers implement. Elsewhere write {@code SubscriptionOptions}.
 */
@Spi
@SuppressWarnings("InlineMeSuggester") // That annotation would be a new dependency.
public record Terms(
        Optional<String> queue,
        int attemptsMax,
        Duration backoff,
        Duration backoffMax,
        Duration timeLimit,
        int waitingMax,
        Duration drain,
        Duration outageMax,
        int concurrency,
        Optional<Instant> start,
        boolean isExactName,
        Optional<String> deadLetterName)
        implements SubscriptionOptions {

    /** The upper limit for {@code attemptsMax}. */
    static final int ATTEMPTS_MAX = 1000;

    /** The upper limit for {@code waitingMax}. */
    static final int WAITING_MAX = 1_000_000;

    private static final int CONCURRENCY_MAX = 1000;

    static final Terms DEFAULTS =
            new Terms(
                            Optional.empty(),
                            5,
                            Duration.ofMillis(100),
                            Duration.ofSeconds(10),
                            Duration.ofSeconds(30),
                            1000,
                            Duration.ofSeconds(10))
                    .outage(Duration.ofMinutes(10));

    /**
     * Checks the values.
     *
     * @deprecated begin with {@link SubscriptionOptions#defaults}
     */
    @Deprecated
    public Terms {
        check(queue.map(name -> !name.isBlank()).orElse(true), "a queue needs a name", queue);
        check(attemptsMax >= 1 && attemptsMax <= ATTEMPTS_MAX, "attempts: 1 to 1000", attemptsMax);
        check(!backoff.isNegative(), "back-off must not be negative", backoff);
        check(!backoffMax.isNegative(), "maximum back-off must not be negative", backoffMax);
        check(timeLimit.isPositive(), "time limit must be positive", timeLimit);
        check(waitingMax >= 1 && waitingMax <= WAITING_MAX, "waiting: 1 to 1000000", waitingMax);
        check(!drain.isNegative(), "drain must not be negative", drain);
        check(!outageMax.isNegative(), "outage must not be negative", outageMax);
        check(
                concurrency >= 1 && concurrency <= CONCURRENCY_MAX,
                "concurrency: 1 to 1000",
                concurrency);
        check(!isExactName || queue.isPresent(), "an exact queue needs a name", queue);
        check(
                deadLetterName.map(name -> !name.isBlank()).orElse(true),
                "the destination of dead letters needs a name",
                deadLetterName);
    }

    /**
     * Creates terms with exactly {@code attemptsMax} attempts, for one message at a time.
     *
     * @deprecated begin with {@link SubscriptionOptions#defaults}
     */
    @Deprecated
    public Terms(
            Optional<String> queue,
            int attemptsMax,
            Duration backoff,
            Duration backoffMax,
            Duration timeLimit,
            int waitingMax,
            Duration drain) {
        this(
                queue,
                attemptsMax,
                backoff,
                backoffMax,
                timeLimit,
                waitingMax,
                drain,
                Duration.ZERO,
                1,
                Optional.empty(),
                false,
                Optional.empty());
    }

    /**
     * An earlier name.
     *
     * @deprecated use {@link SubscriptionOptions#defaults}
     */
    @Deprecated
    public static Terms alone() {
        return DEFAULTS;
    }

    /**
     * An earlier name.
     *
     * @deprecated use {@link SubscriptionOptions#queue(String)}
     */
    @Deprecated
    public static Terms queue(String name) {
        return DEFAULTS.inQueue(Optional.of(name));
    }

    /**
     * An earlier name.
     *
     * @deprecated use {@link SubscriptionOptions#exactQueue}
     */
    @Deprecated
    public static Terms exactQueue(String name) {
        return DEFAULTS.inExactQueue(name);
    }

    /** Returns a copy with this queue, or with none. */
    public Terms inQueue(Optional<String> name) {
        return with(copy -> {
            copy.queue = name;
            copy.isExactName = false;
        });
    }

    Terms inExactQueue(String name) {
        return inQueue(Optional.of(name)).with(copy -> copy.isExactName = true);
    }

    @Override
    public Terms attempts(int max) {
        return outage(Duration.ZERO).with(copy -> copy.attemptsMax = max);
    }

    @Override
    public Terms outage(Duration max) {
        return with(copy -> copy.outageMax = max);
    }

    @Override
    public Terms backoff(Duration first, Duration max) {
        return with(copy -> {
            copy.backoff = first;
            copy.backoffMax = max;
        });
    }

    @Override
    public Terms timeLimit(Duration limit) {
        return with(copy -> copy.timeLimit = limit);
    }

    @Override
    public Terms waiting(int max) {
        return with(copy -> copy.waitingMax = max);
    }

    @Override
    public Terms drain(Duration limit) {
        return with(copy -> copy.drain = limit);
    }

    @Override
    public Terms concurrency(int max) {
        return with(copy -> copy.concurrency = max);
    }

    @Override
    public Terms from(Instant time) {
        return with(copy -> copy.start = Optional.of(time));
    }

    @Override
    public Terms fromBeginning() {
        return from(Instant.EPOCH);
    }

    @Override
    public Terms deadLetters(String name) {
        return with(copy -> copy.deadLetterName = Optional.of(name));
    }

    private Terms with(Consumer<Copy> change) {
        var copy = new Copy(this);
        change.accept(copy);
        return copy.terms();
    }

    private static void check(boolean holds, String rule, Object value) {
        if (!holds) {
            throw new IllegalArgumentException(rule + ", but is " + value);
        }
    }

    /** The components of terms while they are changed. */
    private static final class Copy {
        Optional<String> queue;
        int attemptsMax;
        Duration backoff;
        Duration backoffMax;
        Duration timeLimit;
        int waitingMax;
        Duration drain;
        Duration outageMax;
        int concurrency;
        Optional<Instant> start;
        boolean isExactName;
        Optional<String> deadLetterName;

        Copy(Terms terms) {
            queue = terms.queue;
            attemptsMax = terms.attemptsMax;
            backoff = terms.backoff;
            backoffMax = terms.backoffMax;
            timeLimit = terms.timeLimit;
            waitingMax = terms.waitingMax;
            drain = terms.drain;
            outageMax = terms.outageMax;
            concurrency = terms.concurrency;
            start = terms.start;
            isExactName = terms.isExactName;
            deadLetterName = terms.deadLetterName;
        }

        Terms terms() {
            return new Terms(
                    queue,
                    attemptsMax,
                    backoff,
                    backoffMax,
                    timeLimit,
                    waitingMax,
                    drain,
                    outageMax,
                    concurrency,
                    start,
                    isExactName,
                    deadLetterName);
        }
    }
}
