package io.doudou.data.schema;

import io.doudou.data.Dialect;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Compares the columns of a table with those of its record. Not thread-safe. */
final class ColumnComparison {

    private static final Pattern COLLATION =
            Pattern.compile("(?i)\\b(collate|charset|character set)\\b");

    private final Comparison sides;
    private final Dialect dialect;
    private final boolean hasRenames;
    private final List<String> unchanged = new ArrayList<>();

    /**
     * @param hasRenames whether columns are renamed, which stored formulas do not show yet
     */
    ColumnComparison(Comparison sides, boolean hasRenames) {
        this.sides = sides;
        this.dialect = sides.planning().dialect();
        this.hasRenames = hasRenames;
    }

    void addAndChange() throws SQLException {
        for (var wanted : sides.wanted().columns()) {
            var actual = sides.found().column(wanted.name());
            var normalized = sides.normalized().column(wanted.name()).orElseThrow();
            if (actual.isPresent()) {
                change(actual.get(), wanted, normalized);
            } else {
                add(wanted, normalized);
            }
        }
    }

    /** Whether the column keeps another type or collation than its record declares. */
    boolean isLeft(String column) {
        return unchanged.contains(column);
    }

    private void add(ColumnDetails wanted, ColumnDetails normalized) {
        var column = normalized.definition();
        boolean hasValue =
                column.nullable()
                        || !normalized.defaultValue().isEmpty()
                        || normalized.isComputed();
        if (hasValue || !sides.found().hasRows()) {
            sides.alterations().addColumn(wanted);
            return;
        }
        var has = sides.planning().purpose() == Planning.Purpose.MIGRATION ? "may have" : "has";
        sides.draft()
                .refuse(
                        "%s %s rows, and the new column %s would have no value there: write"
                                        .formatted(sides.table(), has, wanted.name())
                                + " @Column(options = \"default ...\") or @Nullable");
    }

    private void change(ColumnDetails actual, ColumnDetails wanted, ColumnDetails normalized)
            throws SQLException {
        var target =
                withoutPostponed(
                        actual, withUndeclared(actual, target(actual, wanted, normalized)));
        noteKept(target, wanted, normalized);
        if (target.equals(actual)) {
            return;
        }
        var change =
                new ColumnChange(sides.table(), actual, target, narrows(actual, wanted, target));
        if (change.couldLoseData() && !sides.allows(change.words())) {
            unchanged.add(wanted.name());
            refuseSilentConversion(change);
        } else if (change.changesFormula()
                && (dialect == Dialect.H2 || dialect == Dialect.POSTGRES)) {
            sides.draft()
                    .refuse(
                            "%s.%s cannot be given another formula: drop the column by hand"
                                    .formatted(sides.table(), wanted.name()));
        } else {
            sides.alterations().changeColumn(change);
        }
    }

    /** A default or {@code on update} that the record lacks is dropped only with permission. */
    private ColumnDetails withUndeclared(ColumnDetails actual, ColumnDetails target) {
        var old = actual.definition();
        var declared = target.definition();
        if (declared.generated() || target.isComputed()) {
            return target;
        }
        var kept =
                target.with(
                        new ColumnDefinition(
                                declared.name(),
                                declared.type(),
                                declared.nullable(),
                                false,
                                declared.fallback().isEmpty()
                                        ? old.fallback()
                                        : declared.fallback(),
                                declared.onUpdate().isEmpty()
                                        ? old.onUpdate()
                                        : declared.onUpdate(),
                                declared.comment()));
        var drop = new ColumnChange(sides.table(), kept, target, false);
        return kept.equals(target) || sides.allows(drop.words()) ? target : kept;
    }

    /** At startup a column goes on allowing null, and keeps the default that it has. */
    private ColumnDetails withoutPostponed(ColumnDetails actual, ColumnDetails target) {
        var old = actual.definition();
        var declared = target.definition();
        if (declared.generated() || target.isComputed()) {
            return target;
        }
        var lenient =
                target.with(
                        new ColumnDefinition(
                                declared.name(),
                                declared.type(),
                                old.nullable() || declared.nullable(),
                                false,
                                old.fallback().isEmpty() ? declared.fallback() : old.fallback(),
                                old.onUpdate().isEmpty() ? declared.onUpdate() : old.onUpdate(),
                                declared.comment()));
        var rest = new ColumnChange(sides.table(), lenient, target, false);
        return !lenient.equals(target) && sides.postpones(rest.words()) ? lenient : target;
    }

    /** A program must not run with a type that was left, if that could change its values. */
    private void refuseSilentConversion(ColumnChange change) {
        if (sides.planning().purpose() != Planning.Purpose.STARTUP || !change.changesType()) {
            return;
        }
        var name = change.to().name();
        var stored = change.from().type();
        var declared = change.to().type();
        var conversions = new SilentConversions(dialect);
        if (sides.declared().record().columns().stream()
                .filter(column -> column.name().equalsIgnoreCase(name))
                .anyMatch(column -> conversions.arePossible(stored, declared, column.kind()))) {
            sides.draft()
                    .refuse(
                            ("the column %s.%s is %s, but its record declares %s, so values could"
                                 + " change without an error: convert the column with doudou ddl"
                                 + " --apply --allow-drop or a migration, or declare its present"
                                 + " type in the record")
                                    .formatted(sides.table(), name, stored, declared));
        }
    }

