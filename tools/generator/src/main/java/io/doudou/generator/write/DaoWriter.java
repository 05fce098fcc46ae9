package io.doudou.generator.write;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;

import io.doudou.generator.model.JavaName;
import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.Table;
import io.doudou.generator.model.Table.Trait;
import io.doudou.generator.model.Type;

import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

import javax.lang.model.element.Modifier;

/** Writes {@code BookDao}: how a record is read from a row and written to one. */
final class DaoWriter {

    private final Table table;
    private final CodecNames names;
    private final JavaTypes types;
    private final ClassName record;
    private final ClassName self;
    private final List<Table.Column> key;
    private final ColumnChecks checks;
    private final ColumnCode columnCode;

    DaoWriter(Table table, CodecNames names) {
        this.table = table;
        this.names = names;
        this.types = new JavaTypes(table.contract());
        this.record = JavaTypes.className(table.javaName());
        this.self = types.generated("Dao");
        this.key = table.key();
        this.checks = new ColumnChecks(table);
        this.columnCode = new ColumnCode(table, names, checks);
    }

    TypeSpec write(boolean isStrict) {
        var columns = table.columns().stream().map(columnCode::field).toList();
        var type =
                TypeSpec.classBuilder(self)
                        .addModifiers(Modifier.PUBLIC, Modifier.FINAL)
                        .superclass(ParameterizedTypeName.get(ModuleClasses.DAO, record, keyType()))
                        .addJavadoc(
                                "Keeps {@link $T} in the table {@code $L}.\n", record, table.name())
                        .addFields(checks.constants())
                        .addFields(columns)
                        .addMethod(constructor())
                        .addMethod(of())
                        .addMethod(table())
                        .addMethod(read(table.parts()))
                        .addMethod(writeRow(table.parts()))
                        .addMethod(key())
                        .addMethod(writeKey());
        column(Trait.GENERATED)
                .ifPresent(column -> type.addMethod(hasKey(column)).addMethod(withKey(column)));
        column(Trait.VERSION).ifPresent(column -> type.addMethod(withNextVersion(column)));
        addChildren(type);
        if (isStrict) {
            type.addMethod(
                    override("isStrict", TypeName.BOOLEAN).addStatement("return true").build());
        }
        if (key.size() > 1) {
            type.addType(keyRecord());
        }
        return type.build();
    }

    /** Writes {@code OrderLinesDao} for a list of this owner, whose DAO alone uses it. */
    TypeSpec write(Table.Children list, JavaName owner) {
        var columns = table.columns().stream().map(columnCode::field).toList();
        var ownerType = JavaTypes.className(owner);
        var type =
                TypeSpec.classBuilder(self)
                        .addModifiers(Modifier.FINAL)
                        .superclass(
                                ParameterizedTypeName.get(
                                        ModuleClasses.CHILDREN, ownerType, record))
                        .addJavadoc(
                                "Keeps a list of {@link $T} in the table {@code $L}.\n",
                                record,
                                table.name())
                        .addFields(checks.constants())
                        .addFields(columns)
                        .addField(ChildrenCode.instance(self))
                        .addMethod(ChildrenCode.constructor(list, constants()))
                        .addMethod(
                                override(
                                                "of",
                                                ParameterizedTypeName.get(
                                                        ClassName.get(List.class), record))
                                        .addParameter(ownerType, "owner")
                                        .addStatement("return owner.$L()", list.component())
                                        .build())
                        .addMethod(table())
                        .addMethod(read(list.parts()))
                        .addMethod(writeRow(list.parts()));
        addChildren(type);
        return type.build();
    }

    private void addChildren(TypeSpec.Builder type) {
        if (!table.children().isEmpty()) {
            type.addMethod(
                    override("children", ChildrenCode.listsOf(record))
                            .addStatement("return $L", ChildrenCode.lists(table))
                            .build());
        }
    }

    private Optional<Table.Column> column(Trait trait) {
        return table.columns().stream().filter(column -> column.is(trait)).findFirst();
    }

    private TypeName keyType() {
        return key.size() == 1 ? types.boxed(key.getFirst().use()) : self.nestedClass("Key");
    }

    private CodeBlock constants() {
        return constants(table.columns().stream());
    }

    private static CodeBlock constants(Stream<Table.Column> columns) {
        return columns.map(column -> CodeBlock.of("$L", column.constant()))
                .collect(CodeBlock.joining(", "));
    }

    private MethodSpec constructor() {
        return MethodSpec.constructorBuilder()
                .addModifiers(Modifier.PRIVATE)
                .addParameter(ModuleClasses.DATABASE, "database")
                .addStatement("super(database, $S, $L)", table.name(), constants())
                .build();
    }

