package io.doudou.data;

import io.doudou.data.PlainStatements.PlainStatement;
import io.doudou.stream.Source;

import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.OrderField;
import org.jooq.Record;
import org.jooq.ResultQuery;
import org.jooq.Select;
import org.jooq.SelectLimitStep;
import org.jooq.exception.DataAccessException;
import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * Selects the rows of one table that match a condition: with JDBC alone if the query is {@linkplain
 * PlainQuery plain}, otherwise with jOOQ's SQL. Thread-safe.
 *
 * @param tree selects the children too; null if the record has none
 */
record RowSearch<R>(
        Statements statements,
        RecordTable<R> table,
        PlainStatements plainStatements,
        SortLength sortLength,
        RowMapper<R> mapper,
        @Nullable JoinedQueries tree) {

    List<R> rows(Condition where, OrderField<?>... order) {
        var each = sortLength.watching(mapper, order);
        var plain = plainStatements.of(where, order);
        return statements.retryingRead(() ->
                plain == null
                        ? read(query(statements.jooqOfDaos(), where, order), each)
                        : statements.direct(connection -> rows(connection, plain, each)));
    }

    /** Up to {@code limit} rows after the first {@code offset}, as this mapper reads them. */
    <T> List<T> rows(
            Condition where, long limit, long offset, RowMapper<T> reader, OrderField<?>... order) {
        if (limit == 0) {
            return List.of();
        }
        var each = sortLength.watching(reader, order);
        var plain = plainStatements.of(where, order);
        return statements.retryingRead(() ->
                plain == null
                        ? read(query(where, limit, offset, order), each)
                        : statements.direct(
                                connection -> rows(connection, plain, limit, offset, each)));
    }

    long count(Condition where) {
        var plain = plainStatements.of(where);
        return statements.retryingRead(() ->
                plain == null
                        ? (long) statements.jooqOfDaos().fetchCount(table, where)
                        : statements.direct(connection -> count(connection, plain)));
    }

    PageOf<R> page(Condition where, Page page, OrderField<?>... order) {
        var plain = plainStatements.of(where, order);
        if (plain != null) {
            var each = sortLength.watching(mapper, order);
            return statements.retryingRead(
                    () -> statements.direct(connection -> page(connection, plain, page, each)));
        }
        var rows = rows(where, page.size(), page.offset(), mapper, order);
        return new PageOf<>(rows, page, isLast(rows, page) ? total(rows, page) : count(where));
    }

    private PageOf<R> page(
            Connection connection, PlainStatement plain, Page page, RowMapper<R> each)
            throws SQLException {
        List<R> rows =
                page.size() == 0
                        ? List.of()
                        : rows(connection, plain, page.size(), page.offset(), each);
        return new PageOf<>(
                rows, page, isLast(rows, page) ? total(rows, page) : count(connection, plain));
    }

    /** A page that is neither empty nor full is the last, so no count query is needed. */
    private static boolean isLast(List<?> rows, Page page) {
        return rows.size() < page.size() && (page.number() == 1 || !rows.isEmpty());
    }

    private static long total(List<?> rows, Page page) {
        return page.offset() + rows.size();
    }

    /** Holds a connection of its own until its last row, or until it is closed. */
    Source<R> stream(Condition where, OrderField<?>... order) {
        var each = sortLength.watching(mapper, order);
        var connection = statements.transactions().connect();
        try {
            // PostgreSQL sends everything at once outside of a transaction.
            connection.setAutoCommit(false);
            return stream(connection, each, where, order);
        } catch (SQLException refused) {
            statements.connections().release(connection);
            throw Failures.inTransaction(refused);
        } catch (RuntimeException failure) {
            statements.connections().release(connection);
            throw failure;
        }
    }

    private Source<R> stream(
            Connection connection, RowMapper<R> each, Condition where, OrderField<?>... order)
            throws SQLException {
        var plain = plainStatements.of(where, order);
        int fetchSize = statements.dialect().fetchSize();
        if (plain == null) {
            var query =
                    query(
                            JooqSession.on(
                                    connection,
                                    statements.connections(),
                                    new RecodedColumns(statements::reportRule)),
                            where,
                            order);
            try {
                var cursor = query.fetchSize(fetchSize).fetchLazy();
                var resultSet = Objects.requireNonNull(cursor.resultSet());
                return new RowSource<>(
                        statements.connections(), connection, row(resultSet), cursor::close, each);
            } catch (DataAccessException failure) {
                var cause = failure.getCause(SQLException.class);
                throw cause == null ? failure : Failures.inTransaction(cause);
            }
        }
        var statement = connection.prepareStatement(plain.sql().select());
        statement.setFetchSize(fetchSize);
        plain.bind(statement, 1);
        var row = row(statement.executeQuery());
        return new RowSource<>(statements.connections(), connection, row, statement::close, each);
    }

    private List<R> rows(Connection connection, PlainStatement plain, RowMapper<R> each)
            throws SQLException {
        try (var statement = connection.prepareStatement(plain.sql().select())) {
            plain.bind(statement, 1);
            return read(statement, each);
        }
    }

    private <T> List<T> rows(
            Connection connection, PlainStatement plain, long limit, long offset, RowMapper<T> each)
            throws SQLException {
        try (var statement = connection.prepareStatement(plain.sql().page())) {
            int next = plain.bind(statement, 1);
            statement.setLong(next, limit);
            statement.setLong(next + 1, offset);
            return read(statement, each);
        }
    }

    private <T> List<T> read(PreparedStatement statement, RowMapper<T> each) throws SQLException {
        try (var resultSet = statement.executeQuery()) {
            return read(row(resultSet), each);
        }
    }

    private static <T> List<T> read(Row row, RowMapper<T> each) throws SQLException {
        var rows = new ArrayList<T>();
        while (row.next()) {
            rows.add(each.of(row));
        }
        return rows;
    }

    private static long count(Connection connection, PlainStatement plain) throws SQLException {
        try (var statement = connection.prepareStatement(plain.sql().count())) {
            plain.bind(statement, 1);
            try (var count = statement.executeQuery()) {
                count.next();
                return count.getLong(1);
            }
        }
    }

    private ResultQuery<Record> query(DSLContext jooq, Condition where, OrderField<?>... order) {
        return tree == null
                ? sorted(List.of(table.selected(statements.dialect())), jooq, where, order)
                : tree.around(jooq, fields -> sorted(fields, jooq, where), order);
    }

    private ResultQuery<Record> query(
            Condition where, long limit, long offset, OrderField<?>... order) {
        var jooq = statements.jooqOfDaos();
        Function<List<Field<?>>, Select<Record>> part =
                fields -> sorted(fields, jooq, where, order).limit(offset, limit);
        return tree == null
                ? part.apply(List.of(table.selected(statements.dialect())))
                : tree.around(jooq, part, order);
    }

    private SelectLimitStep<Record> sorted(
            List<Field<?>> fields, DSLContext jooq, Condition where, OrderField<?>... order) {
        return jooq.select(fields).from(table).where(where).orderBy(order);
    }

    /** The result with one row for each record. */
    private Row row(ResultSet result) throws SQLException {
        return tree == null ? new Row(result, statements.dialect()) : tree.rows(result);
    }

    private <T> List<T> read(ResultQuery<Record> query, RowMapper<T> each) {
        try (var cursor = query.fetchLazy()) {
            return read(row(Objects.requireNonNull(cursor.resultSet())), each);
        } catch (SQLException failure) {
            throw Failures.inTransaction(failure);
        }
    }
}