    private boolean narrows(ColumnDetails actual, ColumnDetails wanted, ColumnDetails target) {
        // SQLite's generated keys have the type "integer", and 64 bits.
        boolean isRowId =
                dialect == Dialect.SQLITE
                        && wanted.definition().generated()
                        && actual.type().contains("int");
        return !isRowId && TypeChange.losesData(actual.type(), target.type());
    }

    /** The column as the record declares it, with all else as it is. */
    private ColumnDetails target(
            ColumnDetails actual, ColumnDetails wanted, ColumnDetails normalized) {
        var old = actual.definition();
        var declared = normalized.definition();
        var formula = formula(actual, normalized);
        var sequence = sequence(actual, wanted, normalized);
        var collation = collation(actual, wanted, normalized);
        boolean isComputed = !formula.isEmpty();
        var definition =
                new ColumnDefinition(
                        old.name(),
                        declared.type(),
                        // MariaDB cannot forbid null in a computed column.
                        (isComputed && dialect == Dialect.MARIADB) || declared.nullable(),
                        declared.generated() || !sequence.isEmpty(),
                        isComputed ? "" : declared.fallback(),
                        ColumnSql.isMySql(dialect) ? declared.onUpdate() : old.onUpdate(),
                        dialect == Dialect.SQLITE
                                ? ""
                                : sides.comment(old.comment(), wanted.definition().comment()));
        // MariaDB's type json is a text with a check.
        boolean isRetyped =
                !old.type().equals(declared.type()) || !collation.equals(actual.collation());
        var others = isRetyped && actual.others().isEmpty() ? normalized.others() : actual.others();
        return new ColumnDetails(definition, collation, formula, sequence, others);
    }

    private String formula(ColumnDetails actual, ColumnDetails normalized) {
        boolean stays = !normalized.isComputed() || (actual.isComputed() && hasRenames);
        return stays ? actual.formula() : normalized.formula();
    }

    private static String sequence(
            ColumnDetails actual, ColumnDetails wanted, ColumnDetails normalized) {
        return wanted.definition().fallback().isEmpty() ? actual.sequence() : normalized.sequence();
    }

    private static String collation(
            ColumnDetails actual, ColumnDetails wanted, ColumnDetails normalized) {
        if (declaresCollation(wanted, normalized)) {
            return normalized.collation().equalsIgnoreCase(actual.collation())
                    ? actual.collation()
                    : normalized.collation();
        }
        boolean canStay =
                actual.type().equals(normalized.type()) || TypeChange.isText(normalized.type());
        return canStay ? actual.collation() : "";
    }

    private static boolean declaresCollation(ColumnDetails wanted, ColumnDetails normalized) {
        return !normalized.collation().isEmpty()
                || COLLATION.matcher(wanted.type() + " " + wanted.collation()).find();
    }

    private void noteKept(ColumnDetails target, ColumnDetails wanted, ColumnDetails normalized) {
        var clauses = new ArrayList<String>();
        if (!declaresCollation(wanted, normalized)) {
            clauses.add(target.collation());
        }
        if (!normalized.isComputed()) {
            clauses.add(target.formula());
        }
        if (!normalized.definition().generated()) {
            clauses.add(target.sequence().isEmpty() ? "" : "default " + target.sequence());
        }
        target.others().stream()
                .filter(each -> !normalized.others().contains(each))
                .forEach(clauses::add);
        clauses.removeIf(String::isEmpty);
        if (!clauses.isEmpty()) {
            var place = sides.table() + "." + wanted.name();
            sides.draft().keep(place + ": " + String.join(" ", clauses));
        }
    }

    void dropUndeclared() throws SQLException {
        for (var old : sides.found().columns()) {
            if (sides.wanted().column(old.name()).isPresent()) {
                continue;
            }
            if (old.isComputed()) {
                sides.draft().keep("the computed column " + sides.table() + "." + old.name());
            } else if (sides.allows(Words.drop("column", old.name(), sides.table()) + hint(old))) {
                sides.alterations().dropColumn(old);
            } else if (needsValue(old)) {
                allowNull(old);
            }
        }
    }

    private boolean needsValue(ColumnDetails column) {
        return !column.definition().nullable()
                && !column.definition().generated()
                && column.defaultValue().isEmpty()
                && !sides.found().key().contains(column.name());
    }

    /** The record's inserts leave the column out. */
    private void allowNull(ColumnDetails old) throws SQLException {
        var nullable = old.with(old.definition().withNullable(true));
        sides.alterations().changeColumn(new ColumnChange(sides.table(), old, nullable, false));
        sides.draft()
                .warn(
                        "%s.%s is not in the record, so new rows have null there, which a version that requires it cannot read; a default for the column avoids that"
                                .formatted(sides.table(), old.name()));
    }

    /** Suggests {@code --rename}, because a rename looks like a dropped and an added column. */
    private String hint(ColumnDetails old) {
        var rename = "--rename " + sides.table() + "." + old.name();
        return sides.wanted().columns().stream()
                .map(ColumnDetails::name)
                .filter(name -> sides.found().column(name).isEmpty())
                .findFirst()
                .map(name -> "; if its new name is " + name + ": " + rename + ":" + name)
                .orElse("");
    }
}
