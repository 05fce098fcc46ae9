package io.doudou.generator.write;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.TypeSpec;

import io.doudou.codec.MessageShape.Form;
import io.doudou.generator.model.Component;
import io.doudou.generator.model.Declaration;
import io.doudou.generator.model.Service;
import io.doudou.generator.shape.Field;
import io.doudou.generator.shape.Shapes;
import io.doudou.generator.shape.Shapes.EnumDescriptor;
import io.doudou.generator.shape.Shapes.Message;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import javax.lang.model.element.Modifier;

/** Writes {@code GreeterShapes}: the message descriptors that codecs other than JSON use. */
final class ShapesWriter {

    private static final String SHAPES = "SHAPES";

    /** The maximum number of descriptors in one generated method. */
    private static final int STATEMENTS_MAX = 300;

    private final Service service;
    private final Shapes shapes;
    private final JavaTypes types;

    /** By their qualified names. */
    private final Map<String, Declaration> declarations = new HashMap<>();

    ShapesWriter(Service service, Shapes shapes) {
        this.service = service;
        this.shapes = shapes;
        this.types = new JavaTypes(service);
        service.declarations()
                .forEach(each -> declarations.put(each.javaName().canonicalName(), each));
    }

    TypeSpec write() {
        var statements = statements();
        var all = classSkeleton();
        if (statements.size() <= STATEMENTS_MAX) {
            return all.addMethod(describe(statements)).build();
        }
        // Methods and classes have size limits.
        var parts = new ArrayList<CodeBlock>();
        for (int i = 0; i < statements.size(); i += STATEMENTS_MAX) {
            var part = types.generated("Shapes").nestedClass("Part" + (parts.size() + 1));
            parts.add(CodeBlock.of("$T.describe(shapes)", part));
            int end = Math.min(i + STATEMENTS_MAX, statements.size());
            all.addType(part(part, statements.subList(i, end)));
        }
        return all.addMethod(describe(parts)).build();
    }

    private static TypeSpec part(ClassName name, List<CodeBlock> statements) {
        var code =
                MethodSpec.methodBuilder("describe")
                        .addModifiers(Modifier.PRIVATE, Modifier.STATIC)
                        .addParameter(
                                ModuleClasses.SERVICE_SHAPES.nestedClass("Builder"), "shapes");
        statements.forEach(each -> code.addStatement("$L", each));
        return TypeSpec.classBuilder(name)
                .addAnnotation(ModuleClasses.GENERATED)
                .addModifiers(Modifier.PRIVATE, Modifier.STATIC, Modifier.FINAL)
                .addMethod(code.build())
                .build();
    }

    private TypeSpec.Builder classSkeleton() {
        return TypeSpec.classBuilder(types.generated("Shapes"))
                .addModifiers(Modifier.FINAL)
                .addJavadoc(
                        "The message descriptors of {@link $T}, for encodings other than"
                                + " JSON.\n",
                        JavaTypes.className(service.javaName()))
                .addField(
                        Constants.field(
                                ModuleClasses.SERVICE_SHAPES, SHAPES, CodeBlock.of("describe()")))
                .addMethod(MethodSpec.constructorBuilder().addModifiers(Modifier.PRIVATE).build())
                .addMethod(
                        MethodSpec.methodBuilder("shapes")
                                .addModifiers(Modifier.STATIC)
                                .returns(ModuleClasses.SERVICE_SHAPES)
                                .addStatement("return $L", SHAPES)
                                .build());
    }

    private MethodSpec describe(List<CodeBlock> statements) {
        var code =
                MethodSpec.methodBuilder("describe")
                        .addModifiers(Modifier.PRIVATE, Modifier.STATIC)
                        .returns(ModuleClasses.SERVICE_SHAPES)
                        .addStatement(
                                shapes.isFromJava()
                                        ? "var shapes = $T.of($S).fromJava()"
                                        : "var shapes = $T.of($S)",
                                ModuleClasses.SERVICE_SHAPES,
                                packageName());
        if (shapes.isFromProto()
                || service.methods().stream()
                        .anyMatch(each -> !each.settings().rpcName().isEmpty())) {
            code.addStatement("shapes.fromProto()");
        }
        statements.forEach(each -> code.addStatement("$L", each));
        return code.addStatement("return shapes.build()").build();
    }

