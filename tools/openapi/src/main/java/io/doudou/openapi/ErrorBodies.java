package io.doudou.openapi;

import io.doudou.openapi.Declaration.Component;
import io.doudou.openapi.Declaration.RecordType;
import io.doudou.openapi.Method.Annotation;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The records for the error bodies of a document. */
final class ErrorBodies {

    private static final String NAME = "ErrorResponse";

    private final Schemas schemas;
    private final Scope packageScope;
    private final Set<String> names = new HashSet<>();

    /**
     * Creates an empty collection.
     *
     * @param packageScope the scope in which the records are declared
     */
    ErrorBodies(Schemas schemas, Scope packageScope) {
        this.schemas = schemas;
        this.packageScope = packageScope;
    }

    /** The {@code Errors} annotation for this body; empty if the body is not a record. */
    Optional<Annotation> annotation(Media media, Omissions omissions) {
        var type = schemas.type(media.schema(), packageScope, NAME);
        var name = type.equals(JavaType.ANYTHING) ? defaultRecord() : type.neverNull().text();
        boolean isRecord =
                packageScope.declarations().stream()
                        .anyMatch(each -> each instanceof RecordType && each.name().equals(name));
        if (!isRecord) {
            omissions.add(
                    media.schema(),
                    "is left out: it is not a record, so errors are problem details");
            return Optional.empty();
        }
        names.add(name);
        var members =
                media.type().endsWith("+json") && !media.type().contains("*")
                        ? "value = %s.class, type = %s"
                                .formatted(name, SourceFile.quoted(media.type()))
                        : name + ".class";
        return Optional.of(Annotation.ofCode("Errors", members));
    }

    /** The default record, for JSON errors without a schema. */
    private String defaultRecord() {
        var known = packageScope.known(NAME);
        if (known != null) {
            return known;
        }
        var name = packageScope.name(NAME, NAME);
        var components =
                List.of(
                        component("status", JavaType.of("int")),
                        component("code", JavaType.TEXT),
                        component("message", JavaType.TEXT));
        packageScope.remember(NAME, name);
        packageScope.add(new RecordType(name, "", List.of(), components, List.of(), List.of()));
        return name;
    }

    private static Component component(String name, JavaType type) {
        return new Component(name, name, type, List.of(), "");
    }

    /** Returns the declarations, with a factory method added to each error body. */
    List<Declaration> withFactories(List<Declaration> all, Omissions omissions) {
        var values = new ErrorValues(all, omissions);
        return all.stream().map(each -> isError(each) ? values.withFactory(each) : each).toList();
    }

    private boolean isError(Declaration declaration) {
        return names.contains(declaration.name());
    }
}
