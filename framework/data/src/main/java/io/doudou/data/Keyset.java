package io.doudou.data;

import io.doudou.data.Column.Trait;

import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.OrderField;
import org.jooq.SortField;
import org.jooq.SortOrder;
import org.jooq.impl.DSL;
import org.jooq.impl.QOM;
import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A total sort order for keyset paging. A page continues after the sort values of the last row, so
 * rows that are added or deleted meanwhile shift nothing. For {@code a, b} the rows after {@code
 * (x, y)} are those with {@code a > x or (a = x and b > y)}. Immutable.
 */
final class Keyset {

    private final List<Term<?>> terms = new ArrayList<>();
    private final Cursor cursor;

    /**
     * The keyset of an order that includes the table's key.
     *
     * @throws PageRefused if a part is no column, or its values cannot be compared exactly
     */
    Keyset(Field<?>[] fields, List<Column<?>> columns, Dialect dialect, OrderField<?>[] order) {
        var description = new StringBuilder();
        for (var part : order) {
            var sorted = part instanceof SortField<?> given ? given : ((Field<?>) part).asc();
            int index = Arrays.asList(fields).indexOf(sorted.$field());
            if (index < 0) {
                throw new PageRefused(
                        "pageAfter sorts only by columns of its table, not by " + part);
            }
            var term =
                    term(
                            fields[index],
                            columns.get(index),
                            index,
                            Direction.of(sorted, dialect),
                            dialect);
            terms.add(term);
            description
                    .append(fields[index].getName())
                    .append(term.direction.isDescending ? '-' : '+');
        }
        var types = terms.stream().<Class<?>>map(term -> term.field.getType()).toList();
        this.cursor = new Cursor(description.toString(), types);
    }

    @SuppressWarnings("unchecked") // A field has the type of its column.
    private static <T> Term<?> term(
            Field<?> declared, Column<?> column, int index, Direction direction, Dialect dialect) {
        var plain = (ColumnType<T>) column.type().plain();
        var field = plain.equals(column.type()) ? declared : declared.coerce(plain.jooq());
        var type = field.getType();
        if (type.isEnum()
                || (dialect.isMySql() && plain instanceof NativeText)
                || (dialect == Dialect.SQLITE && Temporal.class.isAssignableFrom(type))) {
            // MySQL sorts an enum by position, but compares it as text. SQLite compares the stored
            // text of a time, which has several formats.
            var text =
                    dialect.isMySql()
                            ? DSL.function("concat", String.class, field)
                            : field.coerce(String.class);
            return new Term<>(text, ColumnTypes.STRING, index, column, direction);
        }
        if (!Cursor.holds(type)) {
            throw new PageRefused(
                    "a cursor cannot follow the column %s, whose values cannot be compared exactly: sort by another"
                            .formatted(column.name()));
        }
        return new Term<>((Field<T>) field, plain, index, column, direction);
    }

    OrderField<?>[] order() {
        return terms.stream().map(Term::sorted).toArray(OrderField<?>[]::new);
    }

    /** The sort values of the current row, as the database has them. */
    List<@Nullable Object> position(Row row) throws SQLException {
        var values = new ArrayList<@Nullable Object>(terms.size());
        for (var term : terms) {
            var value = row.at(term.index, term.type);
            // A tree has read its values already, as those of the record.
            values.add(row instanceof TreeRow ? term.column.plain(value) : value);
        }
        return values;
    }

    String cursor(List<@Nullable Object> position) {
        return cursor.write(position);
    }

    /** Matches the rows after a cursor; all rows for the empty one. */
    Condition after(String text) {
        if (text.isEmpty()) {
            return DSL.noCondition();
        }
        var values = cursor.read(text);
        var after = terms.getLast().after(values.getLast());
        for (int i = terms.size() - 2; i >= 0; i--) {
            var term = terms.get(i);
            after = term.after(values.get(i)).or(term.at(values.get(i)).and(after));
        }
        // The first part is redundant, but lets the database start within an index.
        return terms.size() == 1 ? after : terms.getFirst().from(values.getFirst()).and(after);
    }

    /**
     * How one column is sorted.
     *
     * @param namesNulls whether the SQL has to say where nulls are
     */
    private record Direction(boolean isDescending, boolean hasNullsLast, boolean namesNulls) {

        static Direction of(SortField<?> sorted, Dialect dialect) {
            boolean isDescending = sorted.$sortOrder() == SortOrder.DESC;
            var nulls = sorted.$nullOrdering();
            if (nulls != null) {
                return new Direction(isDescending, nulls == QOM.NullOrdering.NULLS_LAST, true);
            }
            // Null is the largest value in PostgreSQL, elsewhere the smallest. H2 has a setting.
            return new Direction(
                    isDescending,
                    isDescending != (dialect == Dialect.POSTGRES),
                    dialect == Dialect.H2);
        }
    }

    /**
     * One part of the order.
     *
     * @param index that of the column in the table
     */
    @SuppressWarnings("unchecked") // The cursor parses each value as the type of its field.
    private record Term<T>(
            Field<T> field, ColumnType<T> type, int index, Column<?> column, Direction direction) {

        SortField<T> sorted() {
            var sorted = direction.isDescending ? field.desc() : field.asc();
            if (!column.is(Trait.NULLABLE) || !direction.namesNulls) {
                return sorted;
            }
            return direction.hasNullsLast ? sorted.nullsLast() : sorted.nullsFirst();
        }

        Condition at(@Nullable Object value) {
            return value == null ? field.isNull() : field.eq((T) value);
        }

        Condition after(@Nullable Object value) {
            if (value == null) {
                return direction.hasNullsLast ? DSL.falseCondition() : field.isNotNull();
            }
            return orLaterNulls(direction.isDescending ? field.lt((T) value) : field.gt((T) value));
        }

        Condition from(@Nullable Object value) {
            if (value == null) {
                return DSL.noCondition();
            }
            return orLaterNulls(direction.isDescending ? field.le((T) value) : field.ge((T) value));
        }

        private Condition orLaterNulls(Condition values) {
            return column.is(Trait.NULLABLE) && direction.hasNullsLast
                    ? values.or(field.isNull())
                    : values;
        }
    }
}
