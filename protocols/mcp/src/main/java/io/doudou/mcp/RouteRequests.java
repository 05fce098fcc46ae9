package io.doudou.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.codec.tree.Json;
import io.doudou.fault.Fault;
import io.doudou.http.Body;
import io.doudou.http.FieldList;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.items.ItemFormat;
import io.doudou.http.text.Percent;
import io.doudou.http.tool.RouteRequest;
import io.doudou.http.tool.ToolEntry;

import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/** Turns the call of a tool into the HTTP request of its route. */
final class RouteRequests {

    /**
     * These describe the agent's message, or would make a route send less than its whole result.
     */
    private static final Pattern DROPPED =
            Pattern.compile(
                    "accept(-encoding)?|content-.*|expect|if-(none-match|modified-since|range)|mcp-.*|range|te|transfer-encoding|upgrade");

    private static final Pattern TRACE_PARENT = Pattern.compile("[0-9a-f-]{55}");

    private RouteRequests() {}

    /**
     * Creates the request for a call.
     *
     * @throws Fault 400 with all problems of the arguments
     */
    static RouteRequest of(ToolEntry tool, RpcRequest call, Request sent) {
        var arguments = ToolArguments.checked(tool, call.params().at("arguments"));
        var headers = headers(tool, call, sent);
        var content = (pairs(tool, arguments, "form") + json(tool, arguments)).getBytes(UTF_8);
        Body body = Response.NO_BODY;
        if (content.length > 0) {
            body = new Body.Bytes(content);
            headers.set("Content-Type", tool.json().at("bodyType").text());
            headers.set("Content-Length", Integer.toString(content.length));
        }
        return new RouteRequest(
                tool.method(),
                path(tool, arguments),
                pairs(tool, arguments, "query"),
                headers,
                body,
                sent.remoteAddress());
    }

    private static FieldList headers(ToolEntry tool, RpcRequest call, Request sent) {
        var headers = FieldList.of(sent.headers()).copy();
        headers.names().stream().filter(DROPPED.asMatchPredicate()).forEach(headers::remove);
        headers.set(
                "Accept",
                tool.isStream() ? ItemFormat.FAULT_LINE_TYPE : "application/json, */*;q=0.5");
        tool.json()
                .at("headers")
                .members()
                .forEach((name, value) -> headers.set(name, value.text()));
        var traceParent = call.params().at("_meta", "traceparent").text();
        if (TRACE_PARENT.matcher(traceParent).matches()) {
            headers.set("traceparent", traceParent);
        }
        return headers;
    }

    private static String path(ToolEntry tool, Json arguments) {
        var path = tool.path();
        for (var argument : in("path", tool, arguments)) {
            path =
                    path.replace(
                            "{" + argument.getKey() + "}",
                            Percent.encode(argument.getValue().text()));
        }
        return path;
    }

    private static String pairs(ToolEntry tool, Json arguments, String place) {
        var pairs = new StringJoiner("&");
        for (var argument : in(place, tool, arguments)) {
            for (var value : ToolArguments.values(argument.getValue())) {
                pairs.add(Percent.encode(argument.getKey()) + "=" + Percent.encode(value.text()));
            }
        }
        return pairs.toString();
    }

    private static String json(ToolEntry tool, Json arguments) {
        var bodies = in("body", tool, arguments);
        return bodies.isEmpty() ? "" : bodies.getFirst().getValue().compact();
    }

    private static List<Map.Entry<String, Json>> in(String place, ToolEntry tool, Json arguments) {
        return arguments.members().entrySet().stream()
                .filter(argument -> tool.place(argument.getKey()).equals(place))
                .toList();
    }
}
