package io.doudou.job;

import io.doudou.api.Api;
import io.doudou.option.Durations;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;

/** Determines when a job runs. Implementations must be thread-safe. */
@Api
@FunctionalInterface
public interface Schedule {

    /**
     * The next time after {@code moment}, which is the start of the application or the end of the
     * last run. Empty if there are no more runs.
     */
    Optional<Instant> next(Instant moment);

    /**
     * Waits this long before the first run and between two runs.
     *
     * @throws IllegalArgumentException when the interval is not positive
     */
    static Schedule every(Duration interval) {
        if (!interval.isPositive()) {
            throw new IllegalArgumentException(
                    "the interval of a job must be positive: " + Durations.format(interval));
        }
        return new IntervalSchedule(interval);
    }

    /**
     * Returns a cron schedule in the system time zone, which is UTC in most containers.
     *
     * @throws IllegalArgumentException as {@link #cron(String, ZoneId)}
     */
    static Schedule cron(String expression) {
        return cron(expression, ZoneId.systemDefault());
    }

    /**
     * Returns a cron schedule with the five fields of {@code crontab}: minute, hour, day of the
     * month, month and day of the week. {@code "30 6 * * mon-fri"} is 6:30 on working days, {@code
     * "0,30 * * * *"} twice an hour, and {@code "0 0 1 * *"} the start of each month. The day of
     * the month may be {@code L}, the last one, and {@code "@daily"} and the like stand for whole
     * expressions.
     *
     * <p>A time skipped by daylight saving runs right after the change, and one that occurs twice
     * runs once. A schedule for every hour runs in each hour that passes.
     *
     * @throws IllegalArgumentException naming the invalid part, or when the schedule would never
     *     fire
     */
    static Schedule cron(String expression, ZoneId zone) {
        return CronSchedule.parse(expression, zone);
    }
}
