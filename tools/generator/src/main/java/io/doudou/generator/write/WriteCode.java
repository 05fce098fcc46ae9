package io.doudou.generator.write;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;

import io.doudou.codec.StructCodec;
import io.doudou.generator.model.Component;
import io.doudou.generator.model.Declaration;
import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

import javax.lang.model.element.Modifier;

/**
 * Generates the encoding methods of the JSON codecs. A method may call others, which {@link
 * #methods} generates, too. Types that differ only in constraints share a method.
 */
final class WriteCode {

    private final Service service;
    private final JavaTypes types;
    private final CodecNames names;
    private final Set<String> variantNames = new HashSet<>();
    private final Map<String, MethodSpec> fieldMethods = new HashMap<>();
    private final Deque<TypeUse> pending = new ArrayDeque<>();
    private final Set<TypeUse> requested = new HashSet<>();

    WriteCode(Service service, CodecNames names) {
        this.service = service;
        this.types = new JavaTypes(service);
        this.names = names;
        for (var choice : service.declarations(Declaration.ChoiceType.class)) {
            choice.variants().forEach(variant -> variantNames.add(variant.type().name()));
        }
    }

    /** A method reference that writes a value of this type, such as {@code JsonWriter::value}. */
    CodeBlock function(TypeUse use) {
        return isDirect(use)
                ? CodeBlock.of("$T::value", ModuleClasses.JSON_WRITER)
                : CodeBlock.of(
                        "$T::$L", names.pieces().owner(names.of(use.unconstrained())), method(use));
    }

    /** All needed methods by name. */
    SortedMap<String, MethodSpec> methods() {
        var methods = new TreeMap<String, MethodSpec>();
        while (!pending.isEmpty()) {
            var use = pending.remove();
            methods.put(names.of(use), write(use));
        }
        methods.putAll(fieldMethods);
        return methods;
    }

    /** Whether {@code JsonWriter.value} writes the type; it would write a char as a number. */
    private static boolean isDirect(TypeUse use) {
        return !use.nullable()
                && use.type() instanceof Type.Scalar scalar
                && !ModuleClasses.isText(scalar.kind())
                && !scalar.quoted()
                && !scalar.isWrapped()
                && scalar.kind() != ScalarKind.CHAR;
    }

    private String method(TypeUse use) {
        var unconstrained = use.unconstrained();
        if (requested.add(unconstrained)) {
            pending.add(unconstrained);
        }
        return "write" + names.of(unconstrained);
    }

    private CodeBlock call(TypeUse use) {
        return names.member(names.of(use.unconstrained()), method(use));
    }

    /** A statement that writes {@code value}. */
    private CodeBlock value(TypeUse use, CodeBlock value) {
        return use.nullable()
                ? CodeBlock.of("$L(out, $L)", call(use), value)
                : present(use.type(), value);
    }

    private CodeBlock present(Type type, CodeBlock value) {
        return switch (type) {
            case Type.Scalar scalar when scalar.isWrapped() ->
                    present(scalar.upTo(0), WrapperCode.unwrapped(scalar, value));
            case Type.Scalar scalar when scalar.quoted() -> CodeBlock.of("out.quoted($L)", value);
            case Type.Scalar scalar -> scalar(scalar.kind(), value);
            case Type.EnumRef ref ->
                    CodeBlock.of("out.scalar($L, $L)", names.member(ref, names.scalar(ref)), value);
            case Type.RecordRef _, Type.ChoiceRef _ ->
                    CodeBlock.of("$L(out, $L)", call(TypeUse.of(type)), value);
            case Type.ListOf list when Vectors.isVector(list) ->
                    CodeBlock.of("out.$L($L)", Vectors.method(list), value);
            case Type.ListOf list ->
                    CodeBlock.of("out.list($L, $L)", value, function(list.element()));
            case Type.SetOf set -> CodeBlock.of("out.list($L, $L)", value, function(set.element()));
            case Type.ArrayOf array ->
                    CodeBlock.of(
                            "out.list($L, $L)",
                            FlatValues.list(array, value),
                            function(array.element()));
            case Type.MapOf map when !map.hasStringKeys() ->
                    CodeBlock.of(
                            "out.map($L, $L, $L)", names.keys(map), value, function(map.value()));
            case Type.MapOf map -> CodeBlock.of("out.map($L, $L)", value, function(map.value()));
            case Type.Anything any when any.isWellKnown() ->
                    CodeBlock.of("$T.write$L(out, $L)", StructCodec.class, any.wellKnown(), value);
            case Type.Anything _ -> CodeBlock.of("out.any($L)", value);
            case Type.OptionalOf _,
                    Type.ChangeOf _,
                    Type.StreamOf _,
                    Type.Raw _,
                    Type.Upload _,
                    Type.Download _,
                    Type.Nothing _ ->
                    throw new IllegalArgumentException("not JSON: " + type);
        };
    }

