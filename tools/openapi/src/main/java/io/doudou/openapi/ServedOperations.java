package io.doudou.openapi;

import io.doudou.codec.tree.Json;
import io.doudou.openapi.Operations.Operation;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Collects what the operations of one served interface say beyond their signatures: the responses
 * for the doc comments, and the examples for a resource. Reports what neither can hold. Not
 * thread-safe.
 */
final class ServedOperations {

    private static final String PROBLEM = "application/problem+json";

    private final Omissions omissions;
    private final Optional<Media> errorBody;
    private final Set<Object> reported;
    private final Json.Members examples = Json.object();
    private final Map<String, Map<String, String>> responses = new LinkedHashMap<>();

    /**
     * @param errorBody the body of the service's errors; empty for problem details
     * @param reported the omissions that are reported once for a document, and were already
     */
    ServedOperations(Omissions omissions, Optional<Media> errorBody, Set<Object> reported) {
        this.omissions = omissions;
        this.errorBody = errorBody;
        this.reported = reported;
    }

    /** The descriptions of a method's responses: errors by status, the result under "". */
    Map<String, Map<String, String>> responses() {
        return responses;
    }

    /** The text of the resource; empty without examples. */
    Optional<String> examples() {
        return examples.isEmpty() ? Optional.empty() : Optional.of(examples.indented());
    }

    void add(Operation operation, String method) {
        var node = operation.node();
        var all = Json.object().putIfNotEmpty("parameters", parameters(operation));
        var body = node.at("requestBody").resolved().map(this::content).orElseGet(Json::object);
        if (!body.isEmpty()) {
            all.put("requestBody", Json.object().put("content", body));
        }
        var byStatus = responses(node.at("responses"), method);
        if (!byStatus.isEmpty()) {
            all.put("responses", byStatus);
        }
        if (!all.isEmpty()) {
            examples.put(method, all);
        }
        if (!node.at("callbacks").members().isEmpty()) {
            omissions.add(node.at("callbacks"), "is left out: the service does not send them");
        }
        if (node.isTrue("deprecated")) {
            omissions.add(node.at("deprecated"), "is left out: add @Deprecated to " + method);
        }
    }

    private List<Json.Members> parameters(Operation operation) {
        var all = new LinkedHashMap<String, Json.Members>();
        for (var owner : List.of(operation.item(), operation.node())) {
            for (var each : owner.at("parameters").items()) {
                var parameter = each.resolved().orElse(each);
                var named =
                        Json.object()
                                .put("name", parameter.text("name"))
                                .put("in", parameter.text("in"));
                var key = named.compact();
                var values = examples(parameter, false);
                all.remove(key);
                if (!values.isEmpty()) {
                    all.put(key, named.putAll(values));
                }
            }
        }
        return List.copyOf(all.values());
    }

    private Json.Members responses(Node all, String method) {
        var success = success(all);
        var described = new LinkedHashMap<String, String>();
        var byStatus = Json.object();
        for (var each : all.members().entrySet()) {
            var status = each.getKey().equals("default") ? "default" : upper(each.getKey());
            var response = each.getValue().resolved();
            if (response.isEmpty() || !status.matches("[1-5](\\d\\d|XX)|default")) {
                continue;
            }
            var description = response.get().text("description");
            boolean isResult = each.getKey().equals(success);
            boolean isTagged = isResult || status.matches("[45]\\d\\d");
            var content = content(each.getValue(), status, isResult, method);
            if (isTagged) {
                described.put(isResult ? "" : status, description);
            }
            var added = Json.object();
            if (!isTagged && !status.equals("default")) {
                added.put("description", description);
            }
            if (!content.isEmpty()) {
                added.put("content", content);
            }
            if (!added.isEmpty()) {
                byStatus.put(isResult && !status.matches("\\d+") ? "200" : status, added);
            }
            reportParts(response.get());
        }
        responses.put(method, described);
        return byStatus;
    }

    private static String upper(String text) {
        return text.toUpperCase(Locale.ROOT);
    }

    /** The status of the method's result: the lowest successful one, preferring one with a body. */
    private static String success(Node responses) {
        var statuses =
                responses.members().keySet().stream()
                        .filter(each -> each.startsWith("2"))
                        .sorted()
                        .toList();
        return statuses.stream()
                .filter(each -> !each.matches("204|205") && !media(responses.at(each)).isEmpty())
                .findFirst()
                .or(() -> statuses.stream().findFirst())
                .orElse("default");
    }

    private static List<Media> media(Node body) {
        return body.resolved()
                .map(each -> Media.all(each.at("content").members()))
                .orElse(List.of());
    }

    /** The examples of a response. They get an empty schema if the service sends another body. */
    private Json.Members content(Node response, String status, boolean isResult, String method) {
        var content = status.matches("204|205|304") ? Json.object() : content(response.target());
        if (isResult) {
            reportResult(response);
            reportOtherTypes(response, method);
            return content;
        }
        if (!status.matches("[45]..|default")) {
            omissions.add(response, "is only documented: " + method + " has one kind of result");
        } else if (isOtherError(response)) {
            for (var type : List.copyOf(content.members().keySet())) {
                content.put(type, content.at(type).copy().put("schema", Json.object()));
            }
        }
        return content;
    }

