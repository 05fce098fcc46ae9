package io.doudou.generator.write;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;
import com.palantir.javapoet.ParameterizedTypeName;

import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.Table;
import io.doudou.generator.model.Table.Trait;
import io.doudou.generator.model.Type;

import java.util.UUID;
import java.util.regex.Pattern;

import javax.lang.model.element.Modifier;

/** Writes the {@code Column} of a component: its type, its attributes and its checks. */
final class ColumnCode {

    /** SQL types that take any text; arrays of them do not. */
    private static final Pattern TEXT =
            Pattern.compile(
                    "(?i)(national )?"
                            + "(n?(var)?char(acter|_ignorecase)?|(tiny|medium|long|ci)?text)"
                            + "\\b[^\\[]*");

    /** Marks the text types that do not pad. */
    private static final Pattern VARYING = Pattern.compile("(?i)var|text");

    private final CodecNames names;
    private final JavaTypes types;
    private final ColumnChecks checks;

    ColumnCode(Table table, CodecNames names, ColumnChecks checks) {
        this.names = names;
        this.types = new JavaTypes(table.contract());
        this.checks = checks;
    }

    FieldSpec field(Table.Column column) {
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
        column.sequence().ifPresent(it -> value.add(".sequence($S)", it.name()));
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
        if (column.sql().isArray()) {
            return true;
        }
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
            case RANDOM -> "random";
            case CREATED_AT -> "createdAt";
            case CHANGED_AT -> "changedAt";
            case CREATED_BY -> "createdBy";
            case CHANGED_BY -> "changedBy";
            case TENANT -> "tenant";
        };
    }

    CodeBlock columnType(Table.Column column) {
        var use = column.use();
        var value = use.value();
        if (value.type().isScalar()) {
            return single(value.type(), column.sql().type());
        }
        var codec = names.codec(CodecNames.body(use));
        if (column.sql().isArray()) {
            var element = value.element().orElseThrow();
            return CodeBlock.of(
                    "$T.$L($L, $L, $L)",
                    ModuleClasses.COLUMN_TYPES,
                    value.type() instanceof Type.SetOf ? "set" : "list",
                    codec,
                    single(element.type(), ""),
                    element.nullable());
        }
        var type = types.boxed(value);
        var raw = type instanceof ParameterizedTypeName generic ? generic.rawType() : type;
        return CodeBlock.of("$T.json($T.class, $L)", ModuleClasses.COLUMN_TYPES, raw, codec);
    }

    private CodeBlock single(Type type, String sqlType) {
        var factory = ModuleClasses.COLUMN_TYPES;
        if (!(type instanceof Type.Scalar scalar)) {
            return CodeBlock.of("$T.ofEnum($T.class)", factory, types.of(type));
        }
        return WrapperCode.columnType(
                scalar,
                isNative(scalar, sqlType)
                        ? CodeBlock.of("$T.text($S)", factory, sqlType)
                        : CodeBlock.of("$T.$L", factory, scalar.kind().name()));
    }

    /** Whether {@code ColumnTypes} has a constant for it. */
    static boolean hasConstantType(Table.Column column) {
        return column.use().value().type() instanceof Type.Scalar scalar
                && !scalar.isWrapped()
                && !isNative(scalar, column.sql().type());
    }

    /** Whether it is the text of a type that has no Java class. */
    private static boolean isNative(Type.Scalar scalar, String sqlType) {
        return scalar.kind() == ScalarKind.STRING && !isText(sqlType);
    }

    /** Whether a column of that SQL type takes any text; so does one without a type of its own. */
    private static boolean isText(String sqlType) {
        return sqlType.isEmpty() || TEXT.matcher(sqlType).matches();
    }
}
