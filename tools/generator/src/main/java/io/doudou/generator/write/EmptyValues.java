package io.doudou.generator.write;

import com.palantir.javapoet.CodeBlock;

import io.doudou.generator.model.Component;
import io.doudou.generator.model.Declaration;
import io.doudou.generator.model.ExampleText;
import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.Type;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Generates the values of absent record components, and the conditions to omit empty ones. */
final class EmptyValues {

    private EmptyValues() {}

    /** The initial value of a component's local variable. */
    static CodeBlock initial(Component component, Service service, CodecNames names) {
        var use = component.use();
        var declared =
                component
                        .hints()
                        .defaultValue()
                        .map(text -> ExampleText.canonical(text, component.use()));
        if (declared.isPresent()) {
            return defaultValue(declared.get(), use.type(), names);
        }
        if (use.type() instanceof Type.OptionalOf optional) {
            return Optionals.empty(optional);
        }
        if (use.type() instanceof Type.ChangeOf) {
            return CodeBlock.of("$T.none()", ModuleClasses.CHANGE);
        }
        if (use.type() instanceof Type.Scalar scalar && scalar.primitive()) {
            return zero(scalar.kind());
        }
        boolean isOmitted = !component.required() && !use.nullable();
        return isOmitted && !use.type().isWrapped()
                ? value(use.type(), service)
                : CodeBlock.of("null");
    }

    /**
     * Gives an omitted value type its zero. That waits until the end, because it may be refused.
     */
    static CodeBlock wrappedZero(Component component, String local) {
        var use = component.use();
        if (!(use.type() instanceof Type.Scalar scalar && scalar.isWrapped())
                || component.required()
                || use.nullable()
                || component.hints().defaultValue().isPresent()) {
            return CodeBlock.of("");
        }
        var zero =
                CodeBlock.of(
                        "$L.parse($S)",
                        WrapperCode.scalar(scalar.upTo(0)),
                        scalar.kind() == ScalarKind.STRING ? "" : "0");
        return CodeBlock.builder()
                .beginControlFlow("if ($L == null)", local)
                .addStatement("$L = $L", local, WrapperCode.read(scalar, zero))
                .endControlFlow()
                .build();
    }

    /** The condition under which a component that may be omitted is written. */
    static CodeBlock isWritten(Component component, CodeBlock value, Service service) {
        var use = component.use();
        if (use.type() instanceof Type.OptionalOf || use.type() instanceof Type.ChangeOf) {
            return CodeBlock.of("$L.isPresent()", value);
        }
        if (use.nullable()) {
            return CodeBlock.of("$L != null", value);
        }
        return switch (use.type()) {
            case Type.ArrayOf _ -> CodeBlock.of("$L.length > 0", value);
            case Type.EnumRef reference
                    when service.declaration(reference) instanceof Declaration.EnumType type
                            && type.isNumbered() ->
                    CodeBlock.of("$L.number() != 0", value);
            case Type.EnumRef reference ->
                    CodeBlock.of("!$L.equals($L)", value, first(service.declaration(reference)));
            case Type.Scalar scalar ->
                    isNotZero(scalar.kind(), WrapperCode.unwrapped(scalar, value));
            default -> CodeBlock.of("!$L.isEmpty()", value);
        };
    }

    private static CodeBlock defaultValue(String text, Type type, CodecNames names) {
        return switch (type) {
            case Type.Scalar scalar when scalar.isPlain(ScalarKind.STRING) ->
                    CodeBlock.of("$S", text);
            case Type.Scalar scalar ->
                    CodeBlock.of("$L.parse($S)", WrapperCode.scalar(scalar), text);
            case Type.EnumRef reference ->
                    CodeBlock.of("$L.parse($S)", names.codec(reference), text);
            default -> throw new IllegalArgumentException("no default of " + type);
        };
    }

    private static CodeBlock value(Type type, Service service) {
        return switch (type) {
            case Type.EnumRef reference -> first(service.declaration(reference));
            case Type.ListOf _ -> CodeBlock.of("$T.of()", List.class);
            case Type.SetOf _ -> CodeBlock.of("$T.of()", Set.class);
            case Type.MapOf _ -> CodeBlock.of("$T.of()", Map.class);
            case Type.ArrayOf _ -> CodeBlock.of("{}");
            case Type.Scalar scalar -> zero(scalar.kind());
            default -> throw new IllegalArgumentException("never empty: " + type);
        };
    }

    /** The default enum constant, which protobuf omits. */
    private static CodeBlock first(Declaration declaration) {
        var type = (Declaration.EnumType) declaration;
        var constant = type.constants().getFirst().name();
        return CodeBlock.of("$T.$L", JavaTypes.className(type.javaName()), constant);
    }

    static CodeBlock zero(ScalarKind kind) {
        return switch (kind) {
            case STRING -> CodeBlock.of("$S", "");
            case BOOLEAN -> CodeBlock.of("false");
            case LONG, CLAMPED_LONG -> CodeBlock.of("0L");
            case FLOAT -> CodeBlock.of("0f");
            case DOUBLE -> CodeBlock.of("0d");
            case DECIMAL -> CodeBlock.of("$T.ZERO", BigDecimal.class);
            case BIG_INTEGER -> CodeBlock.of("$T.ZERO", BigInteger.class);
            case BYTES -> CodeBlock.of("new byte[0]");
            default -> CodeBlock.of("0");
        };
    }

    private static CodeBlock isNotZero(ScalarKind kind, CodeBlock value) {
        return switch (kind) {
            case STRING -> CodeBlock.of("!$L.isEmpty()", value);
            case BOOLEAN -> value;
            case DECIMAL, BIG_INTEGER -> CodeBlock.of("$L.signum() != 0", value);
            case BYTES -> CodeBlock.of("$L.length > 0", value);
            default -> CodeBlock.of("$L != 0", value);
        };
    }
}
