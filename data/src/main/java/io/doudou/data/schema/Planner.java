package io.doudou.data.schema;

import io.doudou.data.Dialect;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Plans the changes that update a database's tables to match their records. Changes that could lose
 * data are planned only if they are allowed. Not thread-safe.
 *
 * <pre>{@code
 * var plan = new Planner(Catalog.of(connection), new Planner.Terms(false, Map.of())).plan(records);
 * }</pre>
 *
 * <p>Every database spells types, defaults and checks differently. The planner therefore creates a
 * temporary table from the record, reads its definition back, and compares that with the real
 * table. A matching table thus needs no statement, on any database and version.
 */
public final class Planner {

    private final Catalog catalog;
    private final Terms terms;
    private final Ddl ddl;

    private final List<Change> renames = new ArrayList<>();
    private final List<Change> changes = new ArrayList<>();
    private final List<Change> references = new ArrayList<>();
    private final List<Change> drops = new ArrayList<>();
    private final List<String> left = new ArrayList<>();
    private final List<String> obstacles = new ArrayList<>();

    /** The tables that the records' foreign keys refer to. */
    private final List<String> referenced = new ArrayList<>();

    /** The rebuilt tables that keep undeclared parts, in which a rename would leave old names. */
    private final List<String> rebuiltWithUndeclared = new ArrayList<>();

    /** Creates a planner, which can be used for one plan. */
    public Planner(Catalog catalog, Terms terms) {
        this.catalog = catalog;
        this.terms = terms;
        this.ddl = new Ddl(catalog.dialect());
    }

    /**
     * The planning options.
     *
     * @param allowDrop whether to plan drops, even of indexes, and changes that could lose data
     * @param renames old names to new ones: {@code t_book} to {@code book}, {@code book.name} to
     *     {@code title}
     */
    public record Terms(boolean allowDrop, Map<String, String> renames) {
        public Terms {
            renames = Map.copyOf(renames);
        }
    }

    /** The plan for the tables of these records; other tables stay as they are. */
    public Plan plan(List<RecordDescription> records) throws SQLException {
        for (var record : records) {
            record.references().forEach(reference -> referenced.add(reference.table()));
        }
        for (var record : records) {
            plan(DesiredTable.table(catalog.dialect(), record));
        }
        if (!renames.isEmpty() && !rebuiltWithUndeclared.isEmpty()) {
            obstacles.add(
                    "rebuilding %s must keep indexes, constraints or triggers that no record"
                                    .formatted(String.join(", ", rebuiltWithUndeclared))
                            + " declares: apply the renames first, then change the columns");
        }
        var all = new ArrayList<>(renames);
        all.addAll(changes);
        all.addAll(references);
        all.addAll(drops);
        return new Plan(all, left, obstacles);
    }

    private void plan(TableDefinition wanted) throws SQLException {
        var found = catalog.read(wanted.name());
        if (found.isEmpty()) {
            var old = oldName(wanted.name());
            found = old.isEmpty() ? found : catalog.read(old);
            if (found.isPresent()) {
                var words = "rename the table " + old + " to " + wanted.name();
                renames.add(Change.of(words, ddl.renameTable(old, wanted.name())));
            }
        }
        if (found.isPresent()) {
            change(found.get(), wanted);
        } else {
            create(wanted);
        }
    }

    private String oldName(String name) {
        return terms.renames().entrySet().stream()
                .filter(rename -> rename.getValue().equals(name))
                .map(Map.Entry::getKey)
                .filter(old -> !old.contains("."))
                .findFirst()
                .orElse("");
    }

    private void create(TableDefinition wanted) {
        changes.add(new Change("create the table " + wanted.name(), ddl.createTable(wanted)));
        wanted.indexes().forEach(index -> addIndex(wanted, index));
        if (catalog.dialect() != Dialect.SQLITE) {
            wanted.foreignKeys().forEach(key -> addForeignKey(wanted, key));
        }
    }

    private void addIndex(TableDefinition wanted, IndexDefinition index) {
        var columns = String.join(", ", index.columns());
        var words =
                "create the index %s on %s (%s)".formatted(index.name(), wanted.name(), columns);
        changes.add(Change.of(words, ddl.createIndex(wanted.name(), index)));
    }

