package io.doudou.data.schema;

import io.doudou.data.Dialect;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Compares a table's key, indexes, foreign keys and checks with those of its record, and leaves the
 * columns to {@link ColumnComparison}. Not thread-safe.
 */
final class TableComparison {

    private final Comparison sides;
    private final TableDetails stored;
    private final TableDetails found;
    private final TableDetails wanted;
    private final Alterations alterations;
    private final Draft draft;
    private final ColumnComparison columns;

    /**
     * @param stored the table before the renames
     */
    TableComparison(Comparison sides, TableDetails stored, boolean hasRenamedColumns) {
        this.stored = stored;
        this.sides = sides;
        this.found = sides.found();
        this.wanted = sides.wanted();
        this.alterations = sides.alterations();
        this.draft = sides.draft();
        this.columns = new ColumnComparison(sides, hasRenamedColumns);
    }

    void plan() throws SQLException {
        compareKey();
        warnOfNewTenants();
        columns.addAndChange();
        if (sides.planning().dialect() != Dialect.SQLITE
                && !found.comment().equals(sides.comment(found.comment(), wanted.comment()))) {
            alterations.changeComment(wanted.comment());
        }
        wanted.indexes().forEach(index -> compareIndex(index.definition()));
        for (var key : wanted.foreignKeys()) {
            compareForeignKey(key);
        }
        compareChecks();
        found.foreignKeys().forEach(this::dropUndeclared);
        found.checks().forEach(this::dropUndeclared);
        for (var index : found.indexes()) {
            if (index.isSpecial()) {
                reportSpecial(index);
            } else {
                dropUndeclared(index);
            }
        }
        columns.dropUndeclared();
    }

    private void compareKey() throws SQLException {
        var actual = String.join(", ", found.key());
        var desired = String.join(", ", wanted.key());
        if (gainsTenant()) {
            if (sides.planning().allowDrop()) {
                alterations.widenKey(wanted.key());
            } else {
                draft.refuse(
                        "the primary key of %s lacks the tenant: run doudou ddl migration --allow-drop"
                                .formatted(wanted.name()));
            }
        } else if (!sorted(found.key()).equals(sorted(wanted.key()))) {
            draft.refuse(
                    "the primary key of %s is (%s), and the record says (%s): change it by hand"
                            .formatted(wanted.name(), actual, desired));
        } else if (!actual.equalsIgnoreCase(desired)) {
            draft.keep("the order of the primary key of %s: (%s)".formatted(wanted.name(), actual));
        }
    }

    /**
     * A table that had tenants has an index that begins with them. PostgreSQL's policy stops such
     * versions.
     */
    private void warnOfNewTenants() {
        var tenant = sides.planning().tenantOf(wanted.name());
        if (tenant.isPresent()
                && found.hasRows()
                && sides.planning().dialect() != Dialect.POSTGRES
                && wanted.indexes().stream()
                        .anyMatch(it -> it.definition().names().contains(tenant.get()))
                && !found.key().contains(tenant.get())
                && found.indexes().stream()
                        .noneMatch(it -> it.definition().names().contains(tenant.get()))) {
            draft.warn(
                    "versions of the program without @TenantId show all rows of %s to each tenant: stop them before you admit a second one"
                            .formatted(wanted.name()));
        }
    }

    private boolean gainsTenant() {
        var widened = new ArrayList<>(found.key());
        var tenant = sides.planning().tenantOf(wanted.name());
        tenant.ifPresent(widened::add);
        return tenant.isPresent()
                && !found.key().isEmpty()
                && sorted(widened).equals(sorted(wanted.key()));
    }

    private static List<String> sorted(List<String> names) {
        return names.stream().map(name -> name.toLowerCase(Locale.ROOT)).sorted().toList();
    }

    private void compareIndex(IndexDefinition index) {
        if (found.indexes().stream()
                .anyMatch(old -> old.isValid() && index.isEquivalent(old.definition()))) {
            return;
        }
        // H2 serves it with the index of the primary key, and lists only that.
        if (sides.planning().dialect() == Dialect.H2
                && sides.planning().beginsWithTenant(wanted.name(), index)
                && sorted(index.columns()).equals(sorted(found.key()))) {
            return;
        }
        var namesake =
                found.indexes().stream()
                        .filter(old -> old.name().equalsIgnoreCase(index.name()))
                        .findFirst();
        if (namesake.filter(IndexDetails::isSpecial).isEmpty()) {
            // A new foreign key cannot do without its index.
            boolean tightens =
                    index.unique()
                            && areInUse(index.names())
                            && !sides.planning().isReferenced(wanted.name(), index);
            boolean replaces = namesake.filter(IndexDetails::isValid).isPresent();
            if (!((tightens || replaces)
                    && sides.postpones(Words.createIndex(wanted.name(), index)))) {
                alterations.addIndex(index, namesake);
            }
        } else if (index.unique() && !namesake.get().definition().unique()) {
            draft.warn(
                    "the index %s of %s is not unique, and is of a kind that only SQL can change"
                            .formatted(index.name(), wanted.name()));
        }
    }

