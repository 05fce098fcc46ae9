package io.doudou.data;

import io.doudou.codec.JsonCodec;

import org.jspecify.annotations.Nullable;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Stores a list or set as an array on PostgreSQL, and as JSON on databases that have none. */
final class ArrayType<E, T extends Collection<E>> extends JsonType<T> {

    private final ColumnType<E> elements;
    private final boolean hasNulls;
    private final Function<List<@Nullable E>, T> collect;

    /**
     * @param hasNulls whether an element may be null
     */
    ArrayType(
            Class<? super T> type,
            JsonCodec<T> codec,
            ColumnType<E> elements,
            boolean hasNulls,
            Function<List<@Nullable E>, T> collect) {
        super(type, codec);
        this.elements = elements;
        this.hasNulls = hasNulls;
        this.collect = collect;
    }

    @Override
    @Nullable T get(ResultSet resultSet, int index, Dialect dialect) throws SQLException {
        if (dialect != Dialect.POSTGRES) {
            return super.get(resultSet, index, dialect);
        }
        var array = resultSet.getArray(index);
        if (array == null) {
            return null;
        }
        var values = new ArrayList<@Nullable E>();
        try (var rows = array.getResultSet()) {
            if (rows.getMetaData().getColumnType(2) == Types.ARRAY) {
                throw unfit("an array of arrays");
            }
            while (rows.next()) {
                values.add(elements.get(rows, 2, dialect));
            }
        }
        if (!hasNulls && values.contains(null)) {
            throw new UnreadableValue("holds an array with a NULL: make the elements @Nullable");
        }
        var collected = collect.apply(values);
        if (collected.size() < values.size()) {
            throw unfit("an array with duplicates, which a Set would lose");
        }
        return collected;
    }

    private static UnreadableValue unfit(String what) {
        return new UnreadableValue(
                "holds %s: correct the row, or declare the component as a String".formatted(what));
    }

    @Override
    void set(PreparedStatement statement, int index, T value, Dialect dialect) throws SQLException {
        if (dialect == Dialect.POSTGRES) {
            statement.setObject(
                    index, ValueChecks.text(literal(value, dialect), dialect), Types.OTHER);
        } else {
            super.set(statement, index, value, dialect);
        }
    }

    @Override
    String literal(T value, Dialect dialect) {
        return dialect == Dialect.POSTGRES
                ? value.stream().map(this::quoted).collect(Collectors.joining(",", "{", "}"))
                : super.literal(value, dialect);
    }

    private String quoted(@Nullable E element) {
        if (element == null) {
            if (!hasNulls) {
                throw new UnfitValue("must not have an element that is null");
            }
            return "NULL";
        }
        var text = elements.literal(element, Dialect.POSTGRES);
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
