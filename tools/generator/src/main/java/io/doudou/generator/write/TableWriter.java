package io.doudou.generator.write;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeSpec;

import io.doudou.generator.model.Table;

import java.util.HashSet;
import java.util.Optional;

import javax.lang.model.element.Modifier;

/** Writes {@code BookTable}: the jOOQ table whose columns are used in conditions and sorting. */
final class TableWriter {

    private final Table table;
    private final JavaTypes types;
    private final ClassName record;
    private final ClassName self;

    TableWriter(Table table) {
        this.table = table;
        this.types = new JavaTypes(table.contract());
        this.record = JavaTypes.className(table.javaName());
        this.self = types.generated("Table");
    }

    TypeSpec write() {
        return TypeSpec.classBuilder(self)
                .addModifiers(Modifier.PUBLIC, Modifier.FINAL)
                .superclass(ParameterizedTypeName.get(ModuleClasses.RECORD_TABLE, record))
                .addJavadoc(
                        "The table {@code $L}, which keeps {@link $T}, for conditions and"
                                + " orders.\n",
                        table.name(),
                        record)
                .addField(constant())
                .addFields(table.columns().stream().map(this::column).toList())
                .addMethod(constructor())
                .addMethod(
                        MethodSpec.constructorBuilder()
                                .addModifiers(Modifier.PRIVATE)
                                .addParameter(String.class, "alias")
                                .addStatement("super(alias, $L)", name(table))
                                .build())
                .addMethod(alias())
                .build();
    }

    private MethodSpec constructor() {
        var constructor =
                MethodSpec.constructorBuilder()
                        .addModifiers(Modifier.PRIVATE)
                        .addStatement("super($S)", table.name());
        table.rules().indexes().stream()
                .filter(Table.Index::unique)
                .flatMap(index -> columnNames(index).stream())
                .distinct()
                .forEach(columns -> constructor.addStatement("declareUnique($L)", columns));
        var declared = new HashSet<String>();
        for (var key : table.rules().foreignKeys()) {
            // With two keys on one column, jOOQ's onKey() could not choose.
            if (!declared.add(key.column())) {
                continue;
            }
            var arguments = CodeBlock.of("$S, $S, $S", key.column(), key.table(), key.referenced());
            if (key.tenant().isEmpty()) {
                constructor.addStatement("declareReference($L)", arguments);
            } else {
                constructor.addStatement("declareReference($L, $S)", arguments, key.tenant());
            }
        }
        return constructor.build();
    }

    /** Empty if the index has a part that is no column of the record. */
    private Optional<CodeBlock> columnNames(Table.Index index) {
        var names = index.columns().stream().flatMap(part -> columnName(part).stream()).toList();
        return names.isEmpty() || names.size() < index.columns().size()
                ? Optional.empty()
                : Optional.of(CodeBlock.join(names, ", "));
    }

    private Optional<CodeBlock> columnName(String indexPart) {
        return table.columns().stream()
                .map(Table.Column::name)
                .filter(indexPart.replaceFirst(" desc$", "")::equalsIgnoreCase)
                .findFirst()
                .map(name -> CodeBlock.of("$S", name));
    }

    private FieldSpec constant() {
        return FieldSpec.builder(
                        self, name(table), Modifier.PUBLIC, Modifier.STATIC, Modifier.FINAL)
                .initializer("new $T()", self)
                .build();
    }

    /** The constant name, such as {@code BOOK}; with a trailing underscore if a column has it. */
    static String name(Table table) {
        var name = CodecNames.upper(table.contract().javaName().simpleName());
        boolean isTaken =
                table.columns().stream().anyMatch(column -> column.constant().equals(name));
        return isTaken ? name + "_" : name;
    }

    private FieldSpec column(Table.Column column) {
        var type =
                ParameterizedTypeName.get(
                        ModuleClasses.TABLE_FIELD,
                        ModuleClasses.JOOQ_RECORD,
                        types.boxed(column.use().value()));
        var field =
                FieldSpec.builder(type, column.constant(), Modifier.PUBLIC, Modifier.FINAL)
                        .initializer(initializer(column));
        if (!column.doc().isEmpty()) {
            // Either would end the comment, or be read as a Unicode escape.
            field.addJavadoc("$L\n", column.doc().replace("*/", "*&#47;").replace("\\", "&#92;"));
        }
        return field.build();
    }

    private CodeBlock initializer(Table.Column column) {
        var declared = CodeBlock.of("$T.$L", types.generated("Dao"), column.constant());
        return column.constant().equalsIgnoreCase(column.name())
                ? CodeBlock.of("column($L)", declared)
                : CodeBlock.of("column($L, $S)", declared, column.constant());
    }

    private MethodSpec alias() {
        return MethodSpec.methodBuilder("as")
                .addAnnotation(Override.class)
                .addModifiers(Modifier.PUBLIC)
                .addParameter(String.class, "alias")
                .returns(self)
                .addStatement("return new $T(alias)", self)
                .build();
    }
}
