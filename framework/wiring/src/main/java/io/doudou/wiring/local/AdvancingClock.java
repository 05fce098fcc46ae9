package io.doudou.wiring.local;

import io.doudou.option.Durations;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * The clock of a test of several services. It runs like the machine's, and can also stop and skip
 * time. Thread-safe.
 *
 * <p>{@link #nanos} never skips, so no running call times out. Time is skipped in steps, after each
 * of which all due work ends. So work that schedules further work, as a retry does, gets its turns.
 */
public final class AdvancingClock implements Ticker {

    private static final int STEPS_MAX = 200;

    /** Round lengths, of which the usual intervals of jobs and tasks are multiples. */
    private static final List<Duration> STEPS =
            Stream.of(
                            "0.5S", "1S", "5S", "15S", "30S", "1M", "5M", "15M", "30M", "1H", "3H",
                            "6H", "12H", "24H")
                    .map(it -> Duration.parse("PT" + it))
                    .toList();

    private static final Duration WORK_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL = Duration.ofMillis(1);

    private final List<Follower> followers = new CopyOnWriteArrayList<>();

    // Guarded by this, which sleepers wait on.
    private Duration skipped = Duration.ZERO;
    private @Nullable Instant stoppedAt;
    private final Map<Thread, Instant> sleepers = new HashMap<>();

    /** Background work that has due times. */
    public interface Follower {

        /** Whether no work is due or running. If some is, makes sure that it begins. */
        boolean hasCaughtUp();
    }

    /** Makes {@link #advance} wait for this work. */
    public void add(Follower follower) {
        followers.add(follower);
    }

    /** The clock for one job, which {@link #advance} waits for until the job sleeps again. */
    public Ticker forJob(String name) {
        var clock = new JobClock(name);
        add(clock);
        return clock;
    }

    /**
     * Skips this much time, and waits for the work that becomes due in it.
     *
     * @throws IllegalArgumentException if it is negative
     * @throws IllegalStateException if some work does not end within a minute
     */
    public void advance(Duration duration) throws InterruptedException {
        if (duration.isNegative()) {
            throw new IllegalArgumentException(
                    "time does not go back by " + Durations.format(duration.abs()));
        }
        var shortest = duration.dividedBy(STEPS_MAX);
        var step =
                STEPS.stream()
                        .filter(it -> it.compareTo(shortest) >= 0)
                        .findFirst()
                        .orElse(shortest);
        awaitWork(List.of());
        for (var left = duration; left.isPositive(); left = left.minus(step)) {
            awaitWork(skip(left.compareTo(step) < 0 ? left : step));
        }
    }

    /** Returns the threads whose sleep has ended by it. */
    private synchronized List<Thread> skip(Duration step) {
        skipped = skipped.plus(step);
        notifyAll();
        return sleepers.keySet().stream().filter(it -> !isAsleep(it)).toList();
    }

    /** One follower may give work to another, so all must be idle twice in a row. */
    private void awaitWork(List<Thread> woken) throws InterruptedException {
        long end = nanos() + WORK_TIMEOUT.toNanos();
        for (int idle = 0; idle < 2; ) {
            var busy =
                    Stream.concat(
                                    woken.stream().filter(this::isWorking),
                                    followers.stream().filter(it -> !it.hasCaughtUp()))
                            .toList();
            idle = busy.isEmpty() ? idle + 1 : 0;
            if (idle == 0 && nanos() - end > 0) {
                throw new IllegalStateException(
                        "the clock cannot advance, because this work has not ended after %s: %s"
                                .formatted(Durations.format(WORK_TIMEOUT), busy));
            } else if (idle == 0) {
                Thread.sleep(POLL);
            }
        }
    }

    private synchronized boolean isWorking(Thread woken) {
        return sleepers.containsKey(woken)
                ? !isAsleep(woken)
                : woken.getState() == Thread.State.RUNNABLE
                        || woken.getState() == Thread.State.BLOCKED;
    }

    private synchronized boolean isAsleep(Thread thread) {
        return sleepers.getOrDefault(thread, Instant.MIN).isAfter(now());
    }

    /** Jumps to a time, unless some work has due times already; returns whether it did. */
    public synchronized boolean trySet(Instant time) {
        if (!followers.isEmpty()) {
            return false;
        }
        var jump = Duration.between(now(), time);
        skipped = skipped.plus(jump);
        sleepers.replaceAll((_, end) -> end.plus(jump));
        return true;
    }

    /** From now on, only skipped time passes. */
    public synchronized void stop() {
        stoppedAt = machineTime();
    }

    /** Lets a stopped clock run on from its time. */
    public synchronized void resume() {
        skipped = Duration.between(Ticker.system().now(), now());
        stoppedAt = null;
        notifyAll();
    }

    private synchronized Instant machineTime() {
        return stoppedAt == null ? Ticker.system().now() : stoppedAt;
    }

    @Override
    public long nanos() {
        return Ticker.system().nanos();
    }

    @Override
    public synchronized Instant now() {
        return machineTime().plus(skipped);
    }

    @Override
    public synchronized void sleep(Duration duration) throws InterruptedException {
        var end = now().plus(duration);
        sleepers.put(Thread.currentThread(), end);
        try {
            for (var left = duration;
                    left.isPositive();
                    left =
                            Duration.between(
                                    now(), sleepers.getOrDefault(Thread.currentThread(), end))) {
                wait(left.toMillis() + 1);
            }
        } finally {
            sleepers.remove(Thread.currentThread());
        }
    }

    private final class JobClock implements Ticker, Follower {

        private final String name;

        /** The first thread that sleeps; others only renew its lease. */
        private final AtomicReference<@Nullable Thread> runner = new AtomicReference<>();

        JobClock(String name) {
            this.name = name;
        }

        @Override
        public boolean hasCaughtUp() {
            var thread = runner.get();
            return thread != null && (isAsleep(thread) || !thread.isAlive());
        }

        @Override
        public long nanos() {
            return AdvancingClock.this.nanos();
        }

        @Override
        public Instant now() {
            return AdvancingClock.this.now();
        }

        @Override
        public void sleep(Duration duration) throws InterruptedException {
            runner.compareAndSet(null, Thread.currentThread());
            AdvancingClock.this.sleep(duration);
        }

        @Override
        public String toString() {
            return "the job " + name;
        }
    }
}
