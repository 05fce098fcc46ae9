package io.doudou.data;

import static java.util.stream.Collectors.joining;

import io.doudou.data.Column.Trait;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Builds the SQL statements of one table, and caches the most common ones. */
final class TableSql {

    private static final String VALUES = " values ";

    private final Dialect dialect;
    private final String name;
    private final String table;
    private final List<Column<?>> columns;

    private final Statement insert;
    private final Statement insertWithKey;
    private final Statement update;
    private final Statement get;
    private final Statement delete;
    private final String selectRows;
    private final boolean updatesJson;
    private final @Nullable TenantColumn tenant;
    private final Statement getOfTenant;
    private final Statement deleteOfTenant;

    TableSql(Dialect dialect, String table, List<Column<?>> columns) {
        this.dialect = dialect;
        this.name = table;
        this.table = quoted(dialect, table);
        this.columns = columns;
        this.tenant = TenantColumn.of(table, columns);
        this.updatesJson = columns.stream().anyMatch(JsonType::isMerged);
        this.insert = insert(each -> !each.is(Trait.GENERATED));
        this.insertWithKey = insert(_ -> true);
        this.update = update(columns);
        this.selectRows = "select " + selected() + " from " + this.table;
        this.get = byKey(selectRows);
        this.delete = byKey(deleteRows());
        this.getOfTenant = ofTenant(get);
        this.deleteOfTenant = ofTenant(delete);
    }

    /** The schema is part of the name: {@code sales.t_order}. */
    static String quoted(Dialect dialect, String table) {
        return List.of(table.split("\\.")).stream().map(dialect::quoted).collect(joining("."));
    }

    /** The name of the table as it was declared. */
    String name() {
        return name;
    }

    /** The name of the table in SQL. */
    String table() {
        return table;
    }

    /**
     * Inserts a row.
     *
     * @param hasKey whether the row supplies its key although the database could generate it
     */
    Statement insert(boolean hasKey) {
        return hasKey ? insertWithKey : insert;
    }

    /** Inserts a row without these columns. */
    Statement insert(boolean hasKey, List<Column<?>> omitted) {
        return insert(each -> (hasKey || !each.is(Trait.GENERATED)) && !omitted.contains(each));
    }

    /** Inserts that many rows in one statement; the parameters are those of the first row. */
    Statement insert(boolean hasKey, int rows) {
        var one = insert(hasKey);
        if (rows == 1) {
            return one;
        }
        var values = one.sql().substring(one.sql().lastIndexOf(VALUES) + VALUES.length());
        return new Statement(one.sql() + (", " + values).repeat(rows - 1), one.parameters());
    }

    /** Sets all updatable columns of the row that matches in key and, if there is one, version. */
    Statement update() {
        return update;
    }

    /** Selects all columns, in order; the parameters are those of the key. */
    Statement get() {
        return get;
    }

    /** As {@link #get()}, with the tenant as the last parameter. */
    Statement getOfTenant() {
        return getOfTenant;
    }

    /** As {@link #delete()}, with the tenant as the last parameter. */
    Statement deleteOfTenant() {
        return deleteOfTenant;
    }

    private Statement ofTenant(Statement byKey) {
        return tenant == null
                ? byKey
                : new Statement(
                        byKey.sql() + " and " + equalsValue(tenant.column()),
                        IntStream.rangeClosed(1, byKey.parameters().length + 1).toArray());
    }

    /** Null if the table has no tenants. */
    @Nullable TenantColumn tenant() {
        return tenant;
    }

    /** The value of the tenant column in all visible rows; null if no row is hidden. */
    @Nullable Object currentTenant() {
        return tenant == null ? null : tenant.current();
    }

    /** Selects that many rows; the parameters are those of their keys. */
    Statement get(int rows) {
        var keys = keys();
        var each = keys.stream().map(this::equalsValue).collect(joining(" and ", "(", ")"));
        var first = keys.getFirst();
        var where =
                keys.size() == 1
                        ? "%s in (%s)"
                                .formatted(
                                        quoted(first),
                                        String.join(
                                                ", ",
                                                Collections.nCopies(rows, placeholder(first))))
                        : String.join(" or ", Collections.nCopies(rows, each));
        return new Statement(
                selectRows + " where " + where,
                IntStream.rangeClosed(1, rows * keys.size()).toArray());
    }

    /** Sets one column to the first parameter; the other parameters are those of the key. */
    Statement updateByKey(Column<?> column) {
        var keys = keys();
        return new Statement(
                "update " + table + " set " + equalsValue(column) + condition(keys),
                IntStream.rangeClosed(2, keys.size() + 1).toArray());
    }

    /** An update that matches no row. */
    Statement updateNothing() {
        var key = quoted(keys().getFirst());
        return new Statement(
                "update %s set %s = %s where 1 = 0".formatted(table, key, key), new int[0]);
    }

