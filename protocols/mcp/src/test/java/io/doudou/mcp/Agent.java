package io.doudou.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.codec.tree.Json;
import io.doudou.codec.tree.MalformedJsonException;
import io.doudou.codec.tree.TreeParser;
import io.doudou.option.Settings;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Speaks revision 2026-07-28 to an endpoint. JSON is written with single quotes here. */
public record Agent(String url, Map<String, String> headers) {

    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final String META =
            "'_meta':{'io.modelcontextprotocol/protocolVersion':'2026-07-28','io.modelcontextprotocol/clientCapabilities':{}}";

    public static Agent of(Application application) {
        return new Agent(application.address() + "/mcp", Map.of());
    }

    /** An application with tools at {@code /mcp}; each further setting is {@code NAME=value}. */
    public static Application application(String... settings) {
        var all = new HashMap<>(Map.of("GDD_MCP_PATH", "/mcp"));
        Stream.of(settings)
                .map(each -> each.split("=", 2))
                .forEach(pair -> all.put(pair[0], pair[1]));
        return Application.onFreePort(Settings.load(new String[0], all, Path.of("no-such-folder")));
    }

    public Agent with(String header, String value) {
        var more = new HashMap<>(headers);
        more.put(header, value);
        return new Agent(url, more);
    }

    public List<String> names() {
        return tools().stream().map(tool -> tool.at("name").text()).toList();
    }

    public List<Json> tools() {
        return result(list()).at("tools").elements();
    }

    public HttpResponse<String> list() {
        return request("tools/list", "");
    }

    /** The result of a tool. */
    public Json call(String tool, String arguments) {
        return result(attempt(tool, arguments));
    }

    /** The text of a result that is no error. */
    public String text(String tool, String arguments) {
        return text(call(tool, arguments), false);
    }

    /** The text of a result that is an error. */
    public String error(String tool, String arguments) {
        return text(call(tool, arguments), true);
    }

    private static String text(Json result, boolean isError) {
        assertThat(result.at("isError").isTrue()).as("isError of %s", result).isEqualTo(isError);
        return result.at("content").elements().getFirst().at("text").text();
    }

    public HttpResponse<String> attempt(String tool, String arguments) {
        return with("Mcp-Name", tool)
                .request("tools/call", "'name':'%s','arguments':%s,".formatted(tool, arguments));
    }

    private HttpResponse<String> request(String method, String params) {
        return with("Mcp-Method", method)
                .with("MCP-Protocol-Version", "2026-07-28")
                .post(
                        "{'jsonrpc':'2.0','id':7,'method':'%s','params':{%s%s}}"
                                .formatted(method, params, META));
    }

    public HttpResponse<String> post(String json) {
        return send("POST", json.replace('\'', '"'));
    }

    public HttpResponse<String> send(String method, String body) {
        var request =
                HttpRequest.newBuilder(URI.create(url))
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .header("Content-Type", "application/json")
                        .header("Accept", "application/json, text/event-stream");
        headers.forEach(request::setHeader);
        try {
            return CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException | InterruptedException failure) {
            throw new IllegalStateException(failure);
        }
    }

    private static Json result(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        var message = parse(response.body());
        assertThat(message.at("id").text()).isEqualTo("7");
        assertThat(message.at("result", "resultType").text())
                .as(response.body())
                .isEqualTo("complete");
        return message.at("result");
    }

    public static Json json(String singleQuoted) {
        return parse(singleQuoted.replace('\'', '"'));
    }

    public static Json parse(String json) {
        try {
            return TreeParser.lenient().parse(json);
        } catch (MalformedJsonException broken) {
            throw new AssertionError(json, broken);
        }
    }
}
