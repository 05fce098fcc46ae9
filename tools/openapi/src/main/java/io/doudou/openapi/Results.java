package io.doudou.openapi;

import io.doudou.openapi.Method.Annotation;
import io.doudou.openapi.Operations.Operation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Derives the result of a service's method from its operation's responses. Not thread-safe. */
final class Results {

    private final Operation operation;
    private final Scope scope;
    private final Schemas schemas;
    private final Responses responses;
    private final List<Annotation> annotations = new ArrayList<>();

    Results(Operation operation, Scope scope, Schemas schemas) {
        this.operation = operation;
        this.scope = scope;
        this.schemas = schemas;
        this.responses = new Responses(operation.node().at("responses"));
    }

    /** The method annotations that {@link #type} has found to belong to the result. */
    List<Annotation> annotations() {
        return annotations;
    }

    /** The result type. */
    JavaType type() {
        var success = responses.success();
        var content = Responses.content(success);
        if (content.isEmpty()) {
            typeOfEmptyResponse()
                    .ifPresent(type -> annotations.add(new Annotation("Content", type)));
            return JavaType.VOID;
        }
        var media = Media.of(content);
        schemas.addExample(media.schema(), success.target().at("content").at(media.name()));
        return switch (media.kind()) {
            case JSON -> {
                var result = json(media);
                boolean mayHaveOwnType = !result.text().matches("String|byte\\[]");
                var xml = Media.xmlType(Media.all(content));
                if (mayHaveOwnType && media.isCustomJson()) {
                    annotations.add(new Annotation("Content", media.sentType()));
                } else if (xml.isPresent()) {
                    var types = Media.arrayLiteral(List.of("application/json", xml.get()));
                    annotations.add(Annotation.ofCode("Content", types));
                } else if (mayHaveOwnType && Media.hasCustomJson(content)) {
                    // With @Content, a method responds whatever the caller accepts.
                    annotations.add(new Annotation("Content", "application/json"));
                }
                yield result;
            }
            case TEXT -> {
                annotations.add(new Annotation("Content", media.sentType()));
                yield JavaType.TEXT;
            }
            case STREAM -> items(media);
            case BINARY, FORM, MULTIPART -> {
                annotations.add(new Annotation("Content", media.sentType()));
                yield JavaType.INPUT_STREAM;
            }
        };
    }

    /** Validators apply Swagger 2's {@code produces} to responses without a body, too. */
    private Optional<String> typeOfEmptyResponse() {
        var types =
                operation.node().at("produces").items().stream()
                        .map(each -> each.text().replaceFirst(";.*", "").strip())
                        .filter(each -> each.matches("[\\w.+-]+/[\\w.+-]+"))
                        .toList();
        return types.contains("application/json")
                ? Optional.of("application/json")
                : types.stream().findFirst();
    }

    private JavaType json(Media media) {
        var type = schemas.type(media.schema(), scope, operation.name() + " result");
        return type.text().equals("Object") ? firstChoice(media.schema(), type) : type;
    }

    /** A service returns the first alternative, because an example of any JSON is useless. */
    private JavaType firstChoice(Node schema, JavaType otherwise) {
        return schema.resolved().stream()
                .flatMap(each -> Schema.of(each).choices().stream())
                .findFirst()
                .map(each -> schemas.type(each, scope, operation.name() + " result"))
                .orElse(otherwise);
    }

    /** Events whose data is not JSON are left to the caller to parse. */
    private JavaType items(Media media) {
        boolean isJson =
                media.schema().exists() && !Schema.of(media.schema()).type().equals("string");
        if (isJson) {
            return schemas.type(media.schema(), scope, operation.name() + " item")
                    .neverNull()
                    .wrappedIn("io.doudou.stream.Source");
        }
        annotations.add(new Annotation("Content", media.sentType()));
        return JavaType.INPUT_STREAM;
    }

    /** The success status that a service has to declare; empty for the default. */
    String status() {
        var success = responses.success();
        if (!success.exists() && typeOfEmptyResponse().isPresent()) {
            return ""; // 204, because clients try to parse a 200 that has a Content-Type.
        }
        boolean isDefault =
                success.name().equals(Responses.content(success).isEmpty() ? "204" : "200");
        return !isDefault && success.name().matches("2\\d\\d") ? success.name() : "";
    }
}
