package io.doudou.data.sql;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs one of the framework's own statements on a connection. A parameter that is neither a {@code
 * Long} nor a {@code byte[]} is bound as a string.
 */
public final class Jdbc {

    private Jdbc() {}

    /** Runs SQL without preparing it, and returns whether its result is a set of rows. */
    public static boolean execute(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            return statement.execute(sql);
        }
    }

    /** Runs a query without preparing it, and returns its first value; 0 if it has no row. */
    public static long number(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement();
                var row = statement.executeQuery(sql)) {
            return row.next() ? row.getLong(1) : 0;
        }
    }

    /** Returns the number of changed rows. */
    public static int update(Connection connection, String sql, Object... parameters)
            throws SQLException {
        try (var statement = connection.prepareStatement(sql)) {
            return bound(statement, parameters).executeUpdate();
        }
    }

    /** Whether a query has a row. */
    public static boolean exists(Connection connection, String sql, Object... parameters)
            throws SQLException {
        try (var statement = connection.prepareStatement(sql);
                var rows = bound(statement, parameters).executeQuery()) {
            return rows.next();
        }
    }

    /** Reads all rows of a query. */
    public static <T> List<T> query(
            Connection connection, String sql, RowReader<T> reader, Object... parameters)
            throws SQLException {
        try (var statement = connection.prepareStatement(sql);
                var rows = bound(statement, parameters).executeQuery()) {
            var all = new ArrayList<T>();
            while (rows.next()) {
                all.add(reader.of(rows));
            }
            return all;
        }
    }

    /** Sets the parameters of a statement, and returns it. */
    public static PreparedStatement bound(PreparedStatement statement, Object[] parameters)
            throws SQLException {
        for (int i = 0; i < parameters.length; i++) {
            switch (parameters[i]) {
                case Long number -> statement.setLong(i + 1, number);
                case byte[] bytes -> statement.setBytes(i + 1, bytes);
                default -> statement.setString(i + 1, parameters[i].toString());
            }
        }
        return statement;
    }

    /** Reads the current row of a query. */
    @FunctionalInterface
    public interface RowReader<T> {
        /** Returns the row's value, without moving to another row. */
        T of(ResultSet row) throws SQLException;
    }

    /** Uses a connection. */
    @FunctionalInterface
    public interface Work<T extends @Nullable Object> {

        /** Returns the result, without keeping the connection. */
        T on(Connection connection) throws SQLException;
    }
}
