package io.doudou.generator.write;

import io.doudou.codec.tree.Json;
import io.doudou.generator.model.BodyKind;
import io.doudou.generator.model.Declaration;
import io.doudou.generator.model.Method;
import io.doudou.generator.model.Parameter;
import io.doudou.generator.model.Place;
import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;
import io.doudou.generator.model.Verb;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * Writes {@code Greeter.tools.json}: for each method with {@code @Tool}, its definition in the
 * Model Context Protocol, and how a call of the tool becomes a request to the method's route.
 */
public final class ToolsWriter {

    /** The end of the file name, after the name of the interface. */
    public static final String SUFFIX = ".tools.json";

    private static final String CONTENT = "io.doudou.service.ToolContent";

    /** The form of a result, which decides how it is shown to the model. */
    private enum Result {
        NOTHING,
        TEXT,
        OBJECT,
        VALUE,
        STREAM,
        CONTENT,
        FILE
    }

    private final Service service;
    private final SchemaWriter schemas = new SchemaWriter(OpenApiDialect.V3_1);
    private final Json.Members components = Json.object();
    private final Json.Members ofResults = Json.object();

    private ToolsWriter(Service service) {
        this.service = service;
        service.declarations().forEach(each -> schemas.putComponents(components, each, service));
        ofResults.putAll(components);
        for (var each : service.declarations()) {
            if (each instanceof Declaration.ChoiceType choice && !choice.unknown().isEmpty()) {
                ofResults.put(choice.name(), orAnyObject(components.at(choice.name())));
            }
        }
    }

    /** A result may be the record with {@code @IfUnknown}, which an argument may not. */
    private static Json orAnyObject(Json choice) {
        var branches =
                new ArrayList<>(choice.at(choice.has("oneOf") ? "oneOf" : "anyOf").elements());
        branches.add(Json.object().put("type", "object"));
        return choice.copy().remove("oneOf").put("anyOf", branches);
    }

    public static boolean hasTools(Service service) {
        return tools(service).findAny().isPresent();
    }

    /** The whole document. */
    public static String write(Service service) {
        return new Json.Elements(tools(service).map(new ToolsWriter(service)::tool).toList())
                .indented();
    }

    private static Stream<Method> tools(Service service) {
        return service.methods().stream().filter(method -> !method.settings().tool().isEmpty());
    }

    private Json tool(Method method) {
        var places = Json.object();
        arguments(method).forEach(leaf -> places.put(leaf.wireName(), leaf.place().label()));
        var headers = Json.object();
        service.settings().version().ifPresent(each -> headers.put(each.header(), each.value()));
        var takesEmptyText = arguments(method).filter(ToolsWriter::isText).map(Parameter::wireName);
        return Json.object()
                .put("javaMethod", method.name())
                .put("method", method.verb().name())
                .put("path", method.path())
                .put("headers", headers)
                .put("places", places)
                .put("texts", Json.texts(takesEmptyText.toList()))
                .put("bodyType", bodyType(method))
                .put("result", result(method).name().toLowerCase(Locale.ROOT))
                .put("definition", definition(method));
    }

    private static Stream<Parameter> arguments(Method method) {
        return method.leaves().filter(Parameter::isToolArgument);
    }

    private static boolean isText(Parameter leaf) {
        var value = leaf.use().value();
        return leaf.place() != Place.PATH
                && value.element().orElse(value).type().is(ScalarKind.STRING);
    }

    private static String bodyType(Method method) {
        return method.consumes() == BodyKind.FORM
                ? "application/x-www-form-urlencoded"
                : arguments(method)
                        .filter(leaf -> leaf.place() == Place.BODY)
                        .flatMap(leaf -> leaf.hints().mediaTypes().stream())
                        .findFirst()
                        .orElse("application/json");
    }