    private void reportResult(Node response) {
        var content = Responses.content(response);
        if (content.isEmpty() || Media.of(content).kind() != Media.Kind.JSON) {
            return;
        }
        var media = Media.of(content);
        var values = SchemaValues.of(media.schema());
        var owner = withExample(response.target(), media, values);
        var named = owner.at("examples").resolvedMembers().map(each -> each.at("value"));
        Stream.concat(named, Stream.of(owner.at("example")))
                .filter(Node::exists)
                .findFirst()
                .filter(each -> value(each.value(), !media.isJsonString()).equals(each.value()))
                .flatMap(each -> ExampleFit.firstMisfit(each, media.schema()))
                .ifPresent(each ->
                        omissions.add(
                                each,
                                "does not fit its schema: the mock makes up what is wrong"
                                        + " or missing"));
        for (var each : Media.all(content)) {
            if (each.isCustomJson() && media.isJsonString()) {
                omissions.add(
                        response.target().at("content").at(each.name()),
                        "is left out: a string is sent as application/json, and callers that accept"
                                + " only this type get a 406");
            }
        }
    }

    /** Many documents repeat a type with the same schema everywhere; that is reported once. */
    private void reportOtherTypes(Node response, String method) {
        var content = Responses.content(response);
        var all = Media.all(content);
        for (var each : all) {
            var main = Media.of(content);
            if (!each.isServedWith(main, all)
                    && (!each.hasSchemaOf(main) || reported.add(each.type()))) {
                var sent = main.kind() == Media.Kind.JSON ? "JSON" : main.sentType();
                omissions.add(
                        response.target().at("content").at(each.name()),
                        "is left out: " + method + " responds with " + sent);
            }
        }
    }

    private boolean isOtherError(Node response) {
        var bodies =
                media(response).stream()
                        .filter(each -> each.schema().resolved().isPresent())
                        .filter(each -> !each.schema().members().isEmpty())
                        .toList();
        if (bodies.isEmpty() || bodies.stream().anyMatch(this::isOwnError)) {
            return false;
        }
        var schema = bodies.getFirst().schema().target();
        if (reported.add(schema.value())) {
            var own = errorBody.isEmpty() ? "problem details" : "the record in its @Errors";
            omissions.add(
                    bodies.getFirst().schema(),
                    "is left out: a service has one body for all errors, here " + own);
        }
        return true;
    }

    private boolean isOwnError(Media media) {
        return errorBody
                .map(own -> own.schema().target().value().equals(media.schema().target().value()))
                .orElse(media.type().equals(PROBLEM));
    }

    /** The examples of a body by media type. */
    private Json.Members content(Node body) {
        var content = Json.object();
        for (var media : media(body)) {
            boolean isJson = media.kind() == Media.Kind.JSON;
            var values = SchemaValues.of(media.schema());
            boolean isStructured = isJson && !values.at("type").text().equals("string");
            var found = examples(withExample(body, media, values), isStructured);
            if (!found.isEmpty()) {
                boolean isAnyJson = isJson && media.type().contains("*");
                content.put(isAnyJson ? "application/json" : media.sentType(), found);
            }
        }
        return content;
    }

    /**
     * A media type with its example, which Swagger 2 has at the response. That of a record is kept
     * by its components, and that of any other schema here.
     */
    private static Node withExample(Node body, Media media, SchemaValues schema) {
        var own = body.at("content").at(media.name());
        if (own.at("example").exists() || own.at("examples").exists()) {
            return own;
        }
        var old = body.at("examples").at(media.name());
        boolean isRecord =
                schema.layers()
                        .getLast()
                        .resolved()
                        .filter(each -> Schema.of(each).isRecord())
                        .isPresent();
        var example =
                old.exists() || isRecord ? old : schema.examples().stream().findFirst().orElse(old);
        return own.with("example", example.value());
    }

    /** The member {@code example} or {@code examples} of a node, without references. */
    private Json.Members examples(Node owner, boolean isStructured) {
        var named = Json.object();
        for (var each : owner.at("examples").members().entrySet()) {
            var example = each.getValue().resolved(omissions).filter(Node::isMap);
            if (example.isPresent() && isJson(example.get())) {
                var copy = example.get().value().copy();
                named.put(
                        each.getKey(),
                        copy.has("value")
                                ? copy.put("value", value(copy.at("value"), isStructured))
                                : copy);
            }
        }
        if (!named.isEmpty()) {
            return Json.object().put("examples", named);
        }
        var one = owner.at("example");
        return one.exists() && isJson(one)
                ? Json.object().put("example", value(one.value(), isStructured))
                : Json.object();
    }

    private boolean isJson(Node example) {
        boolean isJson = SchemaValues.parsed(example.value().compact()).isPresent();
        if (!isJson) {
            omissions.add(example, "is left out: JSON cannot express it");
        }
        return isJson;
    }

    /** Many documents write the example of an object as a string with JSON. */
    private static Json value(Json example, boolean isStructured) {
        return isStructured && example instanceof Json.Text(var text)
                ? SchemaValues.parsed(text)
                        .filter(each -> !(each instanceof Json.Literal))
                        .orElse(example)
                : example;
    }

    private void reportParts(Node response) {
        for (var header : response.at("headers").members().entrySet()) {
            if (reported.add(upper(header.getKey()))) {
                omissions.add(header.getValue(), "is not sent: return a Reply, or add a filter");
            }
        }
        if (!response.at("links").members().isEmpty()) {
            omissions.add(response.at("links"), "is left out: links are not supported");
        }
    }
}