    private void addForeignKey(TableDefinition wanted, ForeignKeyDefinition key) {
        var columns = String.join(", ", key.columns());
        var words = "let %s.%s refer to %s".formatted(wanted.name(), columns, key.table());
        references.add(Change.of(words, ddl.addForeignKey(wanted.name(), key)));
    }

    /** Plans the renames of a table's columns, and returns the renamed definition. */
    private TableDefinition renamed(TableDefinition found, TableDefinition wanted) {
        var columns = new ArrayList<ColumnDefinition>();
        for (var column : found.columns()) {
            var other = terms.renames().get(wanted.name() + "." + column.name());
            if (other == null || wanted.column(column.name()).isPresent()) {
                columns.add(column);
            } else {
                columns.add(column.named(other));
                var words =
                        "rename the column "
                                + column.name()
                                + " of "
                                + wanted.name()
                                + " to "
                                + other;
                var sql = ddl.renameColumn(wanted.name(), column.name(), other);
                renames.add(Change.of(words, sql));
            }
        }
        return new TableDefinition(
                wanted.name(),
                found.comment(),
                columns,
                found.key(),
                found.indexes(),
                found.foreignKeys(),
                found.checks(),
                found.hasRows());
    }

    private void change(TableDefinition stored, TableDefinition wanted) throws SQLException {
        var found = renamed(stored, wanted);
        var sketch = new TemporaryTables(catalog).of(wanted);
        if (!String.join(",", found.key()).equalsIgnoreCase(String.join(",", wanted.key()))) {
            var is = String.join(", ", found.key());
            var be = String.join(", ", wanted.key());
            obstacles.add(
                    "the primary key of %s is (%s), and the record says (%s): change it by hand"
                            .formatted(wanted.name(), is, be));
        }
        if (catalog instanceof SqliteCatalog sqlite && needsRebuild(found, sketch)) {
            boolean getsReference = referenced.stream().anyMatch(wanted.name()::equalsIgnoreCase);
            rebuild(found, wanted, new SqliteRebuild(sqlite, stored.name(), getsReference));
            return;
        }
        for (var column : wanted.columns()) {
            change(found, column, sketch.column(column.name()).orElseThrow());
        }
        if (hasComments() && !found.comment().equals(wanted.comment())) {
            var words = "change the comment of " + wanted.name();
            changes.add(Change.of(words, ddl.commentOnTable(wanted.name(), wanted.comment())));
        }
        changeIndexes(found, wanted);
        changeForeignKeys(found, wanted);
        changeChecks(found, wanted, sketch);
        dropColumns(found, wanted);
    }

    private boolean hasComments() {
        return catalog.dialect() != Dialect.SQLITE;
    }

    private void change(TableDefinition found, ColumnDefinition wanted, ColumnDefinition sketch) {
        var old = found.column(wanted.name());
        if (old.isEmpty()) {
            addColumn(found, wanted);
            return;
        }
        var is = hasComments() ? old.get() : old.get().withComment("");
        var be = sketch.withComment(hasComments() ? wanted.comment() : "").named(is.name());
        if (is.equals(be)) {
            return;
        }
        var place = "the column " + wanted.name() + " of " + found.name();
        var words = "change " + place + ": " + difference(is, be);
        if (TypeChange.loses(is.type(), be.type()) && found.hasRows() && !terms.allowDrop()) {
            left.add(words);
        } else {
            changes.add(new Change(words, ddl.changeColumn(found.name(), is, be)));
        }
    }

    private void addColumn(TableDefinition found, ColumnDefinition column) {
        if (hasValue(found, column)) {
            var words = "add the column " + column.name() + " to " + found.name();
            changes.add(new Change(words, ddl.addColumn(found.name(), column)));
        }
    }

    /** Whether existing rows get a value in a new column; adds an obstacle if not. */
    private boolean hasValue(TableDefinition found, ColumnDefinition column) {
        boolean hasOne = !found.hasRows() || column.nullable() || !column.fallback().isEmpty();
        if (!hasOne) {
            obstacles.add(
                    "%s has rows, and the new column %s would have no value there: write"
                                    .formatted(found.name(), column.name())
                            + " @Column(options = \"default ...\") or @Nullable");
        }
        return hasOne;
    }

