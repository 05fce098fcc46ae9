package io.doudou.generator.write;

import com.palantir.javapoet.CodeBlock;

import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;

import java.util.Arrays;
import java.util.LinkedHashSet;

/**
 * Converts scalar and list parameters between their declared Java types and the form that {@code
 * Input} and {@code Call} use: a nullable value or a list.
 */
final class FlatValues {

    private final JavaTypes types;
    private final CodecNames names;

    FlatValues(JavaTypes types, CodecNames names) {
        this.types = types;
        this.names = names;
    }

    /** Whether the parameter is multi-valued. */
    static boolean isMany(TypeUse use) {
        return use.element().isPresent();
    }

    /** The {@code Scalar} of the value or of each of the values. */
    CodeBlock scalar(TypeUse use) {
        return switch (use.element().orElse(use.value()).type()) {
            case Type.Scalar scalar when isInPlainDigits(scalar) ->
                    WrapperCode.scalar(
                            scalar,
                            CodeBlock.of(
                                    "$1T.inPlainDigits($1T.$2L)",
                                    ModuleClasses.SCALAR,
                                    scalar.kind()));
            case Type.Scalar scalar -> WrapperCode.scalar(scalar);
            case Type.EnumRef ref -> names.codec(ref);
            case Type type -> throw new IllegalArgumentException("not flat: " + type);
        };
    }

    private boolean isInPlainDigits(Type.Scalar scalar) {
        return types.service().settings().exactNumbers()
                && scalar.kind().schemaType().equals("number");
    }

    /** Converts a value from {@code Input} to the declared parameter type. */
    CodeBlock toJava(TypeUse use, CodeBlock given) {
        var java =
                switch (use.type()) {
                    case Type.OptionalOf optional -> Optionals.ofNullable(optional, given);
                    case Type.SetOf _ -> CodeBlock.of("new $T<>($L)", LinkedHashSet.class, given);
                    case Type.ArrayOf array -> array(array, given);
                    default -> given;
                };
        return isMany(use) && use.nullable()
                ? CodeBlock.of("$L.isEmpty() ? null : $L", given, java)
                : java;
    }

    /** Converts an argument to the form that {@code Call} takes. */
    static CodeBlock fromJava(TypeUse use, CodeBlock given) {
        return switch (use.type()) {
            case Type.OptionalOf optional -> Optionals.orNull(optional, given);
            case Type.ArrayOf array -> {
                var list = list(array, given);
                yield use.nullable() ? CodeBlock.of("$L == null ? null : $L", given, list) : list;
            }
            default -> given;
        };
    }

    /** Converts a list to an array. */
    CodeBlock array(Type.ArrayOf array, CodeBlock list) {
        if (array.element().type() instanceof Type.Scalar scalar && scalar.primitive()) {
            var method = ModuleClasses.arrayMethod(scalar.kind());
            return CodeBlock.of("$T.$L($L)", ModuleClasses.PRIMITIVE_ARRAYS, method, list);
        }
        return CodeBlock.of("$L.toArray($T[]::new)", list, types.of(array.element()));
    }

    /** Converts an array to a list. */
    static CodeBlock list(Type.ArrayOf array, CodeBlock value) {
        return array.element().type().isPrimitive()
                ? CodeBlock.of("$T.boxed($L)", ModuleClasses.PRIMITIVE_ARRAYS, value)
                : CodeBlock.of("$T.asList($L)", Arrays.class, value);
    }
}
