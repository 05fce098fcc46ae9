package io.doudou.generator.write;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;

import io.doudou.codec.StructCodec;
import io.doudou.generator.model.Limit;
import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

import javax.lang.model.element.Modifier;

/**
 * Generates the decoding methods of the JSON codecs. A method may call others, which {@link
 * #methods} generates, too.
 */
final class ReadCode {

    private final Service service;
    private final JavaTypes types;
    private final CodecNames names;
    private final LimitCode limits;
    private final WriteCode writeCode;
    private final Deque<TypeUse> pending = new ArrayDeque<>();
    private final Set<TypeUse> requested = new HashSet<>();

    ReadCode(Service service, CodecNames names, LimitCode limits, WriteCode writeCode) {
        this.writeCode = writeCode;
        this.service = service;
        this.types = new JavaTypes(service);
        this.names = names;
        this.limits = limits;
    }

    /** A function that reads this use of a type: {@code JsonReader::string}. */
    CodeBlock function(TypeUse use) {
        boolean isPlain = !use.nullable() && use.constraints().isEmpty();
        return isPlain && use.type() instanceof Type.Scalar scalar && isDirect(scalar)
                ? CodeBlock.of(
                        "$T::$L",
                        ModuleClasses.JSON_READER,
                        ModuleClasses.readMethod(scalar.kind()))
                : CodeBlock.of("$T::$L", names.pieces().owner(names.of(use)), method(use));
    }

    /** An expression for the codec of a type. */
    CodeBlock codec(TypeUse use) {
        return CodeBlock.of(
                "$T.<$T>of($L, $L)",
                ModuleClasses.JSON_CODEC,
                types.of(use),
                function(use),
                writeCode.function(use));
    }

    /** Whether a method of {@code JsonReader} alone reads it. */
    private static boolean isDirect(Type.Scalar scalar) {
        return !ModuleClasses.isText(scalar.kind()) && !scalar.quoted() && !scalar.isWrapped();
    }

    /** An expression that reads a value from {@code in}; constraints are checked afterwards. */
    CodeBlock value(TypeUse use) {
        boolean isOptional = use.type() instanceof Type.OptionalOf;
        if (use.nullable() && !isOptional) {
            return CodeBlock.of(
                    "$L ? null : $L", nullTest(use.type()), present(use.type(), reader(use)));
        }
        return service.options().tolerant()
                        && use.type() instanceof Type.Scalar scalar
                        && scalar.primitive()
                        && scalar.kind() != ScalarKind.CHAR
                ? CodeBlock.of(
                        "in.takeNone() ? $L : $L",
                        EmptyValues.zero(scalar.kind()),
                        present(scalar, reader(use)))
                : present(use.type(), reader(use));
    }

    /** The reader for a collection: it is told a maximum size, so that it builds no more. */
    private static CodeBlock reader(TypeUse use) {
        for (var constraint : use.value().constraints()) {
            if (constraint.limit() instanceof Limit.Length length
                    && length.max() < Integer.MAX_VALUE) {
                return CodeBlock.of("in.atMost($L, $S)", length.max(), constraint.message());
            }
        }
        return CodeBlock.of("in");
    }

    /** The test for null. Tolerant mode also accepts "" for scalars other than text and bytes. */
    private CodeBlock nullTest(Type type) {
        boolean isText =
                !type.isScalar()
                        || type.is(ScalarKind.STRING)
                        || type.is(ScalarKind.CHAR)
                        || type.is(ScalarKind.BYTES);
        return CodeBlock.of(
                service.options().tolerant() && !isText ? "in.takeNone()" : "in.takeNull()");
    }

    /** Statements that check a value just read. */
    CodeBlock checks(TypeUse use, String name) {
        var value = CodeBlock.of("$L", name);
        var checks = CodeBlock.builder();
        for (var constraint : use.value().constraints()) {
            var check =
                    switch (use.type()) {
                        case Type.OptionalOf optional ->
                                limits.check(
                                                constraint,
                                                optional.value().type(),
                                                Optionals.get(optional, value))
                                        .unless(CodeBlock.of("$L.isEmpty()", value));
                        case Type type when use.nullable() || mayFail(type) ->
                                limits.check(constraint, type, value).unlessNull(value);
                        case Type type -> limits.check(constraint, type, value);
                    };
            checks.addStatement(check.inJson());
        }
        return checks.build();
    }

    /** All needed methods by name. */
    SortedMap<String, MethodSpec> methods() {
        var methods = new TreeMap<String, MethodSpec>();
        while (!pending.isEmpty()) {
            var use = pending.remove();
            methods.put(names.of(use), write(use));
        }
        return methods;
    }

    /** Whether a wrong value is read as null. */
    private static boolean mayFail(Type type) {
        return type instanceof Type.Scalar scalar
                && (ModuleClasses.isText(scalar.kind()) || scalar.isWrapped());
    }

    private String method(TypeUse use) {
        if (requested.add(use)) {
            pending.add(use);
        }
        return "read" + names.of(use);
    }

