package io.doudou.generator.write;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.WildcardTypeName;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.RecordComponentElement;

/** A record component as a builder sets it: its first value, and the type that the setter takes. */
record BuilderValue(RecordComponentElement component) {

    private static final ClassName OPTIONAL = ClassName.get(Optional.class);
    private static final ClassName CHANGE = ClassName.get("io.doudou.service", "Change");

    String name() {
        return component.getSimpleName().toString();
    }

    TypeName type() {
        return TypeName.get(component.asType());
    }

    /** The type without {@code Change} and {@code Optional} around it. */
    TypeName parameterType() {
        var value = argument(type(), CHANGE).orElse(type());
        return argument(value, OPTIONAL).orElse(value);
    }

    /** The value of the component, from the setter's parameter. */
    CodeBlock wrapped() {
        var changed = argument(type(), CHANGE);
        var value =
                argument(changed.orElse(type()), OPTIONAL).isPresent()
                        ? CodeBlock.of("$T.ofNullable($N)", OPTIONAL, name())
                        : CodeBlock.of("$N", name());
        return changed.isPresent() ? CodeBlock.of("$T.to($L)", CHANGE, value) : value;
    }

    /** The value until the setter is called; empty if it must be called. */
    Optional<CodeBlock> initial() {
        if (argument(type(), CHANGE).isPresent()) {
            return Optional.of(CodeBlock.of("$T.none()", CHANGE));
        }
        if (argument(type(), OPTIONAL).isPresent()) {
            return Optional.of(CodeBlock.of("$T.empty()", OPTIONAL));
        }
        if (annotation("OtherMembers").isPresent()) {
            return Optional.of(CodeBlock.of("$T.of()", Map.class));
        }
        return annotation("Nullable").isPresent() && !type().isPrimitive()
                ? Optional.of(CodeBlock.of("null"))
                : annotation("Default")
                        .flatMap(each -> each.getElementValues().values().stream().findFirst())
                        .flatMap(text -> parsed(String.valueOf(text.getValue())));
    }

    /** A default of a type that parses it itself. */
    private Optional<CodeBlock> parsed(String text) {
        if (type().equals(ClassName.get(String.class))) {
            return Optional.of(CodeBlock.of("$S", text));
        }
        var boxed = type().box();
        return boxed.isBoxedPrimitive() && !boxed.unbox().equals(TypeName.CHAR)
                ? Optional.of(CodeBlock.of("$T.valueOf($S)", boxed, text))
                : Optional.empty();
    }

    private static Optional<TypeName> argument(TypeName type, ClassName wrapper) {
        if (!(type instanceof ParameterizedTypeName generic && generic.rawType().equals(wrapper))) {
            return Optional.empty();
        }
        var argument = generic.typeArguments().getFirst();
        return Optional.of(
                argument instanceof WildcardTypeName any ? any.upperBounds().getFirst() : argument);
    }

    /** By simple name, because many libraries have a {@code Nullable}. */
    private Optional<AnnotationMirror> annotation(String simpleName) {
        return Stream.of(component, component.asType(), component.getAccessor())
                .filter(Objects::nonNull)
                .<AnnotationMirror>flatMap(each -> each.getAnnotationMirrors().stream())
                .filter(each ->
                        each.getAnnotationType()
                                .asElement()
                                .getSimpleName()
                                .contentEquals(simpleName))
                .findFirst();
    }
}
