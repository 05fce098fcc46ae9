package io.doudou.generator.write;

import io.doudou.codec.tree.Json;
import io.doudou.generator.model.Declaration;

import java.util.List;

/**
 * The schema of problem documents (RFC 9457) as servers write them.
 *
 * @param name its name among the OpenAPI components
 */
record ProblemSchema(String name) {

    /** Chooses a name that does not collide with the service's own types. */
    static ProblemSchema avoiding(List<Declaration> declarations) {
        var taken = declarations.stream().anyMatch(type -> type.name().equals("Problem"));
        return new ProblemSchema(taken ? "Problem.Document" : "Problem");
    }

    Json.Members schema() {
        var properties =
                Json.object()
                        .put(
                                "type",
                                text("What kind of problem; about:blank when the code says it."))
                        .put("title", text("The HTTP reason phrase."))
                        .put("status", status())
                        .put("detail", text("A human-readable explanation."))
                        .put("instance", text("The path of the request."))
                        .put("code", text("A machine-readable error code."))
                        .put("requestId", text("The id of the request in the server's log."))
                        .put("problems", problems());
        return Json.object()
                .put("title", "Problem")
                .put("type", "object")
                .put("description", "Why a request failed (RFC 9457).")
                .put("properties", properties)
                .put("required", Json.texts(List.of("status", "code")));
    }

    private static Json.Members status() {
        return Json.object()
                .put("type", "integer")
                .put("format", "int32")
                .put("description", "The status of the response.");
    }

    private static Json.Members problems() {
        var properties =
                Json.object()
                        .put("name", text("The parameter, or the path within the body."))
                        .put("detail", text("Why it is invalid."));
        var one = SchemaWriter.object(properties, List.of("name", "detail"));
        return Json.object()
                .put("type", "array")
                .put("description", "Everything that is wrong with the request.")
                .put("items", one);
    }

    private static Json.Members text(String doc) {
        return Json.object().put("type", "string").put("description", doc);
    }
}
