package io.doudou.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.codec.tree.Json;
import io.doudou.codec.tree.MalformedJsonException;
import io.doudou.codec.tree.TreeParser;
import io.doudou.fault.Fault;
import io.doudou.http.FieldList;
import io.doudou.http.Headers;
import io.doudou.http.Response;
import io.doudou.http.text.ContentDisposition;
import io.doudou.http.text.Percent;
import io.doudou.http.tool.ToolEntry;
import io.doudou.protocol.ProblemDocument;

import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** Converts the response of a route to the result of its tool. */
final class ToolResults {

    private static final TreeParser PARSER = TreeParser.strict(TreeParser.DEPTH_DEFAULT);
    private static final Set<String> STANDARD =
            Set.of(
                    "type",
                    "title",
                    "status",
                    "detail",
                    "instance",
                    "code",
                    "requestId",
                    "problems");
    private static final int ERROR_CHARS_MAX = 4000;

    private ToolResults() {}

    /** The result of a response whose body has been read. */
    static Json of(ToolEntry tool, Response response, byte[] content) {
        if (response.status() >= 300) {
            return failure(response.status(), response.headers(), content);
        }
        try {
            var result = success(tool, response, content);
            var location =
                    response.headers()
                            .first("Location")
                            .map(at -> ContentBlocks.text("Location: " + at));
            return result.put(
                    "content",
                    Stream.concat(result.at("content").elements().stream(), location.stream())
                            .toList());
        } catch (MalformedJsonException | IllegalArgumentException unreadable) {
            return ContentBlocks.errorResult("The tool has run, but its result cannot be read.");
        }
    }

    private static Json.Members success(ToolEntry tool, Response response, byte[] content)
            throws MalformedJsonException {
        if (tool.result().equals("file")) {
            return ContentBlocks.result(List.of(file(response.headers(), content)));
        }
        var value = content.length == 0 ? Json.Literal.NULL : parse(content);
        return switch (tool.result()) {
            case "nothing" -> ContentBlocks.textResult("Done.");
            case "text" -> ContentBlocks.textResult(value.text());
            case "content" ->
                    ContentBlocks.result(
                            ToolArguments.values(value).stream().map(ToolResults::block).toList());
            case "object" ->
                    value.isNull()
                            ? ContentBlocks.errorResult("The tool has run, but has no result.")
                            : structured(tool, value);
            default -> structured(tool, Json.object().put("result", value));
        };
    }

    static Json parse(byte[] content) throws MalformedJsonException {
        return PARSER.parse(content);
    }

    static Json.Members structured(ToolEntry tool, Json value) {
        var exact = LargeNumbers.quoted(tool.definition().at("outputSchema"), value);
        return ContentBlocks.textResult(exact.compact()).put("structuredContent", exact);
    }

    private static Json block(Json content) {
        var data = Base64.getDecoder().decode(content.at("data").text());
        return ContentBlocks.of(content.at("mediaType").text(), data, content.at("uri").text());
    }

    private static Json file(Headers headers, byte[] content) {
        var type = headers.first("Content-Type").orElse("application/octet-stream");
        var uri =
                headers.first("Content-Disposition")
                        .filter(_ -> !ContentBlocks.isMedia(type))
                        .map(header ->
                                "download:///"
                                        + Percent.encode(ContentDisposition.fileName(header)));
        return ContentBlocks.of(type, content, uri.orElse(""));
    }

    static Json failure(Fault fault) {
        return failure(fault.status(), FieldList.of(), new ProblemDocument(fault, "", "").json());
    }

    /** The model gets what an HTTP client gets, so unexpected exceptions reveal nothing. */
    static Json failure(int status, Headers headers, byte[] content) {
        var problem = jsonOrNull(content);
        var lines = new StringJoiner("\n");
        if (problem.has("code") && problem.has("detail")) {
            describe(problem, lines);
        } else {
            var body = new String(content, UTF_8);
            lines.add(
                    "Error "
                            + status
                            + ": "
                            + body.substring(0, Math.min(body.length(), ERROR_CHARS_MAX)));
        }
        headers.first("Location").ifPresent(location -> lines.add("Location: " + location));
        headers.first("Retry-After").ifPresent(wait -> lines.add("Try again in " + wait + " s."));
        headers.first("X-Request-ID").ifPresent(id -> lines.add("Request id: " + id));
        return ContentBlocks.errorResult(lines.toString());
    }

    /** The JSON in a body; JSON's null if it is something else. */
    static Json jsonOrNull(byte[] content) {
        try {
            return parse(content);
        } catch (MalformedJsonException noJson) {
            return Json.Literal.NULL;
        }
    }

    private static void describe(Json problem, StringJoiner lines) {
        var detail = problem.at("detail").text();
        lines.add(
                "Error %s %s: %s"
                        .formatted(problem.at("status").text(), problem.at("code").text(), detail));
        for (var each : problem.at("problems").elements()) {
            var sentence = each.at("name").text() + " " + each.at("detail").text();
            if (!detail.contains(sentence)) {
                lines.add("- " + sentence);
            }
        }
        problem.members()
                .forEach((name, value) -> {
                    if (!STANDARD.contains(name)) {
                        lines.add(name + ": " + value);
                    }
                });
    }

    static Json tooLarge(int bytesMax) {
        return ContentBlocks.errorResult(
                "The tool has run, but its result has more than "
                        + bytesMax
                        + " bytes. Ask for less.");
    }

    static Json cutOff() {
        return ContentBlocks.errorResult("The tool has run, but its result was cut off.");
    }
}
