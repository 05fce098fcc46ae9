package io.doudou.management.recording;

import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Counts the failures of each kind for an hour, also those whose traces are not kept. Thread-safe.
 */
final class FailureCounts {

    private static final int KINDS_MAX = 512;
    private static final Traffic ONE = new Traffic(1, 1, 0, new TreeMap<>());

    // Guarded by this. The kind that was seen longest ago comes first.
    private final LinkedHashMap<Long, Tally> kinds = new LinkedHashMap<>();

    private record Tally(long firstNanos, History history) {}

    /** How many failures there were, from which time since the recording began. */
    record Count(long failures, long firstNanos) {}

    /** The same for parts with one operation, outcome and cause. */
    static long kind(TracePart part) {
        var cause = part.cause();
        return part.first().outcomeHash() * SpanStore.MIXER
                + (cause == null ? 0 : cause.outcomeHash());
    }

    synchronized void add(TracePart part, long nowNanos) {
        long kind = kind(part);
        var tally =
                Objects.requireNonNullElseGet(
                        kinds.get(kind),
                        () -> new Tally(part.first().startNanos, new History(false)));
        tally.history().add(TimeUnit.NANOSECONDS.toSeconds(nowNanos), ONE);
        kinds.putLast(kind, tally);
        if (kinds.size() > KINDS_MAX) {
            kinds.pollFirstEntry();
        }
    }

    /** The failures like that of a part, to within a step of the history. */
    synchronized Count like(TracePart part, long sinceNanos, long nowNanos) {
        var tally = kinds.get(kind(part));
        if (tally == null) {
            return new Count(1, part.first().startNanos);
        }
        var steps =
                tally.history()
                        .steps(TimeUnit.NANOSECONDS.toSeconds(nowNanos))
                        .tailMap(
                                TimeUnit.NANOSECONDS.toSeconds(sinceNanos)
                                        - History.STEP_SECONDS
                                        + 1);
        long first = steps.isEmpty() ? 0 : TimeUnit.SECONDS.toNanos(steps.firstKey());
        return new Count(
                steps.values().stream().mapToLong(Traffic::count).sum(),
                Math.max(first, tally.firstNanos()));
    }
}