    private MethodSpec of() {
        return MethodSpec.methodBuilder("of")
                .addJavadoc("The rows in {@code database}.\n")
                .addModifiers(Modifier.PUBLIC, Modifier.STATIC)
                .addParameter(ModuleClasses.DATABASE, "database")
                .returns(self)
                .addStatement("return new $T(database)", self)
                .build();
    }

    private MethodSpec table() {
        var type = types.generated("Table");
        return override("table", ParameterizedTypeName.get(ModuleClasses.RECORD_TABLE, record))
                .addStatement("return $T.$L", type, TableWriter.name(table))
                .build();
    }

    private MethodSpec read(List<Table.Part> parts) {
        return override("read", record)
                .addParameter(ModuleClasses.ROW, "row")
                .addException(SQLException.class)
                .addStatement(
                        "return $L", create(table.javaName(), parts, part -> read(part, "row")))
                .build();
    }

    /** {@code new Book(row.get(ID), row.get(TITLE))}, or the same from other values. */
    private CodeBlock create(
            JavaName type, List<Table.Part> parts, Function<Table.Part, CodeBlock> value) {
        var values = parts.stream().map(value).collect(CodeBlock.joining(", "));
        return names.links().instance(type, values);
    }

    private CodeBlock read(Table.Part part, String row) {
        return switch (part) {
            case Table.Embedded embedded -> read(embedded, row);
            case Table.Column column -> read(column, row);
            case Table.Children list ->
                    CodeBlock.of("row.children($L)", ChildrenCode.mapping(list));
        };
    }

    private CodeBlock read(Table.Embedded embedded, String row) {
        if (embedded.presence() == Table.Presence.ALWAYS) {
            return create(embedded.javaName(), embedded.parts(), part -> read(part, row));
        }
        var inner = row + "Part";
        var value =
                CodeBlock.of(
                        "$L.embedded($L -> $L, $L)",
                        row,
                        inner,
                        create(embedded.javaName(), embedded.parts(), part -> read(part, inner)),
                        constants(Table.columns(embedded.parts())));
        return embedded.presence() == Table.Presence.OPTIONAL
                ? CodeBlock.of("$T.ofNullable($L)", Optional.class, value)
                : value;
    }

    private CodeBlock read(Table.Column column, String row) {
        var type = column.use().type();
        if (type instanceof Type.Scalar scalar
                && scalar.primitive()
                && scalar.kind() != ScalarKind.CHAR) {
            var kind = scalar.kind().name();
            return CodeBlock.of(
                    "$L.get$L$L($L)",
                    row,
                    kind.charAt(0),
                    kind.substring(1).toLowerCase(Locale.ROOT),
                    column.constant());
        }
        // A constant column type lets the JIT inline the read.
        var cell =
                ColumnCode.hasConstantType(column)
                        ? CodeBlock.of("$L, $L", column.constant(), columnCode.columnType(column))
                        : CodeBlock.of("$L", column.constant());
        if (type instanceof Type.OptionalOf optional) {
            return optional(optional, CodeBlock.of("$L.orNull($L)", row, cell));
        }
        boolean isNullable = column.is(Trait.NULLABLE) && column.use().nullable();
        return CodeBlock.of(isNullable ? "$L.orNull($L)" : "$L.get($L)", row, cell);
    }

    /** Evaluates {@code cell} only once, because each read moves on to the next column. */
    private static CodeBlock optional(Type.OptionalOf optional, CodeBlock cell) {
        return optional.holder() == Type.OptionalOf.Holder.OPTIONAL
                ? Optionals.ofNullable(optional, cell)
                : CodeBlock.of(
                        "$1T.ofNullable($2L).map($3T::of).orElseGet($3T::empty)",
                        Optional.class,
                        cell,
                        Optionals.className(optional));
    }

    private MethodSpec writeRow(List<Table.Part> parts) {
        var method =
                override("write", TypeName.VOID)
                        .addParameter(record, "row")
                        .addParameter(ModuleClasses.CELLS, "cells")
                        .addException(SQLException.class);
        addCells(method, CodeBlock.of("row"), parts, CodeBlock.of(""));
        return method.build();
    }

