package io.doudou.data.schema;

import io.doudou.data.Dialect;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads MySQL and MariaDB tables from {@code show create table}, the only complete source that also
 * works for temporary tables.
 */
final class MySqlCatalog extends Catalog {

    MySqlCatalog(Connection connection, Dialect dialect) {
        super(connection, dialect);
    }

    @Override
    public List<String> tables() throws SQLException {
        return query(
                "select table_name from information_schema.tables where table_schema = database()"
                        + " and table_type = 'BASE TABLE' order by table_name",
                row -> row.getString(1));
    }

    /** Here a column's own character set and collation are part of its type. */
    @Override
    public Optional<TableDefinition> read(String table) throws SQLException {
        return inspect(table).map(MySqlCatalog::withCollatedTypes);
    }

    private static TableDefinition withCollatedTypes(TableDetails table) {
        var columns = new ArrayList<ColumnDetails>();
        for (var column : table.columns()) {
            var type = (column.type() + " " + column.collation()).strip();
            columns.add(column.with(column.definition().withType(type)));
        }
        return table.withColumns(columns).definition();
    }

    @Override
    Optional<TableDetails> inspect(String table) throws SQLException {
        String text;
        try {
            text = query("show create table " + quoted(table), row -> row.getString(2)).getFirst();
        } catch (SQLException failure) {
            if ("42S02".equals(failure.getSQLState())) {
                return Optional.empty();
            }
            throw failure;
        }
        if (!text.matches("(?s)CREATE (TEMPORARY )?TABLE .*")) {
            throw new SQLException(table + " is a view, not a table");
        }
        return Optional.of(details(table, text, hasRows(table)));
    }

    @Override
    List<String> columnsOfIndex(String table, String index) throws SQLException {
        var sql = "show index from " + quoted(table) + " where key_name = ? and column_name <> ''";
        return query(sql, row -> row.getString("column_name"), index);
    }

    /** Trailing spaces count too, except before MySQL 8.0.17, which has no such collation. */
    @Override
    String exactCollation() throws SQLException {
        var best = dialect() == Dialect.MARIADB ? "utf8mb4_nopad_bin" : "utf8mb4_0900_bin";
        var sql = "select 1 from information_schema.collations where collation_name = ?";
        return "character set utf8mb4 collate "
                + (query(sql, _ -> true, best).isEmpty() ? "utf8mb4_bin" : best);
    }

    /** Reads {@code CREATE TABLE `name` (...) ENGINE=... COMMENT='...'}. */
    private TableDetails details(String table, String text, boolean hasRows) {
        var body = SqlText.group(text, dialect());
        var options = SqlText.parts(text.substring(body.end()), dialect());
        var charset = option(options, "CHARSET").map(name -> "character set " + name).orElse("");
        var collation = option(options, "COLLATE").map(name -> " collate " + name).orElse("");
        var columns = new ArrayList<ColumnDetails>();
        var key = new ArrayList<String>();
        var indexes = new ArrayList<IndexDetails>();
        var foreignKeys = new ArrayList<ForeignKeyDetails>();
        var checks = new ArrayList<CheckDefinition>();
        for (var item : SqlText.items(SqlText.inner(body.text()), dialect())) {
            var words = SqlText.parts(item, dialect());
            switch (words.getFirst()) {
                case "PRIMARY" -> key.addAll(SqlText.names(words.get(2), dialect()));
                case "UNIQUE" -> indexes.add(index(words, 2, true));
                case "KEY" -> indexes.add(index(words, 1, false));
                case "FULLTEXT", "SPATIAL", "VECTOR" -> indexes.add(special(words.get(2), false));
                case "PERIOD" -> {}
                case "CONSTRAINT" -> {
                    if (words.get(2).equals("FOREIGN")) {
                        foreignKeys.add(foreignKey(words));
                    } else {
                        checks.add(check(words));
                    }
                }
                default -> columns.add(column(item.strip(), collation));
            }
        }
        var comment = option(options, "COMMENT").map(SqlText::text).orElse("");
        return new TableDetails(
                table,
                comment,
                charset + collation,
                columns,
                key,
                indexes,
                foreignKeys,
                checks,
                hasRows);
    }

    private static Optional<String> option(List<String> options, String name) {
        int at = options.indexOf(name);
        return at < 0 ? Optional.empty() : Optional.of(options.get(at + 2));
    }

    private ColumnDetails column(String item, String tableCollation) {
        var name = SqlText.parts(item, dialect()).getFirst();
        var type = "";
        boolean nullable = true;
        boolean generated = false;
        var fallback = "";
        var onUpdate = "";
        var comment = "";
        var collation = "";
        var formula = "";
        var others = new ArrayList<String>();
        for (var clause : Clause.split(item.substring(name.length()), dialect())) {
            switch (clause.keyword()) {
                case "" -> type = clause.text();
                case "not", "null" -> nullable = clause.keyword().equals("null");
                case "auto_increment" -> generated = true;
                case "default" -> fallback = clause.value().equals("NULL") ? "" : clause.value();
                case "on" -> onUpdate = clause.value();
                case "comment" -> comment = SqlText.text(clause.value());
                case "character" -> collation = clause.text();
                case "collate" ->
                        collation =
                                tableCollation.equals(" collate " + clause.value())
                                        ? ""
                                        : (collation + " " + clause.text()).strip();
                case "generated", "as" -> formula = clause.text();
                default -> others.add(clause.text());
            }
        }
        var definition =
                new ColumnDefinition(
                        SqlText.name(name), type, nullable, generated, fallback, onUpdate, comment);
        return new ColumnDetails(definition, collation, formula, "", others);
    }

    private IndexDetails index(List<String> words, int from, boolean unique) {
        var columns = new ArrayList<String>();
        for (var item : SqlText.items(SqlText.inner(words.get(from + 1)), dialect())) {
            var parts = SqlText.parts(item, dialect());
            if (parts.stream().anyMatch(part -> part.startsWith("("))) {
                // A prefix index or an expression index.
                return special(words.get(from), unique);
            }
            boolean isDescending = parts.getLast().equals("DESC");
            columns.add(SqlText.name(parts.getFirst()) + (isDescending ? " desc" : ""));
        }
        return IndexDetails.plain(
                new IndexDefinition(SqlText.name(words.get(from)), unique, columns));
    }

    private static IndexDetails special(String name, boolean unique) {
        return IndexDetails.plain(new IndexDefinition(SqlText.name(name), unique, List.of()));
    }

    /** {@code CONSTRAINT name FOREIGN KEY (a) REFERENCES schema.t (b) ON DELETE CASCADE}. */
    private ForeignKeyDetails foreignKey(List<String> words) {
        boolean hasSchema = words.get(7).equals(".");
        int at = hasSchema ? 8 : 6;
        return ForeignKeyDetails.of(
                SqlText.name(words.get(1)),
                SqlText.names(words.get(4), dialect()),
                (hasSchema ? SqlText.name(words.get(6)) + "." : "") + SqlText.name(words.get(at)),
                SqlText.names(words.get(at + 1), dialect()),
                String.join(" ", words.subList(at + 2, words.size())));
    }

    private static CheckDefinition check(List<String> words) {
        return new CheckDefinition(
                SqlText.name(words.get(1)), SqlText.inner(words.get(words.indexOf("CHECK") + 1)));
    }
}
