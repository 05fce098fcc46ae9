package io.doudou.data.inbox;

import io.doudou.call.once.OnceKey.Kind;
import io.doudou.call.once.OnceStore.Done;
import io.doudou.call.once.OnceStore.OtherArguments;
import io.doudou.call.once.OnceStore.Outcome;
import io.doudou.call.once.OnceStore.Repeated;
import io.doudou.call.once.OnceStore.StillRunning;
import io.doudou.figure.Metric;

import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/** Counts the outcomes of an inbox, and the keys that it has deleted. Thread-safe. */
final class InboxMetrics {

    private final Counts calls = new Counts("call");
    private final Counts events = new Counts("event");
    private final LongAdder expired = new LongAdder();
    private final LongAdder diverged = new LongAdder();

    void count(Kind kind, Outcome outcome) {
        switch (kind) {
            case CALL -> calls.of(outcome).increment();
            case EVENT -> events.of(outcome).increment();
        }
    }

    void countDiverged() {
        diverged.increment();
    }

    void countExpired(int keys) {
        expired.add(keys);
    }

    List<Metric> list() {
        var deleted =
                Metric.counter(
                        "doudou_inbox_expired_total",
                        "Expired keys that this process has deleted.",
                        expired.doubleValue());
        var doubled =
                Metric.counter(
                        "doudou_inbox_diverged_total",
                        "Attempts that called another service with other arguments than an earlier"
                                + " attempt.",
                        diverged.doubleValue());
        return Stream.concat(
                        Stream.concat(calls.list(), events.list()), Stream.of(deleted, doubled))
                .toList();
    }

    /** The outcomes of one kind of key. */
    private static final class Counts {
        private final String kind;
        private final LongAdder done = new LongAdder();
        private final LongAdder repeated = new LongAdder();
        private final LongAdder otherArguments = new LongAdder();
        private final LongAdder stillRunning = new LongAdder();

        Counts(String kind) {
            this.kind = kind;
        }

        LongAdder of(Outcome outcome) {
            return switch (outcome) {
                case Done _ -> done;
                case Repeated _ -> repeated;
                case OtherArguments _ -> otherArguments;
                case StillRunning _ -> stillRunning;
            };
        }

        Stream<Metric> list() {
            return Stream.of(
                    metric("done", done),
                    metric("repeated", repeated),
                    metric("other_arguments", otherArguments),
                    metric("still_running", stillRunning));
        }

        private Metric metric(String outcome, LongAdder count) {
            return Metric.counter(
                            "doudou_inbox_attempts_total",
                            "Attempts of calls and events that take effect once.",
                            0)
                    .labelled(Map.of("kind", kind, "outcome", outcome), count.doubleValue());
        }
    }
}
