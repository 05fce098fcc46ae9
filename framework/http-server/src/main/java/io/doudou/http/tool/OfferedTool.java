package io.doudou.http.tool;

import io.doudou.call.Caller;
import io.doudou.http.Access;
import io.doudou.http.Response;

import java.util.List;
import java.util.function.Predicate;

/**
 * A tool at an endpoint.
 *
 * @param isFor whether a caller sees it
 * @param rules those that {@code isFor} applies, which tell a client the scopes to ask for
 * @param route handles its requests, and checks the caller itself
 */
public record OfferedTool(
        ToolEntry entry, Predicate<Caller> isFor, List<Access> rules, Destination route) {

    /** Handles the request that a call of a tool has become. May block. */
    @FunctionalInterface
    public interface Destination {

        Response handle(RouteRequest request) throws Exception;
    }
}
