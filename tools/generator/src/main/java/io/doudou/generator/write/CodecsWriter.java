package io.doudou.generator.write;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeSpec;

import io.doudou.codec.NonFinite;
import io.doudou.generator.model.Component;
import io.doudou.generator.model.Declaration;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

import javax.lang.model.element.Modifier;

/** Writes {@code UserServiceJson}: the JSON codecs for all types that the service uses. */
final class CodecsWriter {

    private final Service service;
    private final JavaTypes types;
    private final CodecNames names;
    private final Constants constants;
    private final ReadCode readCode;
    private final WriteCode writeCode;
    private final Set<String> partialUpdates;

    CodecsWriter(Service service, CodecNames names) {
        this.service = service;
        this.types = new JavaTypes(service);
        this.names = names;
        this.partialUpdates = PartialUpdates.of(service);
        this.constants = new Constants(names.constants());
        this.writeCode = new WriteCode(service, names);
        this.readCode = new ReadCode(service, names, new LimitCode(constants), writeCode);
    }

    TypeSpec write() {
        var codecs = new LinkedHashMap<String, FieldSpec>();
        roots().forEach(use -> codecs.put(names.of(use), codec(use)));
        var methods = methods();
        var fields = List.of(codecs, scalars(), fieldNames(methods.keySet()));
        var pieces = names.pieces();
        var all =
                TypeSpec.classBuilder(types.generated("Json"))
                        .addModifiers(Modifier.FINAL)
                        .addJavadoc(
                                "How the types of {@link $T} are read and written as JSON.\n",
                                JavaTypes.className(service.javaName()));
        if (pieces.isSingleClass()) {
            fields.forEach(each -> all.addFields(each.values()));
        }
        all.addFields(constants.fields())
                .addMethod(MethodSpec.constructorBuilder().addModifiers(Modifier.PRIVATE).build());
        if (pieces.isSingleClass()) {
            methods.values().forEach(all::addMethods);
        } else {
            for (int i = 0; i < pieces.count(); i++) {
                all.addType(piece(i, fields, methods));
            }
        }
        return all.build();
    }

    private TypeSpec piece(
            int index,
            List<? extends Map<String, FieldSpec>> fields,
            Map<String, List<MethodSpec>> methods) {
        var piece =
                TypeSpec.classBuilder(names.pieces().piece(index))
                        .addAnnotation(ModuleClasses.GENERATED)
                        .addModifiers(Modifier.STATIC, Modifier.FINAL);
        for (var some : fields) {
            piece.addFields(membersOfPiece(index, some));
        }
        piece.addMethod(MethodSpec.constructorBuilder().addModifiers(Modifier.PRIVATE).build());
        membersOfPiece(index, methods).forEach(piece::addMethods);
        return piece.build();
    }

    private <T> List<T> membersOfPiece(int index, Map<String, T> members) {
        return members.entrySet().stream()
                .filter(member -> names.pieces().indexOf(member.getKey()) == index)
                .map(Map.Entry::getValue)
                .toList();
    }

    /** The types that are entire bodies, each once, sorted by name. */
    private List<TypeUse> roots() {
        var roots = new TreeMap<String, TypeUse>();
        var bodies =
                service.methods().stream()
                        .flatMap(method -> method.parameters().stream())
                        .filter(CodecNames::isJson)
                        .map(parameter -> CodecNames.body(parameter.use()));
        var results =
                service.methods().stream()
                        .filter(method -> !method.returnsRaw())
                        .map(method -> CodecNames.result(method.result()))
                        .filter(CodecsWriter::isJson);
        var errors = service.settings().errors().map(each -> TypeUse.of(each.type()));
        errors.ifPresent(use -> roots.put(names.of(use), use));
        Stream.concat(bodies, results).forEach(use -> roots.put(names.of(use), use));
        service.methods().stream()
                .flatMap(method -> UnknownFieldsInQuery.request(service, method).stream())
                .map(UnknownFieldsInQuery::use)
                .forEach(use -> roots.put(names.of(use), use));
        return List.copyOf(roots.values());
    }

    static boolean isJson(TypeUse use) {
        return !(use.type() instanceof Type.Nothing) && !(use.type() instanceof Type.Download);
    }

    /** Third-party responses may have a number where their OpenAPI document declares a string. */
    private FieldSpec codec(TypeUse use) {
        var type = ParameterizedTypeName.get(ModuleClasses.JSON_CODEC, types.boxed(use));
        var codec =
                CodeBlock.of(
                        service.options().tolerant() || service.settings().remote()
                                ? "$1T.tolerant($1T.$4Lof($2L, $3L))"
                                : "$1T.$4Lof($2L, $3L)",
                        ModuleClasses.JSON_CODEC,
                        readCode.function(use),
                        writeCode.function(use),
                        names.witness(types.boxed(use)));
        if (hasNonFinite(use)) {
            codec = CodeBlock.of("$T.allowedIn($L)", NonFinite.class, codec);
        }
        return FieldSpec.builder(type, names.constant(use), Modifier.STATIC, Modifier.FINAL)
                .initializer(
                        service.settings().exactNumbers()
                                ? CodeBlock.of(
                                        "$T.exactNumbers($L)", ModuleClasses.JSON_CODEC, codec)
                                : codec)
                .build();
    }

    /** A message of a {@code .proto} file may have NaN or infinity, in JSON too. */
    private boolean hasNonFinite(TypeUse use) {
        return use.value().type() instanceof Type.Reference message
                && service.declaration(message) instanceof Declaration.RecordType record
                && record.components().stream().anyMatch(field -> field.wire().isFromProto());
    }

