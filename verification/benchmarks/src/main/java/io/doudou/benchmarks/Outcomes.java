package io.doudou.benchmarks;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** How the calls of {@link Arrivals} ended. Times are those of {@link System#nanoTime}. */
record Outcomes(long beginNanos, List<Outcome> all) {

    /**
     * One call.
     *
     * @param lagNanos how late the load generator began it; a part of the latency
     * @param error empty for none
     */
    record Outcome(long dueNanos, long lagNanos, long latencyNanos, String error) {

        boolean gaveUp() {
            return latencyNanos >= Arrivals.PATIENCE.toNanos();
        }

        boolean failed() {
            return gaveUp() || !error.isEmpty();
        }
    }

    /** The calls that were due at this time or later. */
    Outcomes since(long nanos) {
        return new Outcomes(nanos, all.stream().filter(call -> call.dueNanos() >= nanos).toList());
    }

    long failed() {
        return failures().count();
    }

    /** The 99th percentile, in which a failed call counts as the caller's whole patience. */
    double p99Ms() {
        return p99Ms(
                all.stream()
                        .map(call ->
                                call.failed() ? Arrivals.PATIENCE.toNanos() : call.latencyNanos()));
    }

    private double p99Ms(Stream<Long> nanos) {
        return nanos.sorted().skip(all.size() * 99L / 100).findFirst().orElseThrow() / 1e6;
    }

    /** When the last failed call was due; the whole window if the failures never ended. */
    double secondsUntilNoneFails() {
        return failures().mapToDouble(this::second).max().orElse(0);
    }

    /** Prints the figures, and adds them as results whose names begin with {@code name}. */
    void addTo(Report report, String name) {
        var gaveUp = failures().filter(Outcome::gaveUp).count();
        report.line(
                "%s: of %d calls, %d refused and %d given up; p99 %.1f ms; callers' lag %.1f ms",
                name,
                all.size(),
                failed() - gaveUp,
                gaveUp,
                p99Ms(),
                p99Ms(all.stream().map(Outcome::lagNanos)));
        if (failed() > 0) {
            report.line("  failed in each second: %s", failedPerSecond());
            failures()
                    .map(Outcome::error)
                    .filter(error -> !error.isEmpty())
                    .distinct()
                    .limit(3)
                    .forEach(error -> report.line("  %s", error));
        }
        report.result(name + ".calls", all.size());
        report.result(name + ".failed", (double) failed());
        report.result(name + ".refused", (double) (failed() - gaveUp));
        report.result(name + ".gaveup", (double) gaveUp);
        report.result(name + ".until.s", secondsUntilNoneFails());
        report.result(name + ".p99.ms", p99Ms());
    }

    private List<Integer> failedPerSecond() {
        var counts = new int[(int) secondsUntilNoneFails() + 1];
        failures().forEach(call -> counts[(int) second(call)]++);
        return IntStream.of(counts).boxed().toList();
    }

    private Stream<Outcome> failures() {
        return all.stream().filter(Outcome::failed);
    }

    private double second(Outcome call) {
        return (call.dueNanos() - beginNanos) / 1e9;
    }
}
