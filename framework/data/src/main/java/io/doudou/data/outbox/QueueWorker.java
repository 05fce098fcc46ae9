package io.doudou.data.outbox;

import io.doudou.broker.DirectDelivery.Handled;
import io.doudou.broker.DirectDelivery.Retry;
import io.doudou.broker.DirectDelivery.Verdict;
import io.doudou.data.Housekeeping;
import io.doudou.fault.Unknown;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Delivers the events of one queue, as many at a time as its members take. Each step is one
 * transaction, which records the attempts that have ended and claims the next events. Any number of
 * processes may work on a queue. Thread-safe.
 */
final class QueueWorker {

    /** How long a claim hides an event from other processes, unless it is renewed. */
    static final Duration LEASE = Duration.ofSeconds(15);

    /** After this many attempts in a row without an end, an event is a dead letter. */
    static final int UNANSWERED_MAX = 10;

    /** After this many, it is delivered alone, so that its crashes count against no other. */
    private static final int UNANSWERED_SUSPECT = 2;

    private static final int RUNNING_MAX = 200;

    /** No further event is claimed while the running ones have this size. */
    private static final long RUNNING_BYTES_MAX =
            Math.max(OutboxTable.ROUND_BYTES_MAX, Runtime.getRuntime().maxMemory() / 64);

    /** How often claims are renewed, and the events of other processes are looked for. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(4);

    /** The pause while no member takes events. */
    private static final Duration ABSENCE_PAUSE = Duration.ofMillis(500);

    /** How long an event that the members here cannot read is left to other processes. */
    private static final Duration LEFT_PAUSE = POLL_INTERVAL.plusSeconds(2);

    private static final Duration REPAIR_INTERVAL = Duration.ofMinutes(1);
    private static final Duration CLOSE_WAIT = Duration.ofSeconds(2);

    private final DeliveryTable table;
    private final MemberChoice members;
    private final Endings endings;
    private final Ticker ticker;
    private final Loop loop;
    private final StepTimer timer;
    private final Optional<QuickStep> quickStep;

    private final ClaimedDeliveries claims;
    private final AtomicLong wakeUps = new AtomicLong();

    /** The last wake-up after which there was nothing to do. */
    private volatile long idleAfter = -1;

    private volatile boolean isClaiming;
    private volatile boolean isClosing;
    private volatile boolean isCancelled;

    // Used by the loop only.
    private final Map<Long, Instant> leftUntil = new HashMap<>();
    private Instant renewAt = Instant.MIN;
    private Instant repairAt = Instant.MIN;
    private Instant pausedUntil = Instant.MIN;

    /** Whether the last quick step has left work to a careful one. */
    private boolean needsCare;

    /**
     * What a step has claimed.
     *
     * @param nextDue that of the next event, if there was room for more
     * @param isDrained whether no further event is due
     */
    private record Claim(
            List<PendingDelivery> deliveries, Optional<Instant> nextDue, boolean isDrained) {
        static final Claim NONE = only(List.of());

        /** There was no room for more. */
        static Claim only(List<PendingDelivery> deliveries) {
            return new Claim(deliveries, Optional.empty(), false);
        }
    }

    QueueWorker(
            DeliveryTable table,
            MemberChoice members,
            Endings endings,
            Workers workers,
            Ticker ticker) {
        this.table = table;
        this.members = members;
        this.endings = endings;
        this.ticker = ticker;
        this.quickStep = table.sql().script().map(it -> QuickStep.of(it, table.queue()));
        this.timer = new StepTimer(ticker);
        this.loop = new Loop(workers, "outbox-queue", table.sql().database(), this::timedStep);
        this.claims = new ClaimedDeliveries(this::attempt, loop);
    }

    void start() {
        loop.start();
    }

    /** Signals that there may be events; returns the number of this signal. */
    long wake() {
        long number = wakeUps.incrementAndGet();
        loop.wake();
        return number;
    }

    /** Whether it has delivered all that it could after this signal. */
    boolean isIdleAfter(long wakeUp) {
        return idleAfter >= wakeUp;
    }

    /** Whether no event is running or due. Begins one that is due, for a clock that has skipped. */
    boolean hasCaughtUp() {
        var isDue =
                table.nextDue().filter(due -> !due.isAfter(ticker.now())).isPresent()
                        && capacity() > 0;
        if (isDue) {
            wake();
        }
        return !isDue && !isClaiming && claims.isEmpty();
    }

    Endings endings() {
        return endings;
    }

