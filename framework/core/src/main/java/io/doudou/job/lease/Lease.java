package io.doudou.job.lease;

import java.time.Instant;

/**
 * The stored state of a job. Its times are those of the store's clock, in whole milliseconds.
 *
 * @param holder identifies the run that has the lease; empty after its release
 * @param activeAt when the last run ended, or was last known to be running; before the first run,
 *     when its interval began
 * @param heldUntil when the lease expires
 */
public record Lease(String holder, Instant activeAt, Instant heldUntil) {

    /** The state of a job that has never run. */
    public static final Lease NEW = new Lease("", Instant.EPOCH, Instant.EPOCH);
}