    private static CodeBlock scalar(ScalarKind kind, CodeBlock value) {
        if (kind == ScalarKind.CHAR) {
            return CodeBlock.of("out.value($T.valueOf($L))", String.class, value);
        }
        return ModuleClasses.isText(kind)
                ? CodeBlock.of("out.scalar($T.$L, $L)", ModuleClasses.SCALAR, kind, value)
                : CodeBlock.of("out.value($L)", value);
    }

    private MethodSpec write(TypeUse use) {
        var value = CodeBlock.of("value");
        if (use.type() instanceof Type.OptionalOf optional) {
            var inner = Optionals.get(optional, value);
            return orNull(use, "value.isEmpty()", present(optional.value().type(), inner));
        }
        if (use.nullable()) {
            return orNull(use, "value == null", present(use.type(), value));
        }
        return switch (use.type()) {
            case Type.RecordRef ref -> record(use, service.record(ref));
            case Type.ChoiceRef ref -> choice(use, service.choice(ref));
            case Type type ->
                    method(names.of(use), use).addStatement("$L", present(type, value)).build();
        };
    }

    private MethodSpec.Builder method(String name, TypeUse use) {
        return MethodSpec.methodBuilder("write" + name)
                .addModifiers(Modifier.PRIVATE, Modifier.STATIC)
                .addParameter(ModuleClasses.JSON_WRITER, "out")
                .addParameter(types.of(use), "value");
    }

    private MethodSpec orNull(TypeUse use, String isNull, CodeBlock present) {
        return method(names.of(use), use)
                .beginControlFlow("if ($L)", isNull)
                .addStatement("out.nullValue()")
                .nextControlFlow("else")
                .addStatement("$L", present)
                .endControlFlow()
                .build();
    }

    /**
     * Writes a record. If it implements a sealed interface, its fields get a method of their own,
     * which is used with and without the discriminator.
     */
    private MethodSpec record(TypeUse use, Declaration.RecordType record) {
        var fields =
                variantNames.contains(record.name())
                        ? CodeBlock.of("$L(out, value);\n", fieldsMethod(record))
                        : fields(record);
        return method(names.of(use), use)
                .addStatement("out.beginObject()")
                .addCode(fields)
                .addStatement("out.endObject()")
                .build();
    }

    private CodeBlock fieldsMethod(Declaration.RecordType record) {
        var reference = new Type.RecordRef(record.name());
        var use = TypeUse.of(reference);
        var name = names.fieldsMethod(reference);
        if (!fieldMethods.containsKey(name)) {
            fieldMethods.put(name, method(name, use).addCode(fields(record)).build());
        }
        return names.member(reference, "write" + name);
    }

    private CodeBlock fields(Declaration.RecordType record) {
        return new ForeignCode(record, fieldNames(record), service)
                .members(index -> field(record, index));
    }

