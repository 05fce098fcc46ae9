package io.doudou.generator.write;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;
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
import java.util.regex.Pattern;

import javax.lang.model.element.Modifier;

/** Writes {@code BookDao}: how a record is read from a row and written to one. */
final class DaoWriter {

    /** SQL types that take any text; arrays of them do not. */
    private static final Pattern TEXT =
            Pattern.compile(
                    "(?i)(national )?"
                            + "(n?(var)?char(acter|_ignorecase)?|(tiny|medium|long|ci)?text)"
                            + "\\b[^\\[]*");

    /** Marks the text types that do not pad. */
    private static final Pattern VARYING = Pattern.compile("(?i)var|text");

    private final Table table;
    private final CodecNames names;
    private final JavaTypes types;
    private final ClassName record;
    private final ClassName self;
    private final List<Table.Column> key;
    private final ColumnChecks checks;

    DaoWriter(Table table, CodecNames names) {
        this.table = table;
        this.names = names;
        this.types = new JavaTypes(table.contract());
        this.record = JavaTypes.className(table.javaName());
        this.self = types.generated("Dao");
        this.key = table.key();
        this.checks = new ColumnChecks(table);
    }

    TypeSpec write(boolean isStrict) {
        var columns = table.columns().stream().map(this::column).toList();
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
        var columns = table.columns().stream().map(this::column).toList();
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

    private FieldSpec column(Table.Column column) {
        var type =
                ParameterizedTypeName.get(ModuleClasses.COLUMN, types.boxed(column.use().value()));
        var value = CodeBlock.builder();
        value.add("$T.of($S, $L)", ModuleClasses.COLUMN, column.name(), columnType(column));
        // In the order of the enum, so that the text is always the same.
        for (var trait : Trait.values()) {
            if (column.is(trait)) {
                value.add(".$L()", method(trait));
            }
        }
        if (mayAlterValues(column)) {
            value.add(".readBack()");
        }
        var size = column.size();
        if (size.length() > 0) {
            value.add(".length($L)", size.length());
        }
        if (size.precision() > 0) {
            value.add(".digits($L, $L)", size.precision(), size.scale());
        }
        value.add(checks.of(column));
        return FieldSpec.builder(type, column.constant(), Modifier.STATIC, Modifier.FINAL)
                .initializer(value.build())
                .build();
    }

    /** Whether the column has an SQL type of its own that may round, pad or reformat a value. */
    private static boolean mayAlterValues(Table.Column column) {
        var sqlType = column.sql().type();
        if (sqlType.isEmpty() || !(column.use().value().type() instanceof Type.Scalar scalar)) {
            return false;
        }
        return switch (scalar.kind()) {
            case BOOLEAN, BYTE, SHORT, INT, LONG, UUID -> false;
            case STRING -> !isText(sqlType) || !VARYING.matcher(sqlType).find();
            default -> true;
        };
    }

    private static String method(Trait trait) {
        return switch (trait) {
            case KEY -> "key";
            case GENERATED -> "generated";
            case VERSION -> "version";
            case NULLABLE -> "nullable";
            case NOT_INSERTED -> "notInserted";
            case NOT_UPDATED -> "notUpdated";
            case UNIQUE -> "unique";
        };
    }

    private CodeBlock columnType(Table.Column column) {
        var use = column.use();
        var value = use.value();
        var factory = ModuleClasses.COLUMN_TYPES;
        return switch (value.type()) {
            case Type.Scalar scalar when hasConstantType(column) ->
                    CodeBlock.of("$T.$L", factory, scalar.kind().name());
            case Type.Scalar _ -> CodeBlock.of("$T.text($S)", factory, column.sql().type());
            case Type.EnumRef _ -> CodeBlock.of("$T.ofEnum($T.class)", factory, types.of(value));
            default -> {
                var type = types.boxed(value);
                var raw = type instanceof ParameterizedTypeName generic ? generic.rawType() : type;
                var codec = names.codec(CodecNames.body(use));
                yield CodeBlock.of("$T.json($T.class, $L)", factory, raw, codec);
            }
        };
    }

    /** Whether {@code ColumnTypes} has a constant for it. */
    private static boolean hasConstantType(Table.Column column) {
        return column.use().value().type() instanceof Type.Scalar scalar
                && (scalar.kind() != ScalarKind.STRING || isText(column.sql().type()));
    }

    /** Whether a column of that SQL type takes any text; so does one without a type of its own. */
    private static boolean isText(String sqlType) {
        return sqlType.isEmpty() || TEXT.matcher(sqlType).matches();
    }

    private CodeBlock constants() {
        return table.columns().stream()
                .map(column -> CodeBlock.of("$L", column.constant()))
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
                .addStatement("return $L", create(table.javaName(), parts, this::read))
                .build();
    }

    /** {@code new Book(row.get(ID), row.get(TITLE))}, or the same from other values. */
    private CodeBlock create(
            JavaName type, List<Table.Part> parts, Function<Table.Part, CodeBlock> value) {
        var values = parts.stream().map(value).collect(CodeBlock.joining(", "));
        return names.links().instance(type, values);
    }

    private CodeBlock read(Table.Part part) {
        return switch (part) {
            case Table.Embedded embedded ->
                    create(embedded.javaName(), embedded.parts(), this::read);
            case Table.Column column -> read(column);
            case Table.Children list ->
                    CodeBlock.of("row.children($L)", ChildrenCode.mapping(list));
        };
    }

    private CodeBlock read(Table.Column column) {
        var type = column.use().type();
        if (type instanceof Type.Scalar scalar
                && scalar.primitive()
                && scalar.kind() != ScalarKind.CHAR) {
            var kind = scalar.kind().name();
            return CodeBlock.of(
                    "row.get$L$L($L)",
                    kind.charAt(0),
                    kind.substring(1).toLowerCase(Locale.ROOT),
                    column.constant());
        }
        // A constant column type lets the JIT inline the read.
        var cell =
                hasConstantType(column)
                        ? CodeBlock.of("$L, $L", column.constant(), columnType(column))
                        : CodeBlock.of("$L", column.constant());
        if (type instanceof Type.OptionalOf optional) {
            return optional(optional, CodeBlock.of("row.orNull($L)", cell));
        }
        return CodeBlock.of(column.is(Trait.NULLABLE) ? "row.orNull($L)" : "row.get($L)", cell);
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
        addCells(method, CodeBlock.of("row"), parts);
        return method.build();
    }

    private static void addCells(
            MethodSpec.Builder method, CodeBlock owner, List<Table.Part> parts) {
        for (var part : parts) {
            var value = CodeBlock.of("$L.$L()", owner, part.component());
            switch (part) {
                case Table.Children _ -> {}
                case Table.Embedded embedded -> addCells(method, value, embedded.parts());
                case Table.Column column ->
                        method.addStatement(
                                "cells.set($L, $L)",
                                column.constant(),
                                Optionals.orNull(column.use(), value));
            }
        }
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
                        isPrimitive ? "return $1L != 0" : "return $1L != null && $1L != 0", value)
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