    private CodeBlock present(Type type, CodeBlock reader) {
        return switch (type) {
            case Type.Scalar scalar when scalar.isWrapped() ->
                    WrapperCode.read(scalar, present(scalar.upTo(0), reader));
            case Type.Scalar scalar ->
                    ModuleClasses.isText(scalar.kind())
                            ? CodeBlock.of("in.scalar($T.$L)", ModuleClasses.SCALAR, scalar.kind())
                            : CodeBlock.of(
                                    scalar.quoted() ? "in.quoted().$L()" : "in.$L()",
                                    ModuleClasses.readMethod(scalar.kind()));
            case Type.EnumRef ref ->
                    CodeBlock.of("in.scalar($L)", names.member(ref, names.scalar(ref)));
            case Type.RecordRef _, Type.ChoiceRef _ ->
                    CodeBlock.of("$L(in)", names.member(type, method(TypeUse.of(type))));
            case Type.ListOf list when Vectors.isVector(list) ->
                    CodeBlock.of("$L.$L()", reader, Vectors.method(list));
            case Type.ListOf list ->
                    CodeBlock.of(
                            "$L.$Llist($L)",
                            reader,
                            names.witness(types.boxed(list.element())),
                            function(list.element()));
            case Type.SetOf set -> CodeBlock.of("$L.set($L)", reader, function(set.element()));
            case Type.ArrayOf array -> array(array, reader);
            case Type.MapOf map when !map.hasStringKeys() ->
                    withKeyChecks(
                            map.key(),
                            CodeBlock.of(
                                    "$L.map($L, $L)",
                                    reader,
                                    names.keys(map),
                                    function(map.value())));
            case Type.MapOf map -> CodeBlock.of("$L.map($L)", reader, function(map.value()));
            case Type.OptionalOf optional -> optional(optional);
            case Type.ChangeOf change -> change(change.value());
            case Type.Anything any when any.isWellKnown() ->
                    CodeBlock.of("$T.read$L(in)", StructCodec.class, any.wellKnown());
            case Type.Anything _ -> CodeBlock.of("in.any()");
            case Type.StreamOf _, Type.Raw _, Type.Upload _, Type.Download _, Type.Nothing _ ->
                    throw new IllegalArgumentException("not JSON: " + type);
        };
    }

    /** The keys of a map have no constraints but those of their value type. */
    private CodeBlock withKeyChecks(Type key, CodeBlock map) {
        var code = map;
        if (key instanceof Type.Scalar scalar && scalar.isWrapped()) {
            for (var constraint : scalar.wrappers().getLast().constraints()) {
                code =
                        CodeBlock.of(
                                "$T.checkKeys(in, $L, ($T key_) -> $L, $S)",
                                WrapperCode.VALUE_TYPES,
                                code,
                                types.of(key),
                                limits.condition(constraint.limit(), key, CodeBlock.of("key_")),
                                constraint.message());
            }
        }
        return code;
    }

    private CodeBlock array(Type.ArrayOf array, CodeBlock reader) {
        var list = CodeBlock.of("$L.list($L)", reader, function(array.element()));
        return new FlatValues(types, names).array(array, list);
    }

    private CodeBlock change(TypeUse value) {
        var read =
                value.isChecked()
                        ? CodeBlock.of("$L(in)", names.member(names.of(value), method(value)))
                        : value(value);
        return CodeBlock.of("$T.to($L)", ModuleClasses.CHANGE, read);
    }

    private CodeBlock optional(Type.OptionalOf optional) {
        var present = present(optional.value().type(), reader(optional.value()));
        if (optional.value().type().holdsNull()) {
            return Optionals.ofNullable(optional, present);
        }
        return optional.holder() == Type.OptionalOf.Holder.OPTIONAL
                ? Optionals.ofNullable(
                        optional,
                        CodeBlock.of("$L ? null : $L", nullTest(optional.value().type()), present))
                : CodeBlock.of(
                        "in.takeNull() ? $1T.empty() : $1T.of($2L)",
                        Optionals.className(optional),
                        present);
    }

    private MethodSpec write(TypeUse use) {
        var method =
                MethodSpec.methodBuilder("read" + names.of(use))
                        .addModifiers(Modifier.PRIVATE, Modifier.STATIC)
                        .returns(types.of(use))
                        .addParameter(ModuleClasses.JSON_READER, "in");
        if (use.refusesNull()) {
            method.addStatement("in.refuseNull()");
        }
        boolean isDeclared = !use.nullable() && use.constraints().isEmpty();
        if (isDeclared && use.type() instanceof Type.RecordRef ref) {
            var invariants = new InvariantCode(limits);
            method.addCode(
                    new ReadRecord(this, types, names, service.record(ref), invariants).body());
        } else if (isDeclared && use.type() instanceof Type.ChoiceRef ref) {
            method.addCode(new ChoiceCode(this, types, service.choice(ref)).body());
        } else if (use.value().constraints().isEmpty()) {
            method.addStatement("return $L", value(use));
        } else {
            method.addStatement("$T value = $L", types.of(use), value(use))
                    .addCode(checks(use, "value"))
                    .addStatement("return value");
        }
        return method.build();
    }

    /** An expression that adds one member to the {@code @OtherMembers} map. */
    CodeBlock rest(TypeUse use, String local) {
        var values = ((Type.MapOf) use.type()).value();
        return CodeBlock.of("in.rest($L, $L)", local, function(values));
    }
}
