package io.doudou.http.overload;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/**
 * The rate at which one route has lately served requests. A period ends only with enough responses,
 * so the rate from before an outage is still known after it. Thread-safe.
 */
final class Throughput {

    private static final long PERIOD_NANOS = Duration.ofSeconds(10).toNanos();
    private static final int PERIOD_RESPONSES = 32;
    private static final int PERIODS_KEPT = 6;

    private final LongAdder served = new LongAdder();
    private volatile Period period;

    /**
     * @param earlierRates those of the periods before, newest first
     */
    private record Period(long beganNanos, long servedBefore, List<Double> earlierRates) {}

    Throughput(long nowNanos) {
        this.period = new Period(nowNanos, 0, List.of());
    }

    /**
     * Records a successful response. Two threads may end a period at once, with the same result.
     */
    void add(long nowNanos) {
        served.increment();
        var present = period;
        if (nowNanos - present.beganNanos() >= PERIOD_NANOS
                && served.sum() - present.servedBefore() >= PERIOD_RESPONSES) {
            period =
                    new Period(
                            nowNanos,
                            served.sum(),
                            rates(present, nowNanos).limit(PERIODS_KEPT).toList());
        }
    }

    /** How many responses a span of time has at the highest rate of late. */
    double expectedIn(long spanNanos, long nowNanos) {
        return spanNanos * rates(period, nowNanos).reduce(0.0, Math::max);
    }

    private Stream<Double> rates(Period present, long nowNanos) {
        var responses = served.sum() - present.servedBefore();
        // A few responses close together make no high rate.
        var nanos =
                Math.max(
                        responses < PERIOD_RESPONSES ? PERIOD_NANOS : 1,
                        nowNanos - present.beganNanos());
        return Stream.concat(
                Stream.of((double) responses / nanos), present.earlierRates().stream());
    }
}