    private static String difference(ColumnDefinition is, ColumnDefinition be) {
        var parts = new ArrayList<String>();
        if (!is.type().equals(be.type())) {
            parts.add(is.type() + " to " + be.type());
        }
        if (is.nullable() != be.nullable()) {
            parts.add(be.nullable() ? "may be null" : "may not be null");
        }
        if (is.generated() != be.generated()) {
            parts.add(be.generated() ? "generated by the database" : "no longer generated");
        }
        if (!is.fallback().equals(be.fallback())) {
            parts.add(be.fallback().isEmpty() ? "no default" : "default " + be.fallback());
        }
        if (!is.onUpdate().equals(be.onUpdate())) {
            parts.add(be.onUpdate().isEmpty() ? "nothing on update" : "on update " + be.onUpdate());
        }
        if (!is.comment().equals(be.comment())) {
            parts.add("its comment");
        }
        return String.join(", ", parts);
    }

    private void changeIndexes(TableDefinition found, TableDefinition wanted) {
        for (var index : wanted.indexes()) {
            if (found.indexes().stream().noneMatch(index::doesTheSame)) {
                found.indexes().stream()
                        .filter(old -> old.name().equalsIgnoreCase(index.name()))
                        .forEach(old -> dropIndex(changes, found, old));
                addIndex(wanted, index);
            }
        }
        for (var old : found.indexes()) {
            boolean isWanted =
                    old.columns().isEmpty() || declares(wanted, old) || isOfForeignKey(old, found);
            if (!isWanted && terms.allowDrop()) {
                dropIndex(drops, found, old);
            } else if (!isWanted) {
                left.add("drop the index " + old.name() + " of " + found.name());
            }
        }
    }

    private static boolean declares(TableDefinition wanted, IndexDefinition old) {
        return wanted.indexes().stream()
                .anyMatch(
                        each -> each.doesTheSame(old) || each.name().equalsIgnoreCase(old.name()));
    }

    private static boolean declares(TableDefinition wanted, ForeignKeyDefinition old) {
        return wanted.foreignKeys().stream().anyMatch(key -> key.columns().equals(old.columns()));
    }

    private static boolean declares(TableDefinition wanted, CheckDefinition old) {
        return wanted.checks().stream().anyMatch(each -> each.name().equalsIgnoreCase(old.name()));
    }

    /** MySQL creates an index for each foreign key. */
    private static boolean isOfForeignKey(IndexDefinition index, TableDefinition table) {
        return table.foreignKeys().stream().anyMatch(key -> key.columns().equals(index.columns()));
    }

    private void dropIndex(List<Change> to, TableDefinition table, IndexDefinition index) {
        var words = "drop the index " + index.name() + " of " + table.name();
        to.add(Change.of(words, ddl.dropIndex(table.name(), index)));
    }

    private void changeForeignKeys(TableDefinition found, TableDefinition wanted) {
        for (var key : wanted.foreignKeys()) {
            if (found.foreignKeys().stream().noneMatch(key::demandsTheSame)) {
                for (var old : found.foreignKeys()) {
                    if (old.columns().equals(key.columns())) {
                        var words = "drop the foreign key " + old.name();
                        references.add(Change.of(words, ddl.dropForeignKey(found.name(), old)));
                    }
                }
                addForeignKey(wanted, key);
            }
        }
        leaveOrDrop(
                found.foreignKeys(),
                old -> declares(wanted, old),
                old -> "drop the foreign key " + old.name() + " of " + found.name(),
                old -> ddl.dropForeignKey(found.name(), old));
    }

    private void changeChecks(
            TableDefinition found, TableDefinition wanted, TableDefinition sketch) {
        for (int i = 0; i < sketch.checks().size(); i++) {
            var check = wanted.checks().get(i);
            var condition = sketch.checks().get(i).condition();
            var old =
                    found.checks().stream()
                            .filter(each -> each.name().equalsIgnoreCase(check.name()))
                            .findFirst();
            if (old.isPresent() && !old.get().condition().equals(condition)) {
                var words = "drop the check " + check.name();
                changes.add(Change.of(words, ddl.dropCheck(found.name(), old.get())));
            }
            if (old.isEmpty() || !old.get().condition().equals(condition)) {
                var words = "check that in " + wanted.name() + " " + check.condition();
                changes.add(Change.of(words, ddl.addCheck(wanted.name(), check)));
            }
        }
        leaveOrDrop(
                found.checks(),
                old -> declares(wanted, old),
                old -> "drop the check " + old.name() + " of " + found.name(),
                old -> ddl.dropCheck(found.name(), old));
    }

