package io.doudou.data.schema;

import io.doudou.data.Dialect;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the columns of a table that do not hold the values of their record. A wider column is no
 * difference, because a rolling update widens it before this code is gone. Not thread-safe.
 */
final class ColumnFit {

    private final Catalog catalog;
    private final RecordDescription record;
    private final boolean hasMatched;
    private final List<String> faults = new ArrayList<>();
    private final List<String> doubts = new ArrayList<>();

    /**
     * @param hasMatched whether the table was once created from its record. A table that was
     *     written by hand may be narrower on purpose, as with {@code serial} for a {@code long}.
     */
    ColumnFit(Catalog catalog, RecordDescription record, boolean hasMatched) {
        this.catalog = catalog;
        this.record = record;
        this.hasMatched = hasMatched;
    }

    Proposal compare() throws SQLException {
        var table = catalog.inspect(record.name());
        if (table.isPresent()) {
            var wanted = new DesiredTable(catalog.dialect(), record).details();
            var declared = new TemporaryTables(catalog).of(wanted);
            for (var column : record.columns()) {
                var stored = table.get().column(column.name());
                if (stored.isPresent() && !stored.get().isComputed()) {
                    compareTypes(
                            column,
                            stored.get().type(),
                            declared.column(column.name()).orElseThrow().type());
                    compareNull(column, stored.get());
                }
            }
            table.get().columns().forEach(this::compareUndeclared);
        }
        return new Proposal(List.of(), List.of(), faults, doubts, List.of());
    }

    private void compareTypes(RecordDescription.Column column, String stored, String declared) {
        if (stored.equals(declared)) {
            return;
        }
        var words =
                "%s.%s is %s, but its record needs %s"
                        .formatted(record.name(), column.name(), stored, declared);
        boolean enforcesSizes = catalog.dialect() != Dialect.SQLITE;
        var conversions = new SilentConversions(catalog.dialect());
        if (conversions.areUnrelated(stored, declared, column.kind())) {
            faults.add(words);
        } else if (conversions.arePossible(stored, declared, column.kind())
                || (enforcesSizes && isNarrower(column, stored, declared))) {
            (hasMatched ? faults : doubts).add(words);
        }
    }

    private static boolean isNarrower(
            RecordDescription.Column column, String stored, String declared) {
        if (column.kind().equals("ENUM") && !stored.startsWith("enum")) {
            int length = TypeChange.length(stored);
            return length > 0 && column.constants().stream().anyMatch(it -> it.length() > length);
        }
        return TypeChange.losesData(declared, stored)
                && (!TypeChange.losesData(stored, declared) || lacksRoom(stored, declared));
    }

    /** For types of which neither holds all values of the other. */
    private static boolean lacksRoom(String stored, String declared) {
        return !SqlType.of(stored).sizes().isEmpty()
                && SqlType.of(stored).is(SqlType.of(declared).name())
                && !SqlType.of(declared).sizes().isEmpty();
    }

    /** Null is forbidden only after the last rollback, so a column may go on allowing it. */
    private void compareNull(RecordDescription.Column column, ColumnDetails stored) {
        boolean allowsNull = stored.definition().nullable();
        if (column.key() || column.generated() || allowsNull == column.nullable()) {
            return;
        }
        var place = record.name() + "." + column.name();
        if (allowsNull) {
            doubts.add(place + " allows null, which its record cannot read");
        } else if (stored.defaultValue().isEmpty() || hasMatched) {
            (hasMatched ? faults : doubts).add(place + " forbids null, but its record allows it");
        }
    }

    /** Another record may insert the rows, or a trigger may fill the column. */
    private void compareUndeclared(ColumnDetails stored) {
        if (record.columns().stream().noneMatch(it -> it.name().equalsIgnoreCase(stored.name()))
                && !stored.definition().nullable()
                && !stored.definition().generated()
                && !stored.isComputed()
                && stored.defaultValue().isEmpty()) {
            doubts.add(
                    "%s.%s needs a value, but its record has none"
                            .formatted(record.name(), stored.name()));
        }
    }
}
