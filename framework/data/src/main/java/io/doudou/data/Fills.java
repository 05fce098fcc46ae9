package io.doudou.data;

import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.data.Column.Trait;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Gives a record the values that its DAO makes: random keys, its tenant, and the times and actors
 * of writes. Thread-safe.
 */
final class Fills<R> {

    private static final UUID NIL = new UUID(0, 0);

    private final Dao<R, ?> dao;
    private final Statements statements;
    private final List<Column<?>> columns;
    private final @Nullable TenantColumn tenant;
    private final boolean fillsInserts;
    private final boolean fillsUpdates;

    Fills(KeyedRows<R, ?> table) {
        this.dao = table.dao();
        this.statements = table.statements();
        this.columns = table.sql().columns();
        this.tenant = table.sql().tenant();
        this.fillsInserts =
                tenant != null
                        || columns.stream().anyMatch(it -> it.isStamp() || it.is(Trait.RANDOM));
        this.fillsUpdates = tenant != null || columns.stream().anyMatch(Column::isChangeStamp);
    }

    R forInsert(R row) {
        return fillsInserts ? filled(row, true) : row;
    }

    List<R> forInsert(List<R> rows) {
        return fillsInserts ? rows.stream().map(this::forInsert).toList() : rows;
    }

    R forUpdate(R row) {
        return fillsUpdates ? filled(row, false) : row;
    }

    /** Whether an insert would make a part of the record's key. */
    boolean lacksKey(R row) {
        if (!fillsInserts) {
            return false;
        }
        var values = ValueCells.of(dao, row);
        return IntStream.range(0, values.size())
                .anyMatch(i ->
                        columns.get(i).is(Trait.KEY) && needsUuid(columns.get(i), values.get(i)));
    }

    private R filled(R row, boolean isNew) {
        var values = ValueCells.of(dao, row);
        if (tenant != null) {
            values.set(tenant.index(), tenant.written(values.get(tenant.index())));
        }
        var now = statements.now();
        for (int i = 0; i < values.size(); i++) {
            var column = columns.get(i);
            if (isNew ? column.isStamp() : column.isChangeStamp()) {
                values.set(i, stamp(column, now));
            } else if (isNew && needsUuid(column, values.get(i))) {
                values.set(i, column.type().ofPlain(UUID.randomUUID()));
            }
        }
        try {
            return dao.read(new GivenRow(values, statements.dialect()));
        } catch (SQLException failure) {
            throw Failures.inTransaction(failure);
        }
    }

    private static boolean needsUuid(Column<?> column, @Nullable Object value) {
        return column.is(Trait.RANDOM) && (value == null || NIL.equals(column.plain(value)));
    }

    /** The time or the actor as a value of the column. */
    static Object stamp(Column<?> column, Instant now) {
        if (column.is(Trait.CREATED_BY) || column.is(Trait.CHANGED_BY)) {
            return column.type().ofPlain(actor(CallScope.current()));
        }
        var time = now.truncatedTo(ChronoUnit.MICROS).atZone(ZoneOffset.UTC);
        var type = column.type().plain();
        Object plain = time.toInstant();
        if (type.equals(ColumnTypes.OFFSET_DATE_TIME)) {
            plain = time.toOffsetDateTime();
        } else if (type.equals(ColumnTypes.ZONED_DATE_TIME)) {
            plain = time;
        } else if (type.equals(ColumnTypes.LOCAL_DATE_TIME)) {
            plain = time.withZoneSameInstant(ZoneId.systemDefault()).toLocalDateTime();
        }
        return column.type().ofPlain(plain);
    }

    private static String actor(CallScope scope) {
        boolean isRequest = scope.hasCaller() && !scope.caller().equals(Caller.PROGRAM);
        return scope.actor().orElse(isRequest ? "(anonymous)" : "(program)");
    }
}