    /**
     * @param absent begins a conditional expression if an embedded record may be absent
     */
    private void addCells(
            MethodSpec.Builder method, CodeBlock owner, List<Table.Part> parts, CodeBlock absent) {
        for (var part : parts) {
            var value = CodeBlock.of("$L.$L()", owner, part.component());
            switch (part) {
                case Table.Children _ -> {}
                case Table.Embedded embedded -> {
                    switch (embedded.presence()) {
                        case ALWAYS -> addCells(method, value, embedded.parts(), absent);
                        case NULLABLE ->
                                addCells(
                                        method,
                                        value,
                                        embedded.parts(),
                                        CodeBlock.of("$L$L == null ? null : ", absent, value));
                        case OPTIONAL ->
                                addCells(
                                        method,
                                        CodeBlock.of("$L.get()", value),
                                        embedded.parts(),
                                        CodeBlock.of("$L$L.isEmpty() ? null : ", absent, value));
                    }
                }
                case Table.Column column ->
                        method.addStatement(
                                "cells.set($L, $L$L)",
                                column.constant(),
                                absent,
                                cell(column, value, !absent.isEmpty()));
            }
        }
    }

    private CodeBlock cell(Table.Column column, CodeBlock value, boolean mayBeAbsent) {
        var use = column.use();
        boolean isFilled =
                column.is(Trait.CREATED_AT)
                        || column.is(Trait.CHANGED_AT)
                        || column.is(Trait.CREATED_BY)
                        || column.is(Trait.CHANGED_BY)
                        || column.is(Trait.RANDOM);
        if (mayBeAbsent && !use.nullable() && !isFilled) {
            return CodeBlock.of(
                    "$T.required($L, $L)", ModuleClasses.CELLS, column.constant(), value);
        }
        // An int or long would choose a method of Cells that knows no converter. A plain
        // cast would be a warning where the component is boxed already.
        return use.type().isWrapped() && types.of(use).isBoxedPrimitive()
                ? CodeBlock.of("$T.class.cast($L)", types.of(use).withoutAnnotations(), value)
                : Optionals.orNull(use, value);
    }

    private MethodSpec key() {
        var values = key.stream().map(DaoWriter::path).collect(CodeBlock.joining(", "));
        return override("key", keyType())
                .addParameter(record, "row")
                .addStatement(key.size() == 1 ? "return $L" : "return new Key($L)", values)
                .build();
    }

    private static CodeBlock path(Table.Column column) {
        return CodeBlock.of("row.$L()", column.component());
    }

    private MethodSpec writeKey() {
        var method =
                override("writeKey", TypeName.VOID)
                        .addParameter(keyType(), "key")
                        .addParameter(ModuleClasses.CELLS, "cells")
                        .addException(SQLException.class);
        for (var column : key) {
            method.addStatement(
                    "cells.set($L, $L)",
                    column.constant(),
                    key.size() == 1 ? "key" : "key." + column.component() + "()");
        }
        return method.build();
    }

    private TypeSpec keyRecord() {
        var constructor = MethodSpec.constructorBuilder();
        key.forEach(column -> constructor.addParameter(types.of(column.use()), column.component()));
        return TypeSpec.recordBuilder("Key")
                .addAnnotation(ModuleClasses.GENERATED)
                .addModifiers(Modifier.PUBLIC)
                .addJavadoc("The composite primary key of {@code $L}.\n", table.name())
                .recordConstructor(constructor.build())
                .build();
    }

    private MethodSpec hasKey(Table.Column column) {
        var value = path(column);
        boolean isPrimitive = column.use().type().isPrimitive();
        return override("hasKey", TypeName.BOOLEAN)
                .addParameter(record, "row")
                .addStatement(
                        "return $L$L != 0",
                        isPrimitive ? "" : CodeBlock.of("$L != null && ", value),
                        WrapperCode.unwrapped(column.use().type(), value))
                .build();
    }

    private MethodSpec withKey(Table.Column generated) {
        var value = CodeBlock.of("generatedKey.get($L)", generated.constant());
        return override("withKey", record)
                .addParameter(record, "row")
                .addParameter(ModuleClasses.ROW, "generatedKey")
                .addException(SQLException.class)
                .addStatement("return $L", replaced(generated, value))
                .build();
    }

    private MethodSpec withNextVersion(Table.Column version) {
        var type = types.boxed(version.use().value());
        var next =
                type.equals(TypeName.SHORT.box()) || type.equals(TypeName.BYTE.box())
                        ? CodeBlock.of("($T) ($L + 1)", type.unbox(), path(version))
                        : CodeBlock.of("$L + 1", path(version));
        return override("withNextVersion", record)
                .addParameter(record, "row")
                .addStatement("return $L", replaced(version, next))
                .build();
    }

    /** A copy of the record with one component replaced. */
    private CodeBlock replaced(Table.Column column, CodeBlock value) {
        return create(
                table.javaName(),
                table.parts(),
                part -> part.equals(column) ? value : CodeBlock.of("row.$L()", part.component()));
    }

    private static MethodSpec.Builder override(String name, TypeName result) {
        return MethodSpec.methodBuilder(name)
                .addAnnotation(Override.class)
                .addModifiers(Modifier.PROTECTED)
                .returns(result);
    }
}
