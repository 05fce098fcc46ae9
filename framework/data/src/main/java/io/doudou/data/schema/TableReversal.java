package io.doudou.data.schema;

import static java.util.stream.Collectors.joining;

import io.doudou.data.Dialect;
import io.doudou.data.schema.ComponentKinds.Kind;
import io.doudou.data.schema.RecordDescription.Column;
import io.doudou.data.schema.RecordDescription.Reference;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Derives the record of one table, for {@link Describer}. An instance is single-use. */
final class TableReversal {

    /** The values of a column that are examined. A later one that does not fit is refused. */
    private static final int SAMPLE_MAX = 10_000;

    private static final Set<String> INTEGERS = Set.of("BYTE", "SHORT", "INT", "LONG");

    private final Catalog catalog;
    private final Dialect dialect;
    private final TableDetails table;
    private final Set<String> notInserted = new HashSet<>();
    private final Set<String> notUpdated = new HashSet<>();
    private final List<String> notes = new ArrayList<>();

    /** The name of the tenant's column; empty if there is none. */
    private final String tenant;

    TableReversal(Catalog catalog, TableDetails table, String tenant) {
        this.tenant = tenant;
        this.catalog = catalog;
        this.dialect = catalog.dialect();
        this.table = table;
    }

    ReversedTable reverse() throws SQLException {
        var columns = new ArrayList<Column>();
        // The order of the key's components is that of the key.
        var key = table.key().iterator();
        for (var each : table.columns()) {
            var details = isKey(each) ? named(key.next()) : each;
            var column = column(details);
            restrictWrites(details, column);
            columns.add(column);
        }
        var description =
                new RecordDescription(
                        "",
                        table.name(),
                        table.comment(),
                        columns,
                        indexes(),
                        references(),
                        table.checks());
        return new ReversedTable(description, notInserted, notUpdated, notes);
    }

    private boolean isKey(ColumnDetails column) {
        return table.key().contains(column.name());
    }

