package io.doudou.data.schema;

import static java.util.stream.Collectors.joining;

import io.doudou.data.Dialect;

/** The SQL type of each kind of record component in each database. */
final class ColumnSql {

    /** MySQL counts four bytes for each character, and has 65,535 for a row. */
    private static final int MYSQL_LENGTH_MAX = 16_383;

    private static final String INSTANT = "timestamp(6) with time zone";

    private ColumnSql() {}

    /**
     * The type of a column.
     *
     * @throws IllegalArgumentException for a kind that a newer generator wrote
     */
    static String type(Dialect dialect, RecordDescription.Column column) {
        boolean isArray = column.kind().equals("JSON") && column.type().strip().endsWith("[]");
        if (isArray && (dialect == Dialect.H2 || isMySql(dialect))) {
            return "json";
        }
        if (isArray && dialect == Dialect.SQLITE && column.type().contains("(")) {
            // SQLite takes any name for a type, but nothing behind a size.
            return "text";
        }
        if (!column.type().isEmpty()) {
            return dialect == Dialect.H2 ? forH2(column) : column.type();
        }
        boolean isMySql = isMySql(dialect);
        return switch (column.kind()) {
            case "BOOLEAN" -> isMySql ? "tinyint(1)" : "boolean";
            case "BYTE" -> dialect == Dialect.POSTGRES ? "smallint" : "tinyint";
            case "SHORT" -> "smallint";
            case "INT" -> isMySql ? "int" : "integer";
            // SQLite auto-increments only keys of type "integer".
            case "LONG" -> dialect == Dialect.SQLITE && column.generated() ? "integer" : "bigint";
            case "DURATION" -> "bigint";
            case "FLOAT" -> isMySql ? "float" : "real";
            case "DOUBLE" -> isMySql ? "double" : "double precision";
            case "CHAR" -> "varchar(1)";
            case "STRING" -> text(dialect, column.length());
            case "BYTES" -> bytes(dialect, column.length());
            case "DECIMAL" -> "decimal(%s, %s)".formatted(column.precision(), column.scale());
            case "BIG_INTEGER" -> "decimal(38, 0)";
            case "UUID" -> isNativeUuid(dialect) ? "uuid" : "char(36)";
            case "INSTANT", "OFFSET_DATE_TIME", "ZONED_DATE_TIME" -> instant(dialect);
            case "LOCAL_DATE" -> "date";
            case "LOCAL_TIME" -> dialect == Dialect.SQLITE ? "time" : "time(6)";
            case "LOCAL_DATE_TIME" ->
                    isMySql
                            ? "datetime(6)"
                            : dialect == Dialect.SQLITE ? "datetime" : "timestamp(6)";
            case "ENUM" -> isMySql ? constants(column) : "varchar(255)";
            case "JSON" -> dialect == Dialect.POSTGRES ? "jsonb" : "json";
            default ->
                    throw new IllegalArgumentException(
                            "the column %s is of the unknown kind %s: use the command line of the"
                                            .formatted(column.name(), column.kind())
                                    + " project's own version");
        };
    }

    /**
     * Replaces MySQL's integers with a width or without a sign, which H2 lacks, so that a reversed
     * record works in tests. The replacement holds all their values.
     */
    private static String forH2(RecordDescription.Column column) {
        var type = SqlType.of(column.type());
        boolean isUnsigned = type.isUnsigned();
        if (type.sizes().isEmpty() && !isUnsigned) {
            return column.type();
        }
        return switch (type.name()) {
            case "tinyint" ->
                    column.kind().equals("BOOLEAN")
                            ? "boolean"
                            : isUnsigned ? "smallint" : "tinyint";
            case "smallint" -> isUnsigned ? "integer" : "smallint";
            case "mediumint" -> "integer";
            case "int", "integer" -> isUnsigned ? "bigint" : "integer";
            case "bigint" ->
                    isUnsigned && column.kind().equals("BIG_INTEGER") ? "decimal(20, 0)" : "bigint";
            default -> column.type();
        };
    }

    private static String text(Dialect dialect, int length) {
        if (length > 0 && !(isMySql(dialect) && length > MYSQL_LENGTH_MAX)) {
            return "varchar(" + length + ")";
        }
        return switch (dialect) {
            case MARIADB, MYSQL -> "longtext";
            case POSTGRES, SQLITE -> "text";
            case H2 -> "character large object";
        };
    }

    private static String bytes(Dialect dialect, int length) {
        return switch (dialect) {
            case POSTGRES -> "bytea";
            case SQLITE -> "blob";
            case H2 -> length > 0 ? "varbinary(" + length + ")" : "binary large object";
            case MARIADB, MYSQL -> length > 0 ? "varbinary(" + length + ")" : "longblob";
        };
    }

    private static String instant(Dialect dialect) {
        return switch (dialect) {
            case MARIADB, MYSQL -> "datetime(6)";
            case SQLITE -> "datetime";
            case H2, POSTGRES -> INSTANT;
        };
    }

    private static String constants(RecordDescription.Column column) {
        return column.constants().stream()
                .map(name -> "'" + name + "'")
                .collect(joining(",", "enum(", ")"));
    }

    private static boolean isNativeUuid(Dialect dialect) {
        return dialect == Dialect.H2 || dialect == Dialect.POSTGRES;
    }

    static boolean isMySql(Dialect dialect) {
        return dialect == Dialect.MARIADB || dialect == Dialect.MYSQL;
    }
}
