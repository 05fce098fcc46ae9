package io.doudou.http.server;

import io.doudou.http.inbound.HttpLimits;
import io.doudou.http.inbound.LoopClock;
import io.doudou.http.inbound.NearDeadlines;

import org.jspecify.annotations.Nullable;

import java.util.OptionalLong;

/**
 * The time limits of one exchange: records when each began, and tells which have passed. Confined
 * to the event loop of its connection.
 *
 * <p>The {@link ServerLoop} checks often enough for the limits in the settings. A caller can choose
 * a much shorter one, so an exchange whose end is near joins the {@link NearDeadlines}.
 */
final class ExchangeTimeouts {

    /** How many heartbeats an idle stream sends within the idle timeout. */
    private static final int HEARTBEATS_PER_TIMEOUT = 4;

    /** Proxies cut silent responses: nginx and AWS load balancers after 60 s, others after 30 s. */
    private static final long HEARTBEAT_NANOS_MAX = 20_000_000_000L;

    private static final long FIRST_PROBE_NANOS = 2_000_000_000L;

    private final HttpLimits limits;
    private final LoopClock clock;
    private final NearDeadlines.Watched exchange;
    private final long beganNanos;
    private boolean isWatched;
    private boolean hasNearEnd;
    private long lastReadNanos;
    private long deadlineNanos;
    private long probeAfterNanos = FIRST_PROBE_NANOS;

    // Counts from beganNanos. Empty if the caller has sent none, and once it has been reported.
    private OptionalLong callerTimeoutNanos = OptionalLong.empty();

    /** Created when the request headers have arrived. */
    ExchangeTimeouts(HttpLimits limits, LoopClock clock, NearDeadlines.Watched exchange) {
        this.exchange = exchange;
        this.limits = limits;
        this.clock = clock;
        this.beganNanos = clock.nanos();
        this.lastReadNanos = beganNanos;
    }

    long beganNanos() {
        return beganNanos;
    }

    /** Sets the timeout that a protocol plugin has read, which covers streams, too. */
    void setCallerTimeout(OptionalLong nanos) {
        callerTimeoutNanos = nanos;
        if (nanos.isPresent()) {
            watchIfNear(beganNanos + nanos.getAsLong(), beganNanos);
        }
    }

    /** Whether the caller's timeout has passed; true only once. */
    boolean pollCallerTimeout(long nowNanos) {
        if (callerTimeoutNanos.isEmpty()
                || !poll(beganNanos + callerTimeoutNanos.getAsLong(), nowNanos)) {
            return false;
        }
        callerTimeoutNanos = OptionalLong.empty();
        return true;
    }

    /** Gives the handler this much time from now on, in place of any earlier deadline. */
    void startDeadline(long nanos) {
        var now = clock.nanos();
        lastReadNanos = now;
        deadlineNanos = now + nanos;
        watchIfNear(deadlineNanos, now);
    }

    /** Adds the time that an upload may take to the handler's deadline. */
    void extendForUpload() {
        deadlineNanos += limits.uploadNanos();
    }

    /** Whether the handler's deadline has passed. */
    boolean pollDeadline(long nowNanos) {
        return poll(deadlineNanos, nowNanos);
    }

    private boolean poll(long endNanos, long nowNanos) {
        var hasPassed = nowNanos - endNanos > 0;
        if (!hasPassed) {
            watchIfNear(endNanos, nowNanos);
        }
        return hasPassed;
    }

    private void watchIfNear(long endNanos, long nowNanos) {
        if (clock.nearDeadlines().isNear(endNanos, nowNanos)) {
            hasNearEnd = true;
            if (!isWatched) {
                isWatched = true;
                clock.nearDeadlines().add(this::checkNearEnd);
            }
        }
    }

    /** The exchange stays watched as long as each check polls a limit that is near. */
    private boolean checkNearEnd(long nowNanos) {
        hasNearEnd = false;
        isWatched = exchange.checkDeadline(nowNanos) && hasNearEnd;
        return isWatched;
    }

    /** Called when bytes of the body have arrived for a handler that runs. */
    void bodyArrived() {
        lastReadNanos = clock.nanos();
    }

    /** Whether a body that must be complete before the handler starts has taken too long. */
    boolean isBodyLate(long nowNanos) {
        return nowNanos - beganNanos > limits.readNanos();
    }

    /**
     * Whether to check on a client whose upload waits. Only a few checks are possible, so each
     * needs twice the wait of the last.
     */
    boolean pollProbe(long nowNanos) {
        var isDue = nowNanos - lastReadNanos > probeAfterNanos;
        if (isDue) {
            probeAfterNanos *= 2;
        }
        return isDue;
    }

    /** Whether no bytes of an upload have arrived for too long. */
    boolean isUploadStalled(long nowNanos) {
        return nowNanos - lastReadNanos > limits.readNanos();
    }

    /**
     * Whether neither side of a stream has sent anything for too long.
     *
     * @param response null if the response has not begun
     */
    boolean isStreamIdle(long nowNanos, @Nullable StreamedResponse response) {
        var silentNanos = nowNanos - lastReadNanos;
        if (response != null) {
            silentNanos = Math.min(silentNanos, nowNanos - response.lastActiveNanos(nowNanos));
        }
        return silentNanos > limits.uploadNanos();
    }

    /** The silence after which a streamed response sends a heartbeat. */
    long heartbeatIntervalNanos() {
        return Math.min(HEARTBEAT_NANOS_MAX, limits.idleNanos() / HEARTBEATS_PER_TIMEOUT);
    }
}
