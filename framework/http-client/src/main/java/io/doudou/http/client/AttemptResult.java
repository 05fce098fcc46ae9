package io.doudou.http.client;

import io.doudou.fault.ServiceException;
import io.doudou.http.socket.NodeResponse;

import java.time.Duration;
import java.util.Optional;

/** The end of one attempt, which is the end of its call unless that is retried. */
sealed interface AttemptResult {

    Verdict verdict();

    /** Whether another attempt may succeed. */
    boolean isTransient();

    /** A response to return. */
    record Responded(Verdict verdict, boolean isTransient, NodeResponse response)
            implements AttemptResult {}

    /**
     * A failure to throw.
     *
     * @param retryAfter the delay that the node requested
     */
    record Failed(
            Verdict verdict,
            boolean isTransient,
            ServiceException failure,
            Optional<Duration> retryAfter)
            implements AttemptResult {

        Failed(Verdict verdict, boolean isTransient, ServiceException failure) {
            this(verdict, isTransient, failure, Optional.empty());
        }
    }
}
