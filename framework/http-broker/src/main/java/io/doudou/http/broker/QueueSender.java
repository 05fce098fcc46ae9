package io.doudou.http.broker;

import io.doudou.fault.Cancelled;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.http.topic.Subscriber;
import io.doudou.time.Ticker;
import io.doudou.time.pace.Backoff;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Sends one message to the subscribers of a queue, or to a subscriber without a queue, until one of
 * them has taken it. Not thread-safe.
 */
final class QueueSender {

    private static final Logger LOG = System.getLogger(QueueSender.class.getName());

    /** How long the message is retried when no member accepts it. */
    private static final Duration PUBLISH_WAIT = Duration.ofSeconds(5);

    /** After so many failures to reach it, a subscriber without a queue counts as dead. */
    private static final int FAILURES_MAX = 3;

    private static final Backoff BACKOFF = Backoff.ofMillis(20, 640);

    private static final int NOT_FOUND = 404;
    private static final int DEAD_LETTER = 500;
    private static final int UNAVAILABLE = 503;

    private final PostedMessage posted;
    private final Supplier<List<Subscriber>> members;
    private final Ticker ticker;
    private final RandomGenerator random;

    private final Set<String> gone = new HashSet<>();
    private @Nullable ServiceException failure;
    private int failuresSinceResponse;

    /**
     * Prepares to send a message.
     *
     * @param members the subscribers, asked for again before each round
     */
    QueueSender(
            PostedMessage posted,
            Supplier<List<Subscriber>> members,
            Ticker ticker,
            RandomGenerator random) {
        this.posted = posted;
        this.members = members;
        this.ticker = ticker;
        this.random = random;
    }

    /**
     * Returns when a subscriber has taken the message.
     *
     * @return false when there is no subscriber to take it
     * @throws ServiceException when no subscriber took it in time
     */
    boolean run() {
        var end = ticker.nanos() + PUBLISH_WAIT.toNanos();
        for (int round = 1; ; round++) {
            var remaining = remainingMembers();
            if (remaining.isEmpty() || tryEach(remaining)) {
                return !remaining.isEmpty();
            }
            var reason = failure;
            if (reason != null) {
                if (isDead(remaining, reason)) {
                    return false;
                }
                if (reason instanceof Cancelled || end - ticker.nanos() <= 0) {
                    throw reason;
                }
                backOff(round);
            }
        }
    }

    private List<Subscriber> remainingMembers() {
        return members.get().stream().filter(each -> !gone.contains(each.id())).toList();
    }

    /** Tries the members in turn, beginning with a random one; true when one took it. */
    private boolean tryEach(List<Subscriber> remaining) {
        failure = null;
        var first = random.nextInt(remaining.size());
        for (int i = 0; i < remaining.size(); i++) {
            if (isAccepted(
                    remaining.get((first + i) % remaining.size()), i + 1 < remaining.size())) {
                return true;
            }
        }
        return false;
    }

    private boolean isAccepted(Subscriber member, boolean hasOthers) {
        PostedMessage.Reply reply;
        try {
            reply = posted.sendTo(member, hasOthers ? "&" + AttemptFormat.OTHERS + "=true" : "");
            if (!reply.text().startsWith(AttemptFormat.FAILING)) {
                return isAccepted(member, reply.status());
            }
        } catch (Unreachable | Unknown lost) {
            if (posted.isTimedOut()) {
                throw lost;
            }
            failure = lost;
            failuresSinceResponse++;
            return false;
        }
        // The member has the message, so no other one gets it.
        throw new Unknown(
                posted.failingMessage(
                        member, reply.text().substring(AttemptFormat.FAILING.length())));
    }

    private boolean isAccepted(Subscriber member, int status) {
        failuresSinceResponse = 0;
        if (status / 100 == 2 || status == DEAD_LETTER) {
            return true;
        } else if (status == NOT_FOUND) {
            gone.add(member.id());
        } else if (status < DEAD_LETTER || status == UNAVAILABLE) {
            failure = new Unreachable(posted.refusalMessage(member, status));
        } else {
            // A timeout, or the failure of a proxy: the receiver may have the message.
            throw new Unknown(posted.refusalMessage(member, status));
        }
        return false;
    }

    /** Whether the only subscriber is dead, and merely its registration has not expired yet. */
    private boolean isDead(List<Subscriber> remaining, ServiceException reason) {
        var isAlone = remaining.size() == 1 && remaining.getFirst().queue().isEmpty();
        var isDead =
                isAlone && failuresSinceResponse >= FAILURES_MAX && reason instanceof Unreachable;
        if (isDead) {
            LOG.log(Level.WARNING, "a subscriber is considered dead: " + reason.getMessage());
        }
        return isDead;
    }

    private void backOff(int round) {
        try {
            ticker.sleep(Backoff.jittered(BACKOFF.after(round + 1L), random));
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Cancelled("interrupted while publishing", stopped);
        }
    }
}
