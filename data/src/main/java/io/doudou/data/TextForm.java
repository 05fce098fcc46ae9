package io.doudou.data;

import org.jooq.DataType;
import org.jooq.impl.SQLDataType;
import org.jspecify.annotations.Nullable;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.function.Function;

/** Values that every database stores as text: constants of an enum, single characters. */
final class TextForm<T> extends ColumnType<T> {

    private final Class<T> type;
    private final Function<String, T> parse;
    private final Function<T, String> format;

    TextForm(Class<T> type, Function<String, T> parse, Function<T, String> format) {
        this.type = type;
        this.parse = parse;
        this.format = format;
    }

    @Override
    @Nullable T get(ResultSet resultSet, int index, Dialect dialect) throws SQLException {
        var text = resultSet.getString(index);
        return text == null ? null : parse.apply(text);
    }

    @Override
    void set(PreparedStatement statement, int index, T value, Dialect dialect) throws SQLException {
        statement.setString(index, ValueChecks.text(format.apply(value), dialect));
    }

    @Override
    int jdbcType(Dialect dialect) {
        return Types.VARCHAR;
    }

    @Override
    DataType<T> jooq() {
        return SQLDataType.VARCHAR.asConvertedDataType(type, parse, format);
    }
}
