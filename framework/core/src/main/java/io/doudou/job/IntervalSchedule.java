package io.doudou.job;

import io.doudou.option.Durations;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** A schedule with a fixed pause between runs. */
record IntervalSchedule(Duration interval) implements Schedule {

    @Override
    public Optional<Instant> next(Instant moment) {
        return Optional.of(moment.plus(interval));
    }

    @Override
    public String toString() {
        return "every " + Durations.format(interval);
    }
}
