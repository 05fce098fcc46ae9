package io.doudou.generator.write;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.NameAllocator;

import io.doudou.codec.UnknownFields;
import io.doudou.generator.model.BodyKind;
import io.doudou.generator.model.Component;
import io.doudou.generator.model.Constraint;
import io.doudou.generator.model.Declaration;
import io.doudou.generator.model.ExampleText;
import io.doudou.generator.model.Limit;
import io.doudou.generator.model.Method;
import io.doudou.generator.model.Parameter;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;
import io.doudou.generator.shape.Procedures;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Writes the handler code that extracts a method's arguments from the request. All values are read
 * and validated first, so that all problems are reported together; then the arguments are built.
 */
final class InputCode {

    private final Service service;
    private final JavaTypes types;
    private final CodecNames names;
    private final FlatValues flat;
    private final LimitCode limits;
    private final NameAllocator allocator = new NameAllocator();
    private final IdentityHashMap<Parameter, String> locals = new IdentityHashMap<>();

    /** The query parameters that are fields of a protobuf message. */
    private final IdentityHashMap<Parameter, Component> fields = new IdentityHashMap<>();

    InputCode(Service service, CodecNames names, LimitCode limits) {
        this.service = service;
        this.types = new JavaTypes(service);
        this.names = names;
        this.flat = new FlatValues(types, names);
        this.limits = limits;
        List.of("request", "input", "service", "rejected", "each").forEach(allocator::newName);
    }

    /** The statements that read, validate and build the {@link #arguments}. */
    CodeBlock statements(Method method, boolean isFromProto) {
        if (method.parameters().isEmpty() && !service.options().strict()) {
            return CodeBlock.of("");
        }
        var code =
                CodeBlock.builder()
                        .addStatement(
                                "var input = $T.of(request)$L$L",
                                ModuleClasses.INPUT,
                                taking(method.otherMediaTypes()),
                                isFromProto ? takingEitherJson(method) : "")
                        .add(queryInAnyCase(method));
        method.parameters()
                .forEach(parameter -> code.add(read(parameter, parameter.name(), false)));
        code.add(unknownParameterChecks(method)).addStatement("input.throwIfInvalid()");
        code.add(MergePatchCode.of(service, method));
        if (!isFromProto) {
            code.add(new PathIdCode(service, flat, this::local).of(method));
        }
        method.parameters().forEach(parameter -> code.add(construct(parameter)));
        var invariants = CodeBlock.builder();
        method.parameters().forEach(parameter -> invariants.add(invariantChecks(parameter)));
        if (!invariants.isEmpty()) {
            code.add(invariants.build()).addStatement("input.throwIfInvalid()");
        }
        return code.build();
    }

    private static CodeBlock taking(List<String> types) {
        return types.isEmpty()
                ? CodeBlock.of("")
                : CodeBlock.of(".taking($L)", JavaTypes.literals(types.stream()));
    }

    private CodeBlock takingEitherJson(Method method) {
        return ProcedureCode.name(service, method)
                .map(name ->
                        CodeBlock.of(
                                ".takingEitherJson($T.shapes(), $L)",
                                types.generated("Shapes"),
                                name))
                .orElse(CodeBlock.of(""));
    }

    /** Rejects unknown parameters if the service is strict. */
    private CodeBlock unknownParameterChecks(Method method) {
        var code = CodeBlock.builder();
        if (service.options().strict()) {
            var leaves = method.leaves().filter(InputCode::isInQueryOrForm);
            var keys =
                    leaves.flatMap(leaf ->
                            leaf.hints().isFlattened()
                                    ? Stream.of(leaf.wireName() + "[")
                                    : wireNames(leaf));
            var unknown =
                    UnknownFieldsInQuery.request(service, method).map(_ -> UnknownFields.MEMBER);
            var names = JavaTypes.literals(Stream.concat(keys, unknown.stream()));
            code.addStatement("input.checkQuery($L)", names);
            if (method.consumes() == BodyKind.FORM || method.consumes() == BodyKind.MULTIPART) {
                code.addStatement("input.checkForm($L)", names);
            }
        }
        return code.build();
    }