    private List<Column<?>> keys() {
        return columns.stream().filter(each -> each.is(Trait.KEY)).toList();
    }

    /** Selects all columns, in order, of all rows; a condition may follow. */
    String selectRows() {
        return selectRows;
    }

    /** Counts all rows; a condition may follow. */
    String selectCount() {
        return "select count(*) from " + table;
    }

    /** The parameters are those of the key. */
    Statement delete() {
        return delete;
    }

    /** Deletes all rows; a condition may follow. */
    String deleteRows() {
        return "delete from " + table;
    }

    /** Updates these columns and the version of all rows; a condition may follow. */
    Statement updateRows(List<Column<?>> changed) {
        return new Statement(
                "update " + table + " set " + String.join(", ", assignments(changed)),
                parameters(changed));
    }

    /** All columns, in order. */
    List<Column<?>> columns() {
        return columns;
    }

    String quoted(Column<?> column) {
        return dialect.quoted(column.name());
    }

    /** The SQL placeholder for a value of the column. */
    String placeholder(Column<?> column) {
        var placeholder = column.type().placeholder(dialect);
        return column.is(Trait.TENANT) && tenant != null && tenant.needsCollation(dialect)
                ? placeholder + " collate utf8mb4_bin"
                : placeholder;
    }

    /** Assigns the columns {@code set}, and increments the version if there is one. */
    private List<String> assignments(List<Column<?>> set) {
        var assignments = new ArrayList<>(set.stream().map(this::equalsValue).toList());
        for (var column : columns) {
            if (column.is(Trait.VERSION)) {
                assignments.add(quoted(column) + " = " + nextVersion(column, quoted(column)));
            }
        }
        return assignments;
    }

    /**
     * The expression for the version after {@code current}. SQLite would store one that the
     * component cannot hold; the absolute value of its smallest integer fails as an overflow.
     */
    String nextVersion(Column<?> column, String current) {
        return nextVersion(column, current, dialect);
    }

    static String nextVersion(Column<?> column, String current, Dialect dialect) {
        var type = column.type();
        if (dialect != Dialect.SQLITE || type.equals(ColumnTypes.LONG)) {
            return current + " + 1";
        }
        int max =
                type.equals(ColumnTypes.BYTE)
                        ? Byte.MAX_VALUE
                        : type.equals(ColumnTypes.SHORT) ? Short.MAX_VALUE : Integer.MAX_VALUE;
        return "case when %1$s = %2$s then abs(%3$s - sign(%1$s)) else %1$s + 1 end"
                .formatted(current, max, -Long.MAX_VALUE);
    }

    /**
     * Inserts a row, or updates the one that matches in the columns {@code matchColumns}.
     *
     * @param matchColumns the key, or a unique column
     * @param changed the columns to update in an existing row, whose version is always incremented
     */
    Statement upsert(boolean hasKey, List<Column<?>> matchColumns, List<Column<?>> changed) {
        var set =
                columns.stream()
                        .filter(each ->
                                changed.contains(each)
                                        || each.is(Trait.VERSION)
                                        || each.isChangeStamp())
                        .filter(each -> !matchColumns.contains(each) && !each.is(Trait.KEY))
                        .filter(each -> !each.is(Trait.NOT_UPDATED))
                        .map(this::newValue)
                        .toList();
        var insert = insert(hasKey);
        // The list of assignments must not be empty, so the matching column is set to itself.
        var first = quoted(matchColumns.getFirst());
        var conflict =
                dialect.isMySql()
                        ? " on duplicate key update "
                                + guard(matchColumns)
                                + (set.isEmpty() ? "" : ", ")
                        : " on conflict ("
                                + names(matchColumns)
                                + ") do update set "
                                + (set.isEmpty() ? first + " = " + value(first) : "");
        return new Statement(insert.sql() + conflict + String.join(", ", set), insert.parameters());
    }

    /**
     * MySQL updates the row that conflicts in any unique index. This assignment changes nothing,
     * but fails the statement with a subquery of two rows unless that row matches in these columns.
     */
    private String guard(List<Column<?>> matchColumns) {
        var matches =
                matchColumns.stream().map(this::quoted).map(name -> name + " = " + value(name));
        return "%1$s = if(%2$s, %1$s, (select null union all select null))"
                .formatted(quoted(matchColumns.getFirst()), matches.collect(joining(" and ")));
    }

    private String newValue(Column<?> column) {
        var name = quoted(column);
        return column.is(Trait.VERSION)
                ? name + " = " + nextVersion(column, table + "." + name)
                : name + " = " + value(name);
    }

    /** The expression for the value that the conflicting row would have been inserted with. */
    private String value(String name) {
        return dialect.isMySql() ? "values(" + name + ")" : "excluded." + name;
    }

