package io.doudou.data.schema;

import io.doudou.data.Dialect;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads SQLite tables from its pragmas, and what these omit from the {@code create table} text. */
final class SqliteCatalog extends Catalog {

    private static final String MASTER =
            "(select * from sqlite_master union all select * from sqlite_temp_master)";

    /** Computed columns are hidden from {@code table_info}. */
    private static final String COLUMNS =
            """
            select name, type, "notnull", coalesce(dflt_value, '') from pragma_table_xinfo(?)
            where hidden <> 1 order by cid
            """;

    private static final String INDEXES =
            """
            select l.name, l."unique", l.partial or x.name is null, coalesce(x.name, ''), x."desc",
                false, case l.origin when 'u' then l.name else '' end, true
            from pragma_index_list(?) l, pragma_index_xinfo(l.name) x
            where l.origin <> 'pk' and x.key
            order by l.name, x.seqno
            """;

    /** SQLite's foreign keys have only numbers, and may omit the referenced column. */
    private static final String REFERENCES =
            """
            select id, "from", "table",
                coalesce("to", (select name from pragma_table_info(f."table") where pk = f.seq + 1), 'id'),
                'on delete ' || on_delete || ' on update ' || on_update
            from pragma_foreign_key_list(?) f
            order by id, seq
            """;

    private static final String REFERRING =
            """
            select 1 from sqlite_master m, pragma_foreign_key_list(m.name) f
            where m.type = 'table' and lower(f."table") = lower(?)
            """;

    private static final String INDEXES_AND_TRIGGERS =
            """
            select name, sql from sqlite_master
            where lower(tbl_name) = lower(?) and type in ('index', 'trigger') and sql is not null
            """;

    SqliteCatalog(Connection connection) {
        super(connection, Dialect.SQLITE);
    }

    @Override
    public List<String> tables() throws SQLException {
        return query(
                "select name from sqlite_master where type = 'table' and name not like 'sqlite_%'"
                        + " order by name",
                row -> row.getString(1));
    }

    @Override
    List<String> otherObjects() throws SQLException {
        return query(
                "select type || ' ' || name from sqlite_master where type in ('trigger', 'view')",
                row -> row.getString(1));
    }

    @Override
    Optional<TableDetails> inspect(String table) throws SQLException {
        var found =
                query(
                        "select name, sql from "
                                + MASTER
                                + " where type = 'table' and lower(name) = lower(?)",
                        row -> List.of(row.getString(1), row.getString(2)),
                        table);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        var name = found.getFirst().getFirst();
        var text = new SqliteTable(found.getFirst().getLast());
        var key =
                query(
                        "select name from pragma_table_info(?) where pk > 0 order by pk",
                        row -> row.getString(1),
                        name);
        return Optional.of(
                new TableDetails(
                        name,
                        "",
                        "",
                        query(COLUMNS, row -> column(row, key, text), name),
                        key,
                        indexes(INDEXES, name),
                        foreignKeys(REFERENCES, name).stream()
                                .map(each -> withDeferral(each, text))
                                .toList(),
                        text.checks(),
                        hasRows(name)));
    }

    private static ColumnDetails column(ResultSet row, List<String> key, SqliteTable text)
            throws SQLException {
        var name = row.getString(1);
        var type = row.getString(2).toLowerCase(Locale.ROOT);
        var definition =
                new ColumnDefinition(
                        name,
                        type,
                        row.getInt(3) == 0 && !key.contains(name),
                        key.equals(List.of(name)) && type.equals("integer"),
                        row.getString(4),
                        "",
                        "");
        var clauses = text.clauses(name);
        return new ColumnDetails(
                definition,
                text(clauses, Clause::isCollation),
                text(clauses, Clause::isFormula),
                "",
                List.of());
    }

    private static String text(List<Clause> clauses, Predicate<Clause> kind) {
        return String.join(" ", clauses.stream().filter(kind).map(Clause::text).toList());
    }

    private static ForeignKeyDetails withDeferral(ForeignKeyDetails key, SqliteTable text) {
        var each = key.definition();
        var options = key.options() + " " + text.foreignKey(each.columns());
        return ForeignKeyDetails.of(
                each.name(), each.columns(), each.table(), each.referenced(), options);
    }

    @Override
    List<String> unnamedChecks(TableDetails table) throws SQLException {
        return new SqliteTable(statement(table.name())).unnamedChecks();
    }

    /** Whether a foreign key refers to the table, be it one of its own. */
    boolean isReferenced(String table) throws SQLException {
        return !query(REFERRING, _ -> true, table).isEmpty();
    }

    boolean enforcesForeignKeys() throws SQLException {
        return query("pragma foreign_keys", row -> row.getBoolean(1)).getFirst();
    }

    List<Definition> indexesAndTriggers(String table) throws SQLException {
        return query(
                INDEXES_AND_TRIGGERS,
                row -> new Definition(row.getString(1), row.getString(2)),
                table);
    }

    /** The statement that created a table. */
    String statement(String table) throws SQLException {
        var sql = "select sql from sqlite_master where type = 'table' and lower(name) = lower(?)";
        return String.join("", query(sql, row -> row.getString(1), table));
    }

    /** A trigger or index with the statement that created it. */
    record Definition(String name, String sql) {}
}
