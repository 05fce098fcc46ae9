package io.doudou.data;

import io.doudou.data.Column.Trait;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;

/** Gives a key whose tenant is empty the current one, as a record gets it when it is written. */
final class OwnTenantCells extends Cells {

    private final Cells target;
    private final TenantColumn tenant;

    private OwnTenantCells(Cells target, TenantColumn tenant) {
        this.target = target;
        this.tenant = tenant;
    }

    /** The cells that take a key which is looked up in this table. */
    static Cells ofKey(TableSql table, BoundCells cells) {
        var tenant = table.tenant();
        return tenant == null || !tenant.column().is(Trait.KEY)
                ? cells.forLookup()
                : new OwnTenantCells(cells.forLookup(), tenant);
    }

    @Override
    public <T> void set(Column<T> column, @Nullable T value) throws SQLException {
        var own = column.is(Trait.TENANT) && tenant.isAbsent(value) ? tenant.current() : null;
        if (own != null) {
            tenant.bind(own, target);
        } else {
            target.set(column, value);
        }
    }
}