    private CodeBlock queryInAnyCase(Method method) {
        var code = CodeBlock.builder();
        if (service.options().readsNamesInAnyCase()) {
            var keys =
                    method.leaves()
                            .filter(InputCode::isInQueryOrForm)
                            .flatMap(this::wireNames)
                            .toList();
            if (!keys.isEmpty()) {
                code.addStatement("input.queryInAnyCase($L)", JavaTypes.literals(keys.stream()));
            }
        }
        return code.build();
    }

    /** A field of a message has the same names in a query as in JSON. */
    private Stream<String> wireNames(Parameter leaf) {
        var field = fields.get(leaf);
        return field == null || !field.wireName().equals(leaf.wireName())
                ? Stream.of(leaf.wireName())
                : Stream.concat(Stream.of(leaf.wireName()), field.otherWireNames().stream());
    }

    private static boolean isInQueryOrForm(Parameter leaf) {
        return switch (leaf.place()) {
            case QUERY, FORM, FILE -> true;
            case PATH, HEADER, COOKIE, BODY, CONTENT -> false;
        };
    }

    /** The arguments in order. */
    CodeBlock arguments(Method method) {
        var message = UnknownFieldsInQuery.request(service, method);
        if (message.isPresent()) {
            var known =
                    method.parameters().getFirst().components().stream()
                            .map(this::value)
                            .collect(CodeBlock.joining(", "));
            return UnknownFieldsInQuery.received(
                    message.get(), names, known, allocator.newName("unknown"));
        }
        return method.parameters().stream()
                .map(each -> isChecked(each) ? CodeBlock.of("$L", locals.get(each)) : value(each))
                .collect(CodeBlock.joining(", "));
    }

    /** The variable that holds a parameter as it was read: null if absent, or a list. */
    String local(Parameter leaf) {
        return Objects.requireNonNull(locals.get(leaf));
    }

    /** The name for another variable. */
    String newLocal(String name) {
        return allocator.newName(name);
    }

    /**
     * Reads a parameter into a local variable.
     *
     * @param name the Java name, prefixed with the names of the enclosing records
     * @param inOptional whether it may be absent because an enclosing record is optional
     */
    private CodeBlock read(Parameter parameter, String name, boolean inOptional) {
        if (!parameter.components().isEmpty()) {
            return readRecord(parameter, name, inOptional);
        }
        var local = allocator.newName(CodecNames.local(name));
        locals.put(parameter, local);
        return CodeBlock.builder()
                .add("$[var $L = ", local)
                .add(readExpression(parameter, parameter.required() && !inOptional))
                .add(";\n$]")
                .add(checks(parameter, local, inOptional))
                .build();
    }

    private CodeBlock readRecord(Parameter parameter, String name, boolean inOptional) {
        var record = record(parameter);
        if (record.foreign().unknownFields().isPresent()) {
            for (int i = 0; i < parameter.components().size(); i++) {
                fields.put(parameter.components().get(i), record.components().get(i));
            }
        }
        boolean isOptional = parameter.use().nullable();
        var code = CodeBlock.builder();
        for (var component : parameter.components()) {
            // The outermost record's name is omitted: pageNo, not queryPageNo.
            boolean isTop = component.wireName().indexOf('.') < 0;
            var inner = isTop ? component.name() : name + Procedures.capitalised(component.name());
            code.add(read(component, inner, inOptional || isOptional));
        }
        if (isOptional) {
            var local = allocator.newName(name + "Given");
            locals.put(parameter, local);
            var required =
                    parameter.components().stream()
                            .map(each -> requiredChecks(each, local))
                            .collect(CodeBlock.joining(""));
            var given =
                    parameter
                            .leaves()
                            .map(leaf -> required.isEmpty() ? isGiven(leaf) : isChosen(leaf))
                            .collect(CodeBlock.joining(" || "));
            boolean hasOnlyDefaults =
                    parameter.leaves().allMatch(leaf -> leaf.hints().defaultValue().isPresent());
            code.addStatement("boolean $L = $L", local, hasOnlyDefaults ? "true" : given);
            code.add(required);
        }
        return code.build();
    }

