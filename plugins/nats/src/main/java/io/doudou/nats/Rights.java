package io.doudou.nats;

import io.doudou.broker.Incidents;
import io.doudou.broker.Need;
import io.doudou.fault.Unreachable;
import io.doudou.task.WorkerStatus;
import io.doudou.time.Ticker;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The rights that the servers have denied to one connection. Thread-safe.
 *
 * <p>NATS reports a denial apart from the message that caused it, and never confirms a right. So a
 * right counts as granted when a request gets its response, or when another use is not denied.
 */
final class Rights {

    private static final Pattern DENIAL =
            Pattern.compile("(?i)permissions violation for (publish|subscription) to \"([^\"]+)\"");

    /** A server removes its own domain from a subject before it checks the right. */
    private static final Pattern DOMAIN = Pattern.compile("^\\$JS\\.[^.]+\\.API\\.");

    /** How long a use must stay without a denial. */
    private static final Duration TRIAL = Duration.ofSeconds(3);

    private static final int DENIALS_MAX = 1000;

    private static final String PUBLISH = "publish";
    private static final String SUBSCRIBE = "subscribe";

    private final Incidents incidents;
    private final Ticker ticker;
    private final Map<Use, Denial> denials = new ConcurrentHashMap<>();
    private final List<Predicate<String>> claimants = new CopyOnWriteArrayList<>();

    private record Use(String verb, String subject) {}

    /**
     * A missing right.
     *
     * @param triedNanos the first use after the last denial
     */
    private record Denial(Need need, OptionalLong triedNanos) {}

    Rights(Incidents incidents, Ticker ticker) {
        this.incidents = incidents;
        this.ticker = ticker;
    }

    /** Adds a test for whether a caller waits for a subject, and so reports its denial itself. */
    void claimBy(Predicate<String> claimant) {
        claimants.add(claimant);
    }

    /** Takes an error of the servers; returns whether it was a denial. */
    boolean report(String error) {
        var denial = DENIAL.matcher(error);
        if (!denial.find()) {
            return false;
        }
        var subject = denial.group(2);
        if (!denial.group(1).equalsIgnoreCase(PUBLISH)) {
            var _ = deny(new Use(SUBSCRIBE, subject), subject);
        } else if (claimants.stream().noneMatch(each -> each.test(subject))) {
            var _ = denied(subject);
        }
        return true;
    }

    /** Reports that publishing was denied, and returns the exception for the caller. */
    Unreachable denied(String subject) {
        return deny(publishing(subject), subject);
    }

    private Unreachable deny(Use use, String subject) {
        var need = Need.right(use.verb(), "the subject " + general(subject));
        if (denials.size() < DENIALS_MAX || denials.containsKey(use)) {
            var before = denials.get(use);
            need = before == null ? need : before.need();
            denials.put(use, new Denial(need, OptionalLong.empty()));
        }
        return incidents.unmet(need, null);
    }

    /** Ends the report about publishing to a subject: it has worked, or is no longer needed. */
    void granted(String subject) {
        if (!denials.isEmpty()) {
            clear(publishing(subject));
        }
    }

    private void clear(Use use) {
        var denial = denials.remove(use);
        if (denial != null) {
            incidents.met(denial.need());
        }
    }

    /** Notes a message that gets no response. Call it before publishing. */
    void publishes(String subject) {
        if (!denials.isEmpty()) {
            tried(publishing(subject));
        }
    }

    private void tried(Use use) {
        denials.computeIfPresent(
                use,
                (_, denial) ->
                        denial.triedNanos().isPresent()
                                ? denial
                                : new Denial(denial.need(), OptionalLong.of(ticker.nanos())));
    }

    /** Whether the last message to this subject was denied. */
    boolean isDenied(String subject) {
        var denial = denials.isEmpty() ? null : denials.get(publishing(subject));
        return denial != null && denial.triedNanos().isEmpty();
    }

    /** Clears the rights that have passed their trial, and repeats denied subscriptions. */
    void review(List<SubjectSubscription> subscriptions) {
        denials.forEach((use, denial) -> {
            if (denial.triedNanos().isEmpty()) {
                renew(use, subscriptions);
            } else if (ticker.nanos() - denial.triedNanos().getAsLong() >= TRIAL.toNanos()
                    && denials.remove(use, denial)) {
                incidents.met(denial.need());
            }
        });
    }

    private void renew(Use use, List<SubjectSubscription> subscriptions) {
        var denied = subscriptions.stream().filter(each -> each.has(use.subject())).toList();
        if (use.verb().equals(SUBSCRIBE) && !denied.isEmpty()) {
            tried(use);
            denied.forEach(each -> each.renew(use.subject()));
        }
    }

    /** Forgets denied subscriptions that have ended, or that the next connection repeats. */
    void forgetSubscriptions(Predicate<String> isEnded) {
        denials.keySet().stream()
                .filter(use -> use.verb().equals(SUBSCRIBE) && isEnded.test(use.subject()))
                .forEach(this::clear);
    }

    /** All missing rights as one failing task, for the health of a registry or transport. */
    Optional<WorkerStatus> status() {
        var all = incidents.statuses();
        var text =
                all.stream()
                        .flatMap(each -> each.lastFailure().stream())
                        .collect(Collectors.joining("; "));
        return all.stream()
                .findFirst()
                .map(first -> first.failingSince())
                .map(since -> new WorkerStatus("nats-rights", true, 0, since, Optional.of(text)));
    }

    /** Whether a denial of one subject may be that of the other. */
    static boolean isSame(String one, String other) {
        return withoutDomain(one).equals(withoutDomain(other));
    }

    private static Use publishing(String subject) {
        return new Use(PUBLISH, general(withoutDomain(subject)));
    }

    private static String withoutDomain(String subject) {
        return DOMAIN.matcher(subject).replaceFirst("\\$JS.API.");
    }

    /** Replaces the tokens that differ for each message or process, as an operator must. */
    private static String general(String subject) {
        var tokens = Arrays.asList(subject.split("\\.", -1));
        int kept = tokens.size();
        if (subject.startsWith("$JS.ACK.")) {
            kept = 4;
        } else if (subject.startsWith(CrashCounts.SUBJECTS)) {
            kept = 2;
        } else if (subject.startsWith("_INBOX") || subject.startsWith("doudou.")) {
            kept = 1;
        }
        return kept < tokens.size() ? String.join(".", tokens.subList(0, kept)) + ".>" : subject;
    }
}
