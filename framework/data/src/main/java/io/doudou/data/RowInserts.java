package io.doudou.data;

import io.doudou.call.Tenant;
import io.doudou.data.Column.Trait;
import io.doudou.data.TableSql.Statement;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Inserts records into one table, and returns them as they were stored. Thread-safe. */
final class RowInserts<R, K> {

    /** The JDBC batch size. */
    private static final int BATCH = 1000;

    private final KeyedRows<R, K> table;
    private final Dao<R, K> dao;
    private final TableSql sql;
    private final Dialect dialect;
    private final Optional<Column<?>> generated;
    private final Fills<R> fills;

    /** Whether only the database knows some of the values that it stores. */
    private final boolean isReadBack;

    RowInserts(KeyedRows<R, K> table) {
        this.table = table;
        this.dao = table.dao();
        this.fills = new Fills<>(table);
        this.sql = table.sql();
        this.dialect = table.statements().dialect();
        this.generated =
                sql.columns().stream().filter(each -> each.is(Trait.GENERATED)).findFirst();
        this.isReadBack =
                sql.columns().stream()
                        .anyMatch(each -> each.is(Trait.NOT_INSERTED) || each.is(Trait.READ_BACK));
    }

    /** Whether the record brings its key, so that the database generates none. */
    boolean hasKey(R row) {
        return generated.isEmpty() || dao.hasKey(row);
    }

    Fills<R> fills() {
        return fills;
    }

    R insert(R given) {
        var row = fills.forInsert(given);
        boolean hasKey = hasKey(row);
        return isReadBack || (hasKey && generated.isPresent())
                ? table.atomically(() -> insertAndComplete(row, sql.insert(hasKey), isReadBack))
                : table.statements().changing(() -> insertOne(row, sql.insert(hasKey), false));
    }

    /** The savepoint keeps a conflict from ending the transaction around it. */
    Optional<R> insertIfAbsent(R row) {
        try {
            return Optional.of(table.statements().atomically(() -> insert(row)));
        } catch (ConstraintViolated violated) {
            if (violated.rule() != ConstraintViolated.Rule.UNIQUE
                    || table.statements()
                            .connections()
                            .tenants()
                            .isOpenIndex(sql.name(), violated.constraint())
                    || (isOfAnotherTenant(row)
                            && table.statements()
                                    .connections()
                                    .tenants()
                                    .refusesKeyOfAnother(sql.name()))) {
                throw violated;
            }
            return Optional.empty();
        }
    }

    /** Whether another tenant has the record's key, so that its own would never find a row. */
    private boolean isOfAnotherTenant(R row) {
        var tenant = sql.tenant();
        if (tenant == null
                || tenant.column().is(Trait.KEY)
                || !hasKey(row)
                || fills.lacksKey(row)) {
            return false;
        }
        // A migration may have added the tenant to the key, so that several have it.
        if (tenant.current() != null && table.get(dao.key(row)).isPresent()) {
            return false;
        }
        var own = tenant.written(ValueCells.of(dao, row).get(tenant.index()));
        return Tenant.ALL
                .call(() -> table.get(dao.key(row)))
                .filter(stored ->
                        !tenant.isSame(own, ValueCells.of(dao, stored).get(tenant.index())))
                .isPresent();
    }

    /** Inserts a row without these columns. */
    R insert(R given, List<Column<?>> omitted) {
        var row = fills.forInsert(given);
        return table.atomically(
                () -> insertAndComplete(row, sql.insert(hasKey(row), omitted), true));
    }

    private R insertAndComplete(R row, Statement insert, boolean reloads) {
        var added = insertOne(row, insert, reloads);
        passGivenKeys(List.of(row));
        return reloads ? table.reload(added) : added;
    }

    private R insertOne(R row, Statement insert, boolean isReloaded) {
        boolean hasKey = hasKey(row);
        return table.run(connection -> {
            try (var statement = prepare(connection, insert, hasKey)) {
                var cells = new BoundCells(statement, dialect, insert.parameters());
                dao.write(row, cells);
                if (statement.executeUpdate() == 0) {
                    uncounted(connection, List.of(row), insert);
                }
                var added = hasKey ? row : withKey(row, statement);
                return cells.isAltered() && !isReloaded ? table.asStored(added) : added;
            }
        });
    }

    /** Without its key a row cannot be looked for, and SQLite would report the key of another. */
    private void uncounted(Connection connection, List<R> rows, Statement insert)
            throws SQLException {
        if (!hasKey(rows.getFirst())) {
            throw table.skipped();
        }
        table.requireStored(connection, rows, insert);
    }

