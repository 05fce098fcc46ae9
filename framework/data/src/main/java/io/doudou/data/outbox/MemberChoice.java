package io.doudou.data.outbox;

import static java.util.Comparator.comparing;

import io.doudou.broker.DirectDelivery;
import io.doudou.broker.DirectDelivery.Handled;
import io.doudou.broker.DirectDelivery.Member;
import io.doudou.broker.DirectDelivery.Progress;
import io.doudou.broker.DirectDelivery.Retry;
import io.doudou.broker.DirectDelivery.Verdict;
import io.doudou.broker.Message;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.time.Ticker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Sends a message to the least busy member of a queue, or to each subscription that has no queue.
 * Thread-safe.
 */
final class MemberChoice {

    private static final Logger LOG = System.getLogger(MemberChoice.class.getName());

    /** How long a member that could not be reached is the last choice. */
    private static final Duration AVOIDANCE = Duration.ofSeconds(5);

    /**
     * How many successes are remembered, to spare subscriptions the retries of their neighbours.
     */
    private static final int SUCCESSES_MAX = 10_000;

    private final QueueName queue;
    private final DirectDelivery direct;
    private final Ticker ticker;

    // Guarded by this.
    private final Map<Member, Load> loads = new HashMap<>();
    private final LinkedHashSet<Success> successes = new LinkedHashSet<>();
    private long choices;
    private int subscribers;

    private record Success(String token, String member) {}

    MemberChoice(QueueName queue, DirectDelivery direct, Ticker ticker) {
        this.queue = queue;
        this.direct = direct;
        this.ticker = ticker;
    }

    /** How many messages the members take at a time; 0 without members. */
    int capacity() {
        var each = queue.members(direct).stream().mapToInt(Member::concurrency);
        return queue.queue().isPresent() ? each.sum() : each.min().orElse(0);
    }

    /**
     * Makes one attempt, and throws like {@link DirectDelivery#deliver}.
     *
     * @param token is the same for all attempts of the message
     * @param runner the id of the member that may still run this attempt, or empty; is set to the
     *     chosen one
     */
    Verdict send(Message message, String token, Progress progress, AtomicReference<String> runner) {
        var members = queue.members(direct);
        if (members.isEmpty()) {
            throw new Unreachable(
                    "no process that this node can reach serves %s; ask a node that subscribes to it"
                            .formatted(queue));
        }
        // The span of this delivery replaces that of the original transaction.
        var untraced = message.without("traceparent").without("tracestate");
        return message.scope()
                .call(() ->
                        queue.queue().isPresent()
                                ? toOne(members, untraced, progress, runner)
                                : toEach(members, untraced, token, progress));
    }

    private Verdict toOne(
            List<Member> members,
            Message message,
            Progress progress,
            AtomicReference<String> runner) {
        var untried = new ArrayList<>(members);
        while (true) {
            var member = choose(members, untried, String.valueOf(runner.get()));
            runner.set(member.id());
            untried.remove(member);
            var isSilent = false;
            try {
                var verdict = direct.deliver(member, message, progress);
                if (untried.isEmpty()
                        || !(verdict instanceof Retry retry && retry.isLeftToOthers())) {
                    return verdict;
                }
            } catch (Unreachable | Unknown failure) {
                isSilent = true;
                if (untried.isEmpty() || failure instanceof Unknown) {
                    throw failure;
                }
            } finally {
                end(member, isSilent);
            }
        }
    }

    private synchronized Member choose(List<Member> members, List<Member> untried, String runner) {
        loads.entrySet()
                .removeIf(each -> each.getValue().running == 0 && !members.contains(each.getKey()));
        var now = ticker.nanos();
        var order =
                comparing((Member each) -> !each.id().equals(runner))
                        .thenComparing(each -> load(each).avoidedUntilNanos - now > 0)
                        .thenComparingDouble(
                                each -> (double) load(each).running / each.concurrency())
                        .thenComparingLong(each -> load(each).lastChoice);
        var member = untried.stream().min(order).orElseThrow();
        load(member).running++;
        load(member).lastChoice = ++choices;
        return member;
    }

    private synchronized void end(Member member, boolean isSilent) {
        load(member).running--;
        if (isSilent) {
            load(member).avoidedUntilNanos = ticker.nanos() + AVOIDANCE.toNanos();
        }
    }

    private Load load(Member member) {
        return loads.computeIfAbsent(member, _ -> new Load(ticker.nanos() - AVOIDANCE.toNanos()));
    }

    /** The message is tried again if any of them wants that, and dead if any gives it up. */
    private Verdict toEach(List<Member> members, Message message, String token, Progress progress) {
        warnOfMissing(members.size());
        Verdict result = new Handled();
        var failures = new ArrayList<RuntimeException>();
        var handled = new ArrayList<Success>();
        for (var member : members) {
            var success = new Success(token, member.id());
            try {
                var verdict =
                        has(success) ? new Handled() : direct.deliver(member, message, progress);
                if (verdict instanceof Handled) {
                    handled.add(success);
                } else if (verdict instanceof Retry || !(result instanceof Retry)) {
                    result = verdict;
                }
            } catch (Unreachable | Unknown failure) {
                failures.add(failure);
            }
        }
        if (handled.size() < members.size()) {
            handled.forEach(this::add);
        }
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
        return result;
    }

    /** Such a subscription has no name by which it could be known when it comes back. */
    private synchronized void warnOfMissing(int present) {
        if (present < subscribers) {
            LOG.log(
                    Level.WARNING,
                    "{0} of {1} subscriptions to {2} have ended, and miss its events from now on,"
                        + " because they have no queue; give each service that needs every event a"
                        + " queue",
                    subscribers - present,
                    subscribers,
                    Message.clean(queue.topic()));
        }
        subscribers = present;
    }

    private synchronized boolean has(Success success) {
        return successes.contains(success);
    }

    private synchronized void add(Success success) {
        successes.add(success);
        if (successes.size() > SUCCESSES_MAX) {
            successes.removeFirst();
        }
    }

    /** What this process knows of a member. */
    private static final class Load {
        int running;
        long lastChoice;
        long avoidedUntilNanos;

        Load(long avoidedUntilNanos) {
            this.avoidedUntilNanos = avoidedUntilNanos;
        }
    }
}
