package io.doudou.data;

import org.jooq.Field;
import org.jooq.Record;
import org.jooq.TableField;
import org.jooq.exception.MappingException;
import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Finds the columns of a table among the fields of a jOOQ query, and creates the table's record
 * from them. It never guesses: each column must be there exactly once. Immutable.
 */
final class QueryMapping {

    private static final Map<Class<?>, Function<String, Object>> WHOLE_NUMBERS =
            Map.of(
                    Byte.class,
                    Byte::valueOf,
                    Short.class,
                    Short::valueOf,
                    Integer.class,
                    Integer::valueOf,
                    Long.class,
                    Long::valueOf);

    private final Dao<?, ?> dao;
    private final Dialect dialect;
    private final Field<?>[] columns;

    /** For each column the index of its field in the query. */
    private final int[] indexes;

    /**
     * Matches the columns.
     *
     * @throws MappingException if a column is missing or ambiguous
     */
    QueryMapping(Dao<?, ?> dao, Field<?>[] fields, Dialect dialect) {
        this.dao = dao;
        this.dialect = dialect;
        this.columns = dao.table().columns();
        this.indexes = Arrays.stream(columns).mapToInt(column -> index(column, fields)).toArray();
    }

    /** A field of the table or its alias counts first, then one of that name that has no record. */
    private int index(Field<?> column, Field<?>[] fields) {
        if (dialect.isMySql() && PlainValues.type(column) == Float.class) {
            throw refused(
                    "would get only six digits of the float %s: use the DAO's select, or a double"
                            .formatted(column.getName()));
        }
        var found = named(column, fields, field -> dao.table().getClass().isInstance(table(field)));
        if (found.isEmpty()) {
            found = named(column, fields, field -> !(table(field) instanceof RecordTable));
        }
        if (found.isEmpty()) {
            throw refused(
                    "lacks the column " + column.getName() + ": select all of the table's columns");
        }
        var first = fields[found.getFirst()];
        if (found.size() > 1
                && (!(table(first) instanceof RecordTable)
                        || found.stream().anyMatch(index -> !fields[index].equals(first)))) {
            throw refused(
                    "has the column %s more than once: choose the table with row.into(table)"
                            .formatted(column.getName()));
        }
        return found.getFirst();
    }

    private static List<Integer> named(
            Field<?> column, Field<?>[] fields, Predicate<Field<?>> test) {
        var all =
                IntStream.range(0, fields.length)
                        .filter(index -> test.test(fields[index]))
                        .boxed()
                        .toList();
        var name = column.getName();
        var exact = all.stream().filter(index -> fields[index].getName().equals(name)).toList();
        return exact.isEmpty()
                ? all.stream()
                        .filter(index -> fields[index].getName().equalsIgnoreCase(name))
                        .toList()
                : exact;
    }

    private static @Nullable Object table(Field<?> field) {
        return field instanceof TableField<?, ?> column ? column.getTable() : null;
    }

    /** Whether the field with this index is one of the table's columns. */
    boolean reads(int index) {
        return Arrays.stream(indexes).anyMatch(each -> each == index);
    }

    /** The record of one row of the query. */
    Object record(Record row) {
        var values = new ArrayList<@Nullable Object>(indexes.length);
        for (int i = 0; i < indexes.length; i++) {
            var value = row.get(indexes[i]);
            values.add(value == null ? null : typed(value, columns[i]));
        }
        try {
            return dao.read(new ValueRow(values, dialect));
        } catch (SQLException failure) {
            throw new MappingException(failure.getMessage(), failure);
        }
    }

    /** Plain SQL has the driver's types. Only whole numbers convert without any doubt. */
    private Object typed(Object value, Field<?> column) {
        if (column.getType().isInstance(value)) {
            return value;
        }
        var parser = WHOLE_NUMBERS.get(column.getType());
        if (parser != null && value instanceof Number) {
            try {
                return parser.apply(value.toString());
            } catch (NumberFormatException inexact) {
                throw refused(
                        "has %s for the column %s, which cannot hold it"
                                .formatted(value, column.getName()));
            }
        }
        throw refused(
                "has a %s for the column %s, which is a %s: use coerce(TABLE.fields()) on plain SQL"
                        .formatted(
                                value.getClass().getName(),
                                column.getName(),
                                column.getType().getName()));
    }

    private MappingException refused(String reason) {
        return new MappingException(
                "the query gives no record of the table %s, because it %s"
                        .formatted(dao.table().getName(), reason));
    }
}
