package io.doudou.data;

import io.doudou.data.Column.Trait;
import io.doudou.data.TableSql.Statement;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Updates and upserts single records, and returns them as they were stored. Thread-safe. */
final class RowUpdates<R, K> {

    private final KeyedRows<R, K> table;
    private final RowInserts<R, K> inserts;
    private final Dao<R, K> dao;
    private final TableSql sql;
    private final Statements statements;
    private final LossyCalls<R> losses;

    /** Whether only the database knows some of the values that a row has after an update. */
    private final boolean isReadBack;

    private final boolean hasVersion;

    RowUpdates(KeyedRows<R, K> table, RowInserts<R, K> inserts) {
        this.table = table;
        this.inserts = inserts;
        this.dao = table.dao();
        this.sql = table.sql();
        this.statements = table.statements();
        this.losses = new LossyCalls<>(statements, sql, dao);
        this.hasVersion = sql.columns().stream().anyMatch(each -> each.is(Trait.VERSION));
        this.isReadBack =
                sql.columns().stream()
                        .anyMatch(each -> each.is(Trait.NOT_UPDATED) || each.is(Trait.READ_BACK));
    }

    Fills<R> fills() {
        return inserts.fills();
    }

    Optional<R> update(R given) {
        var row = fills().forUpdate(given);
        return sql.updatesJson()
                ? merging(row, sql.keyAndVersion(), updates -> updates.updateAll(row))
                : updateAll(row);
    }

    /** Runs an update so that it keeps the unknown parts of the matching row's JSON columns. */
    private <T> T merging(
            R row, List<Column<?>> matchColumns, Function<RowUpdates<R, K>, T> update) {
        var json = JsonUpdate.of(dao::write, row, statements);
        if (json.columns().isEmpty()) {
            return update.apply(this);
        }
        return table.atomically(() ->
                update.apply(new RowUpdates<>(table.merging(json, matchColumns, row), inserts)));
    }

    private Optional<R> updateAll(R row) {
        if (isReadBack) {
            return updateAndReload(row, sql.update());
        }
        return statements.changing(() -> tryUpdate(row)).or(() -> missing(row));
    }

    private Optional<R> tryUpdate(R row) {
        return table.run(
                sql.update(),
                (statement, cells) -> {
                    dao.write(row, cells);
                    if (statement.executeUpdate() == 0) {
                        return Optional.empty();
                    }
                    var next = dao.withNextVersion(row);
                    return Optional.of(cells.isAltered() ? table.asStored(next) : next);
                });
    }

    Optional<R> updatePresent(R row) {
        var present = present(row);
        return statements.atomically(
                () -> update(row, present).map(stored -> checkSkipped(row, present, stored)));
    }

    /** Skipping a value loses nothing if the row has it already. */
    private R checkSkipped(R row, List<Column<?>> present, R stored) {
        for (var column : losses.skipped(row, present)) {
            if (!table.holds(stored, row, List.of(column))) {
                losses.reportSkipped(column);
            }
        }
        return stored;
    }

    Optional<R> update(R given, List<Column<?>> changed) {
        var row = fills().forUpdate(given);
        var update = sql.update(changed);
        return changed.stream().anyMatch(JsonType::isMerged)
                ? merging(row, sql.keyAndVersion(), updates -> updates.updateAndReload(row, update))
                : updateAndReload(row, update);
    }

    private Optional<R> updateAndReload(R row, Statement update) {
        return table.atomically(() ->
                table.execute(update, row) > 0
                        ? Optional.of(table.reload(dao.withNextVersion(row)))
                        : missing(row));
    }

    /** The result of an update that matched no row. */
    Optional<R> missing(R row) {
        if (hasVersion && dao.get(dao.key(row)).isPresent()) {
            throw stale(row);
        }
        return Optional.empty();
    }

    private StaleRow stale(R row) {
        return new StaleRow("the row was changed since it was read: " + dao.key(row));
    }

    R upsert(R row) {
        return upsert(row, sql.columns());
    }

    R upsertPresent(R row) {
        return upsert(row, present(row));
    }

    private R upsert(R given, List<Column<?>> changed) {
        var row = fills().forUpdate(given);
        boolean hasKey = bringsKey(row);
        var matchColumns =
                sql.columns().stream()
                        .filter(each -> each.is(hasKey ? Trait.KEY : Trait.UNIQUE))
                        .limit(hasKey ? sql.columns().size() : 1)
                        .toList();
        if (matchColumns.isEmpty()
                || (matchColumns.getFirst().is(Trait.NULLABLE)
                        && !present(row).containsAll(matchColumns))) {
            return insertUnmatched(row);
        }
        return statements.atomically(() -> {
            var stored = upsertMerging(withTenant(matchColumns), row, changed);
            losses.checkUpsert(row, stored, matchColumns);
            return changed.size() == sql.columns().size()
                    ? stored
                    : checkSkipped(row, changed, stored);
        });
    }

    private List<Column<?>> withTenant(List<Column<?>> columns) {
        var tenant = sql.tenant();
        return tenant == null
                ? columns
                : Stream.concat(columns.stream(), Stream.<Column<?>>of(tenant.column()))
                        .distinct()
                        .toList();
    }

    private R upsertMerging(List<Column<?>> matchColumns, R row, List<Column<?>> changed) {
        // In MySQL the lock of a missing row is on a gap, in which upserts deadlock.
        if (!sql.updatesJson()
                || (statements.dialect().isMySql() && !table.exists(matchColumns, row))) {
            return upsertBy(matchColumns, row, changed);
        }
        var locked = checksVersion(row) ? sql.keyAndVersion() : matchColumns;
        return merging(row, locked, updates -> updates.upsertLocked(matchColumns, row, changed));
    }

