package io.doudou.data;

import io.doudou.call.Attribution;
import io.doudou.call.Tenant;
import io.doudou.data.Column.Trait;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/**
 * The column with the tenant of a table's rows, and the current tenant as its value. Immutable.
 *
 * @param index its place among the table's columns
 */
record TenantColumn(String table, Column<?> column, int index) {
    private static final UUID NIL = new UUID(0, 0);

    /** Null if the table has no tenants. */
    static @Nullable TenantColumn of(String table, List<Column<?>> columns) {
        for (int i = 0; i < columns.size(); i++) {
            if (columns.get(i).is(Trait.TENANT)) {
                return new TenantColumn(table, columns.get(i), i);
            }
        }
        return null;
    }

    /** The value that visible rows have; null if all are. Throws without a tenant. */
    @Nullable Object current() {
        var tenant = Tenant.current();
        return tenant.equals(Tenant.ALL) ? null : valueOf(tenant.id());
    }

    /** One value has one spelling, so that two ids never share their rows. */
    private Object valueOf(String id) {
        try {
            var plain = plain(id);
            if (plain.toString().equals(id)) {
                return column.type().ofPlain(plain);
            }
        } catch (IllegalArgumentException unfit) {
            throw unfit(id, unfit);
        }
        throw unfit(id, null);
    }

    private Object plain(String id) {
        var type = column.type().plain();
        if (type.equals(ColumnTypes.LONG)) {
            return Long.valueOf(id);
        }
        if (type.equals(ColumnTypes.INT)) {
            return Integer.valueOf(id);
        }
        return type.equals(ColumnTypes.UUID) ? UUID.fromString(id) : id;
    }

    private IllegalStateException unfit(String id, @Nullable Throwable cause) {
        return new IllegalStateException(
                "%s.%s cannot hold the tenant %s: write numbers without leading zeros and UUIDs in lower case, or make the column a String"
                        .formatted(table, column.name(), id),
                cause);
    }

    /** The tenant of a row that is written, for the value that its record has. */
    Object written(@Nullable Object given) {
        var current = current();
        boolean isAbsent = isAbsent(given);
        if (current == null && isAbsent) {
            throw new IllegalStateException(
                    "across all tenants, a row of %s must name its tenant in %s: set it, or write it with Tenant.of(id).run(...)"
                            .formatted(table, column.name()));
        }
        if (current == null
                && Attribution.tenantIn(String.valueOf(column.plain(given))).isEmpty()) {
            throw new ValueRefused(column.name(), "must be the id of a tenant");
        }
        if (current != null && !isAbsent && !isSame(current, given)) {
            throw new ValueRefused(column.name(), "must be empty or the current tenant");
        }
        return Objects.requireNonNull(current == null ? given : current);
    }

    boolean isAbsent(@Nullable Object given) {
        var plain = column.plain(given);
        return plain == null
                || plain.equals("")
                || plain.equals(NIL)
                || (plain instanceof Number number && number.longValue() == 0);
    }

    boolean isSame(Object tenant, @Nullable Object other) {
        return Objects.equals(column.plain(tenant), column.plain(other));
    }

    /** Whether the column may ignore case, so that its values need a collation. */
    boolean needsCollation(Dialect dialect) {
        return dialect.isMySql() && column.type().plain().equals(ColumnTypes.STRING);
    }

    @SuppressWarnings("unchecked") // The value is one of this column.
    void bind(Object tenant, Cells cells) throws SQLException {
        cells.set((Column<Object>) column, tenant);
    }
}
