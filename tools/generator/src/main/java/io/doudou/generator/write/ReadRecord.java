package io.doudou.generator.write;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.NameAllocator;

import io.doudou.generator.model.Component;
import io.doudou.generator.model.Declaration;
import io.doudou.generator.model.Hints;
import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The body of the method that reads one record: its fields in any order, then the constructor. */
final class ReadRecord {

    private final ReadCode readCode;
    private final JavaTypes types;
    private final CodecNames names;
    private final Declaration.RecordType record;
    private final List<CheckCode> checks;
    private final List<String> locals = new ArrayList<>();

    ReadRecord(
            ReadCode readCode,
            JavaTypes types,
            CodecNames names,
            Declaration.RecordType record,
            InvariantCode invariants) {
        this.checks = invariants.of(record, CodeBlock.of("made"));
        this.readCode = readCode;
        this.types = types;
        this.names = names;
        this.record = record;
        var allocator = new NameAllocator();
        List.of("in", "object", "field", "rejected", "made").forEach(allocator::newName);
        record.components()
                .forEach(each -> locals.add(allocator.newName(CodecNames.local(each.name()))));
    }

    CodeBlock body() {
        var code = CodeBlock.builder();
        for (int i = 0; i < locals.size(); i++) {
            var component = record.components().get(i);
            var initial = EmptyValues.initial(component, types.service(), names);
            code.addStatement("$T $L = $L", types.of(component.use()), locals.get(i), initial);
        }
        var fields = names.member(new Type.RecordRef(record.name()), names.fields(record.name()));
        code.addStatement("var object = in.object($L)", fields);
        if (record.foreign().remainder().isPresent()) {
            code.addStatement("object.keepRemainder()");
        }
        if (keepsUnknownFields()) {
            code.addStatement("object.keepUnknownFields()");
        }
        code.add(fields()).add(discardReadOnly());
        for (int i = 0; i < locals.size(); i++) {
            code.add(EmptyValues.wrappedZero(record.components().get(i), locals.get(i)));
        }
        return code.add(result()).build();
    }

    private boolean keepsUnknownFields() {
        return record.foreign().unknownFields().isPresent();
    }

    private CodeBlock discardReadOnly() {
        var readOnly = record.foreign().readOnly();
        if (readOnly.isEmpty()) {
            return CodeBlock.of("");
        }
        var code = CodeBlock.builder().beginControlFlow("if (in.discardsReadOnly())");
        for (int i = 0; i < locals.size(); i++) {
            var component = record.components().get(i);
            if (readOnly.contains(component.name())) {
                var initial = EmptyValues.initial(component, types.service(), names);
                code.addStatement("$L = $L", locals.get(i), initial);
            }
        }
        return code.endControlFlow().build();
    }

    private CodeBlock fields() {
        var code = CodeBlock.builder();
        var fixed = record.foreign().fixed();
        if (locals.isEmpty() && fixed.isEmpty()) {
            return code.addStatement("object.next()").build();
        }
        code.beginControlFlow("for (int field = object.next(); field >= 0; field = object.next())");
        code.beginControlFlow("switch (field)");
        for (int i = 0; i < locals.size(); i++) {
            code.add(field(i));
        }
        for (int i = 0; i < fixed.size(); i++) {
            var value = ChoiceCode.constant(fixed.get(i).values().getFirst());
            code.add("case $L -> in.constant($L);\n", locals.size() + i, value);
        }
        // Unreachable; the text is shorter in large services, which repeat it a thousand times.
        code.add(
                names.pieces().isSingleClass()
                        ? "default -> throw new $T($S + field);\n"
                        : "default -> throw new $T($S);\n",
                IllegalStateException.class,
                "no field ");
        return code.endControlFlow().endControlFlow().build();
    }

    private CodeBlock field(int index) {
        var component = record.components().get(index);
        var local = locals.get(index);
        var value =
                component.hints().isFlattened()
                        ? readCode.rest(component.use(), local)
                        : readCode.value(readUse(component));
        var checks = readCode.checks(component.use(), local);
        var nullCheck =
                refusesNull(component) ? CodeBlock.of("in.refuseNull();\n") : CodeBlock.of("");
        if (hasDefaultForEmptyField(component)) {
            return CodeBlock.builder()
                    .add("case $L -> {\n$>", index)
                    .beginControlFlow("if (!in.isAtEmptyField())")
                    .add(nullCheck)
                    .addStatement("$L = $L", local, value)
                    .add(checks)
                    .endControlFlow()
                    .add("$<}\n")
                    .build();
        }
        if (!checks.isEmpty() || !nullCheck.isEmpty()) {
            return CodeBlock.builder()
                    .add("case $L -> {\n$>", index)
                    .add(nullCheck)
                    .addStatement("$L = $L", local, value)
                    .add(checks)
                    .add("$<}\n")
                    .build();
        }
        return CodeBlock.of("case $L -> $L = $L;\n", index, local, value);
    }

