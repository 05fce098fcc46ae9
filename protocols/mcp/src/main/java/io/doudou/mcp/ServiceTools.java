package io.doudou.mcp;

import io.doudou.codec.tree.Json;
import io.doudou.http.Access;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.dispatch.Dispatcher;
import io.doudou.http.dispatch.ToolDocument;
import io.doudou.http.protocol.ServedRoutes;
import io.doudou.http.tool.OfferedTool;
import io.doudou.http.tool.ToolEntry;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the tools among the routes of an application. */
final class ServiceTools {

    private ServiceTools() {}

    /**
     * Creates the endpoint for them.
     *
     * @throws IllegalArgumentException when two tools have one name
     */
    static McpServer server(ServedRoutes application) {
        var dispatcher = application.dispatcher();
        var tools = new TreeMap<String, OfferedTool>();
        for (var routes : application.services()) {
            var owner = routes.contract().getSimpleName();
            ToolDocument.of(routes)
                    .forEach((entry, route) -> add(tool(entry, route, dispatcher), owner, tools));
        }
        var names = application.services().stream().map(Routes::service).distinct();
        var name = names.collect(Collectors.joining(", "));
        var hasConsole = application.settings().get(McpOptions.CONSOLE);
        if (hasConsole) {
            // Refuses a missing console and clashing names at the start.
            withConsole(tools, new ConsoleTools(dispatcher, ""));
        }
        return new McpServer(
                name.isEmpty() ? "doudou" : name,
                application.settings(),
                dispatcher,
                request ->
                        hasConsole && ConsoleTools.isLocal(request)
                                ? withConsole(tools, new ConsoleTools(dispatcher, request.query()))
                                : tools);
    }

    private static SortedMap<String, OfferedTool> withConsole(
            SortedMap<String, OfferedTool> tools, ConsoleTools console) {
        var all = new TreeMap<>(tools);
        console.all().forEach(tool -> add(tool, "the console", all));
        return all;
    }

    private static void add(OfferedTool tool, String owner, Map<String, OfferedTool> tools) {
        if (tools.putIfAbsent(tool.entry().name(), tool) != null) {
            throw new IllegalArgumentException(
                    "the tool %s of %s has the name of another tool: rename one, with @Tool(\"...\")"
                            .formatted(tool.entry().name(), owner));
        }
    }

    private static OfferedTool tool(Json entry, Route route, Dispatcher dispatcher) {
        var access = route.access().orElse(Access.ANYONE);
        return new OfferedTool(
                new ToolEntry(entry),
                access::allows,
                List.of(access),
                request -> request.send(dispatcher, route.path()));
    }
}
