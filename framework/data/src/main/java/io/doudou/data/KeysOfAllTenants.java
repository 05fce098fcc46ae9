package io.doudou.data;

import io.doudou.call.Tenant;
import io.doudou.data.KeyUse.Kind;

import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.OrderField;
import org.jooq.Query;
import org.jooq.QueryPart;
import org.jooq.VisitContext;
import org.jooq.VisitListener;
import org.jooq.impl.DSL;

/**
 * Refuses work in {@link Tenant#ALL} that finds rows by a key which each tenant has for itself,
 * such as the number of an invoice. It would read, change, join or group the rows of several
 * tenants.
 */
record KeysOfAllTenants(Statements statements) implements VisitListener {

    /** Checks a whole statement of jOOQ. */
    @Override
    public void visitStart(VisitContext visit) {
        if (visit.renderContext() != null
                && visit.queryPartsLength() == 1
                && visit.queryPart() instanceof Query query) {
            check(query);
        }
    }

    /** Checks the filter of a DAO's statement, and returns it. */
    Condition checked(Condition where) {
        check(where);
        return where;
    }

    /** The same for a page, whose filter may continue after the last row of another. */
    Condition checked(Condition where, OrderField<?>[] order) {
        if (applies()) {
            check(DSL.selectOne().where(where).orderBy(order).limit(1));
        }
        return where;
    }

    /** Checks the column by which a query's rows are collected. */
    void checkGroups(Field<?> key) {
        if (applies()) {
            TenantKey.of(key).filter(TenantKey::isAmbiguous).ifPresent(this::refuse);
        }
    }

    private void check(QueryPart code) {
        if (applies()) {
            var keys =
                    ComparedKeys.in(code, statements.connections().tenants(), statements.dialect());
            keys.ambiguous(Kind.SEEK::equals).ifPresent(this::refuseSeek);
            keys.ambiguous(kind -> kind != Kind.SEEK).ifPresent(this::refuse);
        }
    }

    private boolean applies() {
        return Tenant.find().filter(Tenant.ALL::equals).isPresent()
                && !statements.connections().tenants().isUnchecked();
    }

    private void refuseSeek(TenantKey key) {
        statements
                .connections()
                .tenants()
                .refuseMixedPage(
                        "%s.%s is unique only within a tenant, so in Tenant.ALL the next page would skip the rows of others: use the DAO's pageAfter, or add the tenant's column to both orderBy and seek; if this is only a range, write it with ge or le"
                                .formatted(
                                        key.table().unaliased().getName(), key.field().getName()));
    }

    private void refuse(TenantKey key) {
        statements
                .connections()
                .tenants()
                .refuseMixed(
                        "%s.%s is unique only within a tenant, so in Tenant.ALL it would match or merge the rows of several: run this in Tenant.of(id).run(...), or add the tenant's column with eq, or to the groupBy, partitionBy or using; if all tenants are meant, use database.unchecked(() -> ...)"
                                .formatted(
                                        key.table().unaliased().getName(), key.field().getName()));
    }
}