    /** MySQL's upsert takes a wider lock than the one held, and would deadlock with a waiter. */
    private R upsertLocked(List<Column<?>> matchColumns, R row, List<Column<?>> changed) {
        boolean isUpdated =
                statements.dialect().isMySql()
                        && !checksVersion(row)
                        && table.execute(sql.updateBy(matchColumns, changed), row) > 0;
        return isUpdated ? written(matchColumns, row) : upsertBy(matchColumns, row, changed);
    }

    private R upsertBy(List<Column<?>> matchColumns, R row, List<Column<?>> changed) {
        if (checksVersion(row)) {
            upsertVersion(row, sql.update(changed), matchColumns);
        } else if (statements.dialect() != Dialect.H2
                // The database would match the key of another tenant's row.
                && sql.tenant() == null
                && tryUpsert(fills().forInsert(row), inserts.hasKey(row), matchColumns, changed)) {
            inserts.passGivenKeys(List.of(row));
        } else {
            updateOrInsert(row, sql.updateBy(matchColumns, changed), matchColumns);
        }
        return written(matchColumns, row);
    }

    private R written(List<Column<?>> matchColumns, R row) {
        return table.written(matchColumns, row)
                .orElseThrow(() -> new StaleRow("the row was deleted while it was changed"));
    }

    private boolean checksVersion(R row) {
        return hasVersion && bringsKey(row) && !isFresh(row);
    }

    private boolean bringsKey(R row) {
        return inserts.hasKey(row) && !fills().lacksKey(row);
    }

    /** A record with version 0 may have been made without reading the row, to replace it. */
    private boolean isFresh(R row) {
        var index = sql.columns().indexOf(versionColumns().getFirst());
        return !(ValueCells.of(dao, row).get(index) instanceof Number version)
                || version.longValue() == 0;
    }

    private R insertUnmatched(R row) {
        try {
            return inserts.insert(row);
        } catch (ConstraintViolated violated) {
            if (violated.rule() != ConstraintViolated.Rule.UNIQUE) {
                throw violated;
            }
            throw new ConstraintViolated(
                    violated.rule(),
                    violated.constraint(),
                    "upsert matches a row of %s only by its key or first @Column(unique = true); for another unique constraint, find the row first: %s"
                            .formatted(sql.name(), violated.getMessage()),
                    violated.getCause());
        }
    }

    /** Updates the row if it has the record's version, and inserts it if it is missing. */
    private void upsertVersion(R row, Statement update, List<Column<?>> key) {
        // In MySQL an update of a missing row locks a gap, in which two upserts would deadlock.
        if (!statements.dialect().isMySql() || table.get(dao.key(row)).isPresent()) {
            if (table.execute(update, row) > 0) {
                return;
            }
            if (table.written(key, row)
                    .filter(stored -> !table.holds(stored, row, versionColumns()))
                    .isPresent()) {
                throw stale(row);
            }
        }
        try {
            statements.atomically(() -> inserts.insert(row));
        } catch (ConstraintViolated violated) {
            if (violated.rule() != ConstraintViolated.Rule.UNIQUE) {
                throw violated;
            }
            // Another transaction may have inserted the row meanwhile.
            if (table.execute(update, row) == 0) {
                throw table.written(key, row).isPresent() ? stale(row) : violated;
            }
        }
    }

    private List<Column<?>> versionColumns() {
        return sql.columns().stream().filter(each -> each.is(Trait.VERSION)).toList();
    }

    /** Returns false, and changes nothing, if MySQL found a row by another unique index. */
    private boolean tryUpsert(
            R row, boolean hasKey, List<Column<?>> matchColumns, List<Column<?>> changed) {
        try {
            // MySQL may count only the rows whose values differ.
            if (table.execute(sql.upsert(hasKey, matchColumns, changed), row) == 0
                    && !statements.dialect().isMySql()) {
                requireStored(row, matchColumns, changed);
            }
            return true;
        } catch (StatementRefused refused) {
            if (statements.dialect().isMySql() && Failures.isOfSeveralRows(refused)) {
                return false;
            }
            throw refused;
        }
    }

    /** A trigger may skip a write because it would change nothing. */
    private void requireStored(R row, List<Column<?>> matchColumns, List<Column<?>> changed) {
        var set = changed.stream().filter(Column::isUpdatable).toList();
        if (table.written(matchColumns, row)
                .filter(stored -> table.holds(stored, row, set))
                .isEmpty()) {
            throw table.skipped();
        }
    }

    /**
     * Also for tenants, and for H2, which has no upsert statement that leaves some columns
     * unchanged.
     */
    private void updateOrInsert(R row, Statement update, List<Column<?>> matchColumns) {
        // In MySQL an update of a missing row locks a gap, in which two upserts would deadlock.
        boolean mayExist =
                sql.tenant() == null
                        || !statements.dialect().isMySql()
                        || table.exists(matchColumns, row);
        if (mayExist && table.execute(update, row) > 0) {
            return;
        }
        try {
            if (statements.dialect() == Dialect.POSTGRES) {
                statements.atomically(() -> inserts.insert(row));
            } else {
                inserts.insert(row);
            }
        } catch (ConstraintViolated violated) {
            // Another transaction may have inserted the row since the update looked for it.
            if (violated.rule() != ConstraintViolated.Rule.UNIQUE
                    || table.execute(update, row) == 0) {
                throw violated;
            }
        }
    }

    List<Column<?>> present(R row) {
        var present = new PresentCells();
        present.gather(dao::write, row);
        return present.columns();
    }
}