    /**
     * Forms and generated clients send defaults unasked, which must not make other values required.
     */
    private CodeBlock isChosen(Parameter leaf) {
        return leaf.hints()
                .defaultValue()
                .map(text -> ExampleText.canonical(text, leaf.use()))
                .map(text ->
                        CodeBlock.of(
                                "!$T.deepEquals($L.parse($S), $L)",
                                Objects.class,
                                flat.scalar(leaf.use()),
                                text,
                                locals.get(leaf)))
                .orElseGet(() -> isGiven(leaf));
    }

    private CodeBlock isGiven(Parameter leaf) {
        if (leaf.hints().defaultValue().isPresent()) {
            return CodeBlock.of(
                    "input.$L($S).isGiven($L)",
                    leaf.place().label(),
                    leaf.wireName(),
                    flat.scalar(leaf.use()));
        }
        return CodeBlock.of(
                FlatValues.isMany(leaf.use()) ? "!$L.isEmpty()" : "$L != null", locals.get(leaf));
    }

    /** Checks the required components of a record as soon as any component is present. */
    private CodeBlock requiredChecks(Parameter parameter, String given) {
        var code = CodeBlock.builder();
        if (!parameter.components().isEmpty() && !parameter.use().nullable()) {
            parameter.components().forEach(each -> code.add(requiredChecks(each, given)));
        } else if (parameter.required()) {
            var condition = CodeBlock.of("!$L || $L", given, isGiven(parameter));
            code.add(check(parameter, condition, "is required"));
        }
        return code.build();
    }

    private CodeBlock readExpression(Parameter parameter, boolean required) {
        var use = parameter.use();
        var defaultValue =
                parameter
                        .hints()
                        .defaultValue()
                        .map(text -> ExampleText.canonical(text, parameter.use()));
        if (defaultValue.isPresent() && parameter.hints().omitsNull()) {
            return CodeBlock.of(
                    "$1T.requireNonNullElse(input.$2L($3S).ifGiven($4L), $4L.parse($5S))",
                    Objects.class,
                    parameter.place().label(),
                    parameter.wireName(),
                    flat.scalar(use),
                    defaultValue.get());
        }
        if (defaultValue.isPresent()) {
            return CodeBlock.of(
                    "input.$L($S).orElse($L, $S)",
                    parameter.place().label(),
                    parameter.wireName(),
                    flat.scalar(use),
                    defaultValue.get());
        }
        return switch (parameter.place()) {
            case BODY ->
                    CodeBlock.of(
                            "input.$L($S, $L)",
                            use.type() instanceof Type.StreamOf
                                    ? "items"
                                    : required ? "body" : "optionalBody",
                            parameter.wireName(),
                            bodyCodec(parameter));
            case CONTENT ->
                    CodeBlock.of(
                            use.nullable()
                                    ? "input.hasBody() ? input.$L($L) : null"
                                    : "input.$L($L)",
                            RawBody.method(use),
                            JavaTypes.literals(parameter.hints().mediaTypes().stream()));
            case FILE ->
                    CodeBlock.of(
                            "input.$L($S)",
                            FlatValues.isMany(use) ? "files" : required ? "file" : "optionalFile",
                            parameter.wireName());
            case PATH, QUERY, FORM, HEADER, COOKIE -> text(parameter, required);
        };
    }

    /** A JSON null is read as an empty list or map, unless the service has {@code @OmitNull}. */
    private CodeBlock bodyCodec(Parameter parameter) {
        var use = parameter.use();
        var codec = names.requestCodec(use);
        boolean isCollection = use.element().isPresent() || use.type() instanceof Type.MapOf;
        return isCollection && parameter.hints().omitsNull() && !use.refusesNull()
                ? CodeBlock.of("$T.notNull($L)", ModuleClasses.JSON_CODEC, codec)
                : codec;
    }

