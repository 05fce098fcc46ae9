package io.doudou.data;

import io.doudou.data.Column.Trait;

import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.UpdateSetStep;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Updates and deletes the rows of one table that match a condition: with JDBC alone if the
 * condition is {@linkplain PlainQuery plain}, otherwise with jOOQ's SQL. Thread-safe.
 */
record RowChanges<R>(
        Statements statements,
        RecordTable<R> table,
        TableSql sql,
        PlainStatements plainStatements,
        Dao<R, ?> dao) {

    int delete(Condition where) {
        statements.requireFilter(sql.name(), where);
        return statements.changing(() -> deleteNow(where));
    }

    private int deleteNow(Condition where) {
        var plain = plainStatements.of(where);
        if (plain == null) {
            return statements.jooqOfDaos().deleteFrom(table).where(where).execute();
        }
        return statements.direct(connection -> {
            var delete = sql.deleteRows() + plain.sql().where();
            try (var statement = connection.prepareStatement(delete)) {
                plain.bind(statement, 1);
                return statement.executeUpdate();
            }
        });
    }

    /** Sets the matching rows to a record's values, except the key, and increments the version. */
    int update(Condition where, R row, List<Column<?>> changed) {
        statements.requireFilter(sql.name(), where);
        var json =
                changed.stream().anyMatch(JsonType::isMerged)
                        ? JsonUpdate.of(dao::write, row, statements)
                        : null;
        if (json == null || json.columns().isEmpty()) {
            return statements.changing(() -> updateNow(where, row, changed, Map.of()));
        }
        return statements.atomically(() -> updateNow(where, row, changed, merged(json, where)));
    }

    /** An update that so far only increments the version, and sets the time of the change. */
    UpdateSetStep<Record> begin(DSLContext jooq) {
        return jooq.update(table).set(byField(Map.of()));
    }

    private Map<Column<?>, String> merged(JsonUpdate json, Condition where) {
        var jooq = statements.jooqOfDaos();
        var query =
                jooq.select(json.columns().stream().map(this::field).toList())
                        .from(table)
                        .where(where);
        var locking =
                switch (statements.dialect()) {
                    case POSTGRES -> query.forNoKeyUpdate();
                    case H2, MARIADB, MYSQL -> query.forUpdate();
                    case SQLITE -> {
                        jooq.execute(sql.updateNothing().sql());
                        yield query;
                    }
                };
        try (var rows = locking.fetchSize(statements.dialect().fetchSize()).fetchLazy()) {
            return json.merged(Objects.requireNonNull(rows.resultSet()), statements);
        } catch (SQLException failure) {
            throw Failures.inTransaction(failure);
        }
    }

    private int updateNow(
            Condition where, R row, List<Column<?>> changed, Map<Column<?>, String> documents) {
        var given = given(where, row, changed);
        if (given.isEmpty()) {
            return 0;
        }
        var plain = plainStatements.of(where);
        if (plain == null || sql.columns().stream().anyMatch(Column::isChangeStamp)) {
            documents.forEach((column, json) ->
                    given.replace(column, DSL.val(json, JsonType.VERBATIM.jooq())));
            return statements.jooqOfDaos().update(table).set(byField(given)).where(where).execute();
        }
        var update = sql.updateRows(List.copyOf(given.keySet()));
        return statements.direct(connection -> {
            try (var statement = connection.prepareStatement(update.sql() + plain.sql().where())) {
                dao.write(
                        row,
                        new BoundCells(statement, statements.dialect(), update.parameters())
                                .with(documents));
                plain.bind(statement, given.size() + 1);
                return statement.executeUpdate();
            }
        });
    }

    private Map<Column<?>, @Nullable Object> given(
            Condition where, R row, List<Column<?>> changed) {
        var given = new UpdateCells(statements.dialect(), changed);
        given.gather(dao::write, row);
        var tenant = table.tenant();
        if (tenant != null
                && tenant.current() == null
                && !tenant.isAbsent(given.tenant())
                && !Conditions.mentions(where, tenant.column().name())
                && !statements.connections().tenants().isUnchecked()) {
            statements
                    .connections()
                    .tenants()
                    .refuse(
                            "the record names a tenant, but this update would change the rows of all in %s: run it in Tenant.of(id).run(...), or leave the record's tenant empty"
                                    .formatted(sql.name()));
        }
        return given.values();
    }

    private Map<Field<?>, @Nullable Object> byField(Map<Column<?>, @Nullable Object> given) {
        var values = new LinkedHashMap<Field<?>, @Nullable Object>();
        given.forEach((column, value) -> values.put(field(column), value));
        for (var column : sql.columns()) {
            if (column.isChangeStamp()) {
                values.put(field(column), Fills.stamp(column, statements.now()));
            } else if (column.is(Trait.VERSION)) {
                values.put(
                        field(column),
                        DSL.field(
                                sql.nextVersion(column, "{0}"),
                                field(column).getDataType(),
                                field(column)));
            }
        }
        return values;
    }

    private Field<?> field(Column<?> column) {
        return Objects.requireNonNull(table.field(column.name()));
    }
}
