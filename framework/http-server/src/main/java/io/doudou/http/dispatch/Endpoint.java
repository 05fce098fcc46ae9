package io.doudou.http.dispatch;

import io.doudou.http.Handler;
import io.doudou.http.MediaType;
import io.doudou.http.Route;
import io.doudou.http.loop.WatchedRoute;
import io.doudou.http.overload.Gate;

import org.jspecify.annotations.Nullable;

/**
 * A route with the filters around its handler. One for each route.
 *
 * @param route as the service declared it
 * @param chain the handler within its filters
 * @param watched names the route in the warning about CPU-bound handlers
 * @param intake how the body of a request is read
 * @param gate decides which requests run; null if all do
 * @param relays whether another server makes the responses, which must stay as they are
 */
public record Endpoint(
        Route route,
        Handler chain,
        WatchedRoute watched,
        Intake intake,
        @Nullable Gate gate,
        boolean relays) {

    /** An endpoint that makes its own responses. */
    public Endpoint(
            Route route, Handler chain, WatchedRoute watched, Intake intake, @Nullable Gate gate) {
        this(route, chain, watched, intake, gate, false);
    }

    /** An endpoint that admits every request. */
    public Endpoint(Route route, Handler chain, WatchedRoute watched, Intake intake) {
        this(route, chain, watched, intake, null);
    }

    /** How the request body is read. */
    public enum Intake {
        /** The body is not needed: it is read and discarded if it is small. */
        DROPPED,
        /** The body is read completely before the handler starts. */
        WHOLE,
        /** The handler reads it while it arrives. */
        STREAMED,
        /** A stream of values, read while it arrives, without limits of size and time. */
        ITEMS,
        /** A stream of protocol messages; the protocol reports how much it buffers. */
        FRAMES
    }

    /** How a server reads the bodies of a route. */
    public static Intake intake(Route route) {
        return route.consumes().map(Endpoint::intake).orElse(Intake.DROPPED);
    }

    private static Intake intake(MediaType type) {
        return switch (type) {
            case JSON, FORM, WHOLE -> Intake.WHOLE;
            case MULTIPART, OCTETS, ANY -> Intake.STREAMED;
            case ITEMS -> Intake.ITEMS;
        };
    }
}
