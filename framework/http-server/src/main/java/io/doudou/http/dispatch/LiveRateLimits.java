package io.doudou.http.dispatch;

import io.doudou.http.Route;
import io.doudou.option.LiveSettings;
import io.doudou.option.Settings;
import io.doudou.time.Ticker;

import java.util.List;
import java.util.Optional;

/** The rate limits of a server, which follow its live settings. Thread-safe. */
final class LiveRateLimits {

    private final boolean isEnabled;
    private volatile RateLimits current;

    /** Empty for a gateway, whose routes come and go. */
    private volatile Optional<List<Route>> served = Optional.empty();

    private LiveRateLimits(RateLimits first, boolean isEnabled) {
        this.current = first;
        this.isEnabled = isEnabled;
    }

    static LiveRateLimits none() {
        return new LiveRateLimits(RateLimits.NONE, false);
    }

    /**
     * @param hasLogin whether requests pass access control in any case
     * @throws IllegalArgumentException naming the option, for an invalid rate
     */
    static LiveRateLimits of(Settings settings, boolean hasLogin, Ticker ticker) {
        var first = RateLimits.of(settings, ticker);
        var live = LiveSettings.of(settings);
        var limits = new LiveRateLimits(first, hasLogin || live.hasFile() || !first.isNone());
        live.follow(next -> limits.prepare(RateLimits.of(next, ticker)));
        return limits;
    }

    private Runnable prepare(RateLimits next) {
        if (!isEnabled && !next.isNone()) {
            throw new IllegalArgumentException(
                    "this program counts no requests; start it with some rate limit, or with"
                            + " GDD_LIVE_SETTINGS");
        }
        served.ifPresent(next::check);
        return () -> current = next.withCountsOf(current);
    }

    /** Whether there are limits, or may be later. */
    boolean isEnabled() {
        return isEnabled;
    }

    RateLimits current() {
        return current;
    }

    /** See {@link RateLimits#check}; later limits are checked against these routes too. */
    void check(List<Route> routes) {
        current.check(routes);
        served = Optional.of(List.copyOf(routes));
    }
}
