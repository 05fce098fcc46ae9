package io.doudou.data.schema;

import static io.doudou.data.Dialect.SQLITE;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The {@code create table} statement of an SQLite table, as a text that can be edited. Columns and
 * constraints that are not edited stay as they were written, whatever they say. Not thread-safe.
 */
final class SqliteTable {

    private static final Set<String> CONSTRAINTS =
            Set.of("check", "constraint", "foreign", "primary", "unique");

    private static final String NEW_LINE = "\n    ";

    private final List<String> columns = new ArrayList<>();
    private final List<String> constraints = new ArrayList<>();
    private final String options;

    SqliteTable(String createTable) {
        var body = SqlText.group(createTable, SQLITE);
        var inner = body.text().substring(1, body.text().length() - 1);
        for (var item : SqlText.items(inner, SQLITE)) {
            var words = SqlText.parts(item, SQLITE);
            if (!words.isEmpty()) {
                var first = words.getFirst().toLowerCase(Locale.ROOT);
                (CONSTRAINTS.contains(first) ? constraints : columns).add(item);
            }
        }
        this.options = createTable.substring(Math.min(body.end(), createTable.length()));
    }

    /** All that follows the table's name. */
    String body() {
        var items = new ArrayList<>(columns);
        items.addAll(constraints);
        return "(" + String.join(",", items) + ")" + options;
    }

    /** The clauses of a column; none if there is no such column. */
    List<Clause> clauses(String column) {
        return columns.stream()
                .filter(item -> nameOf(item).equalsIgnoreCase(column))
                .flatMap(item -> clausesOf(item).stream())
                .toList();
    }

    /** The checks that have names. */
    List<CheckDefinition> checks() {
        return allChecks().filter(check -> !check.name().isEmpty()).toList();
    }

    /** The conditions of the checks without names. */
    List<String> unnamedChecks() {
        return allChecks()
                .filter(check -> check.name().isEmpty())
                .map(CheckDefinition::condition)
                .toList();
    }

    private Stream<CheckDefinition> allChecks() {
        return Stream.concat(
                        columns.stream().flatMap(item -> clausesOf(item).stream()),
                        constraints.stream().flatMap(item -> Clause.split(item, SQLITE).stream()))
                .filter(clause -> clause.keyword().equals("check"))
                .map(clause -> new CheckDefinition(clause.name(), condition(clause)));
    }

    private static String condition(Clause check) {
        return SqlText.inner(SqlText.group(check.value(), SQLITE).text());
    }

    /** The SQL of the foreign key with these columns. */
    String foreignKey(List<String> names) {
        var own = names.size() == 1 ? clauses(names.getFirst()) : List.<Clause>of();
        return own.stream()
                        .filter(clause -> clause.keyword().equals("references"))
                        .map(Clause::text)
                        .collect(joining(" "))
                + constraints.stream().filter(isOn("foreign", names)).collect(joining(" "));
    }

    boolean hasAutoincrement() {
        return Stream.concat(columns.stream(), constraints.stream())
                .anyMatch(
                        item -> item.matches("(?is).*\\bprimary\\s+key\\b.*\\bautoincrement\\b.*"));
    }

    void addColumn(String sql) {
        columns.add(NEW_LINE + sql);
    }

    void addConstraint(String sql) {
        constraints.add(NEW_LINE + sql);
    }

    /** Gives a column other clauses, of which the first is its type. */
    void editColumn(String column, UnaryOperator<List<Clause>> edit) {
        columns.replaceAll(item -> nameOf(item).equalsIgnoreCase(column) ? edit(item, edit) : item);
    }

    void removeColumn(String column) {
        columns.removeIf(item -> nameOf(item).equalsIgnoreCase(column));
    }

    void removeCheck(String name) {
        Predicate<Clause> isIt =
                clause -> clause.keyword().equals("check") && clause.name().equalsIgnoreCase(name);
        columns.replaceAll(item -> edit(item, clauses -> without(clauses, isIt)));
        constraints.removeIf(item -> Clause.split(item, SQLITE).stream().allMatch(isIt));
    }

    void removeForeignKey(List<String> names) {
        remove("references", "foreign", names);
    }

    void removePrimaryKey(List<String> names) {
        remove("primary", "primary", names);
    }

    void removeUnique(List<String> names) {
        remove("unique", "unique", names);
    }

    private void remove(String ofColumn, String ofTable, List<String> names) {
        if (names.size() == 1) {
            editColumn(
                    names.getFirst(),
                    clauses -> without(clauses, clause -> clause.keyword().equals(ofColumn)));
        }
        constraints.removeIf(isOn(ofTable, names));
    }

    private static Predicate<String> isOn(String keyword, List<String> names) {
        return item -> {
            var words = SqlText.parts(item, SQLITE);
            int at = words.getFirst().equalsIgnoreCase("constraint") ? 2 : 0;
            return words.get(at).equalsIgnoreCase(keyword)
                    && String.join(",", SqlText.names(SqlText.group(item, SQLITE).text(), SQLITE))
                            .equalsIgnoreCase(String.join(",", names));
        };
    }

    private static List<Clause> without(List<Clause> clauses, Predicate<Clause> unwanted) {
        return clauses.stream().filter(unwanted.negate()).toList();
    }

    private static String edit(String item, UnaryOperator<List<Clause>> edit) {
        var old = clausesOf(item);
        var clauses = edit.apply(old);
        if (clauses.equals(old)) {
            return item;
        }
        var tokens = SqlText.tokens(item, SQLITE);
        return item.substring(0, tokens.getFirst().end())
                + clauses.stream().map(clause -> " " + clause.text()).collect(joining())
                + item.substring(tokens.getLast().end());
    }

    private static String nameOf(String item) {
        return SqlText.name(SqlText.parts(item, SQLITE).getFirst());
    }

    private static List<Clause> clausesOf(String item) {
        return Clause.split(item.substring(SqlText.tokens(item, SQLITE).getFirst().end()), SQLITE);
    }
}
