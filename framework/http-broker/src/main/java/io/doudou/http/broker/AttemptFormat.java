package io.doudou.http.broker;

import io.doudou.broker.DirectDelivery.GivenUp;
import io.doudou.broker.DirectDelivery.Handled;
import io.doudou.broker.DirectDelivery.Progress;
import io.doudou.broker.DirectDelivery.Retry;
import io.doudou.broker.DirectDelivery.Verdict;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The additions to go-micro's protocol. A parameter of the query asks for a single attempt; other
 * subscribers ignore it, and respond as to any post. Durations are in milliseconds.
 */
final class AttemptFormat {

    /** Its value is {@code id,failed,spent,isOutage,isReplay}. */
    static final String PARAMETER = "attempt";

    /** A parameter which says that after a 503 the publisher has another member to try. */
    static final String OTHERS = "others";

    /** The status of an attempt that has failed or is running; the body says which. */
    static final int STATUS = 409;

    static final String RUNNING = "running";

    /** Begins the body of a 504 from a subscription that keeps retrying; the reason follows. */
    static final String FAILING = "failing ";

    private static final String GIVEN_UP = "given-up ";

    private static final Pattern PROGRESS =
            Pattern.compile("([\\w-]{1,100}),(\\d{1,9}),(\\d{1,12}),(true|false),(true|false)");

    private static final Pattern RETRY =
            Pattern.compile("retry (\\d{1,12}) (\\d{1,12}) (true|false) (.*)", Pattern.DOTALL);

    private static final int REASON_CHARS_MAX = 1000;

    private AttemptFormat() {}

    static String text(Progress progress) {
        return "%s,%s,%s,%s,%s"
                .formatted(
                        progress.id(),
                        progress.failed(),
                        progress.spent().toMillis(),
                        progress.isOutage(),
                        progress.isReplay());
    }

    static Optional<Progress> progress(String text) {
        var parts = PROGRESS.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        return Optional.of(
                new Progress(
                        parts.group(1),
                        Integer.parseInt(parts.group(2)),
                        millis(parts.group(3)),
                        Boolean.parseBoolean(parts.group(4)),
                        Boolean.parseBoolean(parts.group(5))));
    }

    static String text(Verdict verdict) {
        return switch (verdict) {
            case Handled _ -> "";
            case GivenUp(var reason) -> GIVEN_UP + shortened(reason);
            case Retry(var reason, var pause, var spent, var isOutage) ->
                    "retry %s %s %s %s"
                            .formatted(
                                    pause.toMillis(),
                                    spent.toMillis(),
                                    isOutage,
                                    shortened(reason));
        };
    }

    static Optional<Verdict> verdict(String text) {
        if (text.startsWith(GIVEN_UP)) {
            return Optional.of(new GivenUp(text.substring(GIVEN_UP.length())));
        }
        var parts = RETRY.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        return Optional.of(
                new Retry(
                        parts.group(4),
                        millis(parts.group(1)),
                        millis(parts.group(2)),
                        Boolean.parseBoolean(parts.group(3))));
    }

    private static Duration millis(String digits) {
        return Duration.ofMillis(Long.parseLong(digits));
    }

    private static String shortened(String reason) {
        return reason.substring(0, Math.min(reason.length(), REASON_CHARS_MAX));
    }
}
