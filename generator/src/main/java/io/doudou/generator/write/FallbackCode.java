package io.doudou.generator.write;

import com.palantir.javapoet.CodeBlock;

import io.doudou.generator.model.Component;
import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.Type;

import java.util.Optional;

/** Writes the default value of a record component that is missing from the input. */
final class FallbackCode {

    private FallbackCode() {}

    /** The default value; empty if none is declared. */
    static Optional<CodeBlock> of(Component component, CodecNames names) {
        return component
                .hints()
                .defaultValue()
                .map(text -> value(text, component.use().type(), names));
    }

    private static CodeBlock value(String text, Type type, CodecNames names) {
        return switch (type) {
            case Type.Scalar scalar when scalar.kind() == ScalarKind.STRING ->
                    CodeBlock.of("$S", text);
            case Type.Scalar scalar ->
                    CodeBlock.of("$T.$L.parse($S)", ModuleClasses.SCALAR, scalar.kind(), text);
            case Type.EnumRef reference ->
                    CodeBlock.of("$L.parse($S)", names.codec(reference), text);
            default -> throw new IllegalArgumentException("no default of " + type);
        };
    }
}