    Optional<String> stall() {
        return timer.stall("the delivery to " + table.queue());
    }

    /** Running tasks may hold all connections of the pool, while their claims must be renewed. */
    private Duration timedStep() {
        isClaiming = true;
        try {
            return timer.time(() ->
                    claims.isEmpty()
                            ? step()
                            : Housekeeping.withReserve(table.sql().database(), this::step));
        } finally {
            isClaiming = false;
        }
    }

    private Duration step() {
        long wakeUp = wakeUps.get();
        var held = claims.snapshot();
        var now = ticker.now();
        if (held.over().values().stream().anyMatch(Ending::showsAbsence)) {
            pausedUntil = now.plus(ABSENCE_PAUSE);
        }
        noteLeft(held.over(), now);
        int capacity = isClosing || now.isBefore(pausedUntil) ? 0 : capacity();
        var claim = capacity == 0 && claims.isEmpty() ? Claim.NONE : change(held, capacity, now);
        claims.update(held.over().keySet(), claim.deliveries(), capacity, claim.isDrained());
        if (claims.isEmpty() && (!needsCare || capacity == 0)) {
            idleAfter = wakeUp;
        }
        var poll = now.plus(pause(capacity));
        return Duration.between(now, claim.nextDue().filter(poll::isAfter).orElse(poll));
    }

    private Duration pause(int capacity) {
        if (capacity == 0) {
            return ABSENCE_PAUSE;
        }
        return claims.hasWaiting() ? ClaimedDeliveries.WAIT_MAX : POLL_INTERVAL;
    }

    private void noteLeft(Map<PendingDelivery, Ending> over, Instant now) {
        leftUntil.values().removeIf(now::isAfter);
        over.forEach((delivery, ending) -> {
            if (isLeft(ending) && leftUntil.size() < RUNNING_MAX) {
                leftUntil.put(delivery.id(), now.plus(LEFT_PAUSE));
            }
        });
    }

    private static boolean isLeft(Ending ending) {
        return ending instanceof Ending.Judged(Retry retry) && retry.isLeftToOthers();
    }

    /** The time for which this process stays away from an event counts as its waiting. */
    private static Verdict withLeftPause(Verdict verdict) {
        if (verdict instanceof Retry retry && retry.isLeftToOthers()) {
            var spent = retry.spent().minus(retry.pause()).plus(LEFT_PAUSE);
            return new Retry(retry.reason(), retry.pause(), spent, retry.isOutage());
        }
        return verdict;
    }

    /** A registry that fails must not keep the running attempts from being recorded. */
    private int capacity() {
        try {
            return Math.min(members.capacity(), RUNNING_MAX);
        } catch (RuntimeException failure) {
            if (claims.isEmpty() && !isClosing) {
                throw failure;
            }
            return 0;
        }
    }

    private Claim change(ClaimedDeliveries.Snapshot held, int capacity, Instant now) {
        var over = held.over();
        var others = held.others();
        int room = capacity == 0 ? 0 : Math.max(0, capacity + held.ahead() - others.size());
        var step = quickStep.filter(it -> it.script().isUsable() && isOrdinary(over, others, now));
        return step.isPresent()
                ? changeQuickly(step.get(), over.keySet(), others, room, now)
                : changeCarefully(over, others, room, now);
    }

    private boolean isOrdinary(
            Map<PendingDelivery, Ending> over, List<PendingDelivery> others, Instant now) {
        return !needsCare
                && leftUntil.isEmpty()
                && (others.isEmpty() || now.isBefore(renewAt))
                && over.values().stream().allMatch(it -> it instanceof Ending.Judged(Handled _))
                && others.stream()
                        .noneMatch(
                                it -> isSuspect(it) || it.bytes() > MessageColumn.INLINE_BYTES_MAX);
    }

    private Claim changeQuickly(
            QuickStep step,
            Set<PendingDelivery> handled,
            List<PendingDelivery> others,
            int room,
            Instant now) {
        var result = step.run(handled, room, UNANSWERED_SUSPECT, now, now.plus(LEASE));
        endings.countHandled(handled.size());
        if (others.isEmpty()) {
            renewAt = now.plus(POLL_INTERVAL);
        }
        needsCare =
                !result.isComplete()
                        || (room > 0 && result.claimed().isEmpty() && !now.isBefore(repairAt));
        return needsCare
                ? new Claim(result.claimed(), Optional.of(now), false)
                : new Claim(result.claimed(), result.nextDue(), result.claimed().size() < room);
    }

