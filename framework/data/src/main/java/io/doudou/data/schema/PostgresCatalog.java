package io.doudou.data.schema;

import io.doudou.data.Dialect;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Reads PostgreSQL tables from {@code pg_catalog}. */
final class PostgresCatalog extends Catalog {

    private static final String TABLES =
            """
            select tablename from pg_tables where schemaname = current_schema() order by tablename
            """;

    private static final String COLUMNS =
            """
            select a.attname, format_type(a.atttypid, a.atttypmod), not a.attnotnull,
                a.attidentity <> '', coalesce(pg_get_expr(d.adbin, d.adrelid), ''),
                coalesce(col_description(a.attrelid, a.attnum), ''), a.attgenerated,
                case when a.attcollation in (0, t.typcollation) then ''
                    else 'collate ' || a.attcollation::regcollation end
            from pg_attribute a
            join pg_type t on t.oid = a.atttypid
            left join pg_attrdef d on d.adrelid = a.attrelid and d.adnum = a.attnum
            where a.attrelid = to_regclass(?) and a.attnum > 0 and not a.attisdropped
            order by a.attnum
            """;

    /** An index is special unless its definition ends with nothing but a list of columns. */
    private static final String INDEXES =
            """
            select c.relname, x.indisunique,
                x.indisexclusion or x.indpred is not null or x.indexprs is not null
                    or pg_get_indexdef(x.indexrelid) !~
                    ' USING btree [(]((("[^"]*")+|[[:alnum:]_$]+)( DESC)?(, )?)+[)]( WITH [(].*[)])?$',
                coalesce(a.attname, ''), (x.indoption[k - 1] & 1) = 1, x.indisprimary,
                coalesce(u.conname, ''), x.indisvalid or c.relkind = 'I'
            from pg_index x
            join pg_class c on c.oid = x.indexrelid
            left join pg_constraint u on u.conindid = x.indexrelid and u.contype = 'u'
            cross join generate_series(1, x.indnkeyatts) k
            left join pg_attribute a on a.attrelid = x.indrelid and a.attnum = x.indkey[k - 1]
            where x.indrelid = to_regclass(?)
            order by c.relname, k
            """;

    /** Excludes the copies that a foreign key has for each partition of its target. */
    private static final String REFERENCES =
            """
            select f.conname, a.attname,
                case when pg_table_is_visible(t.oid) then t.relname
                    else n.nspname || '.' || t.relname end,
                r.attname, pg_get_constraintdef(f.oid)
            from pg_constraint f
            join pg_class t on t.oid = f.confrelid
            join pg_namespace n on n.oid = t.relnamespace
            cross join generate_subscripts(f.conkey, 1) k
            join pg_attribute a on a.attrelid = f.conrelid and a.attnum = f.conkey[k]
            join pg_attribute r on r.attrelid = f.confrelid and r.attnum = f.confkey[k]
            where f.contype = 'f' and f.conrelid = to_regclass(?) and not exists (
                select from pg_constraint p where p.oid = f.conparentid and p.conrelid = f.conrelid)
            order by f.conname, k
            """;

    private static final String CHECKS =
            """
            select conname, pg_get_expr(conbin, conrelid) from pg_constraint
            where contype = 'c' and conrelid = to_regclass(?) order by conname
            """;

    private static final String COLUMNS_OF_INDEX =
            """
            select a.attname from pg_index x
            join pg_class c on c.oid = x.indexrelid
            join pg_attribute a on a.attrelid = x.indrelid
            where x.indrelid = to_regclass(?) and c.relname = ? and (a.attnum = any (x.indkey)
              or exists (select from pg_depend d where d.classid = 'pg_class'::regclass
                and d.objid = c.oid and d.refobjid = a.attrelid and d.refobjsubid = a.attnum))
            order by a.attnum
            """;

    /** All that is dropped automatically with a column, but for what a table's details have. */
    private static final String OTHER_OBJECTS =
            """
            select distinct pg_describe_object(classid, objid, 0) from pg_depend
            where refclassid = 'pg_class'::regclass and refobjsubid > 0 and deptype = 'a'
              and classid not in ('pg_attrdef'::regclass, 'pg_constraint'::regclass)
              and objid not in (select indexrelid from pg_index)
            """;

    PostgresCatalog(Connection connection) {
        super(connection, Dialect.POSTGRES);
    }

    @Override
    public List<String> tables() throws SQLException {
        return query(TABLES, row -> row.getString(1));
    }

    @Override
    Optional<TableDetails> inspect(String table) throws SQLException {
        var name = quoted(table);
        var comments =
                query(
                        "select coalesce(obj_description(to_regclass(?)), '') where to_regclass(?)"
                                + " is not null",
                        row -> row.getString(1),
                        name,
                        name);
        if (comments.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new TableDetails(
                        table,
                        comments.getFirst(),
                        "",
                        query(COLUMNS, PostgresCatalog::column, name),
                        key(INDEXES, name),
                        indexes(INDEXES, name),
                        foreignKeys(REFERENCES, name),
                        checks(CHECKS, name),
                        hasRows(table)));
    }

    @Override
    List<String> columnsOfIndex(String table, String index) throws SQLException {
        return query(COLUMNS_OF_INDEX, row -> row.getString(1), quoted(table), index);
    }

    @Override
    List<String> otherObjects() throws SQLException {
        return query(OTHER_OBJECTS, row -> row.getString(1));
    }

    boolean isPartitioned(String table) throws SQLException {
        var sql = "select 1 from pg_class where oid = to_regclass(?) and relkind = 'p'";
        return !query(sql, _ -> true, quoted(table)).isEmpty();
    }

    /** The sequence that belongs to a {@code serial} column; none if it uses a shared one. */
    Optional<String> ownSequence(String table, String column) throws SQLException {
        return query(
                        "select s from pg_get_serial_sequence(?, ?) s where s is not null",
                        row -> row.getString(1),
                        quoted(table),
                        column)
                .stream()
                .findFirst();
    }

    private static ColumnDetails column(ResultSet row) throws SQLException {
        var expression = row.getString(5);
        var formula =
                switch (row.getString(7)) {
                    case "s" -> "generated always as (" + expression + ") stored";
                    case "v" -> "generated always as (" + expression + ") virtual";
                    default -> "";
                };
        boolean isSerial = expression.startsWith("nextval(");
        var definition =
                new ColumnDefinition(
                        row.getString(1),
                        row.getString(2),
                        row.getBoolean(3),
                        row.getBoolean(4) || isSerial,
                        isSerial || !formula.isEmpty() ? "" : expression,
                        "",
                        row.getString(6));
        return new ColumnDetails(
                definition, row.getString(8), formula, isSerial ? expression : "", List.of());
    }
}
