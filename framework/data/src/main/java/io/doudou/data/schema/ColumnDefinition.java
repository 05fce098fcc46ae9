package io.doudou.data.schema;

import io.doudou.api.Internal;

/**
 * The actual or desired definition of a column.
 *
 * @param type as the database spells it: {@code character varying(100)}
 * @param generated whether it is an identity (auto-increment) column
 * @param fallback the SQL of the default; empty if there is none
 * @param onUpdate the SQL of MySQL's {@code on update} value; empty if there is none
 * @param comment empty if there is none
 */
@Internal
public record ColumnDefinition(
        String name,
        String type,
        boolean nullable,
        boolean generated,
        String fallback,
        String onUpdate,
        String comment) {

    ColumnDefinition withType(String other) {
        return new ColumnDefinition(name, other, nullable, generated, fallback, onUpdate, comment);
    }

    ColumnDefinition withNullable(boolean other) {
        return new ColumnDefinition(name, type, other, generated, fallback, onUpdate, comment);
    }

    ColumnDefinition named(String other) {
        return new ColumnDefinition(other, type, nullable, generated, fallback, onUpdate, comment);
    }
}
