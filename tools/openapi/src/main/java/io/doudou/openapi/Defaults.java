package io.doudou.openapi;

import io.doudou.codec.tree.Json;
import io.doudou.openapi.Method.Annotation;
import io.doudou.openapi.Method.Parameter;

import java.util.ArrayList;
import java.util.Optional;

/** The defaults that a service applies to values that a request omits; reports the others. */
final class Defaults {

    private final Omissions omissions;

    Defaults(Omissions omissions) {
        this.omissions = omissions;
    }

    /** A parameter or form field with the default and the example of its schema. */
    Parameter addTo(Parameter parameter, Node schema, boolean isRequired) {
        var type = parameter.type();
        var all = new ArrayList<>(parameter.annotations());
        var annotation = isRequired ? Optional.<Annotation>empty() : of(schema, type);
        annotation.ifPresent(all::add);
        all.addAll(new ValueExamples(omissions).ofParameter(schema, type));
        return new Parameter(
                parameter.name(),
                annotation.isEmpty() ? type : type.neverNull().unboxed(),
                all,
                parameter.doc());
    }

    /** The annotation for an optional value. */
    Optional<Annotation> of(Node schema, JavaType type) {
        var values = SchemaValues.of(schema);
        var value = values.at("default");
        if (!value.exists()) {
            return Optional.empty();
        }
        if (type.isObject() || type.text().contains("<")) {
            boolean isImplied =
                    !type.nullable()
                            && type.isListOfScalars()
                            && value.value() instanceof Json.Elements(var items)
                            && items.isEmpty();
            return isImplied
                    ? Optional.empty()
                    : omit(schema, "only strings, numbers, booleans and enums can have one");
        }
        return values.scalar(value, type)
                .filter(text -> values.allows(text, type))
                .map(text -> new Annotation("Default", text))
                .or(() -> omit(schema, "its own schema does not allow it"));
    }

    /** Reports the default of a schema, if it has one. */
    Optional<Annotation> omit(Node schema, String why) {
        var value = SchemaValues.of(schema).at("default");
        if (value.exists()) {
            omissions.add(value, "is not applied: " + why);
        }
        return Optional.empty();
    }
}
