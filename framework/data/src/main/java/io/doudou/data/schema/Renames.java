package io.doudou.data.schema;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The requested renames, matched with tables and records. Not thread-safe. */
final class Renames {

    private final Planning planning;
    private final List<Step> steps = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    /** The old name of each renamed table, by its new name. */
    private final Map<String, String> oldTables = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    /** The new name of each renamed column, by the table's new name and the column's old one. */
    private final Map<String, Map<String, String>> columns =
            new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    private Renames(Planning planning) {
        this.planning = planning;
    }

    /** Matches renames as {@link Planner.Terms} has them. */
    static Renames of(Planning planning, Map<String, String> requested) throws SQLException {
        var renames = new Renames(planning);
        var sorted = new TreeMap<>(requested);
        for (var rename : sorted.entrySet()) {
            if (!renames.isOfColumn(rename.getKey(), rename.getValue(), requested)) {
                renames.note(rename, renames.matchTable(rename.getKey(), rename.getValue()));
            }
        }
        for (var rename : sorted.entrySet()) {
            if (renames.isOfColumn(rename.getKey(), rename.getValue(), requested)) {
                renames.note(rename, renames.matchColumn(rename.getKey(), rename.getValue()));
            }
        }
        return renames;
    }

    List<Step> steps() {
        return List.copyOf(steps);
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** One message for each rename that matches nothing. */
    List<String> problems() {
        return List.copyOf(problems);
    }

    /** The name that a record's table has now. */
    String storedName(String table) {
        return oldTables.getOrDefault(table, table);
    }

    boolean hasColumnsOf(String table) {
        return columns.containsKey(table);
    }

    /** A name with a dot is a column's, unless it is a table's with its schema. */
    private boolean isOfColumn(String old, String name, Map<String, String> requested) {
        int dot = old.lastIndexOf('.');
        if (dot < 0) {
            return false;
        }
        var table = old.substring(0, dot);
        return planning.record(name).isEmpty()
                || planning.record(table).isPresent()
                || requested.containsKey(table);
    }

    private void note(Map.Entry<String, String> rename, Optional<String> problem) {
        problem.ifPresent(reason ->
                problems.add(
                        "--rename %s:%s matches nothing: %s"
                                .formatted(rename.getKey(), rename.getValue(), reason)));
    }

    /** Returns why the rename is impossible, if it is. */
    private Optional<String> matchTable(String old, String name) throws SQLException {
        var record = planning.record(name);
        if (record.isEmpty()) {
            return Optional.of(
                    "no record has the table " + name + "; write a column as TABLE.OLD:NEW");
        }
        var table = record.get().name();
        if (planning.catalog().inspect(old).isEmpty()) {
            return Optional.of("there is no table " + old);
        }
        if (oldTables.containsKey(table) || planning.catalog().inspect(table).isPresent()) {
            return Optional.of("there is a table " + table + " already");
        }
        if (planning.tables().stream().anyMatch(each -> each.details().name().equals(old))) {
            return Optional.of("a record still has the table " + old);
        }
        oldTables.put(table, old);
        warn(old, "@Table");
        steps.add(
                Step.of(
                        "rename the table " + old + " to " + table,
                        planning.ddl().renameTable(old, table)));
        return Optional.empty();
    }

    private Optional<String> matchColumn(String place, String name) throws SQLException {
        var given = place.substring(0, place.lastIndexOf('.'));
        var old = Ddl.unqualified(place);
        var record = planning.record(newTable(given));
        if (record.isEmpty()) {
            return Optional.of("no record has the table " + given);
        }
        var table = record.get().name();
        var stored = planning.catalog().inspect(storedName(table));
        var from = stored.flatMap(each -> each.column(old));
        var to = record.get().column(name);
        var renamed =
                columns.computeIfAbsent(table, _ -> new TreeMap<>(String.CASE_INSENSITIVE_ORDER));
        if (stored.isEmpty() || from.isEmpty()) {
            return Optional.of("there is no column " + place);
        }
        if (to.isEmpty()) {
            return Optional.of("the record of " + table + " has no column " + name);
        }
        if (stored.get().column(name).isPresent() || renamed.containsValue(to.get().name())) {
            return Optional.of(
                    "there is a column %s.%s already; if a migration that has not shipped adds it, delete that file first"
                            .formatted(table, name));
        }
        if (record.get().column(old).isPresent()) {
            return Optional.of("the record of " + table + " still has the column " + old);
        }
        if (renamed.putIfAbsent(old, to.get().name()) != null) {
            return Optional.of(place + " is renamed twice");
        }
        warn(place, "@Column");
        steps.add(
                Step.of(
                        "rename the column %s of %s to %s".formatted(old, table, name),
                        planning.ddl().renameColumn(table, from.get().name(), to.get().name())));
        return Optional.empty();
    }

    private void warn(String old, String annotation) {
        warnings.add(
                "once %s is renamed, running nodes of the earlier version fail, and so does a rollback: stop them first, or keep the name with %s(name = \"%s\")"
                        .formatted(old, annotation, Ddl.unqualified(old)));
    }

    /** A stored table as it is after all renames, also those of the tables that it refers to. */
    TableDetails applied(TableDetails stored, String table) {
        return new TableDetails(
                table,
                stored.comment(),
                stored.collation(),
                stored.columns().stream().map(column -> applied(column, table)).toList(),
                newColumns(table, stored.key()),
                stored.indexes().stream().map(index -> applied(index, table)).toList(),
                stored.foreignKeys().stream().map(key -> applied(key, table)).toList(),
                stored.checks(),
                stored.hasRows());
    }

    private ColumnDetails applied(ColumnDetails column, String table) {
        return new ColumnDetails(
                column.definition().named(newColumn(table, column.name())),
                column.collation(),
                inMySqlText(column.formula(), table),
                column.sequence(),
                column.others().stream().map(clause -> inMySqlText(clause, table)).toList());
    }

    /** MySQL needs these clauses again when a column changes; it always quotes their names. */
    private String inMySqlText(String sql, String table) {
        var renamed = sql;
        for (var rename : columns.getOrDefault(table, Map.of()).entrySet()) {
            renamed = renamed.replace("`" + rename.getKey() + "`", "`" + rename.getValue() + "`");
        }
        return renamed;
    }

    private IndexDetails applied(IndexDetails index, String table) {
        var old = index.definition();
        var renamed = new ArrayList<String>();
        for (int i = 0; i < old.columns().size(); i++) {
            var name = old.names().get(i);
            renamed.add(newColumn(table, name) + old.columns().get(i).substring(name.length()));
        }
        return new IndexDetails(
                new IndexDefinition(old.name(), old.unique(), renamed),
                index.constraint(),
                index.isValid());
    }

    private ForeignKeyDetails applied(ForeignKeyDetails key, String table) {
        var old = key.definition();
        var target = newTable(old.table());
        return key.with(
                new ForeignKeyDefinition(
                        old.name(),
                        newColumns(table, old.columns()),
                        target,
                        newColumns(target, old.referenced()),
                        old.onDelete()));
    }

    private String newTable(String old) {
        return oldTables.entrySet().stream()
                .filter(rename -> rename.getValue().equalsIgnoreCase(old))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(old);
    }

    private List<String> newColumns(String table, List<String> old) {
        return old.stream().map(name -> newColumn(table, name)).toList();
    }

    private String newColumn(String table, String old) {
        return columns.getOrDefault(table, Map.of()).getOrDefault(old, old);
    }
}