    private void dropColumns(TableDefinition found, TableDefinition wanted) {
        var of = " of " + found.name();
        leaveOrDrop(
                found.columns(),
                old -> wanted.column(old.name()).isPresent(),
                old -> "drop the column " + old.name() + of + hint(found, wanted, old),
                old -> ddl.dropColumn(found.name(), old.name()));
    }

    /** Suggests {@code --rename}, because a rename looks like a dropped and an added column. */
    private static String hint(
            TableDefinition found, TableDefinition wanted, ColumnDefinition old) {
        var rename = "--rename " + wanted.name() + "." + old.name();
        return wanted.columns().stream()
                .map(ColumnDefinition::name)
                .filter(name -> found.column(name).isEmpty())
                .findFirst()
                .map(name -> "; if its new name is " + name + ": " + rename + ":" + name)
                .orElse("");
    }

    private <T> void leaveOrDrop(
            List<T> found,
            Predicate<T> isWanted,
            Function<T, String> words,
            Function<T, String> sql) {
        for (var old : found) {
            if (!isWanted.test(old)) {
                if (terms.allowDrop()) {
                    drops.add(Change.of(words.apply(old), sql.apply(old)));
                } else {
                    left.add(words.apply(old));
                }
            }
        }
    }

    private boolean needsRebuild(TableDefinition found, TableDefinition sketch) {
        return sketch.columns().stream()
                .anyMatch(
                        be ->
                                found.column(be.name())
                                        .filter(is -> !is.named("").equals(be.named("")))
                                        .isPresent());
    }

    private void rebuild(TableDefinition found, TableDefinition wanted, SqliteRebuild rebuild) {
        for (var column : wanted.columns()) {
            if (found.column(column.name()).isEmpty() && !hasValue(found, column)) {
                return;
            }
        }
        if (rebuild.wouldCascade()) {
            obstacles.add(
                    "rebuilding %s in a transaction could delete the rows that refer to it:"
                                    .formatted(wanted.name())
                            + " update the tables outside of the transaction");
            return;
        }
        var target = withUndeclared(found, wanted);
        var lost = rebuild.lost(found, target);
        if (!lost.isEmpty() && !terms.allowDrop()) {
            obstacles.add(
                    "rebuilding %s would lose %s: change the table by hand, or pass --allow-drop"
                            .formatted(wanted.name(), String.join(", ", lost)));
            return;
        }
        if (rebuild.copiesDefinitions()
                || !target.indexes().equals(wanted.indexes())
                || !target.foreignKeys().equals(wanted.foreignKeys())
                || !target.checks().equals(wanted.checks())) {
            rebuiltWithUndeclared.add(wanted.name());
        }
        var words = "rebuild the table " + wanted.name() + " with changed columns";
        changes.add(new Change(words, rebuild.sql(found, target)));
    }

    /** The wanted table and, unless dropping is allowed, the parts that only the found one has. */
    private TableDefinition withUndeclared(TableDefinition found, TableDefinition wanted) {
        var of = " of " + found.name();
        return new TableDefinition(
                wanted.name(),
                "",
                kept(
                        wanted.columns(),
                        found.columns(),
                        old -> wanted.column(old.name()).isPresent(),
                        old -> "drop the column " + old.name() + of),
                wanted.key(),
                kept(
                        wanted.indexes(),
                        found.indexes(),
                        old -> old.columns().isEmpty() || declares(wanted, old),
                        old -> "drop the index " + old.name() + of),
                kept(
                        wanted.foreignKeys(),
                        found.foreignKeys(),
                        old -> declares(wanted, old),
                        old -> "drop the foreign key " + old.name() + of),
                kept(
                        wanted.checks(),
                        found.checks(),
                        old -> declares(wanted, old),
                        old -> "drop the check " + old.name() + of),
                found.hasRows());
    }

    private <T> List<T> kept(
            List<T> wanted, List<T> found, Predicate<T> isWanted, Function<T, String> words) {
        var all = new ArrayList<>(wanted);
        for (var old : found) {
            if (!isWanted.test(old) && !terms.allowDrop()) {
                all.add(old);
                left.add(words.apply(old));
            }
        }
        return all;
    }
}