    private CodeBlock field(Declaration.RecordType record, int index) {
        var code = CodeBlock.builder();
        var names = fieldNames(record);
        var component = record.components().get(index);
        var value = CodeBlock.of("value.$L()", component.name());
        var name = CodeBlock.of("out.name($L, $L)", names, index);
        if (component.hints().isFlattened()) {
            var values = ((Type.MapOf) component.use().type()).value();
            code.addStatement("out.rest($L, $L, $L, $L)", names, index, value, function(values));
        } else if (component.use().type() instanceof Type.ChangeOf change) {
            code.beginControlFlow("if ($L)", EmptyValues.isWritten(component, value, service))
                    .addStatement("$L", name)
                    .addStatement("$L", value(change.value(), CodeBlock.of("$L.get()", value)))
                    .endControlFlow();
        } else if (isOmitted(component)
                && !record.foreign().nullIfSet().contains(component.name())) {
            code.beginControlFlow("if ($L)", EmptyValues.isWritten(component, value, service))
                    .addStatement("$L", name)
                    .addStatement("$L", nonEmpty(component, value))
                    .endControlFlow();
        } else {
            code.addStatement("$L", name).addStatement("$L", value(component.use(), value));
        }
        return code.build();
    }

    /** Whether it is left out while it has no value. */
    private boolean isOmitted(Component component) {
        boolean isWanted =
                service.options().omitEmpty()
                        || (component.use().nullable() && holdsNull(component.use().value().type()))
                        || (component.hints().omitsNull() && component.use().nullable());
        return isWanted && !component.required() && component.hints().defaultValue().isEmpty();
    }

    /** Whether null is a value of the type in protobuf's JSON. */
    private boolean holdsNull(Type type) {
        return type.holdsNull()
                || (type instanceof Type.EnumRef ref
                        && service.declaration(ref)
                                .javaName()
                                .packageName()
                                .equals(Type.Anything.PACKAGE));
    }

    private CodeBlock fieldNames(Declaration.RecordType record) {
        return names.member(new Type.RecordRef(record.name()), names.fields(record.name()));
    }

    private CodeBlock nonEmpty(Component component, CodeBlock value) {
        return component.use().type() instanceof Type.OptionalOf optional
                ? present(optional.value().type(), Optionals.get(optional, value))
                : present(component.use().type(), value);
    }

    private MethodSpec choice(TypeUse use, Declaration.ChoiceType choice) {
        var code = method(names.of(use), use).addStatement("out.beginObject()");
        var tagged = choice.variants().stream().filter(each -> needsTag(choice, each)).toList();
        boolean isEachTagged = choice.unknown().isEmpty() && tagged.equals(choice.variants());
        if (isEachTagged) {
            code.addStatement("out.name($S)", choice.discriminator());
        }
        code.beginControlFlow("switch (value)");
        for (var variant : choice.variants()) {
            var record = service.record(variant.type());
            var checks =
                    new ForeignCode(record, fieldNames(record), service)
                            .discriminatorChecks("shape");
            var tag = checks.toBuilder();
            if (needsTag(choice, variant)) {
                if (!isEachTagged) {
                    tag.addStatement("out.name($S)", choice.discriminator());
                }
                tag.addStatement("out.value($S)", variant.tag());
            }
            code.addCode(branch(variant.type(), tag.build()));
        }
        choice.unknown().forEach(each -> code.addCode(branch(each, CodeBlock.of(""))));
        return code.endControlFlow().addStatement("out.endObject()").build();
    }

    /** A record with a {@code @Discriminator} writes the member itself. */
    private boolean needsTag(Declaration.ChoiceType choice, Declaration.Variant variant) {
        var own = service.record(variant.type()).foreign().discriminator(choice.discriminator());
        return !choice.discriminator().isEmpty() && own.isEmpty();
    }

    private CodeBlock branch(Type.RecordRef record, CodeBlock tag) {
        return CodeBlock.builder()
                .add("case $T shape -> {\n$>", types.of(record))
                .add(tag)
                .addStatement("$L(out, shape)", fieldsMethod(service.record(record)))
                .add("$<}\n")
                .build();
    }
}