    private CodeBlock text(Parameter parameter, boolean required) {
        var use = parameter.use();
        var place = parameter.place().label();
        if (parameter.hints().isFlattened()) {
            return CodeBlock.of(
                    "input.$LObject($S, $L, $L)",
                    place,
                    parameter.wireName(),
                    names.requestCodec(use),
                    required);
        }
        var separator = parameter.hints().separator();
        return CodeBlock.of(
                "input.$L($L)$L.$L($L)",
                place,
                JavaTypes.literals(wireNames(parameter)),
                separator.isEmpty()
                        ? CodeBlock.of("")
                        : CodeBlock.of(".separatedBy($S)", separator),
                FlatValues.isMany(use)
                        ? parameter.hints().omitsNull() ? "listAsGiven" : "list"
                        : required
                                ? "required"
                                : parameter.hints().omitsNull() ? "ifGiven" : "optional",
                flat.scalar(use));
    }

    /** Rejects a plain value where bracket notation is expected, unless the type is any JSON. */
    private CodeBlock textCheck(Parameter parameter) {
        if (parameter.use().value().type() instanceof Type.Anything) {
            return CodeBlock.of("");
        }
        return CodeBlock.builder()
                .addStatement(
                        "input.check$LObject($S)",
                        Procedures.capitalised(parameter.place().label()),
                        parameter.wireName())
                .build();
    }

    /** Constraints of a body are checked while it is read. */
    private CodeBlock checks(Parameter parameter, String local, boolean inOptional) {
        var code = CodeBlock.builder();
        if (parameter.hints().isFlattened() && parameter.hints().omitsNull()) {
            return textCheck(parameter);
        }
        if (CodecNames.isJson(parameter)) {
            return code.build();
        }
        var use = parameter.use();
        var value = CodeBlock.of("$L", local);
        if (use.type() instanceof Type.SetOf) {
            var condition =
                    CodeBlock.of("$T.copyOf($L).size() == $L.size()", Set.class, value, value);
            code.add(check(parameter, condition, "must not contain duplicates"));
        }
        boolean mayBeAbsent = use.nullable() || (inOptional && parameter.required());
        for (var constraint : use.value().constraints()) {
            code.addStatement(
                    constraintCheck(constraint, use, value, mayBeAbsent)
                            .ofParameter(parameter.wireName()));
        }
        use.element().ifPresent(element -> code.add(elementChecks(parameter, element, value)));
        return code.build();
    }

    /** A multi-valued parameter is a list here, empty if absent; a single one is null if absent. */
    private CheckCode constraintCheck(
            Constraint constraint, TypeUse use, CodeBlock value, boolean mayBeAbsent) {
        var element = use.element();
        if (element.isEmpty()) {
            return limits.check(constraint, use.value().type(), value).unlessNull(value);
        }
        // A validator expects the declared set or array.
        var check =
                constraint.limit() instanceof Limit.CustomLimit
                                || constraint.limit() instanceof Limit.Composed
                        ? limits.check(constraint, use.type(), flat.toJava(use.present(), value))
                        : limits.check(constraint, new Type.ListOf(element.get()), value);
        return mayBeAbsent ? check.unless(CodeBlock.of("$L.isEmpty()", value)) : check;
    }

    private CodeBlock elementChecks(Parameter parameter, TypeUse element, CodeBlock list) {
        var code = CodeBlock.builder();
        for (var constraint : element.constraints()) {
            var check = limits.check(constraint, element.type(), CodeBlock.of("each"));
            code.addStatement(check.ofEach(parameter.wireName(), list));
        }
        return code.build();
    }

    private static CodeBlock check(Parameter parameter, CodeBlock condition, String message) {
        return CodeBlock.builder()
                .addStatement("input.check($S, $L, $S)", parameter.wireName(), condition, message)
                .build();
    }

    /** Validates the record-level constraints of a query record after it has been constructed. */
    private CodeBlock invariantChecks(Parameter parameter) {
        return isChecked(parameter)
                ? invariantChecks(
                        parameter, CodeBlock.of("$L", locals.get(parameter)), CodeBlock.of(""))
                : CodeBlock.of("");
    }

