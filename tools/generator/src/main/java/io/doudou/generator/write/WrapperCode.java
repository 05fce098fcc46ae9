package io.doudou.generator.write;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;

import io.doudou.generator.model.Type;
import io.doudou.generator.model.Wrapper;

import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Writes the conversions between a scalar's values and the Java types that stand for them. */
final class WrapperCode {

    static final ClassName VALUE_TYPES = ClassName.get("io.doudou.codec", "ValueTypes");

    private WrapperCode() {}

    /** The plain value of an expression that is not null. */
    static CodeBlock unwrapped(Type type, CodeBlock value) {
        return unwrapped(type, value, 0);
    }

    /** The same, but stops where so many wrappers are left. */
    static CodeBlock unwrapped(Type type, CodeBlock value, int kept) {
        var wrappers = type instanceof Type.Scalar scalar ? scalar.wrappers() : List.<Wrapper>of();
        var code = value;
        for (int i = wrappers.size() - 1; i >= kept; i--) {
            code =
                    switch (wrappers.get(i).form()) {
                        case Wrapper.ByComponent(var accessor) ->
                                CodeBlock.of("$L.$L()", code, accessor);
                        case Wrapper.ByConverter converter ->
                                CodeBlock.of(
                                        "new $T().$L($L)",
                                        JavaTypes.className(converter.converter()),
                                        converter.unwrap(),
                                        code);
                        case Wrapper.ByConstant _ -> throw onlyInColumns();
                    };
        }
        return code;
    }

    /** Converts what an expression reads from {@code in}, which gets the problem if that fails. */
    static CodeBlock read(Type.Scalar scalar, CodeBlock plain) {
        return outwards(
                scalar,
                plain,
                (code, level) ->
                        CodeBlock.of(
                                "$T.<$T, $T>read(in, $L, $L)",
                                VALUE_TYPES,
                                level.inner(),
                                level.outer(),
                                code,
                                level.wrap()));
    }

    /** The {@code Scalar} of the type, given that of its plain values. */
    static CodeBlock scalar(Type.Scalar scalar, CodeBlock plain) {
        return outwards(
                scalar,
                plain,
                (code, level) ->
                        CodeBlock.of(
                                "$L.<$T>wrapped($L, $L)",
                                code,
                                level.outer(),
                                level.wrap(),
                                level.unwrap()));
    }

    static CodeBlock scalar(Type.Scalar scalar) {
        return scalar(scalar, CodeBlock.of("$T.$L", ModuleClasses.SCALAR, scalar.kind()));
    }

    /** The {@code ColumnType} of the type, given that of its plain values. */
    static CodeBlock columnType(Type.Scalar scalar, CodeBlock plain) {
        return outwards(scalar, plain, WrapperCode::columnType);
    }

    private static CodeBlock columnType(CodeBlock inner, Level level) {
        var types = ModuleClasses.COLUMN_TYPES;
        var raw = JavaTypes.className(level.wrapper().type());
        if (level.wrapper().form() instanceof Wrapper.ByConstant(var field, _, _)) {
            return field.isEmpty()
                    ? CodeBlock.of("$T.ofOrdinals($T.class)", types, raw)
                    : CodeBlock.of("$T.ofEnumField($T.class, $L, $S)", types, raw, inner, field);
        }
        return CodeBlock.of(
                "$T.<$T, $T>wrapped($T.class, $L, $L, $L)",
                types,
                level.inner(),
                level.outer(),
                raw,
                inner,
                level.wrap(),
                level.unwrap());
    }

    private static CodeBlock outwards(
            Type.Scalar scalar, CodeBlock plain, BiFunction<CodeBlock, Level, CodeBlock> step) {
        var code = plain;
        for (int i = 0; i < scalar.wrappers().size(); i++) {
            code =
                    step.apply(
                            code,
                            new Level(JavaTypes.scalar(scalar.upTo(i)), scalar.wrappers().get(i)));
        }
        return code;
    }

    static TypeName type(Wrapper wrapper) {
        var name = JavaTypes.className(wrapper.type());
        var arguments =
                wrapper.arguments().stream().map(JavaTypes::className).toArray(TypeName[]::new);
        return arguments.length == 0 ? name : ParameterizedTypeName.get(name, arguments);
    }

    private static IllegalArgumentException onlyInColumns() {
        return new IllegalArgumentException("only a column has the number of a constant");
    }

    /** One wrapper, and the type of what it stands for. */
    private record Level(TypeName inner, Wrapper wrapper) {

        TypeName outer() {
            return type(wrapper);
        }

        CodeBlock wrap() {
            return reference("new", Wrapper.ByConverter::wrap);
        }

        CodeBlock unwrap() {
            return reference(
                    wrapper.form() instanceof Wrapper.ByComponent(var accessor) ? accessor : "",
                    Wrapper.ByConverter::unwrap);
        }

        private CodeBlock reference(
                String ofRecord, Function<Wrapper.ByConverter, String> ofConverter) {
            return switch (wrapper.form()) {
                case Wrapper.ByComponent _ -> CodeBlock.of("$T::$L", outer(), ofRecord);
                case Wrapper.ByConverter by ->
                        CodeBlock.of(
                                "new $T()::$L",
                                JavaTypes.className(by.converter()),
                                ofConverter.apply(by));
                case Wrapper.ByConstant _ -> throw onlyInColumns();
            };
        }
    }
}
