package io.doudou.generator.write;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;

import io.doudou.generator.model.Declaration;
import io.doudou.generator.model.JavaName;
import io.doudou.generator.model.Precompiled;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.UniqueNames;

import java.lang.invoke.MethodHandles;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

import javax.lang.model.element.Modifier;

/**
 * Writes the calls of record constructors, and the nested class that links {@link Precompiled}
 * signatures by name when the program starts. Without such signatures there is no such class.
 */
final class LibraryLinks {

    private final Service service;
    private final JavaName source;
    private final JavaTypes types;
    private final ClassName self;
    private final Map<JavaName, String> constants = new HashMap<>();

    /** Links that are nested in the generated class with this suffix. */
    LibraryLinks(Service service, String suffix) {
        this(service, suffix, service.javaName());
    }

    /** The same for code that is not named after the type that it is generated from. */
    LibraryLinks(Service service, String suffix, JavaName source) {
        this.source = source;
        this.service = service;
        this.types = new JavaTypes(service);
        this.self = types.generated(suffix).nestedClass("LibraryLinks");
        var taken = new HashSet<>(Set.of("LINKER"));
        for (var each : service.precompiled().records()) {
            var name = CodecNames.upper(each.record().simpleName());
            constants.put(each.record(), UniqueNames.of(name, "_", taken::add));
        }
    }

    boolean isLinked(Declaration.RecordType record) {
        return constants.containsKey(record.javaName());
    }

    /** An expression that creates a record from all its components. */
    CodeBlock instance(Declaration.RecordType record, CodeBlock arguments) {
        return instance(record.javaName(), types.of(new Type.RecordRef(record.name())), arguments);
    }

    /** The same for the record of a table, or an embedded one. */
    CodeBlock instance(JavaName record, CodeBlock arguments) {
        return instance(record, JavaTypes.className(record), arguments);
    }

    private CodeBlock instance(JavaName record, TypeName type, CodeBlock arguments) {
        var constant = constants.get(record);
        if (constant == null) {
            var format = type instanceof ParameterizedTypeName ? "new $T<>($L)" : "new $T($L)";
            return CodeBlock.of(format, JavaTypes.className(record), arguments);
        }
        return CodeBlock.of(
                "$1T.$2L.isAsCompiled() ? new $3T($4L) : $1T.$2L.<$3T>create($4L)",
                self,
                constant,
                type,
                arguments);
    }

    /** Nests the links in their class, and lets each public class load them before it is used. */
    TypeSpec addTo(TypeSpec generated) {
        if (service.precompiled().equals(Precompiled.NONE)) {
            return generated;
        }
        var builder = generated.toBuilder();
        if (generated.name().equals(self.topLevelClassName().simpleName())) {
            builder.addType(links());
        }
        if (generated.modifiers().contains(Modifier.PUBLIC)) {
            builder.addStaticBlock(CodeBlock.builder().addStatement("$T.check()", self).build());
        }
        return builder.build();
    }

    private TypeSpec links() {
        var linker =
                CodeBlock.of(
                        "new $T($T.class, $T.lookup())",
                        ModuleClasses.LIBRARY_LINKER,
                        JavaTypes.className(source),
                        MethodHandles.class);
        return TypeSpec.classBuilder(self)
                .addAnnotation(ModuleClasses.GENERATED)
                .addModifiers(Modifier.STATIC, Modifier.FINAL)
                .addJavadoc("The order of values that this code expects in types of other jars.\n")
                .addField(Constants.field(ModuleClasses.LIBRARY_LINKER, "LINKER", linker))
                .addFields(service.precompiled().records().stream().map(this::field).toList())
                .addMethod(MethodSpec.constructorBuilder().addModifiers(Modifier.PRIVATE).build())
                .addMethod(check())
                .build();
    }

    /** The names are one string, so that thousands of records fit into the static initializer. */
    private FieldSpec field(Precompiled.Constructor constructor) {
        var name = constants.get(constructor.record());
        return FieldSpec.builder(
                        ModuleClasses.RECORD_CONSTRUCTOR, name, Modifier.STATIC, Modifier.FINAL)
                .initializer(
                        "LINKER.constructor($T.class, $S)",
                        JavaTypes.className(constructor.record()),
                        String.join(" ", constructor.components()))
                .build();
    }

    private MethodSpec check() {
        var check =
                MethodSpec.methodBuilder("check")
                        .addJavadoc(
                                "Initializes this class, and fails if values could be swapped.\n")
                        .addModifiers(Modifier.STATIC);
        for (var each : service.precompiled().methods()) {
            check.addStatement(
                    "LINKER.checkMethod($S, $S)", each.name(), String.join(" ", each.parameters()));
        }
        return check.build();
    }
}