    private Claim changeCarefully(
            Map<PendingDelivery, Ending> over,
            List<PendingDelivery> others,
            int room,
            Instant now) {
        needsCare = false;
        var isRenewing = !now.isBefore(renewAt);
        var claim =
                table.sql()
                        .transaction(() -> {
                            if (!new QueueTable(table.sql()).lock(table.queue())) {
                                return Claim.NONE;
                            }
                            over.forEach(this::record);
                            if (isRenewing) {
                                table.renew(others, now.plus(LEASE));
                                others.forEach(this::noteMember);
                            }
                            return claim(others, room, now);
                        });
        if (isRenewing) {
            renewAt = now.plus(POLL_INTERVAL);
        }
        return claim;
    }

    private void record(PendingDelivery delivery, Ending ending) {
        endings.record(delivery, ending);
        if (ending instanceof Ending.Cancelled) {
            noteMember(delivery);
        }
    }

    /** A member in another process goes on with its attempt when this process ends. */
    private void noteMember(PendingDelivery delivery) {
        var member = claims.member(delivery);
        if (!member.isEmpty()) {
            table.noteMember(delivery, member);
        }
    }

    private Claim claim(List<PendingDelivery> others, int room, Instant now) {
        if (room <= 0 || others.stream().anyMatch(QueueWorker::isSuspect)) {
            return Claim.NONE;
        }
        var claimed = new ArrayList<PendingDelivery>();
        var all = table.due(room + leftUntil.size(), now);
        var due = all.stream().filter(it -> !leftUntil.containsKey(it.id())).limit(room).toList();
        long bytes = others.stream().mapToLong(PendingDelivery::bytes).sum();
        for (var delivery : due) {
            if (bytes >= RUNNING_BYTES_MAX) {
                return Claim.only(claimed);
            } else if (delivery.unanswered() >= UNANSWERED_MAX) {
                table.loaded(delivery).ifPresent(this::buryCrashing);
            } else if (isSuspect(delivery) && !(claimed.isEmpty() && others.isEmpty())) {
                return Claim.only(claimed);
            } else {
                table.claim(delivery, now.plus(LEASE));
                table.loaded(delivery).ifPresent(claimed::add);
                bytes += delivery.bytes();
                if (isSuspect(delivery)) {
                    return Claim.only(claimed);
                }
            }
        }
        if (due.isEmpty() && !now.isBefore(repairAt)) {
            repairAt = now.plus(REPAIR_INTERVAL);
            table.repair();
        }
        if (due.size() < all.size()) {
            return new Claim(claimed, Optional.of(now.plus(ABSENCE_PAUSE)), false);
        }
        return claimed.size() < room
                ? new Claim(claimed, table.nextDue(), due.size() < room)
                : Claim.only(claimed);
    }

    private static boolean isSuspect(PendingDelivery delivery) {
        return delivery.unanswered() >= UNANSWERED_SUSPECT;
    }

    private void buryCrashing(PendingDelivery delivery) {
        endings.bury(
                delivery,
                delivery.progress().failed() + delivery.unanswered(),
                "its process died or fell silent during each of the last %s attempts"
                        .formatted(delivery.unanswered()));
    }

    private Ending attempt(PendingDelivery delivery, AtomicReference<String> member) {
        try {
            var verdict =
                    members.send(delivery.message(), delivery.token(), delivery.progress(), member);
            return isCancelled && !(verdict instanceof Handled)
                    ? new Ending.Cancelled()
                    : new Ending.Judged(withLeftPause(verdict));
        } catch (Throwable failure) {
            // Errors too: the event is still stored, and the next one may succeed.
            if (isCancelled) {
                return new Ending.Cancelled();
            }
            return failure instanceof Unknown
                    ? new Ending.Unanswered(failure.toString())
                    : new Ending.Refused(failure.toString());
        }
    }

    /** Claims no further events. */
    void beginClosing() {
        isClosing = true;
        claims.giveBack();
    }

    /** Gives the running attempts a moment, interrupts them, and gives their events back. */
    void close() {
        beginClosing();
        if (!awaitIdle()) {
            isCancelled = true;
            claims.interruptAll();
            awaitIdle();
        }
        loop.stop();
        loop.join(CLOSE_WAIT);
    }

    private boolean awaitIdle() {
        long wakeUp = wake();
        return Signal.poll(
                () -> isIdleAfter(wakeUp) || table.sql().database().isClosed(), CLOSE_WAIT);
    }
}