    private List<CodeBlock> statements() {
        var code = new ArrayList<CodeBlock>();
        // Enums come first, which is how fields distinguish them from messages.
        shapes.enums().forEach(each -> code.add(constants(each)));
        boolean isLarge = shapes.messages().size() > STATEMENTS_MAX;
        for (var each : shapes.messages()) {
            var fields = isLarge && isPlain(each) ? plain(each) : message(each);
            code.add(
                    keepsUnknownFields(each)
                            ? CodeBlock.of("$L.keepUnknownFields()", fields)
                            : fields);
        }
        for (var each : shapes.procedures()) {
            var format = "shapes.procedure($S, $S, $S)";
            code.add(CodeBlock.of(format, each.endpoint(), each.request(), each.response()));
        }
        for (var each : shapes.topics()) {
            code.add(CodeBlock.of("shapes.topic($S, $S)", each.name(), each.message()));
        }
        return code;
    }

    /** The protobuf package. A service from a {@code .proto} file has it as its name. */
    private String packageName() {
        for (var method : service.methods()) {
            var given = method.settings().rpcName();
            if (!given.isEmpty()) {
                return given.substring(0, Math.max(0, given.lastIndexOf('.')));
            }
        }
        return shapes.isFromProto() ? service.name() : service.javaName().packageName();
    }

    /** The constants indexed by number, with an empty name for each unused number. */
    private CodeBlock constants(EnumDescriptor type) {
        if (declarations.get(type.owner()) instanceof Declaration.EnumType open
                && open.isNumbered()) {
            return CodeBlock.of("shapes.openConstants($S, $L)", type.name(), numbered(open));
        }
        var names = new ArrayList<CodeBlock>();
        for (var constant : type.list()) {
            while (names.size() < constant.number()) {
                names.add(CodeBlock.of("$S", ""));
            }
            names.add(CodeBlock.of("$S", constant.name()));
        }
        return CodeBlock.of("shapes.constants($S, $L)", type.name(), CodeBlock.join(names, ", "));
    }

    /** The constants of an open enum as arguments: {@code "PAID=1"}. */
    static CodeBlock numbered(Declaration.EnumType type) {
        return JavaTypes.literals(
                type.constants().stream()
                        .map(each -> each.wireName() + "=" + each.wire().number()));
    }

    private boolean keepsUnknownFields(Message message) {
        return declarations.get(message.owner()) instanceof Declaration.RecordType record
                && record.foreign().unknownFields().isPresent();
    }

    private boolean isUnpacked(Message message, Field field) {
        return declarations.get(message.owner()) instanceof Declaration.RecordType record
                && record.components().stream()
                        .map(Component::wire)
                        .anyMatch(each -> each.isUnpacked() && each.number() == field.number());
    }

    /** Whether it is a record whose fields are numbered by position, and have no default. */
    private boolean isPlain(Message message) {
        int next = 1;
        for (var field : message.fields()) {
            if (field.number() != next++
                    || field.hasDefault()
                    || field.isKeyed()
                    || isUnpacked(message, field)) {
                return false;
            }
        }
        return message.form() == Form.RECORD && !message.fields().isEmpty();
    }

    /** Encoded as strings, which compile faster than calls; large services have many messages. */
    private static CodeBlock plain(Message message) {
        var fields = JavaTypes.literals(message.fields().stream().map(ShapesWriter::encoded));
        return CodeBlock.of("shapes.record($S, $L)", message.name(), fields);
    }

    private static String encoded(Field field) {
        var type = field.type().isEmpty() ? field.kind().toString() : "*" + field.type();
        return field.cardinality() + " " + type + " " + field.name();
    }

    private CodeBlock message(Message message) {
        var code = CodeBlock.builder();
        code.add("shapes.$L($S", message.form().name().toLowerCase(Locale.ROOT), message.name());
        if (message.form() == Form.CHOICE || message.form() == Form.ONEOF) {
            code.add(", $S", message.discriminator());
        }
        code.add(")");
        int next = 1;
        for (var field : message.fields()) {
            if (field.number() != next) {
                code.add(".at($L)", field.number());
            }
            code.add(field(field)).add(field.hasDefault() ? ".withDefault()" : "");
            if (field.isKeyed()) {
                code.add(
                        ".keyedBy($T.$L)",
                        ModuleClasses.FIELD_KIND,
                        field.keyType().toUpperCase(Locale.ROOT));
            }
            code.add(isUnpacked(message, field) ? ".unpacked()" : "");
            next = field.number() + 1;
        }
        return code.build();
    }

    private static CodeBlock field(Field field) {
        var type =
                field.type().isEmpty()
                        ? CodeBlock.of("$T.$L", ModuleClasses.FIELD_KIND, field.kind())
                        : CodeBlock.of("$S", field.type());
        var name = field.name();
        return CodeBlock.of(
                ".field($S, $T.$L, $L)",
                name,
                ModuleClasses.CARDINALITY,
                field.cardinality(),
                type);
    }
}