    private Result result(Method method) {
        var use = method.result();
        var type = use.type();
        if (method.returnsRaw() || type instanceof Type.Download) {
            return Result.FILE;
        }
        if (isContent(use.value().element().orElse(use.value()))) {
            return Result.CONTENT;
        }
        return switch (type) {
            case Type.Nothing _ -> Result.NOTHING;
            case Type.StreamOf _ -> Result.STREAM;
            case Type.RecordRef _ when !use.nullable() -> Result.OBJECT;
            default -> type.is(ScalarKind.STRING) && !use.nullable() ? Result.TEXT : Result.VALUE;
        };
    }

    private boolean isContent(TypeUse use) {
        return use.type() instanceof Type.RecordRef reference
                && service.record(reference).javaName().canonicalName().equals(CONTENT);
    }

    private Json definition(Method method) {
        var definition =
                Json.object()
                        .put("name", method.settings().tool())
                        .put("description", description(method))
                        .put("inputSchema", ToolSchema.ofInput(input(method), components));
        output(method)
                .ifPresent(schema ->
                        definition.put("outputSchema", ToolSchema.ofOutput(schema, ofResults)));
        return definition.put("annotations", hints(method));
    }

    private static String description(Method method) {
        var lines = new StringJoiner("\n");
        lines.add(method.deprecated() ? "Deprecated. " + method.doc() : method.doc());
        if (!method.resultDoc().isEmpty()) {
            lines.add("Returns: " + method.resultDoc());
        }
        for (var fault : method.faults()) {
            fault.code()
                    .ifPresent(code -> lines.add(("Error " + code + ": " + fault.doc()).strip()));
        }
        return lines.toString();
    }

    private Json input(Method method) {
        var properties = Json.object();
        for (var leaf : arguments(method).toList()) {
            var schema = schemas.ofParameter(leaf.use(), leaf.doc());
            if (readsEmptyAsAbsent(leaf) && !schema.has("minItems")) {
                schema.put("minItems", 1);
            }
            properties.put(leaf.wireName(), schemas.hinted(schema, leaf.use(), leaf.hints()));
        }
        var required = method.parameters().stream().flatMap(ToolsWriter::required).toList();
        return SchemaWriter.object(properties, required).put("additionalProperties", false);
    }

    /** A query or a form cannot tell an empty list from an absent one. */
    private static boolean readsEmptyAsAbsent(Parameter leaf) {
        return leaf.place() != Place.BODY
                && leaf.use().nullable()
                && leaf.use().value().element().isPresent();
    }

    /** A component is required only if its record is always present. */
    private static Stream<String> required(Parameter parameter) {
        if (parameter.components().isEmpty()) {
            boolean isRequired = parameter.required() && parameter.isToolArgument();
            return isRequired ? Stream.of(parameter.wireName()) : Stream.empty();
        }
        return parameter.use().nullable()
                ? Stream.empty()
                : parameter.components().stream().flatMap(ToolsWriter::required);
    }

    /** Revision 2025-11-25 allows only objects, so other values are the member {@code result}. */
    private Optional<Json> output(Method method) {
        var use = method.result();
        return switch (result(method)) {
            case NOTHING, TEXT, CONTENT, FILE -> Optional.empty();
            case OBJECT -> Optional.of(schemas.ofValue(use, ""));
            case VALUE -> Optional.of(wrapped(use));
            case STREAM -> use.contained().map(each -> wrapped(TypeUse.of(new Type.ListOf(each))));
        };
    }

    private Json wrapped(TypeUse use) {
        return SchemaWriter.object(
                Json.object().put("result", schemas.ofValue(use, "")), List.of("result"));
    }

    /**
     * A POST counts as destructive too: it is the verb of every method whose name has no other.
     * {@code @Once} makes no tool idempotent, because an agent's second call has no key.
     */
    private static Json hints(Method method) {
        boolean isReadOnly = method.verb() == Verb.GET;
        return Json.object()
                .put("readOnlyHint", isReadOnly)
                .put("idempotentHint", method.idempotent())
                .put("destructiveHint", !isReadOnly);
    }
}
