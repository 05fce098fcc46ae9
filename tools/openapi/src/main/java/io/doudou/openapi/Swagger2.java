package io.doudou.openapi;

import io.doudou.codec.tree.Json;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Converts a Swagger 2.0 document to OpenAPI 3.0, as far as the generated sources need it. Paths,
 * parameters and responses of other files are inlined. Schemas stay where they are, so that
 * references to them remain valid.
 */
final class Swagger2 {

    private static final String JSON = "application/json";
    private static final String MULTIPART = "multipart/form-data";
    private static final String URLENCODED = "application/x-www-form-urlencoded";

    /** The members that belong to the parameter itself; OpenAPI 3 has all others in its schema. */
    private static final Set<String> PARAMETER_KEYS =
            Set.of("name", "in", "required", "description", "collectionFormat", "allowEmptyValue");

    private final Documents documents;
    private final URI file;
    private final Json root;

    private Swagger2(Documents documents, URI file, Json root) {
        this.documents = documents;
        this.file = file;
        this.root = root;
    }

    /** Converts a Swagger 2.0 document; returns any other unchanged. */
    static Json upgraded(Documents documents, URI file, Json root) {
        return root.has("swagger") ? new Swagger2(documents, file, root).upgrade() : root;
    }

    private Json upgrade() {
        var paths = Json.object();
        root.at("paths").members().forEach((path, item) -> paths.put(path, item(definition(item))));
        return root.copy()
                .put("servers", List.of(Json.object().put("url", server())))
                .put("paths", paths)
                .put("components", components());
    }

    private String server() {
        var host = root.at("host").text();
        var path = root.at("basePath").text();
        var schemes = strings(root.at("schemes"));
        var scheme = schemes.contains("http") && !schemes.contains("https") ? "http" : "https";
        return host.isEmpty() ? path : scheme + "://" + host + path;
    }

    private Json components() {
        return Json.object()
                .put("schemas", root.at("definitions").copy())
                .put("securitySchemes", root.at("securityDefinitions").copy());
    }

    private Json item(Json item) {
        var upgraded = Json.object();
        var shared = item.at("parameters").elements();
        for (var member : item.copy().remove("parameters").members().entrySet()) {
            var operation = definition(member.getValue());
            upgraded.put(
                    member.getKey(),
                    operation.has("responses") ? operation(operation, shared) : member.getValue());
        }
        return upgraded;
    }

    private Json operation(Json operation, List<Json> shared) {
        var all =
                Stream.concat(shared.stream(), operation.at("parameters").elements().stream())
                        .map(this::definition)
                        .toList();
        var body = all.stream().filter(Swagger2::isBodyParameter).toList();
        var others = all.stream().filter(each -> !isBodyParameter(each));
        var upgraded = operation.copy().put("parameters", others.map(Swagger2::parameter).toList());
        if (!body.isEmpty()) {
            upgraded.put("requestBody", body(body, types(operation, "consumes")));
        }
        upgraded.put("responses", responses(operation));
        if (root.has("produces") && operation.at("produces").isNull()) {
            upgraded.put("produces", root.at("produces"));
        }
        return upgraded;
    }

    private Json responses(Json operation) {
        var responses = Json.object();
        var produces = types(operation, "produces");
        for (var each : operation.at("responses").members().entrySet()) {
            var response = definition(each.getValue());
            responses.put(each.getKey(), response(each.getKey(), response, produces));
        }
        return responses;
    }

    /** Resolves a reference unless it is broken; references in schemas stay. */
    private Json definition(Json part) {
        return part.has("$ref")
                ? new Node(documents, file, part)
                        .resolved()
                        .map(found -> withNamedRecord(inlined(found), part.at("$ref").text()))
                        .orElse(part)
                : part;
    }

    /** Refers to the record of a named response or parameter, so that it gets that name. */
    private static Json withNamedRecord(Json part, String reference) {
        var schema = part.at("schema");
        boolean hasRecord = schema.has("properties") || schema.at("items").has("properties");
        return hasRecord && reference.startsWith("#/")
                ? part.copy().put("schema", Json.object().put("$ref", reference + "/schema"))
                : part;
    }

    private Json inlined(Node found) {
        var part = found.value();
        return found.file().equals(file) ? part : withAbsoluteRefs(found.file(), part);
    }