    private ColumnDetails named(String name) {
        return table.columns().stream()
                .filter(column -> column.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private Column column(ColumnDetails details) throws SQLException {
        var implied = column(details, kind(details), "");
        if (isImplied(details, implied)) {
            return implied;
        }
        // An empty text would mean that the record declares no type.
        return column(details, implied.kind(), details.type().isEmpty() ? " " : details.type());
    }

    private Column column(ColumnDetails details, String kind, String explicitType)
            throws SQLException {
        var type = SqlType.of(details.type());
        boolean hasDigits =
                kind.equals("DECIMAL")
                        && type.is("decimal", "numeric")
                        && type.size(1) >= 0
                        && type.size(1) <= type.size(0);
        boolean isGenerated = details.definition().generated() && INTEGERS.contains(kind);
        return new Column(
                details.name(),
                kind,
                List.of(),
                isKey(details),
                isGenerated,
                details.definition().nullable(),
                length(details, kind, type),
                hasDigits ? type.size(0) : 0,
                hasDigits ? type.size(1) : 0,
                explicitType,
                options(details, isGenerated),
                details.definition().comment(),
                Optional.empty(),
                details.name().equals(tenant));
    }

    private String kind(ColumnDetails column) throws SQLException {
        var kinds = ComponentKinds.of(dialect, column.definition());
        var usual = kinds.getFirst();
        if (usual.name().equals("BIG_INTEGER") && isSurrogateKey(column)) {
            return "LONG";
        }
        for (var kind : kinds) {
            if (fits(column, kind)) {
                if (!kind.equals(usual) && !usual.needsEvidence()) {
                    note(
                            column,
                            "has the Java type %s, because it holds values that %s cannot hold"
                                    .formatted(javaName(kind), javaName(usual)));
                }
                return kind.name();
            }
        }
        note(column, "holds values of several types; some of its rows cannot be read");
        return usual.needsEvidence() ? "STRING" : usual.name();
    }

    /** A generated or foreign {@code bigint} key fits a {@code long}, even if it is unsigned. */
    private boolean isSurrogateKey(ColumnDetails column) {
        return column.definition().generated()
                || table.foreignKeys().stream()
                        .anyMatch(key -> key.definition().columns().contains(column.name()));
    }

    private boolean fits(ColumnDetails column, Kind kind) throws SQLException {
        return kind.misfit().isEmpty()
                || (!hasValue(column, kind.misfit())
                        && (!kind.needsEvidence() || hasValue(column, "1 = 1")));
    }

    /** Whether the condition is true for a value {@code c} in the first rows. */
    private boolean hasValue(ColumnDetails column, String condition) throws SQLException {
        var sql =
                "select 1 from (select %s as c from %s limit %s) s where c is not null and (%s) limit 1"
                        .formatted(
                                dialect.quoted(column.name()),
                                catalog.quoted(table.name()),
                                SAMPLE_MAX,
                                condition);
        return table.hasRows() && !catalog.query(sql, _ -> true).isEmpty();
    }

    private static String javaName(Kind kind) {
        return switch (kind.name()) {
            case "BYTES" -> "byte[]";
            case "DECIMAL" -> "BigDecimal";
            case "UUID" -> "UUID";
            case String name when name.startsWith(ComponentKinds.LIST) -> "List";
            default ->
                    Stream.of(kind.name().split("_"))
                            .map(word ->
                                    word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                            .collect(joining());
        };
    }

    private int length(ColumnDetails column, String kind, SqlType type) throws SQLException {
        boolean isLimited =
                kind.equals("STRING")
                        ? type.is("char", "varchar", "character", "character varying")
                        : kind.equals("BYTES")
                                && type.is("varbinary", "binary varying")
                                && dialect != Dialect.SQLITE;
        int length = isLimited ? type.size(0) : 0;
        // SQLite enforces no length.
        return length > 0 && dialect == Dialect.SQLITE && hasValue(column, "length(c) > " + length)
                ? 0
                : length;
    }

    private String options(ColumnDetails column, boolean isGenerated) {
        var definition = column.definition();
        var fallback = definition.fallback() + (isGenerated ? "" : column.sequence());
        var onUpdate = ColumnSql.isMySql(dialect) ? definition.onUpdate() : "";
        return Stream.of(
                        fallback.isEmpty() ? "" : "default " + bracketed(fallback),
                        onUpdate.isEmpty() ? "" : "on update " + onUpdate,
                        column.collation(),
                        column.formula())
                .filter(option -> !option.isEmpty())
                .collect(joining(" "));
    }

    /** SQLite reports an expression without the brackets that it requires. */
    private String bracketed(String fallback) {
        var literal = "(?s)[+-]?[\\w.]+|[xX]?'[^']*+(''[^']*+)*+'|\"[^\"]*\"";
        return dialect != Dialect.SQLITE || fallback.matches(literal)
                ? fallback
                : "(" + fallback + ")";
    }

    /** Whether the component's Java type alone gives the column the type that it has. */
    private boolean isImplied(ColumnDetails actual, Column column) {
        if ((column.kind().equals("DECIMAL") && column.precision() == 0)
                || column.kind().startsWith(ComponentKinds.LIST)) {
            return false;
        }
        var implied = ColumnSql.type(dialect, column);
        return dialect == Dialect.SQLITE
                ? implied.equals(actual.type())
                : usualSpelling(implied).equals(usualSpelling(actual.type()));
    }

    private String usualSpelling(String type) {
        var usual =
                type.replace("character varying", "varchar")
                        .replace("binary varying", "varbinary")
                        .replace(" without time zone", "")
                        .replace(", ", ",")
                        .replaceFirst(
                                "^(?:(tinyint)\\(4|(smallint)\\(6|(int)\\(11|(bigint)\\(20)\\)$",
                                "$1$2$3$4");
        return dialect == Dialect.POSTGRES ? usual.replace("numeric", "decimal") : usual;
    }

    private void restrictWrites(ColumnDetails details, Column column) {
        boolean isComposite =
                dialect == Dialect.H2 && details.type().matches("(?s)row\\b.*|.* array(\\[\\d+])?");
        if (isComposite) {
            note(details, "is read-only, because H2 cannot read an array or a row from a string");
        }
        var onUpdate = details.definition().onUpdate();
        boolean isStamped = !onUpdate.isEmpty();
        if (details.isComputed()
                || isComposite
                || (isStamped && onUpdate.equals(details.definition().fallback()))) {
            notInserted.add(column.name());
        }
        // PostgreSQL and H2 refuse to set an identity column that is "generated always".
        if (details.isComputed()
                || isComposite
                || isStamped
                || (column.generated() && !column.key())) {
            notUpdated.add(column.name());
        }
    }

    private List<IndexDefinition> indexes() {
        var indexes = new ArrayList<IndexDefinition>();
        for (var details : table.indexes()) {
            var index = details.definition();
            if (index.columns().stream().anyMatch(column -> column.contains(","))) {
                notes.add(
                        "the index %s of %s cannot be declared, because a column has a comma in its"
                                        .formatted(index.name(), table.name())
                                + " name; --allow-drop would drop it");
            } else if (!details.isSpecial()) {
                // SQLite reserves the names that it gives to unique constraints.
                var name = index.name().startsWith("sqlite_autoindex_") ? "" : index.name();
                indexes.add(new IndexDefinition(name, index.unique(), index.columns()));
            }
        }
        return indexes;
    }

    /** A component refers to one column; the planner keeps the other foreign keys. */
    private List<Reference> references() {
        var references = new ArrayList<Reference>();
        for (var details : table.foreignKeys()) {
            var key = details.definition();
            boolean hasTenant =
                    key.columns().size() == 2 && key.columns().getFirst().equals(tenant);
            if (key.columns().size() == 1 || hasTenant) {
                references.add(
                        new Reference(
                                // SQLite only numbers them.
                                dialect == Dialect.SQLITE ? "" : key.name(),
                                key.columns().getLast(),
                                key.table(),
                                key.referenced().getLast(),
                                details.options().replaceAll(" ?on \\w+ no action", "").strip(),
                                hasTenant ? key.referenced().getFirst() : ""));
            }
        }
        // Of two keys on a column, the one without the tenant has all the options.
        references.sort(Comparator.comparing(Reference::tenant));
        return references;
    }

    private void note(ColumnDetails column, String text) {
        notes.add("the column %s of %s %s".formatted(column.name(), table.name(), text));
    }
}
