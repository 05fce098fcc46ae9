package io.doudou.data.schema;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Writes statements that fail with the keys of the rows which refer to another tenant's row, and
 * otherwise leave no trace. The database's own error would name one row, or none.
 *
 * @param key a new foreign key of the tenant and one other column
 */
record ForeignRows(Planning planning, TableDetails table, ForeignKeyDefinition key) {

    private static final int NAMED_MAX = 50;

    /** Empty if the other table does not have these columns yet. */
    Optional<Step> check() throws SQLException {
        var words =
                "find the rows whose %s.%s is no %s of their tenant"
                        .formatted(table.name(), key.columns().getLast(), key.table());
        return planning.catalog()
                .inspect(key.table())
                .filter(other ->
                        !table.key().isEmpty()
                                && key.referenced().stream()
                                        .allMatch(it -> other.column(it).isPresent()))
                .map(_ -> Step.of(words, failingWith(message())));
    }

    /**
     * MySQL and SQLite have no statement that raises an error on a condition, but quote an unfit
     * value.
     */
    private List<String> failingWith(String message) {
        return switch (planning.dialect()) {
            case POSTGRES ->
                    List.of(
                            "do $rows$ declare message text; begin %s; message := (%s); if message is not null then raise foreign_key_violation using message = message; end if; end $rows$"
                                    .formatted(RowSecurity.OF_ALL_TENANTS, message));
            case H2 ->
                    List.of(
                            "select signal('23506', message) from (%s) m where message is not null"
                                    .formatted(message));
            case SQLITE -> List.of("select json_extract('{}', (%s))".formatted(message));
            case MARIADB, MYSQL ->
                    List.of(
                            "set @doudou_rows = (%s)".formatted(message),
                            "create temporary table if not exists doudou_rows (of_another_tenant"
                                    + " int)",
                            "insert into doudou_rows values (@doudou_rows)",
                            "drop temporary table doudou_rows");
        };
    }

    /** A query for the text, which is null without such rows. */
    private String message() {
        var start =
                planning.ddl()
                        .text(
                                "%s.%s refers to another tenant at %s "
                                        .formatted(
                                                table.name(),
                                                key.columns().getLast(),
                                                String.join("/", table.key())));
        var text =
                switch (planning.dialect()) {
                    case POSTGRES, H2 -> start + " || string_agg(k, ', ')";
                    case SQLITE -> start + " || group_concat(k, ', ')";
                    case MARIADB, MYSQL -> "concat(" + start + ", group_concat(k separator ', '))";
                };
        return "select %s as message from (%s) r".formatted(text, rows());
    }

    private String rows() {
        var own = qualified("c", key.columns());
        var other = qualified("p", key.referenced());
        var identity = String.join(", ", qualified("c", table.key()));
        return "select concat_ws('/', %s, null) as k from %s c where %s is not null and not exists (select 1 from %s p where %s = %s and %s = %s) order by %s limit %s"
                .formatted(
                        identity,
                        planning.ddl().name(table.name()),
                        own.getLast(),
                        planning.ddl().name(key.table()),
                        other.getFirst(),
                        own.getFirst(),
                        other.getLast(),
                        own.getLast(),
                        identity,
                        NAMED_MAX);
    }

    private List<String> qualified(String alias, List<String> columns) {
        return columns.stream().map(it -> alias + "." + planning.dialect().quoted(it)).toList();
    }
}