    /** An index that no record can declare stays, unless the database drops it with a column. */
    private void reportSpecial(IndexDetails index) throws SQLException {
        var part = Words.part("index", index.name(), wanted.name());
        var dropped = droppedColumnsOf(index);
        if (dropped.isEmpty()) {
            draft.keep(part + ", of a kind that a record cannot declare");
            return;
        }
        draft.warn(
                "dropping %s also drops or changes %s%s: replace it by hand if it is still needed"
                        .formatted(
                                String.join(", ", dropped),
                                part,
                                index.definition().unique() ? ", which keeps values unique" : ""));
    }

    private List<String> droppedColumnsOf(IndexDetails index) throws SQLException {
        if (!sides.planning().allowDrop()) {
            return List.of();
        }
        return sides.planning().catalog().columnsOfIndex(stored.name(), index.name()).stream()
                .flatMap(name -> found.column(name).stream())
                .filter(column -> !column.isComputed() && wanted.column(column.name()).isEmpty())
                .map(column -> wanted.name() + "." + column.name())
                .toList();
    }

    private void dropUndeclared(IndexDetails old) {
        var index = old.definition();
        boolean isDeclared =
                wanted.indexes().stream()
                        .map(IndexDetails::definition)
                        .anyMatch(each ->
                                each.isEquivalent(index)
                                        || each.name().equalsIgnoreCase(old.name()));
        // MySQL creates an index for each foreign key.
        boolean isOfForeignKey =
                found.foreignKeys().stream()
                        .anyMatch(key ->
                                key.definition().hasColumns(index.columns()) && !getsTenant(key));
        if (!isDeclared
                && !isOfForeignKey
                && sides.allows(Words.drop("index", old.name(), wanted.name()))) {
            boolean columnsStay =
                    index.names().stream().allMatch(name -> wanted.column(name).isPresent());
            alterations.dropIndex(old, columnsStay);
        }
    }

    private void compareForeignKey(ForeignKeyDetails key) throws SQLException {
        var declared = key.definition();
        var onColumn =
                found.foreignKeys().stream()
                        .filter(old -> old.definition().hasColumns(declared.columns()))
                        .toList();
        var toTarget =
                onColumn.stream().filter(old -> old.definition().hasTargetOf(declared)).toList();
        if (toTarget.stream().anyMatch(old -> old.hasOptionsOf(key))) {
            return;
        }
        var words = Words.refer(wanted.name(), key);
        if (!toTarget.isEmpty()) {
            changeOptions(toTarget.getFirst(), key);
        } else if (!onColumn.isEmpty()) {
            // The stored values would then stand for other rows.
            var old = onColumn.getFirst();
            if (sides.allows(
                    words
                            + columnsOf(key)
                            + " instead of "
                            + old.definition().table()
                            + columnsOf(old))) {
                alterations.addForeignKey(key.keeping(old), Optional.of(old));
            }
        } else if (declared.columns().stream().anyMatch(columns::isLeft)) {
            draft.leave(words);
        } else if (!(areInUse(declared.columns()) && sides.postpones(words))) {
            if (key.hasTenant() && areInUse(declared.columns())) {
                new ForeignRows(sides.planning(), found, declared)
                        .check()
                        .ifPresent(step -> draft.add(Draft.Phase.CHECK, step));
            }
            alterations.addForeignKey(key, Optional.empty());
        }
    }

    /** An {@code on delete} that the record lacks is dropped only with permission. */
    private void changeOptions(ForeignKeyDetails old, ForeignKeyDetails declared) {
        var key = declared.keeping(old);
        if (key.onDelete().isEmpty()
                && !old.definition().onDelete().isEmpty()
                && !sides.allows(Words.refer(wanted.name(), key, Optional.of(old)))) {
            key = key.withOnDeleteOf(old);
        }
        if (old.hasOptionsOf(key)) {
            return;
        }
        var words = Words.refer(wanted.name(), key, Optional.of(old));
        boolean isSameOnDelete = old.definition().onDelete().equals(key.definition().onDelete());
        if (!(isSameOnDelete ? sides.postponesOption(words) : sides.postpones(words))) {
            alterations.addForeignKey(key, Optional.of(old));
        }
    }