    /** Makes the database generate only keys above those that these rows have brought. */
    void passGivenKeys(List<R> rows) {
        generated.ifPresent(column -> {
            int index = sql.columns().indexOf(column);
            rows.stream()
                    .filter(dao::hasKey)
                    .map(row ->
                            (Number)
                                    Objects.requireNonNull(
                                            column.plain(ValueCells.of(dao, row).get(index))))
                    .mapToLong(Number::longValue)
                    .max()
                    .ifPresent(new KeySequence(table.statements(), sql, column)::pass);
        });
    }

    /** Inserts rows in their order; must run in a transaction. */
    List<R> insertAll(List<R> given) {
        var rows = fills.forInsert(given);
        var inserted = new ArrayList<R>(rows.size());
        for (int from = 0; from < rows.size(); ) {
            boolean hasKey = hasKey(rows.get(from));
            int to = from + 1;
            while (to < Math.min(rows.size(), from + BATCH) && hasKey == hasKey(rows.get(to))) {
                to++;
            }
            inserted.addAll(insertBatch(rows.subList(from, to), hasKey));
            if (hasKey) {
                passGivenKeys(rows.subList(from, to));
            }
            from = to;
        }
        return isReadBack ? table.reloadAll(inserted) : inserted;
    }

    private List<R> insertBatch(List<R> rows, boolean hasKey) {
        int rowsPerInsert = dialect.rowsPerInsert();
        int whole = rows.size() - rows.size() % rowsPerInsert;
        if (whole == 0 || whole == rows.size()) {
            return insertBatch(rows, hasKey, whole == 0 ? 1 : rowsPerInsert);
        }
        var inserted = new ArrayList<>(insertBatch(rows.subList(0, whole), hasKey, rowsPerInsert));
        inserted.addAll(insertBatch(rows.subList(whole, rows.size()), hasKey, 1));
        return inserted;
    }

    private List<R> insertBatch(List<R> rows, boolean hasKey, int rowsPerInsert) {
        var insert = sql.insert(hasKey, rowsPerInsert);
        return table.run(connection -> {
            try (var statement = prepare(connection, insert, hasKey)) {
                var cells = new BoundCells(statement, dialect, insert.parameters(), rowsPerInsert);
                List<R> added;
                if (!hasKey && dialect == Dialect.SQLITE) {
                    added = insertEach(rows, statement, cells);
                } else {
                    if (!isComplete(executeBatch(rows, statement, cells), rowsPerInsert)) {
                        uncounted(connection, rows, insert);
                    }
                    added = hasKey ? rows : withKeys(rows, statement);
                }
                return cells.isAltered() && !isReadBack ? asStored(added) : added;
            }
        });
    }

    private List<R> asStored(List<R> rows) throws SQLException {
        var stored = new ArrayList<R>(rows.size());
        for (var row : rows) {
            stored.add(table.asStored(row));
        }
        return stored;
    }

    private int[] executeBatch(List<R> rows, PreparedStatement statement, BoundCells cells)
            throws SQLException {
        for (var row : rows) {
            dao.write(row, cells);
            cells.addRow();
        }
        return statement.executeBatch();
    }

    /** A negative count means that the driver does not know it. */
    private static boolean isComplete(int[] counts, int rowsPerInsert) {
        return Arrays.stream(counts).allMatch(count -> count < 0 || count >= rowsPerInsert);
    }

    /**
     * SQLite returns only the last key of a batch, and being in-process it gains nothing from one.
     */
    private List<R> insertEach(List<R> rows, PreparedStatement statement, BoundCells cells)
            throws SQLException {
        var inserted = new ArrayList<R>(rows.size());
        for (var row : rows) {
            cells.rewind();
            dao.write(row, cells);
            if (statement.executeUpdate() == 0) {
                throw table.skipped();
            }
            inserted.add(withKey(row, statement));
        }
        return inserted;
    }

    private R withKey(R row, PreparedStatement statement) throws SQLException {
        try (var keys = statement.getGeneratedKeys()) {
            return withNextKey(row, new Row(keys, dialect));
        }
    }

    private List<R> withKeys(List<R> rows, PreparedStatement statement) throws SQLException {
        var inserted = new ArrayList<R>(rows.size());
        try (var keys = statement.getGeneratedKeys()) {
            var key = new Row(keys, dialect);
            for (var row : rows) {
                inserted.add(withNextKey(row, key));
            }
        }
        return inserted;
    }

    private R withNextKey(R row, Row key) throws SQLException {
        if (!key.next()) {
            throw new SQLException("the database returned too few generated keys");
        }
        return dao.withKey(row, key);
    }

    private PreparedStatement prepare(Connection connection, Statement insert, boolean hasKey)
            throws SQLException {
        return hasKey
                ? connection.prepareStatement(insert.sql())
                : connection.prepareStatement(
                        insert.sql(), new String[] {generated.orElseThrow().name()});
    }
}