    /** Returns a copy with absolute references. */
    private static Json withAbsoluteRefs(URI file, Json part) {
        if (part instanceof Json.Elements(var items)) {
            var copy = new ArrayList<Json>();
            items.forEach(each -> copy.add(withAbsoluteRefs(file, each)));
            return new Json.Elements(copy);
        }
        if (!(part instanceof Json.Members)) {
            return part;
        }
        var copy = Json.object();
        part.members().forEach((name, value) -> copy.put(name, withAbsoluteRefs(file, value)));
        if (copy.at("$ref") instanceof Json.Text(var reference)) {
            copy.put("$ref", absolute(file, reference));
        }
        return copy;
    }

    private static String absolute(URI file, String reference) {
        try {
            return Documents.address(file, reference).toString();
        } catch (IllegalArgumentException wrong) {
            return reference; // Reported when the reference is followed.
        }
    }

    private static boolean isBodyParameter(Json parameter) {
        var place = parameter.at("in").text();
        return place.equals("body") || place.equals("formData");
    }

    private List<String> types(Json operation, String which) {
        var own = strings(operation.at(which));
        var types = own.isEmpty() ? strings(root.at(which)) : own;
        return types.isEmpty() ? List.of(JSON) : types;
    }

    private static Json parameter(Json old) {
        if (old.has("$ref")) {
            return old;
        }
        var parameter = Json.object();
        old.members().keySet().stream()
                .filter(PARAMETER_KEYS::contains)
                .forEach(key -> parameter.put(key, old.at(key)));
        return parameter.put("schema", schema(old)).putAll(encoding(old));
    }

    /** The encoding of a list: one string, unless the document says otherwise. */
    private static Json encoding(Json old) {
        var format = old.at("collectionFormat").text();
        return old.at("type").text().equals("array") && !format.equals("multi")
                ? Json.object().put("explode", false).put("style", style(format))
                : Json.object();
    }

    private static String style(String collectionFormat) {
        return switch (collectionFormat) {
            case "ssv" -> "spaceDelimited";
            case "pipes" -> "pipeDelimited";
            case "tsv" -> "tabDelimited"; // OpenAPI 3 has no name for it.
            default -> "form";
        };
    }

    private static Json.Members schema(Json old) {
        var schema = withBinary(old);
        PARAMETER_KEYS.forEach(schema::remove);
        return schema;
    }

    /** Returns a copy of a schema; the type {@code file} is a binary string in OpenAPI 3. */
    private static Json.Members withBinary(Json schema) {
        var copy = schema.copy();
        return isFile(schema) ? copy.put("type", "string").put("format", "binary") : copy;
    }

    private static Json body(List<Json> parameters, List<String> types) {
        var first = parameters.getFirst();
        var content = Json.object();
        if (first.at("in").text().equals("body")) {
            types.forEach(type -> content.put(type, media(first.at("schema").copy())));
        } else {
            var form = media(form(parameters)).put("encoding", encodings(parameters));
            content.put(formType(parameters, types), form);
        }
        return Json.object()
                .put("description", first.at("description"))
                .put("required", parameters.stream().anyMatch(Swagger2::isRequired))
                .put("content", content);
    }

    private static Json encodings(List<Json> parameters) {
        var encodings = Json.object();
        parameters.forEach(each -> encodings.put(name(each), encoding(each)));
        return encodings;
    }

    private static String formType(List<Json> parameters, List<String> types) {
        boolean hasFile = parameters.stream().anyMatch(Swagger2::isFile);
        return hasFile || (types.contains(MULTIPART) && !types.contains(URLENCODED))
                ? MULTIPART
                : URLENCODED;
    }

    private static Json form(List<Json> parameters) {
        var properties = Json.object();
        for (var each : parameters) {
            properties.put(name(each), schema(each).put("description", each.at("description")));
        }
        var required = parameters.stream().filter(Swagger2::isRequired).map(Swagger2::name);
        return Json.object()
                .put("type", "object")
                .put("properties", properties)
                .put("required", Json.texts(required.toList()));
    }

    /** Error responses get the media types even if they have no schema. */
    private static Json response(String status, Json old, List<String> types) {
        var response = old.copy();
        var schema = withBinary(old.at("schema"));
        if (!schema.isEmpty() || status.matches("[45]\\d\\d")) {
            var content = Json.object();
            types.forEach(type -> content.put(type, media(schema)));
            response.put("content", content);
        }
        return response;
    }

    private static Json.Members media(Json schema) {
        return Json.object().put("schema", schema);
    }

    private static String name(Json parameter) {
        return parameter.at("name").text();
    }

    private static boolean isRequired(Json parameter) {
        return parameter.at("required").isTrue();
    }

    private static boolean isFile(Json schema) {
        return schema.at("type").text().equals("file");
    }

    private static List<String> strings(Json array) {
        return array.elements().stream().map(Json::text).filter(each -> !each.isEmpty()).toList();
    }
}
