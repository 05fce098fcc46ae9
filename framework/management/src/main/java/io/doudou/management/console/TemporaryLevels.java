package io.doudou.management.console;

import io.doudou.codec.tree.Json;
import io.doudou.fault.Fault;
import io.doudou.http.LogLevels;
import io.doudou.time.Ticker;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/**
 * Changes log levels for a while. Each node reverts its own, so that happens even if the node that
 * was asked is gone. Thread-safe.
 */
final class TemporaryLevels {

    static final int SECONDS_MAX = 86_400;

    private static final int LOGGERS_MAX = 100;

    /**
     * One changed logger.
     *
     * @param before its own level before the change; empty: inherited
     * @param level as {@link LogLevels#chosen} spells it
     */
    private record Change(String before, String level, Instant until, Thread timer) {}

    private final LogLevels levels;
    private final Ticker ticker;

    /** By logger. Guarded by this. */
    private final Map<String, Change> changes = new TreeMap<>();

    TemporaryLevels(LogLevels levels, Ticker ticker) {
        this.levels = levels;
        this.ticker = ticker;
    }

    /**
     * Sets the level of a logger, or of the root logger if that is empty.
     *
     * @param level empty: reverts now
     */
    synchronized void set(String logger, String level, Duration duration) {
        if (!level.isEmpty() && !levels.words().contains(level)) {
            throw refused("The level must be one of " + String.join(", ", levels.words()) + ".");
        }
        revert(logger);
        if (level.isEmpty()) {
            return;
        }
        if (changes.size() >= LOGGERS_MAX) {
            throw refused("At most " + LOGGERS_MAX + " loggers may be changed at a time.");
        }
        var timer = Thread.ofVirtual().name("doudou-log-level");
        var endNanos = ticker.nanos() + duration.toNanos();
        // Applications of one process share their loggers; the first to change one reverts it.
        synchronized (TemporaryLevels.class) {
            var before = current(logger);
            if (!before.equals(level)) {
                levels.choose(logger, level);
            }
            var until = ticker.now().plus(duration);
            var thread = timer.start(() -> revertAt(logger, endNanos));
            changes.put(logger, new Change(before, current(logger), until, thread));
        }
    }

    private static Fault refused(String why) {
        return new Fault(400, "console.log-level", why);
    }

    private String current(String logger) {
        return levels.chosen().getOrDefault(logger, "");
    }

    private void revertAt(String logger, long endNanos) {
        try {
            ticker.sleep(Duration.ofNanos(endNanos - ticker.nanos()));
            revertOwn(logger);
        } catch (InterruptedException replaced) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void revertOwn(String logger) {
        var change = changes.get(logger);
        if (change != null && change.timer().equals(Thread.currentThread())) {
            revert(logger);
        }
    }

    /** Leaves a level alone that was chosen in another way since. */
    private void revert(String logger) {
        var change = changes.remove(logger);
        if (change == null) {
            return;
        }
        synchronized (TemporaryLevels.class) {
            if (!change.before().equals(change.level()) && current(logger).equals(change.level())) {
                levels.choose(logger, "");
                if (!current(logger).equals(change.before())) {
                    levels.choose(logger, change.before());
                }
            }
        }
        change.timer().interrupt();
    }

    /** The first changed logger with its level and end; else the level of the root logger. */
    synchronized Json state() {
        var first = changes.entrySet().stream().findFirst();
        if (first.isEmpty()) {
            return Json.object().put("level", current(""));
        }
        return Json.object()
                .put("level", current(first.get().getKey()))
                .put("logger", first.get().getKey())
                .put("until", first.get().getValue().until().toString());
    }
}
