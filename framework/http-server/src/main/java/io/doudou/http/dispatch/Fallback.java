package io.doudou.http.dispatch;

import io.doudou.protocol.Head;

import org.jspecify.annotations.Nullable;

import java.util.OptionalLong;

/** Sees each request first, and takes those that match no route. Thread-safe. */
public interface Fallback {

    /**
     * Chooses the endpoint of a request. Never blocks.
     *
     * @param head whose headers it may change
     * @param bodyBytes the length of the body; negative if it is unknown
     * @param peer the address of the connection's other end
     * @return null leaves the request to the dispatcher
     * @throws io.doudou.fault.Fault to refuse the request
     */
    @Nullable Choice choose(Head head, Target target, long bodyBytes, String peer);

    /**
     * The endpoint of a request.
     *
     * @param protocol null for plain HTTP
     * @param timeoutNanos replaces the time limit of the server
     */
    record Choice(
            RouteTable.Found found,
            @Nullable ProtocolRequest protocol,
            OptionalLong timeoutNanos) {}
}
