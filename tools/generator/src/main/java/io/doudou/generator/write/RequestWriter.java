package io.doudou.generator.write;

import io.doudou.codec.tree.Json;
import io.doudou.generator.model.Method;
import io.doudou.generator.model.Parameter;
import io.doudou.generator.model.Place;

import java.util.List;
import java.util.stream.Stream;

/** Writes the parameters and request body of an OpenAPI operation. */
final class RequestWriter {

    private final SchemaWriter schemas;

    RequestWriter(SchemaWriter schemas) {
        this.schemas = schemas;
    }

    /** All parameters except the body and {@code Authorization}, with query records flattened. */
    List<Json.Members> parameters(Method method) {
        return method.parameters().stream()
                .filter(RequestWriter::isOutsideBody)
                .filter(parameter -> !SecuritySchema.isLogin(parameter))
                .flatMap(parameter -> parameters(parameter, true))
                .toList();
    }

    /** The body of a method that has one. */
    Json.Members body(Method method) {
        var fields = method.leaves().filter(leaf -> !isOutsideBody(leaf)).toList();
        var body =
                switch (method.consumes()) {
                    case NONE -> throw new IllegalArgumentException("no body: " + method.name());
                    case JSON -> jsonBody(fields.getFirst(), jsonTypes(fields.getFirst()));
                    case ITEMS -> jsonBody(fields.getFirst(), List.of(OpenApiWriter.NDJSON));
                    case FORM -> form("application/x-www-form-urlencoded", fields);
                    case MULTIPART -> form("multipart/form-data", fields);
                    case RAW -> raw(fields.getFirst());
                };
        return body.put("required", fields.stream().anyMatch(Parameter::required));
    }

    private static List<String> jsonTypes(Parameter body) {
        var types = body.hints().mediaTypes();
        return types.isEmpty() ? List.of("application/json") : types;
    }

    private static boolean isOutsideBody(Parameter parameter) {
        return switch (parameter.place()) {
            case PATH, QUERY, HEADER, COOKIE -> true;
            case FORM, FILE, BODY, CONTENT -> false;
        };
    }

    /** A component is required only if all enclosing records are. */
    private Stream<Json.Members> parameters(Parameter parameter, boolean isParentRequired) {
        boolean isRequired = isParentRequired && parameter.required();
        if (parameter.components().isEmpty()) {
            return Stream.of(parameter(parameter, isRequired, value(parameter, "")));
        }
        if (isAllOrNothing(parameter)) {
            return Stream.of(explodedObject(parameter));
        }
        return parameter.components().stream().flatMap(part -> parameters(part, isRequired));
    }

    private static boolean isAllOrNothing(Parameter record) {
        var leaves = leaves(record, true).toList();
        return record.use().nullable()
                && leaves.size() > 1
                && leaves.stream().anyMatch(Leaf::isRequired);
    }

    /**
     * An optional record with required components: one object whose properties are the query
     * parameters.
     */
    private Json.Members explodedObject(Parameter record) {
        var schema = object(leaves(record, true).toList());
        return parameter(record, false, schema).put("style", "form").put("explode", true);
    }

    private static Json.Members parameter(
            Parameter parameter, boolean isRequired, Json.Members schema) {
        return Json.object()
                .put("name", parameter.wireName())
                .put("in", parameter.place().label())
                .putIfNotEmpty("description", parameter.doc())
                .put("required", isRequired)
                .putAll(style(parameter))
                .put("schema", schema);
    }

    /** The serialization style of a non-scalar value; empty for OpenAPI's default. */
    private static Json.Members style(Parameter parameter) {
        var style = Json.object();
        if (parameter.hints().isFlattened()) {
            return style.put("style", "deepObject").put("explode", true);
        }
        return switch (parameter.hints().separator()) {
            case "," ->
                    parameter.place() == Place.PATH || parameter.place() == Place.HEADER
                            ? style
                            : style.put("style", "form").put("explode", false);
            case " " -> style.put("style", "spaceDelimited").put("explode", false);
            case "|" -> style.put("style", "pipeDelimited").put("explode", false);
            default -> style;
        };
    }

    private Json.Members value(Parameter parameter, String doc) {
        var schema = schemas.ofParameter(parameter.use(), doc);
        return schemas.hinted(schema, parameter.use(), parameter.hints());
    }

    private Json.Members jsonBody(Parameter body, List<String> types) {
        var content = Json.object();
        types.forEach(type -> content.put(type, Json.object().put("schema", value(body, ""))));
        return Json.object().putIfNotEmpty("description", body.doc()).put("content", content);
    }

    private Json.Members raw(Parameter body) {
        var content = Json.object();
        for (var type : body.hints().mediaTypes()) {
            content.put(type, Json.object().put("schema", schemas.raw(body.use())));
        }
        return Json.object().putIfNotEmpty("description", body.doc()).put("content", content);
    }

    private Json.Members form(String mediaType, List<Parameter> fields) {
        var leaves = fields.stream().flatMap(field -> leaves(field, true)).toList();
        var encodings = Json.object();
        for (var leaf : leaves) {
            var style = style(leaf.parameter());
            if (!style.isEmpty()) {
                encodings.put(leaf.parameter().wireName(), style);
            }
        }
        var media = Json.object().put("schema", object(leaves));
        if (!encodings.isEmpty()) {
            media.put("encoding", encodings);
        }
        return Json.object().put("content", Json.object().put(mediaType, media));
    }

    private Json.Members object(List<Leaf> leaves) {
        var properties = Json.object();
        for (var leaf : leaves) {
            var parameter = leaf.parameter();
            properties.put(parameter.wireName(), value(parameter, parameter.doc()));
        }
        var required =
                leaves.stream()
                        .filter(Leaf::isRequired)
                        .map(leaf -> leaf.parameter().wireName())
                        .toList();
        return SchemaWriter.object(properties, required);
    }

    /** The flattened components of a parameter, assuming that the parameter is present. */
    private static Stream<Leaf> leaves(Parameter parameter, boolean isParentRequired) {
        return parameter.components().isEmpty()
                ? Stream.of(new Leaf(parameter, isParentRequired && parameter.required()))
                : parameter.components().stream()
                        .flatMap(part -> leaves(part, isParentRequired && isAlwaysPresent(part)));
    }

    /** Whether a component is always present when its record is. */
    private static boolean isAlwaysPresent(Parameter part) {
        return part.components().isEmpty() || !part.use().nullable();
    }

    /** One flattened parameter, and whether it is required. */
    private record Leaf(Parameter parameter, boolean isRequired) {}
}
