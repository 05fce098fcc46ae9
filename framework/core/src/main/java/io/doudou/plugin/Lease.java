package io.doudou.plugin;

import io.doudou.api.Spi;
import io.doudou.option.Settings;

import java.time.Duration;

/**
 * The TTL of a registration, and the interval of its renewals (heartbeats).
 *
 * @param ttl how long a registration lasts without a renewal
 * @param interval the longest time between two renewals; shorter than the TTL
 */
@Spi
public record Lease(Duration ttl, Duration interval) {

    /** Renewals within one TTL, unless the interval is set: two of them may fail. */
    private static final int RENEWALS = 3;

    public Lease {
        if (interval.compareTo(ttl) >= 0) {
            throw new IllegalArgumentException(
                    "%s is %s ms, but must be shorter than %s, which is %s ms"
                            .formatted(
                                    PluginOptions.REGISTER_INTERVAL.key(),
                                    interval.toMillis(),
                                    PluginOptions.REGISTER_TTL.key(),
                                    ttl.toMillis()));
        }
    }

    /**
     * Reads the lease from the settings. The interval defaults to a third of the TTL; if only the
     * interval is set, the TTL is raised to at least two intervals.
     *
     * @throws IllegalArgumentException when the TTL would end before a renewal
     */
    public static Lease of(Settings settings) {
        var ttl = settings.get(PluginOptions.REGISTER_TTL);
        var interval = settings.get(PluginOptions.REGISTER_INTERVAL);
        if (!settings.has(PluginOptions.REGISTER_INTERVAL)) {
            return new Lease(ttl, ttl.dividedBy(RENEWALS));
        }
        var least = interval.multipliedBy(2);
        var isTooShort = !settings.has(PluginOptions.REGISTER_TTL) && ttl.compareTo(least) < 0;
        return new Lease(isTooShort ? least : ttl, interval);
    }
}
