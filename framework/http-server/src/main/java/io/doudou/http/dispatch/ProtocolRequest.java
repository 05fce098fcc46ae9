package io.doudou.http.dispatch;

import io.doudou.http.Response;
import io.doudou.http.Route;

import org.jspecify.annotations.Nullable;

import java.util.OptionalLong;

/** A request in a protocol whose path does not select a route. */
public interface ProtocolRequest {

    /** The endpoint that handles it. */
    Endpoint endpoint();

    /** The caller's timeout, which covers streams, too; empty if it sends none. */
    default OptionalLong timeoutNanos() {
        return OptionalLong.empty();
    }

    /** Whether the client opens another connection when a response announces that this one ends. */
    default boolean isReconnecting() {
        return false;
    }

    /** Whether the protocol itself detects that the client is gone. */
    default boolean detectsDisconnect() {
        return false;
    }

    /**
     * The method of a service that it calls, if a proxy may forward this protocol; else null.
     *
     * @param dispatcher finds the route for a protocol that calls by path
     */
    default @Nullable Route forwardedRoute(Dispatcher dispatcher) {
        return null;
    }

    /** Converts a problem document to the protocol's own form. */
    Response refused(Response problem);
}