    /**
     * Validates a record and its nested records.
     *
     * @param absent the condition under which an enclosing record is absent; empty if none can be
     */
    private CodeBlock invariantChecks(Parameter parameter, CodeBlock value, CodeBlock absent) {
        if (parameter.components().isEmpty()) {
            return CodeBlock.of("");
        }
        var use = parameter.use();
        var instance = value;
        var exempt = absent;
        var or = absent.isEmpty() ? absent : CodeBlock.of("$L || ", absent);
        if (use.type() instanceof Type.OptionalOf optional) {
            instance = Optionals.get(optional, value);
            exempt = CodeBlock.of("$L$L.isEmpty()", or, value);
        } else if (use.nullable()) {
            exempt = CodeBlock.of("$L$L == null", or, value);
        }
        var code = CodeBlock.builder();
        var checks = new ArrayList<>(new InvariantCode(limits).of(record(parameter), instance));
        for (var constraint : use.value().constraints()) {
            checks.add(limits.check(constraint, use.value().type(), instance));
        }
        for (var check : checks) {
            code.addStatement(check.unless(exempt).ofParameter(parameter.wireName()));
        }
        for (var component : parameter.components()) {
            var part = CodeBlock.of("$L.$L()", instance, component.name());
            code.add(invariantChecks(component, part, exempt));
        }
        return code.build();
    }

    /** Constructs a record whose constructor may reject its values, where that can be reported. */
    private CodeBlock construct(Parameter parameter) {
        if (!isChecked(parameter)) {
            return CodeBlock.of("");
        }
        var value = value(parameter);
        var local = allocator.newName(CodecNames.local(parameter.name()));
        locals.put(parameter, local);
        return CodeBlock.builder()
                .addStatement("$T $L", types.of(parameter.use()), local)
                .beginControlFlow("try")
                .addStatement("$L = $L", local, value)
                .nextControlFlow("catch ($T rejected)", IllegalArgumentException.class)
                .addStatement("throw input.rejected($S, rejected)", parameter.name())
                .endControlFlow()
                .build();
    }

    private boolean isChecked(Parameter parameter) {
        return !parameter.components().isEmpty()
                && (record(parameter).hasConstructor()
                        || !record(parameter).invariants().isEmpty()
                        || !parameter.use().value().constraints().isEmpty()
                        || parameter.components().stream().anyMatch(this::isChecked));
    }

    private CodeBlock value(Parameter parameter) {
        var use = parameter.use();
        var local = CodeBlock.of("$L", locals.getOrDefault(parameter, ""));
        var field = fields.get(parameter);
        if (field != null && !parameter.required() && !use.nullable() && use.type().isScalar()) {
            return CodeBlock.of(
                    "$1L == null ? $2L : $1L", local, EmptyValues.initial(field, service, names));
        }
        if (parameter.components().isEmpty()) {
            return isBody(parameter) || parameter.hints().isFlattened()
                    ? wrapIfOptional(use, local)
                    : flat.toJava(use, local);
        }
        var parts =
                parameter.components().stream().map(this::value).collect(CodeBlock.joining(", "));
        var record = record(parameter);
        if (record.foreign().remainder().isPresent()) {
            parts = CodeBlock.of("$L, $T.NONE", parts, ModuleClasses.REMAINDER);
        }
        if (record.foreign().unknownFields().isPresent() && names.links().isLinked(record)) {
            parts = CodeBlock.of("$L, $T.NONE", parts, UnknownFields.class);
        }
        var instance = names.links().instance(record, parts);
        if (use.type() instanceof Type.OptionalOf optional) {
            return CodeBlock.of(
                    "$1L ? $2T.of($3L) : $2T.empty()",
                    local,
                    Optionals.className(optional),
                    instance);
        }
        return use.nullable() ? CodeBlock.of("$L ? $L : null", local, instance) : instance;
    }

    private static CodeBlock wrapIfOptional(TypeUse use, CodeBlock local) {
        return use.type() instanceof Type.OptionalOf optional
                ? Optionals.ofNullable(optional, local)
                : local;
    }

    private static boolean isBody(Parameter parameter) {
        return switch (parameter.place()) {
            case BODY, CONTENT, FILE -> true;
            case PATH, QUERY, FORM, HEADER, COOKIE -> false;
        };
    }

    private Declaration.RecordType record(Parameter parameter) {
        return service.record((Type.RecordRef) parameter.use().value().type());
    }
}