    private static String columnsOf(ForeignKeyDetails key) {
        return " (" + String.join(", ", key.definition().referenced()) + ")";
    }

    private void dropUndeclared(ForeignKeyDetails old) {
        var names = old.definition().columns();
        if (wanted.foreignKeys().stream().anyMatch(key -> key.definition().hasColumns(names))) {
            return;
        }
        boolean canBeDeclared =
                (names.size() == 1 || isOfTenants(old.definition()))
                        && sides.planning().record(old.definition().table()).isPresent();
        boolean columnsStay = names.stream().allMatch(name -> wanted.column(name).isPresent());
        if (!canBeDeclared && columnsStay) {
            draft.keep(
                    "the foreign key (%s) of %s"
                            .formatted(String.join(", ", names), wanted.name()));
        } else if (sides.allows(Words.drop("foreign key", old.name(), wanted.name()))) {
            alterations.dropForeignKey(old);
        }
    }

    /** Whether a stored foreign key gives way to one with the tenant. */
    private boolean getsTenant(ForeignKeyDetails old) {
        var successors =
                wanted.foreignKeys().stream()
                        .filter(key ->
                                old.definition()
                                        .hasColumns(List.of(key.definition().columns().getLast())))
                        .toList();
        return successors.size() == 1 && successors.getFirst().hasTenant();
    }

    /** A team's own key of this form has another name, and stays. SQLite reports no names. */
    private boolean isOfTenants(ForeignKeyDefinition key) {
        return key.columns().size() == 2
                && sides.planning()
                        .tenantOf(wanted.name())
                        .filter(key.columns().getFirst()::equalsIgnoreCase)
                        .isPresent()
                && (key.name().endsWith("_tenant_fkey")
                        || sides.planning().dialect() == Dialect.SQLITE);
    }

    private void compareChecks() throws SQLException {
        var unnamed = sides.planning().catalog().unnamedChecks(found);
        for (int i = 0; i < wanted.checks().size(); i++) {
            var check = wanted.checks().get(i);
            var normalized = named(sides.normalized().checks(), TemporaryTables.checkName(i));
            if (normalized.isEmpty()) {
                draft.warn(
                        "this server ignores checks, such as that in %s %s"
                                .formatted(wanted.name(), check.condition()));
            } else {
                compareCheck(check, normalized.get().condition(), unnamed);
            }
        }
        if (sides.planning().dialect() == Dialect.SQLITE) {
            unnamed.stream()
                    .filter(condition -> !has(sides.normalized().checks(), condition))
                    .forEach(condition ->
                            draft.keep("the check (%s) of %s".formatted(condition, wanted.name())));
        }
    }

    private void compareCheck(CheckDefinition check, String condition, List<String> unnamed) {
        var old = named(found.checks(), check.name());
        boolean exists =
                old.isPresent()
                        ? old.get().condition().equals(condition)
                        : has(found.checks(), condition) || unnamed.contains(condition);
        if (!exists && !isPostponed(check, old.isPresent())) {
            alterations.addCheck(check, old);
        }
    }

    private boolean isPostponed(CheckDefinition check, boolean replaces) {
        var words = Words.check(wanted.name(), check);
        var column = sides.declared().columnOf(check);
        if (column.flatMap(found::column).isPresent()) {
            return sides.postponesOption(words);
        }
        return (replaces || (column.isEmpty() && found.hasRows())) && sides.postpones(words);
    }

    private void dropUndeclared(CheckDefinition old) {
        if (named(wanted.checks(), old.name()).isEmpty()
                && !has(sides.normalized().checks(), old.condition())
                && sides.allows(Words.drop("check", old.name(), wanted.name()))) {
            alterations.dropCheck(old);
        }
    }

    private static Optional<CheckDefinition> named(List<CheckDefinition> checks, String name) {
        return checks.stream().filter(each -> each.name().equalsIgnoreCase(name)).findFirst();
    }

    private static boolean has(List<CheckDefinition> checks, String condition) {
        return checks.stream().anyMatch(each -> each.condition().equals(condition));
    }

    /** An empty table may lack its constraints because the start that created it was cut short. */
    private boolean areInUse(List<String> names) {
        return found.hasRows() && names.stream().allMatch(name -> found.column(name).isPresent());
    }
}
