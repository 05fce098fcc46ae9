package io.doudou.gateway.forward;

import io.doudou.protocol.Head;

import org.jspecify.annotations.Nullable;

/** Decides what happens to a request that none of the gateway's own routes matches. */
@FunctionalInterface
public interface Router {

    /**
     * Matches a request. Called on an event loop, so it must not block; called again for a retry.
     *
     * @param head without the headers that clients may not send
     * @return null if nothing is at its path
     * @throws io.doudou.fault.Fault to refuse it
     */
    @Nullable Match match(Head head);
}