    /** Updates the row that matches in the columns {@code matchColumns}, ignoring its version. */
    Statement updateBy(List<Column<?>> matchColumns, List<Column<?>> changed) {
        var set =
                changed.stream()
                        .filter(each -> !matchColumns.contains(each) && each.isUpdatable())
                        .toList();
        return updateRow(set, matchColumns);
    }

    /** Selects the row that matches in these columns. */
    Statement getBy(List<Column<?>> matchColumns) {
        return new Statement(selectRows + condition(matchColumns), parameters(matchColumns));
    }

    /** Selects some columns of the matching row, with the lock that an update of them takes. */
    Statement lockBy(List<Column<?>> matchColumns, List<Column<?>> selected) {
        var lock =
                switch (dialect) {
                    case POSTGRES -> " for no key update";
                    case H2, MARIADB, MYSQL -> " for update";
                    case SQLITE -> "";
                };
        return new Statement(
                "select " + names(selected) + " from " + table + condition(matchColumns) + lock,
                parameters(matchColumns));
    }

    private Statement insert(Predicate<Column<?>> chosen) {
        var set =
                columns.stream()
                        .filter(each -> !each.is(Trait.NOT_INSERTED))
                        .filter(chosen)
                        .toList();
        var counted =
                columns.stream()
                        .filter(each -> each.sequence(dialect).isPresent() && !set.contains(each))
                        .toList();
        if (set.isEmpty() && counted.isEmpty() && !dialect.isMySql()) {
            // Only the first form can be repeated for several rows, and SQLite lacks it.
            var defaults =
                    dialect == Dialect.POSTGRES
                            ? " (" + quoted(columns.getFirst()) + ")" + VALUES + "(default)"
                            : " default values";
            return new Statement("insert into " + table + defaults, parameters(set));
        }
        var values =
                Stream.concat(
                                set.stream().map(this::placeholder),
                                counted.stream().map(this::nextValue))
                        .collect(joining(", "));
        var names = names(Stream.concat(set.stream(), counted.stream()).toList());
        var sql = "insert into " + table + " (" + names + ")" + VALUES + "(" + values + ")";
        return new Statement(sql, parameters(set));
    }

    private String nextValue(Column<?> column) {
        var sequence = quoted(dialect, column.sequence(dialect).orElseThrow());
        return dialect == Dialect.H2 ? "next value for " + sequence : "nextval('" + sequence + "')";
    }

    /** Updates only these columns of the row with the key; the key itself is not updated. */
    Statement update(List<Column<?>> changed) {
        var set = changed.stream().filter(Column::isUpdatable).toList();
        return updateRow(set, keyAndVersion());
    }

    private Statement updateRow(List<Column<?>> changed, List<Column<?>> where) {
        var set =
                Stream.concat(changed.stream(), columns.stream().filter(Column::isChangeStamp))
                        .toList();
        var assignments = assignments(set);
        if (assignments.isEmpty()) {
            // SQL needs an assignment, and the caller needs to know whether the row exists.
            var name = quoted(where.getFirst());
            assignments.add(name + " = " + name);
        }
        var bound = new ArrayList<Column<?>>(set);
        bound.addAll(where);
        return new Statement(
                "update " + table + " set " + String.join(", ", assignments) + condition(where),
                parameters(bound));
    }

    /** The columns that an update must match, which include the tenant. */
    List<Column<?>> keyAndVersion() {
        return columns.stream()
                .filter(each ->
                        each.is(Trait.KEY) || each.is(Trait.VERSION) || each.is(Trait.TENANT))
                .toList();
    }

    /** Whether an update writes a JSON column. */
    boolean updatesJson() {
        return updatesJson;
    }

    private Statement byKey(String start) {
        var keys = keys();
        var parameters = IntStream.rangeClosed(1, keys.size()).toArray();
        return new Statement(start + condition(keys), parameters);
    }

    private String condition(List<Column<?>> equal) {
        return equal.stream().map(this::equalsValue).collect(joining(" and ", " where ", ""));
    }

    private String equalsValue(Column<?> column) {
        return quoted(column) + " = " + placeholder(column);
    }

    private String selected() {
        return columns.stream()
                .map(column -> column.type().selected(quoted(column), dialect))
                .collect(joining(", "));
    }

    private String names(List<Column<?>> some) {
        return some.stream().map(this::quoted).collect(joining(", "));
    }

    /** For each column of the table the number of its parameter; 0 when it is not bound. */
    private int[] parameters(List<Column<?>> bound) {
        var parameters = new int[columns.size()];
        for (int i = 0; i < parameters.length; i++) {
            parameters[i] = bound.indexOf(columns.get(i)) + 1;
        }
        return parameters;
    }

    /**
     * An SQL statement and its parameter mapping.
     *
     * @param parameters in the format of {@link BoundCells}
     */
    record Statement(String sql, int[] parameters) {

        /** The same query, which also locks its rows. */
        Statement forUpdate() {
            return new Statement(sql + " for update", parameters);
        }
    }
}
