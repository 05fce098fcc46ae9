package io.doudou.http.socket;

import io.doudou.fault.Cancelled;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unknown;

/**
 * The timeout for a response, and the error to report when it expires.
 *
 * @param endNanos the deadline, in the ticker's time
 * @param ofCaller whether it is the deadline of the current call scope, and not the client's own
 *     timeout
 * @param description the end of the error message: {@code no response within 5s}
 * @param failover whether to give up earlier, as soon as the node is suspect
 * @param isInRequest whether the request already carries the timeout
 * @param failsFast whether to give up at once if the circuit breakers of all nodes are open
 */
public record TimeLimit(
        long endNanos,
        boolean ofCaller,
        String description,
        Failover failover,
        boolean isInRequest,
        boolean failsFast) {

    /** Creates the timeout of a call that cannot be retried at another node. */
    public TimeLimit(long endNanos, boolean ofCaller, String description) {
        this(endNanos, ofCaller, description, Failover.NONE, false, false);
    }

    /** A copy for a call that may be retried at another node. */
    public TimeLimit withFailover(Failover other) {
        return new TimeLimit(endNanos, ofCaller, description, other, isInRequest, failsFast);
    }

    /** A copy for a request that already carries the timeout. */
    public TimeLimit inRequest() {
        return new TimeLimit(endNanos, ofCaller, description, failover, true, failsFast);
    }

    /** A copy for a call that must not bypass an open circuit breaker. */
    public TimeLimit failingFast() {
        return new TimeLimit(endNanos, ofCaller, description, failover, isInRequest, true);
    }

    public long leftNanos(long nowNanos) {
        return endNanos - nowNanos;
    }

    /** The earlier of the two timeouts. */
    public TimeLimit or(TimeLimit other) {
        return other.endNanos - endNanos < 0 ? other : this;
    }

    /** The exception to throw when no response came in time. */
    public ServiceException timeoutError(String what) {
        var message = what + ": " + description;
        return ofCaller ? new Cancelled(message) : new Unknown(message);
    }
}
