package io.doudou.http.tool;

import io.doudou.call.Caller;
import io.doudou.http.Response;

import java.util.function.Predicate;

/**
 * A tool at an endpoint.
 *
 * @param isFor whether a caller sees it
 * @param route handles its requests, and checks the caller itself
 */
public record OfferedTool(ToolEntry entry, Predicate<Caller> isFor, Destination route) {

    /** Handles the request that a call of a tool has become. May block. */
    @FunctionalInterface
    public interface Destination {

        Response handle(RouteRequest request) throws Exception;
    }
}
