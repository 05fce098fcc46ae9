package io.doudou.generator.read;

import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

import javax.lang.model.element.AnnotationMirror;

/**
 * The number formats that {@code @JsonText} and {@code @Clamped} select, on a value or on the list,
 * map or other container that holds it.
 */
enum NumberEncoding {
    /** Serialized as JSON strings. */
    QUOTED("JsonText", "long, BigInteger and BigDecimal"),
    /** Accepted at any size and clamped to the range of the type. */
    CLAMPED("Clamped", "long");

    private final String annotation;
    private final String types;

    NumberEncoding(String annotation, String types) {
        this.annotation = annotation;
        this.types = types;
    }

    boolean isSelectedBy(List<AnnotationMirror> annotations) {
        return annotations.stream()
                .anyMatch(each -> Annotations.name(each).equals("io.doudou.service." + annotation));
    }

    /** The error message for a type that has no such numbers. */
    String advice() {
        return "@" + annotation + " is for " + types + ": remove it";
    }

    private Optional<Type> scalar(Type.Scalar scalar) {
        var kind = scalar.kind();
        return switch (this) {
            case CLAMPED ->
                    kind == ScalarKind.LONG
                            ? Optional.of(
                                    new Type.Scalar(
                                            ScalarKind.CLAMPED_LONG,
                                            scalar.primitive(),
                                            scalar.quoted(),
                                            scalar.wrappers()))
                            : Optional.empty();
            case QUOTED ->
                    switch (kind) {
                        case LONG, DECIMAL, BIG_INTEGER ->
                                Optional.of(
                                        new Type.Scalar(
                                                kind, scalar.primitive(), true, scalar.wrappers()));
                        default -> Optional.empty();
                    };
        };
    }

    /** Applies this format to the numbers of a type; empty if it has no suitable ones. */
    Optional<Type> applyTo(Type type) {
        return switch (type) {
            case Type.Scalar scalar -> scalar(scalar);
            case Type.ListOf list ->
                    applyTo(list.element(), each -> new Type.ListOf(each, list.isCollection()));
            case Type.SetOf set -> applyTo(set.element(), Type.SetOf::new);
            case Type.ArrayOf array -> applyTo(array.element(), Type.ArrayOf::new);
            case Type.MapOf map -> applyTo(map.value(), each -> new Type.MapOf(map.key(), each));
            case Type.OptionalOf optional ->
                    applyTo(
                            optional.value(),
                            value -> new Type.OptionalOf(value, optional.holder()));
            case Type.ChangeOf change -> applyTo(change.value(), Type.ChangeOf::new);
            case Type.StreamOf stream -> applyTo(stream.element(), Type.StreamOf::new);
            case Type.Anything _,
                    Type.Reference _,
                    Type.Raw _,
                    Type.Upload _,
                    Type.Download _,
                    Type.Nothing _ ->
                    Optional.empty();
        };
    }

    private Optional<Type> applyTo(TypeUse element, Function<TypeUse, Type> wrap) {
        return applyTo(element.type())
                .map(type ->
                        new TypeUse(
                                type,
                                element.nullable(),
                                element.constraints(),
                                element.refusesNull()))
                .map(wrap);
    }
}