    /** Where an empty field is neither null nor a value, as it is of a string or of bytes. */
    private static boolean hasDefaultForEmptyField(Component component) {
        var type = component.use().type();
        return component.hints().defaultValue().isPresent()
                && !component.use().nullable()
                && type.isScalar()
                && Stream.of(ScalarKind.STRING, ScalarKind.CHAR, ScalarKind.BYTES)
                        .noneMatch(type::isPlain);
    }

    private static TypeUse readUse(Component component) {
        return component.isRequiredOnlyInRequests() ? component.use().present() : component.use();
    }

    private static boolean refusesNull(Component component) {
        var hints = component.hints();
        return (component.use().refusesNull() && !hints.isFlattened())
                || (hints.nulls() == Hints.Nulls.REFUSED && acceptsNull(component));
    }

    /** Whether JSON null is accepted: as null, or as an empty list, map or byte array. */
    private static boolean acceptsNull(Component component) {
        var use = readUse(component);
        return use.nullable()
                || switch (use.type()) {
                    case Type.Scalar scalar -> scalar.kind() == ScalarKind.BYTES;
                    case Type.Reference _ -> false;
                    default -> !component.hints().isFlattened();
                };
    }

    private CodeBlock result() {
        var code = CodeBlock.builder();
        code.beginControlFlow("if (!object.complete())")
                .addStatement("return null")
                .endControlFlow();
        var constructor = names.links().instance(record, arguments());
        if (!checks.isEmpty() || keepsUnknownFields()) {
            return code.add(checked(constructor)).build();
        }
        var statement = CodeBlock.of("return $L", constructor);
        return (record.hasConstructor()
                        ? code.add(guarded(statement))
                        : code.addStatement(statement))
                .build();
    }

    private CodeBlock arguments() {
        var values = new ArrayList<CodeBlock>();
        locals.forEach(each -> values.add(CodeBlock.of("$L", each)));
        if (keepsUnknownFields()) {
            values.add(CodeBlock.of("object.unknownFields()"));
            return CodeBlock.join(values, ", ");
        }
        if (record.foreign().remainder().isEmpty()) {
            return CodeBlock.of("$L", String.join(", ", locals));
        }
        var fields = new ArrayList<>(values);
        record.foreign().fixed().forEach(_ -> fields.add(CodeBlock.of("null")));
        values.add(
                CodeBlock.of(
                        "object.remainder(new $T[] {$L})",
                        Object.class,
                        CodeBlock.join(fields, ", ")));
        return CodeBlock.join(values, ", ");
    }

    /** A statement that calls the constructor, and reports the values that it rejects. */
    private static CodeBlock guarded(CodeBlock statement) {
        return CodeBlock.builder()
                .beginControlFlow("try")
                .addStatement(statement)
                .nextControlFlow("catch ($T rejected)", IllegalArgumentException.class)
                .addStatement("object.rejected(rejected)")
                .addStatement("return null")
                .endControlFlow()
                .build();
    }

    /** Merges unknown fields and validates record-level constraints after construction. */
    private CodeBlock checked(CodeBlock constructor) {
        var code = CodeBlock.builder();
        var type = types.of(new Type.RecordRef(record.name()));
        if (record.hasConstructor()) {
            code.addStatement("$T made", type).add(guarded(CodeBlock.of("made = $L", constructor)));
        } else {
            code.addStatement("var made = $L", constructor);
        }
        if (keepsUnknownFields()) {
            names.descriptor(record).ifPresent(each -> code.add(merge(each)));
        }
        for (var check : checks) {
            code.addStatement(check.inJson());
        }
        return code.addStatement("return made").build();
    }

    private CodeBlock merge(CodeBlock descriptor) {
        var codec = readCode.codec(TypeUse.of(new Type.RecordRef(record.name())));
        return CodeBlock.builder()
                .beginControlFlow("if (object.needsMerge())")
                .addStatement(
                        "made = object.merge(new $T<>($L, $L), made)",
                        ModuleClasses.PROTOBUF_MERGE,
                        descriptor,
                        codec)
                .endControlFlow()
                .build();
    }
}
