package io.doudou.data.schema;

import java.util.List;

/**
 * A column with the clauses that a change must keep unless its record declares others. A clause
 * that the column lacks is empty.
 *
 * @param definition its type has no collation
 * @param collation such as {@code collate "C"}; empty for that of the table or database
 * @param formula such as {@code generated always as (qty * 2) stored}
 * @param sequence on PostgreSQL, a default such as {@code nextval('hit_id_seq'::regclass)}
 * @param others on MySQL and MariaDB, all further clauses, such as {@code INVISIBLE}
 */
record ColumnDetails(
        ColumnDefinition definition,
        String collation,
        String formula,
        String sequence,
        List<String> others) {

    ColumnDetails {
        others = List.copyOf(others);
    }

    String name() {
        return definition.name();
    }

    String type() {
        return definition.type();
    }

    /** The SQL of the default, be it a value or a sequence. */
    String defaultValue() {
        return sequence.isEmpty() ? definition.fallback() : sequence;
    }

    boolean isComputed() {
        return !formula.isEmpty();
    }

    ColumnDetails with(ColumnDefinition other) {
        return new ColumnDetails(other, collation, formula, sequence, others);
    }

    ColumnDetails withCollation(String other) {
        return new ColumnDetails(definition, other, formula, sequence, others);
    }
}
