package io.doudou.testkit.watchdog;

import io.doudou.option.Durations;
import io.doudou.time.Ticker;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Decides whether the tests of a JVM hang for good. Thread-safe. */
final class Watchdog {

    /** How long a method may take to return after its timeout has interrupted it. */
    static final Duration GRACE = Duration.ofSeconds(30);

    /**
     * The limit for code that has no timeout in JUnit: constructors, initializers, providers of
     * arguments, dynamic tests and the closing of fields. Some of it builds or starts a server.
     */
    static final Duration UNTIMED_MAX = Duration.ofMinutes(10);

    private final Ticker ticker;

    // Guarded by this.
    private final Map<Thread, Running> running = new HashMap<>();
    private String last = "the start";
    private long lastNanos;

    /** A method that has a timeout, and the time at which that has interrupted it. */
    private record Running(String name, Optional<Long> timedOutNanos) {}

    Watchdog(Ticker ticker) {
        this.ticker = ticker;
        this.lastNanos = ticker.nanos();
    }

    /** Notes that a method with a timeout begins. */
    synchronized void began(Thread thread, String name) {
        running.put(thread, new Running(name, Optional.empty()));
    }

    synchronized void timedOut(Thread thread) {
        running.computeIfPresent(
                thread, (_, method) -> new Running(method.name(), Optional.of(ticker.nanos())));
    }

    synchronized void ended(Thread thread) {
        var method = running.remove(thread);
        if (method != null) {
            progressed(method.name());
        }
    }

    synchronized void progressed(String name) {
        last = name;
        lastNanos = ticker.nanos();
    }

    /** Says what hangs; empty while the tests can still end by themselves. */
    synchronized Optional<String> hang() {
        if (running.isEmpty() && hasPassed(UNTIMED_MAX, lastNanos)) {
            return Optional.of(
                    "no test has run for %s after %s"
                            .formatted(Durations.format(UNTIMED_MAX), last));
        }
        return running.values().stream()
                .filter(each -> each.timedOutNanos().filter(at -> hasPassed(GRACE, at)).isPresent())
                .map(each -> each.name() + " has timed out, and ignores its interrupt")
                .findFirst();
    }

    private boolean hasPassed(Duration time, long sinceNanos) {
        return ticker.nanos() - sinceNanos >= time.toNanos();
    }
}
