package io.doudou.data.schema;

import io.doudou.data.Dialect;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Converts a record description to the desired table. */
final class DesiredTable {

    /** PostgreSQL cuts longer names. */
    private static final int NAME_MAX = 63;

    private final Dialect dialect;
    private final RecordDescription record;
    private final List<CheckDefinition> checks = new ArrayList<>();
    private final Map<CheckDefinition, String> columnsOfChecks = new HashMap<>();
    private final List<String> omitted = new ArrayList<>();
    private final TableDetails details;

    DesiredTable(Dialect dialect, RecordDescription record) {
        this.dialect = dialect;
        this.record = record;
        record.checks().forEach(check -> checks.add(named(check)));
        var key =
                record.columns().stream()
                        .filter(RecordDescription.Column::key)
                        .map(RecordDescription.Column::name)
                        .toList();
        this.details =
                new TableDetails(
                        record.name(),
                        record.comment(),
                        "",
                        record.columns().stream().map(this::column).toList(),
                        key,
                        record.indexes().stream().map(this::index).toList(),
                        record.references().stream()
                                .filter(this::isPossible)
                                .map(this::foreignKey)
                                .toList(),
                        checks,
                        false);
    }

    RecordDescription record() {
        return record;
    }

    TableDetails details() {
        return details;
    }

    /** One warning for each declared option that this database cannot be given. */
    List<String> omitted() {
        return List.copyOf(omitted);
    }

    /** The column in whose {@code options} the check stands. */
    Optional<String> columnOf(CheckDefinition check) {
        return Optional.ofNullable(columnsOfChecks.get(check));
    }

    private ColumnDetails column(RecordDescription.Column column) {
        var fallback = "";
        var onUpdate = "";
        var collation = "";
        var formula = "";
        for (var clause : Clause.split(column.options(), dialect)) {
            if (clause.keyword().equals("default")) {
                fallback = clause.value();
            } else if (clause.keyword().equals("on") && ColumnSql.isMySql(dialect)) {
                onUpdate = clause.value();
            } else if (clause.isCollation() && takesCollation(clause)) {
                collation = (collation + " " + clause.text()).strip();
            } else if (clause.isFormula() && !SqlText.group(clause.text(), dialect).is("()")) {
                formula = formula(clause);
            } else if (clause.keyword().equals("check") && clause.value().matches("(?s)\\(.*\\)")) {
                var check =
                        named(new CheckDefinition(clause.name(), SqlText.inner(clause.value())));
                checks.add(check);
                columnsOfChecks.put(check, column.name());
            } else if (!clause.isNullability()) {
                omit(clause.text(), column.name());
            }
        }
        var definition =
                new ColumnDefinition(
                        column.name(),
                        ColumnSql.type(dialect, column),
                        column.nullable(),
                        column.generated() && !Sequences.fills(dialect, column),
                        fallback,
                        onUpdate,
                        column.comment());
        return new ColumnDetails(definition, collation, formula, "", List.of());
    }

    private boolean takesCollation(Clause clause) {
        return ColumnSql.isMySql(dialect)
                || (dialect != Dialect.H2 && clause.keyword().equals("collate"));
    }

    /** H2 always stores the value, and has no word for that. */
    private String formula(Clause clause) {
        var expression = SqlText.group(clause.text(), dialect);
        var storage = clause.text().substring(expression.end());
        if (dialect == Dialect.POSTGRES && storage.isBlank()) {
            storage = " stored";
        }
        return "generated always as " + expression.text() + (dialect == Dialect.H2 ? "" : storage);
    }

    private IndexDetails index(IndexDefinition index) {
        if (!index.name().isEmpty()) {
            return IndexDetails.plain(index);
        }
        var columns = String.join("_", index.columns()).replace(" desc", "");
        var name = name(columns, index.unique() ? "key" : "idx");
        return IndexDetails.plain(new IndexDefinition(name, index.unique(), index.columns()));
    }

    /** H2 would check the key with the tenant before the other one has set the column. */
    private boolean isPossible(RecordDescription.Reference reference) {
        if (dialect == Dialect.H2
                && !reference.tenant().isEmpty()
                && record.references().stream()
                        .anyMatch(it ->
                                it.column().equals(reference.column())
                                        && it.options().matches("(?is).*\\bset\\s.*"))) {
            omitted.add(
                    "on H2, %s.%s can refer to the row of another tenant, because its foreign key has \"set null\" or \"set default\""
                            .formatted(record.name(), reference.column()));
            return false;
        }
        return true;
    }

    private ForeignKeyDetails foreignKey(RecordDescription.Reference reference) {
        boolean hasTenant = !reference.tenant().isEmpty();
        var key =
                ForeignKeyDetails.of(
                        reference.name().isEmpty()
                                ? name(reference.column(), hasTenant ? "tenant_fkey" : "fkey")
                                : reference.name(),
                        hasTenant
                                ? List.of(record.tenant().orElseThrow().name(), reference.column())
                                : List.of(reference.column()),
                        reference.table(),
                        hasTenant
                                ? List.of(reference.tenant(), reference.referenced())
                                : List.of(reference.referenced()),
                        reference.options());
        // A key of one column matches in the same way whatever it says.
        var match = dialect == Dialect.POSTGRES ? key.match() : "";
        boolean canDefer = dialect == Dialect.POSTGRES || dialect == Dialect.SQLITE;
        if (!canDefer && key.deferral().startsWith("deferrable")) {
            omit(key.deferral(), reference.column());
        }
        var deferral = canDefer ? key.deferral() : "";
        return new ForeignKeyDetails(
                key.definition(), match, key.onDelete(), key.onUpdate(), deferral);
    }

    private void omit(String option, String column) {
        omitted.add(
                "the option \"%s\" of %s.%s is not applied on %s"
                        .formatted(option, record.name(), column, dialect.product()));
    }

    /** The name is derived from the condition, so a changed condition is a new check. */
    private CheckDefinition named(CheckDefinition check) {
        if (!check.name().isEmpty()) {
            return check;
        }
        var name = name(Integer.toHexString(check.condition().hashCode()), "check");
        return new CheckDefinition(name, check.condition());
    }

    private String name(String what, String kind) {
        var name = Ddl.unqualified(record.name()) + "_" + what + "_" + kind;
        var hash = "_" + Integer.toHexString(name.hashCode());
        return name.length() <= NAME_MAX
                ? name
                : name.substring(0, NAME_MAX - hash.length()) + hash;
    }
}
