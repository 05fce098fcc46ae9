package io.doudou.data.schema;

import static java.util.stream.Collectors.joining;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The parts of a schema at one moment, to find what a migration does beyond its description. */
final class SchemaSnapshot {

    private final List<Part> parts = new ArrayList<>();

    private SchemaSnapshot() {}

    /**
     * @param name as in {@link Words#part}
     * @param state equal while the part is unchanged, even if the database gives it another name
     * @param mentions other phrases by which a step announces a change of the part
     */
    private record Part(String name, List<?> state, List<String> mentions) {}

    /** Reads the current schema, and the records' tables in other schemas. */
    static SchemaSnapshot of(Catalog catalog, List<RecordDescription> records) throws SQLException {
        var tables = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        tables.addAll(catalog.tables());
        // An unqualified name with a dot cannot be inspected.
        tables.removeIf(name -> name.contains("."));
        records.stream()
                .map(RecordDescription::name)
                .filter(name -> name.contains("."))
                .forEach(tables::add);
        var snapshot = new SchemaSnapshot();
        for (var name : tables) {
            catalog.inspect(name).ifPresent(snapshot::add);
        }
        catalog.otherObjects().forEach(name -> snapshot.add("the " + name, List.of(name)));
        return snapshot;
    }

    /** A warning for each part that is gone or changed later, unless the proposal names it. */
    List<String> sideEffects(SchemaSnapshot later, Proposal proposal) {
        Set<List<?>> states = later.parts.stream().map(Part::state).collect(Collectors.toSet());
        var names = later.parts.stream().map(Part::name).collect(Collectors.toSet());
        var said =
                Stream.concat(
                                proposal.steps().stream().map(step -> step.change().words()),
                                proposal.warnings().stream())
                        .collect(joining("\n"));
        return parts.stream()
                .filter(part -> !states.contains(part.state()) && !isMentioned(part, said))
                .map(part ->
                        "this migration also "
                                + (names.contains(part.name()) ? "changes " : "drops ")
                                + part.name())
                .toList();
    }

    private static boolean isMentioned(Part part, String said) {
        return Stream.concat(Stream.of(part.name()), part.mentions().stream())
                .map(phrase -> Pattern.compile("(?iU)" + Pattern.quote(phrase) + "(?!\\w)"))
                .anyMatch(phrase -> phrase.matcher(said).find());
    }

    private void add(TableDetails details) {
        var table = details.name();
        add("the primary key of " + table, List.of(table, details.key()));
        for (var column : details.columns()) {
            add(Words.part("column", column.name(), table), List.of(table, column));
        }
        for (var check : details.checks()) {
            // Its condition is spelled anew when a column gets another type.
            add(Words.part("check", check.name(), table), List.of(table, check.name()));
        }
        details.indexes().forEach(index -> add(table, index));
        details.foreignKeys().forEach(key -> add(table, key));
    }

    private void add(String table, IndexDetails details) {
        var index = details.definition();
        add(
                Words.part("index", index.name(), table),
                List.of(
                        table,
                        details.isSpecial() ? index.name() : index.columns(),
                        index.unique()),
                "the index " + index.name() + " on " + table,
                Words.drop("column", String.join(", ", index.names()), table));
    }

    private void add(String table, ForeignKeyDetails details) {
        var key = details.definition();
        var columns = String.join(", ", key.columns());
        add(
                Words.part("foreign key", "(" + columns + ")", table),
                List.of(table, columns, key.table(), key.referenced(), details.effects()),
                Words.part("foreign key", key.name(), table),
                "let " + table + "." + columns + " refer");
    }

    private void add(String name, List<?> state, String... mentions) {
        parts.add(new Part(name, state, List.of(mentions)));
    }
}
