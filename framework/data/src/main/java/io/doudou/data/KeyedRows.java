package io.doudou.data;

import io.doudou.data.TableSql.Statement;
import io.doudou.data.sql.Jdbc;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Runs the statements of one table whose parameters are a key or a record. Thread-safe.
 *
 * @param documents written instead of the record's values: see {@link JsonUpdate}
 */
record KeyedRows<R, K>(
        Statements statements, TableSql sql, Dao<R, K> dao, Map<Column<?>, String> documents) {

    /** The number of rows that one statement reloads; SQLite limits the depth of a condition. */
    private static final int RELOADED_MAX = 200;

    Optional<R> get(K key) {
        return query(key, false);
    }

    /** Runs the statement of {@link #get} with a null key, which no row has. */
    void getNothing() {
        run(
                sql.get(),
                (statement, _) -> {
                    for (int parameter : sql.get().parameters()) {
                        if (parameter > 0) {
                            statement.setNull(parameter, Types.NULL);
                        }
                    }
                    return first(statement);
                });
    }

    Optional<R> lock(K key) {
        if (statements.transactions().current() == null) {
            throw new IllegalStateException(
                    "a lock lasts until its transaction ends: call lock inside of"
                            + " database.transaction");
        }
        if (statements.dialect() != Dialect.SQLITE) {
            return query(key, true);
        }
        lockSqlite();
        return get(key);
    }

    /** SQLite has one lock for all writers, which any change takes, even one of no rows. */
    void lockSqlite() {
        run(sql.updateNothing(), (statement, _) -> statement.executeUpdate());
    }

    /** Locks the matching row, and returns statements that keep the unknown parts of its JSON. */
    KeyedRows<R, K> merging(JsonUpdate update, List<Column<?>> matchColumns, R row) {
        if (statements.dialect() == Dialect.SQLITE) {
            lockSqlite();
        }
        return run(
                sql.lockBy(matchColumns, update.columns()),
                (statement, cells) -> {
                    dao.write(row, cells);
                    try (var found = statement.executeQuery()) {
                        return new KeyedRows<>(
                                statements, sql, dao, update.merged(found, statements));
                    }
                });
    }

    boolean exists(List<Column<?>> matchColumns, R row) {
        return run(
                sql.getBy(matchColumns),
                (statement, cells) -> {
                    dao.write(row, cells);
                    try (var found = statement.executeQuery()) {
                        return found.next();
                    }
                });
    }

    private Optional<R> query(K key, boolean locks) {
        var tenant = sql.currentTenant();
        var query = tenant == null ? sql.get() : sql.getOfTenant();
        return run(
                locks ? query.forUpdate() : query,
                (statement, cells) -> {
                    writeKey(key, tenant, cells);
                    return first(statement);
                });
    }

    private void writeKey(K key, @Nullable Object tenant, BoundCells cells) throws SQLException {
        dao.writeKey(key, OwnTenantCells.ofKey(sql, cells));
        if (tenant != null) {
            Objects.requireNonNull(sql.tenant()).bind(tenant, cells);
        }
    }

    boolean delete(K key) {
        return statements.changing(() -> deleteNow(key));
    }

    private boolean deleteNow(K key) {
        var tenant = sql.currentTenant();
        return run(
                tenant == null ? sql.delete() : sql.deleteOfTenant(),
                (statement, cells) -> {
                    writeKey(key, tenant, cells);
                    return statement.executeUpdate() > 0;
                });
    }

    /** Deletes the rows with these keys in one batch, and returns their number. */
    int deleteAll(List<K> keys) {
        return run(
                sql.delete(),
                (statement, cells) -> {
                    for (var key : keys) {
                        dao.writeKey(key, cells);
                        cells.addRow();
                    }
                    // A negative count means that the driver does not know it.
                    return (int) IntStream.of(statement.executeBatch()).filter(n -> n != 0).count();
                });
    }

    /** Runs a change with the values of a record, and returns the number of rows. */
    int execute(Statement change, R row) {
        return run(
                change,
                (statement, cells) -> {
                    dao.write(row, cells);
                    return statement.executeUpdate();
                });
    }

    /** Reads back the row that the current transaction has written, by these of its columns. */
    Optional<R> written(List<Column<?>> matchColumns, R row) {
        return run(
                latest(sql.getBy(matchColumns)),
                (statement, cells) -> {
                    dao.write(row, cells);
                    return first(statement);
                });
    }

    /** Reads back a row that the current transaction has written. */
    R reload(R row) {
        // It is not found if the database has rounded its key.
        return query(dao.key(row), statements.dialect().isMySql()).orElse(row);
    }

    /** In MySQL, a change to equal values leaves the transaction's older snapshot of the row. */
    private Statement latest(Statement query) {
        return statements.dialect().isMySql() ? query.forUpdate() : query;
    }

    /** Reads back rows that the current transaction has inserted, with few statements. */
    List<R> reloadAll(List<R> rows) {
        var reloaded = new ArrayList<R>(rows.size());
        for (int from = 0; from < rows.size(); from += RELOADED_MAX) {
            var some = rows.subList(from, Math.min(rows.size(), from + RELOADED_MAX));
            var found = run(connection -> byKey(connection, some));
            for (var row : some) {
                // Keys that the database takes for equal may differ in Java, as arrays do.
                var stored = found.get(dao.key(row));
                reloaded.add(stored == null ? reload(row) : stored);
            }
        }
        return reloaded;
    }

    private Map<K, R> byKey(Connection connection, List<R> rows) throws SQLException {
        var query = sql.get(rows.size());
        try (var statement = connection.prepareStatement(query.sql())) {
            var cells = new BoundCells(statement, statements.dialect(), query.parameters());
            for (var row : rows) {
                dao.writeKey(dao.key(row), cells);
            }
            var found = new HashMap<K, R>();
            try (var resultSet = statement.executeQuery()) {
                var row = new Row(resultSet, statements.dialect());
                while (row.next()) {
                    var stored = dao.read(row);
                    found.put(dao.key(stored), stored);
                }
            }
            return found;
        }
    }

    /**
     * Throws unless the table holds these rows, which an insert has not counted. A trigger may have
     * stored them in a partition, or in the table behind a view.
     */
    void requireStored(Connection connection, List<R> rows, Statement insert) throws SQLException {
        var columns = sql.columns();
        var inserted =
                IntStream.range(0, columns.size())
                        .filter(index -> insert.parameters()[index] > 0)
                        .<Column<?>>mapToObj(columns::get)
                        .toList();
        for (var row : rows) {
            if (byKey(connection, List.of(row)).values().stream()
                    .noneMatch(stored -> holds(stored, row, inserted))) {
                throw skipped();
            }
        }
    }

    /** Whether a stored row has the values that a record gives to these columns. */
    boolean holds(R stored, R row, List<Column<?>> columns) {
        var found = ValueCells.of(dao, stored);
        var given = ValueCells.of(dao, row);
        return columns.stream()
                .allMatch(column -> {
                    int index = sql.columns().indexOf(column);
                    return Objects.deepEquals(found.get(index), stored(column, given.get(index)));
                });
    }

    /** The value that a read of the column returns after this one was written. */
    @SuppressWarnings("unchecked") // The value is one of this column.
    <T> @Nullable T stored(Column<T> column, @Nullable Object value) {
        return value == null ? null : column.stored((T) value, statements.dialect());
    }

    /** The exception for a write that the database has ignored. */
    StatementRefused skipped() {
        return new StatementRefused(
                "the database skipped a row of %s, because of a trigger, a rule or \"on conflict ignore\": use database.jooq() for a write that may be skipped"
                        .formatted(sql.name()),
                null);
    }

    /** A copy of a record with the precision, scale and time zone that its columns have. */
    R asStored(R row) throws SQLException {
        return dao.read(new ValueRow(ValueCells.of(dao, row), statements.dialect()));
    }

    private Optional<R> first(PreparedStatement statement) throws SQLException {
        try (var found = statement.executeQuery()) {
            var row = new Row(found, statements.dialect());
            return row.next() ? Optional.of(dao.read(row)) : Optional.empty();
        }
    }

    /** Runs a change and the statements that complete it, so that a failure stores nothing. */
    <T> T atomically(Supplier<T> work) {
        return statements.transactions().current() == null
                ? statements.atomically(() -> work.get())
                : work.get();
    }

    <T extends @Nullable Object> T run(Statement statement, Execution<T> execution) {
        return run(connection -> {
            try (var prepared = connection.prepareStatement(statement.sql())) {
                var cells = new BoundCells(prepared, statements.dialect(), statement.parameters());
                return execution.of(prepared, cells.with(documents));
            }
        });
    }

    /** Runs a statement whose values all come from records. */
    <T extends @Nullable Object> T run(Jdbc.Work<T> work) {
        statements.beforeUse(sql);
        try {
            return statements.direct(work);
        } catch (StatementRefused refused) {
            throw Failures.isOutOfRange(refused) ? new ValueOutOfRange(refused) : refused;
        }
    }

    /** A callback that uses a prepared statement. */
    @FunctionalInterface
    interface Execution<T extends @Nullable Object> {
        T of(PreparedStatement statement, BoundCells cells) throws SQLException;
    }
}