    /** The {@code Scalar} constants of the enums, by enum name. */
    private Map<String, FieldSpec> scalars() {
        var fields = new LinkedHashMap<String, FieldSpec>();
        for (var enumType : service.declarations(Declaration.EnumType.class)) {
            var name = JavaTypes.className(enumType.javaName());
            var type = ParameterizedTypeName.get(ModuleClasses.SCALAR, name);
            var reference = new Type.EnumRef(enumType.name());
            var constant = names.scalar(reference);
            fields.put(
                    names.of(reference),
                    FieldSpec.builder(type, constant, Modifier.STATIC, Modifier.FINAL)
                            .initializer(enumScalar(enumType, name))
                            .build());
        }
        return fields;
    }

    private CodeBlock enumScalar(Declaration.EnumType type, ClassName name) {
        if (type.isNumbered()) {
            return CodeBlock.of(
                    "$T.ofNumberedEnum($T::of, $L)",
                    ModuleClasses.SCALAR,
                    name,
                    ShapesWriter.numbered(type));
        }
        int hash = type.constants().stream().map(Declaration.Constant::name).toList().hashCode();
        if (type.isOpen()) {
            return CodeBlock.of(
                    "$1T.ofOpenEnum($2T.class, $7L, $3T.of($4L), $2T.$5L, $6L)",
                    ModuleClasses.SCALAR,
                    name,
                    List.class,
                    JavaTypes.literals(type.constants().stream().map(each -> each.wireName())),
                    type.unknown(),
                    !service.settings().remote(),
                    hash);
        }
        if (type.constants().stream().anyMatch(each -> !each.name().equals(each.wireName()))) {
            return CodeBlock.of(
                    "$T.ofEnum($T.class, $L, $T.of($L), $L)",
                    ModuleClasses.SCALAR,
                    name,
                    hash,
                    List.class,
                    JavaTypes.literals(type.constants().stream().map(each -> each.wireName())),
                    type.unknown().isEmpty()
                            ? CodeBlock.of("null")
                            : CodeBlock.of("$T.$L", name, type.unknown()));
        }
        return type.unknown().isEmpty()
                ? CodeBlock.of("$T.ofEnum($T.class)", ModuleClasses.SCALAR, name)
                : CodeBlock.of(
                        "$1T.ofEnum($2T.class, $2T.$3L)",
                        ModuleClasses.SCALAR,
                        name,
                        type.unknown());
    }

    /** The field tables of the serialized records, by record name. */
    private Map<String, FieldSpec> fieldNames(Set<String> methods) {
        var fields = new LinkedHashMap<String, FieldSpec>();
        for (var record : service.declarations(Declaration.RecordType.class)) {
            var name = names.of(new Type.RecordRef(record.name()));
            if (methods.contains(name)) {
                fields.put(name, fieldTable(record));
            }
        }
        return fields;
    }

    private FieldSpec fieldTable(Declaration.RecordType record) {
        var value = CodeBlock.builder().add("$T.none()", ModuleClasses.JSON_FIELDS);
        var cases = new OneofCases(service, record);
        for (var each : record.components()) {
            value.add(each.hints().isFlattened() ? rest(record, each) : fieldName(each))
                    .add(cases.of(each));
        }
        record.foreign().fixed().forEach(each -> value.add(".optional($S)", each.member()));
        if (service.options().strict() || record.closed()) {
            value.add(".closed($L)", discriminators(record));
        }
        if (!record.memberCount().equals(Declaration.RecordType.ANY_COUNT)) {
            value.add(".counted($L, $L)", record.memberCount().min(), record.memberCount().max());
        }
        if (service.options().readsNamesInAnyCase()) {
            value.add(".inAnyCase()");
        }
        if (partialUpdates.contains(record.name())) {
            value.add(".ofPartialUpdate($S)", record.javaName().simpleName());
        }
        return Constants.field(
                ModuleClasses.JSON_FIELDS, names.fields(record.name()), value.build());
    }

    private CodeBlock rest(Declaration.RecordType record, Component component) {
        var skipped = discriminators(record);
        return skipped.isEmpty()
                ? CodeBlock.of(".rest($S)", component.wireName())
                : CodeBlock.of(".rest($S, $L)", component.wireName(), skipped);
    }

    /** The discriminator members that a record has as part of sealed interfaces. */
    private CodeBlock discriminators(Declaration.RecordType record) {
        return JavaTypes.literals(
                service.declarations(Declaration.ChoiceType.class).stream()
                        .filter(choice -> choice.permits(record))
                        .map(Declaration.ChoiceType::discriminator)
                        .filter(name -> !name.isEmpty())
                        .distinct());
    }

    private static CodeBlock fieldName(Component component) {
        var all =
                Stream.concat(Stream.of(component.wireName()), component.otherWireNames().stream());
        var required = component.isRequiredOnlyInRequests() ? "requiredInRequests" : "required";
        var field =
                CodeBlock.builder()
                        .add(
                                ".$L($L)",
                                component.required() ? required : "optional",
                                JavaTypes.literals(all));
        if (component.hints().xml().isPresent()) {
            var xml = component.hints().xml().get();
            field.add(".inXml($S, $S, $L)", xml.name(), xml.elements(), xml.isAttribute());
        }
        return field.build();
    }

    /** The read and write methods, grouped by type. */
    private SortedMap<String, List<MethodSpec>> methods() {
        var all = new TreeMap<String, List<MethodSpec>>();
        for (var half : List.of(readCode.methods(), writeCode.methods())) {
            half.forEach((name, method) ->
                    all.computeIfAbsent(name, _ -> new ArrayList<>()).add(method));
        }
        return all;
    }
}
